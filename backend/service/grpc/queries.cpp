// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/queries.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "base/text.h"
#include "rpcs/api_level.h"
#include "service/accounts/account_settings.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "service/history/trace_keeper.h"
#include "service/host/barrier.h"
#include "service/host/page_token.h"
#include "service/host/restored_copy.h"
#include "service/history/past.h"
#include "storage/disk/directory_files.h"
#include "view/fold/accounts/account_choice.h"
#include "view/filter/account_words.h"
#include "view/filter/filter.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr std::size_t records_most = 20000;
constexpr int numbers_most = 10000;



// As many as fit in one answer, from `first` on. Returns the number of the next one.
std::size_t put_events(const std::vector<events::Event>& events, std::size_t first, bool packed, v1::EventBatch& batch) {
    std::string encoded;
    std::size_t next = first;
    for (; next < events.size() && encoded.size() < page_bytes_max; ++next) wire::add_event_to_batch(encoded, events[next]);
    put_batch(std::move(encoded), packed, batch);
    return next;
}

// Of a payment that is long over, the hub may have nothing but a note that somebody wrote on it today.
bool tells_beginning(const std::vector<events::Event>& events) {
    return std::any_of(events.begin(), events.end(), [](const events::Event& event) {
        const events::Record* record = event.record();
        return record && record->kind == events::RecordKind::begin;  // The trace of an evicted payment may have only its messages.
    });
}

}  // namespace

Status get_info(Host& host, v1::ClusterInfo& reply) {
    to_message(host.facts(), reply);
    reply.set_api_level(rpcs::api_level);
    reply.set_compares_files(true);
    reply.set_keeps_dated(true);
    reply.set_repeats_payments(true);
    reply.set_reminds(true);
    if (const auto lag_ns = host.history().lag_ns()) reply.set_history_lag_ns(*lag_ns);
    std::error_code ignored;
    reply.set_restored(std::filesystem::exists(std::filesystem::path(host.facts().data_directory) / storage::restored_file, ignored) ||
                       !require_accepted_restore(host));
    for (auto& node : host.nodes()) {
        host.hub().with_view([&](const view::View& view) {
            const view::NodeRow* row = view.node(node.node);
            if (!row) return;
            node.accounts_problem = row->accounts_problem;
            node.vote_ns = row->vote_ns;
            node.sync_ns = row->sync_ns();
        });
        to_message(node, *reply.add_nodes());
    }
    for (const auto& one : host.hosts()) to_message(one, *reply.add_hosts());
    return covered(host, reply);
}

Status get_clock(Host& host, v1::GetClockReply& reply) {
    Hub& hub = host.hub();
    hub.refresh();
    reply.set_told_hlc(hub.watermark());  // read first, so that every event before the watermark is in the view below
    reply.set_newest_hlc(hub.with_view([](const view::View& view) { return view.last_hlc(); }));
    reply.set_now_hlc(host.now_ns());
    return Status::OK;
}

Status get_transaction(Host& host, const v1::GetTransactionRequest& request, v1::GetTransactionReply& reply) {
    auto xid = own_xid(host, request.xid());
    if (!xid) return to_status(xid.error());
    const auto found = find_payment(host, *xid);
    if (!found.transaction) return to_status(found.complete ? unknown_payment(*xid) : not_all_asked(host));
    for (const NodeId node : found.missing) {
        if (std::ranges::any_of(reply.coverage(), [&](const v1::Coverage& one) { return one.node() == node.name(); })) continue;
        auto* entry = reply.add_coverage();
        entry->set_node(node.name());
        entry->set_reached(false);
    }
    to_message(*found.transaction, *reply.mutable_transaction());
    return Status::OK;
}

// A saved trace does not show which of its records reached the disk. Without the log, a reader would take them for evidence.
static void erase_lost_records(std::vector<events::Event>& trace, const std::vector<events::Event>& known, const view::View& view) {
    std::erase_if(trace, [&](const events::Event& event) {
        const auto is_same = [&](const events::Event& other) { return events::position(other) == events::position(event); };
        return event.kind == events::EventKind::append && view.may_have_lost(event.node, event.xid) && std::ranges::none_of(known, is_same);
    });
}

Status get_timeline(Host& host, const v1::GetTimelineRequest& request, v1::GetTimelineReply& reply) {
    auto xid = own_xid(host, request.xid());
    if (!xid) return to_status(xid.error());
    host.keep_trace(*xid);  // whoever looks at a payment wants its messages: what the rings still hold is promoted
    host.hub().refresh();
    auto events = host.hub().events_of(*xid);
    if (!tells_beginning(events)) events = merged(host.past_payment(*xid, true).events, std::move(events));
    auto trace = host.journal().trace_of(*xid);
    erase_lost_records(trace, events, host.hub().snapshot());
    events = merged(std::move(events), std::move(trace));  // A log does not say which records were forced.
    if (events.empty())
        if (const auto heard = require_reachable(host, xid->coordinator); !heard) return to_status(heard.error());
    if (events.empty()) return to_status(base::not_found(msg("no events of payment %1 are available", xid->short_text())));
    std::size_t first = 0;
    if (!request.page_token().empty()) {
        const auto after = PageToken(request.page_token()).position();
        if (!after) return to_status(bad_page_token());
        while (first < events.size() && events::position(events[first]) <= *after) ++first;
    }
    const std::size_t next = put_events(events, first, request.packed(), *reply.mutable_batch());
    if (next < events.size()) reply.set_next_page_token(PageToken::of(events::position(events[next - 1])));
    return Status::OK;
}

static Status list_accounts_of(Host& host, const v1::ListAccountsRequest& request, v1::ListAccountsReply& reply) {
    if (request.numbers_size() > numbers_most) return to_status(base::invalid_argument(msg("numbers: at most %1", numbers_most)));
    const view::View view = host.hub().snapshot();
    for (const auto& number : request.numbers())
        for (const auto& row : view::accounts_of(view, {}, number)) to_message(row, *reply.add_accounts());
    reply.set_matched(static_cast<std::uint64_t>(reply.accounts_size()));
    return Status::OK;
}

Status list_accounts(Host& host, const v1::ListAccountsRequest& request, v1::ListAccountsReply& reply) {
    if (request.numbers_size() > 0) return list_accounts_of(host, request, reply);
    const std::size_t limit = page_rows(request.limit());
    const view::AccountWords words(request.filter());
    if (!words.problem().empty()) return to_status(base::invalid_argument(words.problem()));
    PageToken token(request.page_token());
    NodeId node;
    if (!request.page_token().empty()) {
        auto named = NodeId::parse(token.word());
        if (!named || token.rest().empty()) return to_status(bad_page_token());
        node = *named;
    }
    const bool first_page = node.empty(), all = request.filter().empty();
    const view::View view = host.hub().snapshot();
    std::uint64_t matched = 0;
    std::size_t bytes = 0, told = 0;
    std::string last;
    view.visit_accounts(node, token.rest(), [&](const view::AccountRow& row) {
        if (!words.fit(row)) return true;
        ++matched;
        if (told < limit && bytes < page_bytes_max) {
            auto* added = reply.add_accounts();
            to_message(row, *added);
            if (request.at_hlc() != 0)
                if (const auto then = view.balance_at(row.node, row.account, request.at_hlc())) added->set_at_minor(*then);
            bytes += added->ByteSizeLong();
            ++told;
            last = row.node.name() + " " + row.account;
            return true;
        }
        if (reply.next_page_token().empty()) reply.set_next_page_token(last);
        return first_page && !all;  // else nobody wants to know how many more
    });
    reply.set_matched(all ? view.account_count() : matched);
    return Status::OK;
}

Status get_account_history(Host& host, const v1::GetAccountHistoryRequest& request, v1::GetAccountHistoryReply& reply) {
    const std::size_t newest = request.before_hlc() != 0 ? 0 : request.newest() == 0 ? view::View::npos - 1 : request.newest();
    std::vector<view::Posting> postings;
    auto row = host.hub().with_view([&](const view::View& view) {
        auto found = account_named(view, request.account(), request.node());
        if (found) postings = view.postings(found->node, found->account, newest + 1);
        return found;
    });
    if (!row) return to_status(row.error());
    if (request.before_hlc() != 0) return older_bookings(host, *row, request.before_hlc(), reply);
    const auto whole = [&] {
        std::int64_t sum = row->opening_minor;
        for (const auto& posting : postings) sum += posting.amount_minor;
        return row->opened && sum == row->posted_minor;
    };
    // The view may have begun after the account did. The postings from before its knowledge of the balance have gaps.
    const bool has_enough = postings.size() > newest && row->known_hlc != 0 && postings.front().hlc >= row->known_hlc;
    if (!has_enough && !whole()) complete_history(host, *row, postings, newest);
    const bool complete = postings.size() <= newest && whole();
    if (postings.size() > newest) postings.erase(postings.begin(), postings.end() - static_cast<std::ptrdiff_t>(newest));
    to_message(*row, *reply.mutable_account());
    std::size_t first = 0;
    if (!request.page_token().empty()) {
        PageToken token(request.page_token());
        const std::string xid(token.word());
        const auto hlc = token.number<std::int64_t>();
        if (!hlc) return to_status(bad_page_token());
        const auto told = std::find_if(postings.begin(), postings.end(), [&](const view::Posting& posting) { return posting.hlc == *hlc && posting.xid.text() == xid; });
        if (told != postings.end()) first = static_cast<std::size_t>(told - postings.begin()) + 1;  // else it left with all before it
    }
    std::size_t bytes = 0, next = first;
    for (; next < postings.size() && bytes < page_bytes_max; ++next) {
        auto* added = reply.add_postings();
        to_message(postings[next], *added);
        bytes += added->ByteSizeLong();
    }
    if (next < postings.size()) reply.set_next_page_token(postings[next - 1].xid.text() + " " + std::to_string(postings[next - 1].hlc));
    reply.set_complete(complete);
    return Status::OK;
}

Status read_records(Host& host, const v1::ReadRecordsRequest& request, v1::ReadRecordsReply& reply) {
    auto node = node_named(request.node(), "node");
    if (!node) return to_status(node.error());
    auto records = host.records(*node, std::max<std::uint64_t>(1, request.from_lsn()), page_rows(request.most(), records_most));
    if (!records) return to_status(records.error());
    put_events(records->events, 0, request.packed(), *reply.mutable_batch());
    reply.set_last_lsn(records->last_lsn);
    return Status::OK;
}

}  // namespace indoubt::operators
