// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/convert.h"
#include "service/grpc/handlers.h"
#include "service/history/range_source.h"
#include "view/summary/fields.h"
#include "wire/by_fields.h"

namespace indoubt::operators {

grpc::Status get_summary(Host& host, const v1::GetSummaryRequest& request, v1::GetSummaryReply& reply,
                         const std::function<bool()>& cancelled) {
    summary::Request wanted{{request.from_hlc(), request.until_hlc()}, request.incidents()};
    wanted.options = {request.of_incident(), request.statuses()};
    wanted.hours.assign(request.hours().begin(), request.hours().end());
    if (wire::Failure failure; request.has_list() && !wire::from_generated(request.list(), wanted.list.emplace(), failure))
        return to_status(base::invalid_argument("list." + failure.path + ": " + failure.what));
    const auto found = summarise_history(host, wanted, cancelled);
    if (!found) return to_status(found.error());
    if (found->day)
        wire::to_generated(*found->day, *reply.mutable_day());
    else
        wire::to_generated(*found, *reply.mutable_summary());
    to_message(found->complete_until, *reply.mutable_complete_until());
    return grpc::Status::OK;
}

}  // namespace indoubt::operators
