// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/past.h"

#include "client/api/convert.h"

namespace indoubt::client {
namespace {
using namespace std::chrono_literals;
constexpr auto past_most = 60s;  // a history that is not indexed yet is read from its beginning
}  // namespace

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

}  // namespace indoubt::client
