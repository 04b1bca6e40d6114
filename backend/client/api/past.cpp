// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/past.h"

#include <algorithm>
#include <limits>
#include <map>

#include "client/api/convert.h"
#include "client/api/merged_parts.h"

namespace indoubt::client {
namespace {
using namespace std::chrono_literals;
constexpr auto past_most = 60s;  // a history that is not indexed yet is read from its beginning
}  // namespace

void into_one_order(std::vector<events::Event>& list) {
    std::stable_sort(list.begin(), list.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
}

Result<PointInTime> read_point_in_time(Target& target, std::int64_t at_hlc, std::size_t most) {
    v1::ReadMomentRequest request;
    request.set_at_hlc(at_hlc);
    request.set_most(most);
    request.set_packed(true);
    PointInTime moment;
    const auto take = [&](const v1::ReadMomentReply& reply) -> Result<> {
        for (const bool state : {true, false}) {
            auto some = events_of(state ? reply.state() : reply.events());
            if (!some) return some.error();
            append(state ? moment.state : moment.events, std::move(some).value());
        }
        if (!reply.complete()) return base::Ok{};
        moment.from_hlc = reply.from_hlc();
        moment.until_hlc = reply.until_hlc();
        moment.first = reply.first();
        moment.last = reply.last();
        moment.missing = missing_of(reply);
        moment.coverage = from_message(reply.coverage());
        return base::Ok{};
    };
    const auto done = target.read(&Stub::ReadMoment, request, past_most, take);
    if (!done) return done.error();
    return moment;
}

Result<HistorySpan> read_history_span(Target& target) {
    v1::GetHistorySpanRequest request;
    request.set_packed(true);
    const auto reply = target.ask(&Stub::GetHistorySpan, request, past_most);
    if (!reply) return reply.error();
    HistorySpan span;
    span.first_hlc = reply->first_hlc();
    span.last_hlc = reply->last_hlc();
    span.indexed_hlc = reply->indexed_hlc();
    span.delivered_from_hlc = reply->told_hlc();
    span.recent_from_hlc = reply->recent_hlc();
    std::int64_t minute = 0;
    for (int i = 0; i < std::min(reply->minutes_size(), reply->records_size()); ++i) {
        minute += static_cast<std::int64_t>(reply->minutes(i));
        span.activity.emplace_back(minute * 60, reply->records(i));
    }
    auto marks = events_of(reply->marks());
    if (!marks) return marks.error();
    span.marks = std::move(marks).value();
    span.coverage = from_message(reply->coverage());
    return span;
}

PointInTime merged(std::vector<PointInTime>&& parts) {
    if (parts.size() == 1) return std::move(parts.front());
    PointInTime all;
    all.first = all.last = true;
    all.from_hlc = std::numeric_limits<std::int64_t>::min();
    all.until_hlc = std::numeric_limits<std::int64_t>::max();
    std::int64_t earliest = all.until_hlc, latest = all.from_hlc;
    for (const PointInTime& part : parts) {
        earliest = std::min(earliest, part.from_hlc);
        latest = std::max(latest, part.until_hlc);
        if (!part.first) all.from_hlc = std::max(all.from_hlc, part.from_hlc);
        if (!part.last) all.until_hlc = std::min(all.until_hlc, part.until_hlc);
        all.first = all.first && part.first;
        all.last = all.last && part.last;
        if (!part.missing.empty()) all.missing += (all.missing.empty() ? "" : ". ") + part.missing;
        all.coverage.insert(all.coverage.end(), part.coverage.begin(), part.coverage.end());
    }
    if (all.first) all.from_hlc = earliest;
    if (all.last) all.until_hlc = latest;
    for (PointInTime& part : parts) append(all.state, std::move(part.state));
    std::vector<events::Event> before;
    for (PointInTime& part : parts)
        for (auto& event : part.events)
            if (event.hlc <= all.until_hlc) (event.hlc < all.from_hlc ? before : all.events).push_back(std::move(event));
    into_one_order(before);
    into_one_order(all.events);
    append(all.state, std::move(before));
    return all;
}

HistorySpan merged(std::vector<HistorySpan>&& parts) {
    if (parts.size() == 1) return std::move(parts.front());
    HistorySpan all;
    std::map<std::int64_t, std::uint64_t> activity;
    bool any = false;
    for (HistorySpan& part : parts) {
        if (part.first_hlc != 0) {
            all.first_hlc = any ? std::min(all.first_hlc, part.first_hlc) : part.first_hlc;
            all.indexed_hlc = any ? std::min(all.indexed_hlc, part.indexed_hlc) : part.indexed_hlc;
            any = true;
        }
        all.last_hlc = std::max(all.last_hlc, part.last_hlc);
        all.delivered_from_hlc = std::max(all.delivered_from_hlc, part.delivered_from_hlc);
        all.recent_from_hlc = std::max(all.recent_from_hlc, part.recent_from_hlc);
        for (const auto& [minute, records] : part.activity) activity[minute] += records;
        append(all.marks, std::move(part.marks));
        all.coverage.insert(all.coverage.end(), part.coverage.begin(), part.coverage.end());
    }
    all.activity.assign(activity.begin(), activity.end());
    into_one_order(all.marks);
    return all;
}

}  // namespace indoubt::client
