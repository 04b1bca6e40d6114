// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/paid.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <map>

#include "base/limits.h"

namespace indoubt::report {

namespace {

constexpr std::size_t paid_most = 100'000, looked_up_most = 500, asked_at_once = 4;
constexpr std::int64_t ns_of_second = 1'000'000'000;

std::string begun_between(std::int64_t from_hlc, std::int64_t until_hlc) {
    return "at:" + view::utc_text(from_hlc) + ".." + view::utc_text(until_hlc);
}

void add_missing_of(const client::TransactionList& found, Paid& paid, const Reader& reader) {
    if (paid.begun.size() == paid_most)
        paid.missing.push_back(
            msg("Only the newest %1 payments are counted: those that began after %2.", paid_most, time_text(paid.since_hlc, reader.zone)));
    else if (!found.complete)
        paid.missing.push_back(msg("Older payments may be missing: not every log could be searched to its end."));
    if (!found.missing.empty()) paid.missing.push_back(found.missing);
    if (found.indexed_hlc != 0) paid.missing.push_back(msg("The newest payments are still being indexed, and some may be missing."));
}

// As they stand now. Thousands are asked for in one question: all that began while they did.
std::vector<view::TransactionPtr> now_of(client::OperatorClient& client, const std::vector<view::TransactionPtr>& then, Paid& paid) {
    std::map<base::Xid, view::TransactionPtr> listed;
    if (then.size() > looked_up_most) {
        std::int64_t first = 0, last = 0;
        for (const auto& payment : then) {
            if (payment->begun_hlc == 0) continue;
            first = first == 0 ? payment->begun_hlc : std::min(first, payment->begun_hlc);
            last = std::max(last, payment->begun_hlc);
        }
        if (const auto found = client.list(begun_between(first, last), paid_most))
            for (const auto& payment : found->transactions) listed.emplace(payment->xid, payment);
    }
    std::vector<view::TransactionPtr> now = then;
    std::vector<view::TransactionPtr*> unknown;
    for (auto& payment : now)
        if (const auto known = listed.find(payment->xid); known != listed.end())
            payment = known->second;
        else
            unknown.push_back(&payment);
    if (unknown.size() > looked_up_most) {
        paid.missing.push_back(msg("Of %1 payments it says how they stood then, not now.", unknown.size() - looked_up_most));
        unknown.resize(looked_up_most);
    }
    // Each answer may wait for a disk: a few are asked for at once.
    std::atomic<std::size_t> next = 0;
    const auto ask = [&] {
        for (std::size_t i = next++; i < unknown.size(); i = next++)
            if (const auto found = client.show((*unknown[i])->xid); found && *found) *unknown[i] = *found;
    };
    std::vector<std::future<void>> others;
    for (std::size_t i = 1; i < std::min(asked_at_once, unknown.size()); ++i) others.push_back(std::async(std::launch::async, ask));
    ask();
    for (auto& one : others) one.get();
    return now;
}

}  // namespace

base::Result<Paid> paid_in(client::OperatorClient& client, Span span, const std::vector<view::TransactionPtr>& open_before,
                           const Reader& reader) {
    auto found = client.list(begun_between(span.from_hlc, span.until_hlc), paid_most);
    if (!found) return found.error();
    Paid paid;
    paid.begun = std::move(found->transactions);
    paid.since_hlc = span.from_hlc;
    if (paid.begun.size() == paid_most)
        for (const auto& payment : paid.begun)
            if (paid.since_hlc == span.from_hlc || payment->begun_hlc < paid.since_hlc) paid.since_hlc = payment->begun_hlc;
    paid.complete = found->complete && paid.begun.size() < paid_most;
    add_missing_of(*found, paid, reader);
    std::vector<base::Xid> known;
    for (const auto& payment : paid.begun) known.push_back(payment->xid);
    std::sort(known.begin(), known.end());
    std::vector<view::TransactionPtr> others;
    for (const auto& payment : open_before)
        if (!std::binary_search(known.begin(), known.end(), payment->xid)) others.push_back(payment);
    paid.before = now_of(client, others, paid);
    return paid;
}

base::Result<std::vector<view::TransactionPtr>> late_between(client::OperatorClient& client, Span span) {
    const std::string late = " age>" + std::to_string(base::limits::stuck_after_ms) + "ms";
    auto found = client.list(begun_between(span.from_hlc, span.until_hlc) + late, paid_most);
    if (!found) return found.error();
    return std::move(found->transactions);
}

static std::int64_t decided_hlc(const view::Transaction& t) {
    return t.decided_hlc != 0 ? t.decided_hlc : t.ended_hlc != 0 ? t.ended_hlc : t.last_hlc;
}

std::int64_t committed_hlc(const view::Transaction& t) {
    return t.decision == events::Outcome::commit || t.state == view::PaymentState::committed ? decided_hlc(t) : 0;
}

std::vector<view::FlowBucket> flow_of(const Paid& paid) {
    std::map<std::int64_t, view::FlowBucket> seconds;
    const auto at = [&](std::int64_t hlc) -> view::FlowBucket& {
        view::FlowBucket& bucket = seconds[hlc / ns_of_second];
        bucket.second = hlc / ns_of_second;
        return bucket;
    };
    for (const auto* some : {&paid.begun, &paid.before})
        for (const auto& payment : *some) {
            const view::Transaction& t = *payment;
            const bool committed = committed_hlc(t) != 0;
            if (!committed && t.decision != events::Outcome::abort && t.open()) continue;
            const std::int64_t ended = t.ended_hlc != 0 ? t.ended_hlc : t.last_hlc;
            view::FlowBucket& decided = at(decided_hlc(t));
            ++(committed ? decided.committed : decided.aborted);
            if (t.open() || t.begun_hlc == 0) continue;
            view::FlowBucket& over = at(ended);
            view::FlowBucket::Latency& took = committed ? over.latency : over.abort_latency;
            ++took.count;
            took.us.push_back(static_cast<std::uint32_t>(std::clamp<std::int64_t>(t.age_ns(ended) / 1000, 0, 0xffffffff)));
        }
    std::vector<view::FlowBucket> flow;
    for (auto& [second, bucket] : seconds) flow.push_back(std::move(bucket));
    return flow;
}

}  // namespace indoubt::report
