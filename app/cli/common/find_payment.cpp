// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/find_payment.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "base/shell_command.h"
#include "cli/common/render.h"
#include "client/api/payment_calls.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/same_payer.h"

namespace indoubt::cli {

namespace {

constexpr std::size_t looked_at_most = 1000, named_most = 5;

// HEAD..TAIL, with any number of digits. Among many thousands of payments, some share the "7f3a..91c2" of released versions.
bool is_short_xid(const std::string& reference, std::size_t digits_min) {
    const std::size_t dots = reference.find("..");
    const auto digits = [&](std::string_view text) {
        return text.size() >= digits_min && std::all_of(text.begin(), text.end(), [](unsigned char c) { return std::isxdigit(c) != 0; });
    };
    return dots != std::string::npos && digits(std::string_view(reference).substr(0, dots)) && digits(std::string_view(reference).substr(dots + 2));
}

using Candidates = std::vector<view::TransactionPtr>;  // newest first

bool needs_operator(const view::TransactionPtr& tx) { return tx->open() || tx->forced_open(); }
bool has_failed(const view::TransactionPtr& tx) { return !view::may_have_paid(*tx); }

base::Result<Candidates> named_exactly(client::OperatorClient& client, const std::string& name) {
    const auto matches = client.exact_matches(name);
    if (!matches) return matches.error();
    Candidates found;
    for (const base::Xid& xid : *matches) {
        auto one = client.show(xid);
        if (!one) return one.error();
        found.push_back(std::move(*one));
    }
    return found;
}

// Describes a stored payment that has no transaction, or returns nothing if there is none.
std::string why_not_started(client::OperatorClient& client, const std::string& name) {
    const auto scheduled = client.scheduled(quoted(name), 1);
    if (!scheduled || scheduled->payments.empty()) return {};
    const client::ParkedPayment& stored = scheduled->payments.front();
    if (stored.state == "refused") return "was rejected and never started";
    if (stored.state == "withdrawn") return "was cancelled and never started";
    if (stored.state == "expired") return "expired and never started";
    return stored.why == events::word(events::ParkingReason::review) ? "is held for review" : "is a scheduled payment that has not started";
}

// Follow-ups inherit the reference of their original, and that reference means the original. `keep_open` keeps a follow-up that is stuck.
void drop_follow_ups(Candidates& candidates, bool keep_open) {
    std::set<std::string> keys;
    for (const auto& tx : candidates)
        if (tx->payment && !tx->payment->idempotency_key.empty()) keys.insert(tx->payment->idempotency_key);
    std::erase_if(candidates, [&](const auto& tx) { return tx->payment && keys.contains(tx->payment->follows) && !(keep_open && needs_operator(tx)); });
}

// Only an attempt that was paid, or may still be, can be continued. If all have failed, the newest stays and is rejected as unpaid. So does
// a failed payment whose key is `name`: the operator may mean it, and not another payment that has that text as its reference.
void drop_failed_attempts(Candidates& candidates, const std::string& name) {
    if (std::all_of(candidates.begin(), candidates.end(), has_failed)) return candidates.resize(1);
    std::set<std::string> paid, live;
    for (const auto& tx : candidates) {
        if (!tx->payment || has_failed(tx)) continue;
        live.insert(tx->payment->idempotency_key);
        if (view::is_paid(*tx)) paid.insert(tx->payment->idempotency_key);
    }
    std::erase_if(candidates, [&](const auto& tx) {
        if (!tx->payment) return has_failed(tx);
        const std::string& key = tx->payment->idempotency_key;
        return has_failed(tx) ? key != name || live.contains(key) : !view::is_paid(*tx) && paid.contains(key);
    });
}

}  // namespace

std::string quoted(const std::string& text) {
    std::string line = "\"";
    for (char c : text) line += c == '"' || c == '\\' ? std::string("\\") + c : std::string(1, c);
    return line + '"';
}

std::vector<base::NodeId> ordered_before(client::OperatorClient& client, const base::Xid& xid, const std::string& key) {
    std::vector<base::NodeId> nodes;
    const auto events = client.timeline(xid);
    if (key.empty() || !events) return nodes;
    for (const auto& event : *events) {
        const auto* record = event.record();
        if (event.kind != events::EventKind::append || !record || record->kind != events::RecordKind::order || !record->order) continue;
        const std::string& known = record->order->idempotency_key;
        if ((known == key || known == key + "-" + event.node.name()) && std::find(nodes.begin(), nodes.end(), event.node) == nodes.end()) nodes.push_back(event.node);
    }
    return nodes;
}

base::Result<base::Xid> find_payment(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose, const std::string& key) {
    if (reference.empty()) return base::invalid_argument("no payment given; use its XID, full or short (7f3a..91c2), or a reference");
    const bool exact = purpose == For::telling || purpose == For::acting || purpose == For::continuing;
    const bool by_xid = is_short_xid(reference, exact ? 4 : 1) || base::Xid::parse(reference).ok();
    Candidates called;
    if (!by_xid && (exact || purpose == For::advising)) {
        auto named = named_exactly(client, reference);
        if (named) called = std::move(*named);
        else if (exact && named.error().code == base::ErrorCode::not_found)
            return base::not_found(named.error().message + "; this command does not accept a partial reference");
        else if (exact) return named.error();
    }
    if (called.empty()) {
        auto only = client.resolve_reference(reference);
        if (!only && only.error().code == base::ErrorCode::not_found)
            if (const std::string why = why_not_started(client, reference); !why.empty())
                return base::not_found("'" + reference + "' " + why + "; see `" + base::command_text("indoubtctl scheduled show {}", reference) + "`");
        if (only || only.error().code != base::ErrorCode::failed_precondition) return only;
        if (by_xid) {
            // A query only needs to know that a short XID fits others, and not how many among millions.
            if (auto all = client.list("xid:" + reference, purpose == For::looking ? 2 : looked_at_most)) called = std::move(all->transactions);
        } else if (auto named = named_exactly(client, reference)) {
            called = std::move(*named);
        }
        // With one candidate for a short XID, the service knows of another and has named both.
        if (called.empty() || (by_xid && called.size() == 1 && purpose != For::looking && purpose != For::advising)) return only;
    }
    const bool cut_short = called.size() >= looked_at_most;
    if (!by_xid) {
        drop_follow_ups(called, purpose != For::looking && purpose != For::continuing);
        if (purpose == For::continuing && !cut_short) drop_failed_attempts(called, reference);
    }
    if (called.size() == 1 && !cut_short) return called.front()->xid;
    const std::string several = by_xid && purpose == For::looking
                                    ? "the XID " + reference + " also matches other payments"
                                    : fmt::format("{}{} payments {} {}", cut_short ? "at least " : "", count_text(called.size()), by_xid ? "have the XID" : "match", reference);
    const bool one = std::count_if(called.begin(), called.end(), needs_operator) == 1;
    if (purpose == For::advising && one) {
        const auto& tx = *std::find_if(called.begin(), called.end(), needs_operator);
        context.message(fmt::format("{}; showing the one that needs attention, {}", several, tx->xid.text()));
        return tx->xid;
    }
    if (purpose == For::looking || purpose == For::advising) {
        context.message(fmt::format("{}; showing the newest, {}", several, called.front()->xid.text()));
        return called.front()->xid;
    }
    if (!key.empty())  // an order that is repeated is for the payment that it was for
        for (const auto& tx : called)
            if (!ordered_before(client, tx->xid, key).empty()) return tx->xid;
    if (one && purpose != For::continuing && (!by_xid || purpose == For::telling)) return (*std::find_if(called.begin(), called.end(), needs_operator))->xid;
    std::string list;
    for (std::size_t i = 0; i < std::min(called.size(), named_most); ++i)
        list += fmt::format("{}{} ({}, started {})", i == 0 ? "" : ", ", called[i]->xid.text(), view::word(called[i]->state), local_time(called[i]->begun_hlc));
    return base::failed_precondition(fmt::format("{}: {}{}; select one by its {}", several, list, called.size() > named_most ? " ..." : "", by_xid ? "full XID" : "XID"));
}

base::Result<base::Xid> find_payment_or_request(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose, const std::string& key) {
    const auto attempt = [&] { return find_payment(context, client, reference, purpose, key); };
    if (reference.empty() || is_short_xid(reference, 1) || base::Xid::parse(reference)) return attempt();
    const auto exact = client.exact_matches(reference);
    if (exact && purpose != For::annotating) return attempt();
    const auto story = client::story_of(client, {.text = reference});
    const bool ambiguous = !story && story.error().code == base::ErrorCode::failed_precondition;
    if (ambiguous && !why_not_started(client, reference).empty()) return story.error();
    if (!story || !story->payment->stored) return attempt();
    const events::Payment& requested = *story->payment->payment;
    const auto has_same_reference = [&](const view::Transaction& other) { return view::is_similar(*story->payment, other); };
    if (purpose == For::annotating && requested.idempotency_key != reference && std::ranges::any_of(story->similar, has_same_reference))
        return base::failed_precondition("'" + reference + "' matches more than one payment; use a key, such as " + requested.idempotency_key);
    return exact ? attempt() : story->payment->xid;
}

}  // namespace indoubt::cli
