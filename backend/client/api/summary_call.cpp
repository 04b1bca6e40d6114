// SPDX-License-Identifier: GPL-3.0-or-later
#include <chrono>
#include <memory>
#include <utility>

#include "client/api/convert.h"
#include "client/api/past.h"
#include "view/summary/fields.h"
#include "wire/by_fields.h"

namespace indoubt::client {

Result<summary::RangeSummary> read_summary(Target& target, const summary::Request& request, const std::stop_token& stop) {
    v1::GetSummaryRequest message;
    message.set_from_hlc(request.span.from_hlc);
    message.set_until_hlc(request.span.until_hlc);
    message.set_incidents(request.incidents);
    message.set_of_incident(request.options.of_incident);
    message.set_statuses(request.options.statuses);
    for (const std::int64_t start : request.hours) message.add_hours(start);
    if (request.list) wire::to_generated(*request.list, *message.mutable_list());
    const auto reply = target.ask(&Stub::GetSummary, message, std::chrono::minutes(10), nullptr, stop);
    if (!reply) return reply.error();
    summary::RangeSummary found;
    summary::DaySummary day;
    wire::Failure failure;
    if (!wire::from_generated(reply->summary(), found, failure) || !wire::from_generated(reply->day(), day, failure))
        return base::data_loss(msg("the summary cannot be read: %1 %2", failure.path, failure.what));
    if (reply->has_day()) found.day = std::make_shared<const summary::DaySummary>(std::move(day));
    found.complete_until = from_message(reply->complete_until());
    return found;
}

}  // namespace indoubt::client
