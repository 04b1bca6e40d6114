// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/request_window.h"

#include <algorithm>
#include <set>

#include "base/reason_code.h"
#include "base/strings.h"
#include "base/time_text.h"
#include "base/wide_sum.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/causes/why.h"

namespace indoubt::rules {
namespace {

constexpr std::int64_t window_second_ns = 1'000'000'000, window_milli_ns = 1'000'000;
constexpr std::size_t listed_xids_max = 20;

std::string as_failure_code(std::string_view words) {
    std::string code;
    for (const char c : words)
        if (c != '\'') code += c == ' ' || c == '_' ? '-' : base::lower(c);
    return code;
}

Text request_error_text(base::ErrorCode error) {
    switch (error) {
        case base::ErrorCode::deadline_exceeded:
            return msg("got no answer in time");
        case base::ErrorCode::unavailable:
            return msg("rejected because the cluster was unavailable");
        case base::ErrorCode::resource_exhausted:
            return msg("rejected because of overload");
        case base::ErrorCode::invalid_argument:
            return msg("rejected as invalid");
        case base::ErrorCode::not_found:
            return msg("named an unknown account or payment");
        case base::ErrorCode::permission_denied:
            return msg("rejected for lack of permission");
        default:
            return msg("rejected (%1)", std::string(base::status_name(error)));
    }
}

Text request_failure_text(const RequestFailure& why, const events::ClusterShape& shape) {
    if (why.kind == RequestFailure::Kind::error) return request_error_text(why.error);
    if (why.kind == RequestFailure::Kind::interrupted) return msg("interrupted with an unknown outcome");
    if (why.refusal == events::Refusal::none) return msg("aborted for an unknown reason");
    if (why.refusal == events::Refusal::insufficient_funds) return msg("had insufficient funds");
    if (!why.node.empty()) {
        const auto member = std::ranges::find(shape.members, why.node, &events::ClusterShape::Member::node);
        return msg("timed out waiting for %1", member == shape.members.end() || member->title.empty() ? why.node.name() : member->title);
    }
    const Text refusal = view::refusal_text(why.refusal);
    return view::is_failure(why.refusal) ? msg("aborted (%1)", refusal) : msg("declined (%1)", refusal);
}

void add_saturating(std::int64_t& sum, std::int64_t minor) { sum = base::saturated(base::WideSum{sum} + minor); }

}  // namespace

std::string RequestFailure::code() const {
    if (kind == Kind::interrupted) return "outcome-unknown";
    if (kind == Kind::error) return as_failure_code(base::status_name(error));
    return refusal == events::Refusal::none ? "aborted" : as_failure_code(events::word(refusal));
}

std::vector<std::string> request_failure_codes() {
    using Kind = RequestFailure::Kind;
    std::set<std::string> codes{RequestFailure{Kind::interrupted}.code()};
    for (int number = 0; number <= events::refusal_kinds; ++number)
        codes.insert(RequestFailure{Kind::aborted, static_cast<events::Refusal>(number)}.code());
    for (int number = 1; number < static_cast<int>(base::ErrorCode::unauthenticated); ++number)
        codes.insert(RequestFailure{Kind::error, {}, static_cast<base::ErrorCode>(number)}.code());
    return {codes.begin(), codes.end()};
}

void RequestWindow::Group::add(const Group& other) {
    requests += other.requests;
    rows += other.rows;
    from_ns = std::min(from_ns, other.from_ns);
    until_ns = std::max(until_ns, other.until_ns);
    shortest_wait_ns = std::min(shortest_wait_ns, other.shortest_wait_ns);
    for (const base::Xid& xid : other.xids)
        if (xids.size() < listed_xids_max) xids.push_back(xid);
}

std::string RequestWindow::Group::filter(const RequestFailure& why) const {
    if (rows == 0) return {};
    if (xids.size() == rows) {
        std::string list;
        for (const base::Xid& xid : xids) list += (list.empty() ? "xid:" : ",") + xid.text();
        return list;
    }
    const auto time = [](std::int64_t ns) { return base::utc_text(ns, base::iso_second); };
    const std::string range = " at:" + time(from_ns) + ".." + time(until_ns);
    if (why.kind == RequestFailure::Kind::aborted) {
        const std::string refusal = "refusal:\"" + std::string(events::word(why.refusal)) + "\"";
        if (why.refusal == events::Refusal::none) return "result:unpaid -state:rejected " + refusal + range;
        if (why.node.empty()) return refusal + range;
        const std::string first = "\"no vote from " + why.node.name();
        return refusal + " reason:" + first + " within\"," + first + ",\"" + range;
    }
    if (why.error == base::ErrorCode::unavailable) return "state:rejected refusal:none" + range;
    // No row records that its client got no outcome. A payment begins a moment after its request has arrived.
    return "age>" + std::to_string(shortest_wait_ns * 9 / 10 / window_milli_ns) + "ms" + range;
}

RequestWindow::Second& RequestWindow::second_at(std::int64_t now_ns) {
    const std::int64_t number = now_ns / window_second_ns;
    Second& second = m_seconds[static_cast<std::size_t>(number) % m_seconds.size()];
    if (second.number != number) second = {number};
    return second;
}

void RequestWindow::add_failure(const FailedRequest& request, std::int64_t now_ns) {
    Second& second = second_at(now_ns);
    Group one{1};
    if (request.has_row) one = {1, 1, now_ns - request.waited_ns, now_ns, request.waited_ns};
    if (request.why.kind == RequestFailure::Kind::interrupted) one.xids = {request.xid};
    second.failed[request.why].add(one);
    const auto& [minor, currency] = request.amount;
    if (minor > 0 && !currency.empty() && !currency.is_instrument()) add_saturating(second.failed_minor[currency], minor);
}

RequestWindow::Reading RequestWindow::read(std::int64_t now_ns, std::uint32_t threshold_percent, const events::ClusterShape& shape) const {
    Reading reading{{.window_s = length_s, .until_ns = now_ns, .threshold_percent = threshold_percent}};
    rpcs::RequestHealth& health = reading.health;
    std::map<RequestFailure, Group> groups;
    std::map<base::Currency, std::int64_t> failed_minor;
    const std::int64_t first = now_ns / window_second_ns - length_s + 1;
    for (const Second& second : m_seconds) {
        if (second.number < first || second.number >= first + length_s) continue;
        Counts& counts = reading.seconds[static_cast<std::size_t>(second.number - first)];
        for (const auto& [why, group] : second.failed) {
            groups[why].add(group);
            counts.failed += group.requests;
            if (why.refusal == events::Refusal::insufficient_funds) counts.lacked_funds += group.requests;
        }
        counts.answered = second.succeeded + counts.failed;
        for (const auto& [currency, minor] : second.failed_minor) add_saturating(failed_minor[currency], minor);
        health.connections_refused += second.connections_refused;
    }
    std::uint64_t lacked_funds = 0;
    for (const Counts& counts : reading.seconds) {
        health.seconds.push_back({static_cast<std::uint32_t>(counts.answered - counts.failed), static_cast<std::uint32_t>(counts.failed)});
        health.answered += counts.answered;
        health.failed += counts.failed;
        lacked_funds += counts.lacked_funds;
    }
    for (const auto& [currency, minor] : failed_minor) health.failed_amounts.push_back({minor, currency});
    for (const auto& [why, group] : groups)
        health.reasons.push_back({why.code(), why.node, group.requests, request_failure_text(why, shape), group.filter(why)});
    std::ranges::stable_sort(health.reasons, std::greater(), &rpcs::FailureReason::requests);
    const auto reaches = [&](std::uint64_t failed) {
        return health.answered >= rpcs::RequestHealth::requests_min && failed * 100 >= health.answered * threshold_percent;
    };
    if (reaches(health.failed))
        health.level = reaches(health.failed - lacked_funds) ? rpcs::RequestLevel::critical : rpcs::RequestLevel::warning;
    return reading;
}

Text failed_share_text(const rpcs::RequestHealth& health) {
    const auto count = [](std::uint64_t number) { return base::decimal_text(static_cast<std::int64_t>(number), 0, true); };
    if (health.answered == 0) return msg("no requests were answered in the last minute");
    if (health.answered < rpcs::RequestHealth::requests_min || health.failed == 0)
        return msg("%1 of %2 requests failed in the last minute", count(health.failed), count(health.answered));
    // Rounding down keeps a share that is below the threshold from looking as if it had reached it.
    const std::uint64_t percent = health.failed * 100 / health.answered;
    return msg("%1 of %2 requests (%3 %) failed in the last minute", count(health.failed), count(health.answered),
               percent == 0 ? "< 1" : count(percent));
}

}  // namespace indoubt::rules
