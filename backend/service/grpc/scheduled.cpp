// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/scheduled.h"

#include <algorithm>
#include <thread>

#include "events/references.h"
#include "service/convert/convert.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/coverage.h"
#include "view/filter/scheduled_filter.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr std::size_t scheduled_default = 1000, scheduled_most = 100'000, scheduled_bytes_max = 3u << 20;  // gRPC's receive cap is 4 MiB
constexpr auto leader_pause = std::chrono::milliseconds(50);

void tell(const view::ScheduledRow& row, v1::ParkedPayment& out) {
    const std::string state(events::word(row.end()));
    to_message({row.payment(), row.why(), row.due(), row.scheduled->at_ns, state, row.xid(), row.actor(), row.reason(),
                row.over ? row.over->at_ns : 0},
               out);
}

// One that waits goes before others of that name; of those the one that waited last.
Result<view::ScheduledRow> scheduled_named(const view::View& view, const std::string& name) {
    if (name.empty()) return base::invalid_argument("payment: name it by its idempotency key, or by a reference");
    if (auto row = view.scheduled(name)) return *row;
    std::vector<view::ScheduledRow> waiting, over;
    for (auto& row : view.scheduled())
        if (events::is_named(row.payment()->refs, name)) (row.over ? over : waiting).push_back(std::move(row));
    if (waiting.size() > 1) {
        std::string keys;
        for (std::size_t i = 0; i < std::min<std::size_t>(waiting.size(), 4); ++i) keys += (i == 0 ? "" : ", ") + waiting[i].key();
        return base::failed_precondition("'" + name + "' fits " + std::to_string(waiting.size()) +
                                         " payments that wait; name one by its key: " + keys + (waiting.size() > 4 ? " ..." : ""));
    }
    if (!waiting.empty()) return waiting.front();
    if (over.empty()) return base::not_found("no payment that waits for its day fits '" + name + "'");
    return *std::max_element(over.begin(), over.end(), [](const auto& a, const auto& b) { return a.over_hlc < b.over_hlc; });
}

// Its keeper may know nothing of that: an earlier life of it had begun the payment, and another manager has ended it since.
view::TransactionPtr begun_as(const view::View& view, const std::string& key) {
    using view::PaymentState;
    for (std::size_t i = view.size(); i-- > 0;) {
        const view::Transaction& one = view.at(i);
        const bool aborts = one.state == PaymentState::aborting || one.state == PaymentState::aborted;
        if (!aborts && one.payment && one.payment->idempotency_key == key) return view.find(one.xid);
    }
    return nullptr;
}

Status paid_already(const Xid& xid) {
    return to_status(base::failed_precondition("it waits no more: it was paid on its day, as " + xid.short_text() +
                                               "; only a payment the other way gives the money back"));
}

}  // namespace

Status list_scheduled(Host& host, const v1::ListParkedRequest& request, v1::ListParkedReply& reply) {
    const auto filter = view::ScheduledFilter::parse(request.filter());
    if (!filter) return to_status(filter.error());
    const view::View view = host.hub().with_view([](const view::View& now) { return now; });
    view::FilterContext context;
    context.view = &view;
    context.now_hlc = host.now_ns();
    context.zone = view::local_zone;  // our client names the zone of whoever asks
    const std::size_t limit =
        request.limit() == 0 ? scheduled_default : static_cast<std::size_t>(std::min<std::uint64_t>(request.limit(), scheduled_most));
    bool reached = request.page_token().empty();  // the token names the last that was told: its day, and its key
    const std::string_view token = request.page_token();
    if (!reached && (token.size() < 12 || token[10] != ' '))
        return to_status(base::invalid_argument("page_token: give the next_page_token of the page before, as it was"));
    std::uint64_t matched = 0;
    std::size_t bytes = 0, listed = 0;
    std::string last;
    for (const view::ScheduledRow& row : view.scheduled()) {
        if (!reached) {
            reached = row.key() == token.substr(11) || row.due() > token.substr(0, 10);
            if (!reached || row.key() == token.substr(11)) continue;
        }
        if (!filter->matches(row, context)) continue;
        ++matched;
        if (listed < limit && bytes < scheduled_bytes_max) {
            auto* added = reply.add_payments();
            tell(row, *added);
            bytes += added->ByteSizeLong();
            ++listed;
            last = row.due() + " " + row.key();
            continue;
        }
        if (reply.next_page_token().empty()) reply.set_next_page_token(last);
        if (!request.page_token().empty()) break;  // nobody wants to know how many more
    }
    reply.set_matched(matched);
    if (const std::int64_t lost_ns = view.scheduled_lost_ns(); lost_ns != 0)
        reply.set_missing("records of " + host.facts().shape.coordinator.name() + " are lost: payments that it had taken since " +
                          events::date_text(events::day_of_ns(lost_ns)) +
                          " for a later day may be missing here; submit again those that were not paid");
    return Status::OK;
}

Status withdraw_scheduled(Host& host, const v1::WithdrawParkedRequest& request, v1::WithdrawParkedReply& reply) {
    if (request.actor().empty()) return to_status(base::invalid_argument("actor: an order needs a name that stands for it"));
    if (request.reason().empty())
        return to_status(base::invalid_argument("reason: whoever waits for this money will ask; say why it is not paid"));
    const auto note = note_of(requester_of(request), "withdraw parked");
    if (!note) return to_status(note.error());
    const auto named = [&] {
        host.hub().catch_up();
        return host.hub().with_view([&](const view::View& view) { return scheduled_named(view, request.payment()); });
    };
    auto row = named();
    if (!row) return to_status(row.error());
    if (row->end() == events::ParkedEnd::started) return paid_already(row->xid());
    const view::View payments = host.hub().with_view([](const view::View& now) { return now; });
    if (const auto begun = begun_as(payments, row->key())) {
        if (begun->state == view::PaymentState::committing || begun->state == view::PaymentState::committed)
            return paid_already(begun->xid);
        return to_status(base::failed_precondition("its day has come, and it is being paid now; `indoubtctl tx abort` may still stop it"));
    }
    const auto until = std::chrono::steady_clock::now() + order_answer_most;
    for (;;) {
        auto first = first_answer();
        if (auto sent = host.withdraw_scheduled(row->key(), *note, std::move(first.callback)); !sent) return to_status(sent.error());
        if (first.future.wait_until(until) != std::future_status::ready)
            return {grpc::StatusCode::DEADLINE_EXCEEDED, "the order was taken and is not answered yet; look again before repeating it"};
        const auto answer = first.future.get();
        if (answer.code == base::ErrorCode::ok) break;
        const bool leads_nobody = answer.refusal == events::Refusal::not_leader || answer.refusal == events::Refusal::deposed;
        if (!leads_nobody || std::chrono::steady_clock::now() + leader_pause > until) return to_status({answer.code, answer.text});
        std::this_thread::sleep_for(leader_pause);
    }
    const std::string key = row->key();
    host.hub().catch_up();
    const auto now = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    tell(now ? *now : *row, *reply.mutable_payment());
    cover(host, row->node, *reply.mutable_coverage());
    return Status::OK;
}

}  // namespace indoubt::operators
