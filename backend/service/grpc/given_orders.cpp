// SPDX-License-Identifier: GPL-3.0-or-later
// ListOrders: the audit log over the whole history.
#include <chrono>

#include "service/convert/convert.h"
#include "service/grpc/handlers.h"
#include "service/history/audit.h"
#include "service/host/page_token.h"

namespace indoubt::operators {

grpc::Status list_orders(Host& host, const v1::ListOrdersRequest& request, v1::ListOrdersReply& reply,
                         const std::function<bool()>& cancelled) {
    constexpr auto page_time_max = std::chrono::milliseconds(1500);  // then the page is sent, and the client continues
    AuditQuery query{{.from_hlc = request.from_hlc(), .submissions = !request.without_submissions()}, request.filter()};
    if (request.until_hlc() != 0) query.range.before.hlc = request.until_hlc();
    if (!request.page_token().empty()) {
        const auto delivered = PageToken(request.page_token()).position();
        if (!delivered) return to_status(bad_page_token());
        query.range.before = *delivered;
    }
    auto reading = host.history().read(PaymentHistory::Needs::actions, cancelled);
    if (!reading) return to_status(reading.error());
    const std::size_t limit = page_rows(request.limit());
    const auto deadline = std::chrono::steady_clock::now() + page_time_max;
    std::size_t rows = 0, bytes = 0;
    const auto add = [&](const view::GivenOrder& action) {
        auto* added = reply.add_orders();
        to_message(action, *added);
        bytes += added->ByteSizeLong();
        ++rows;
    };
    const auto is_full = [&] { return rows == limit || bytes >= page_bytes_max || std::chrono::steady_clock::now() > deadline; };
    const auto next = read_audit(host, *reading, query, add, is_full);
    if (!next) return to_status(next.error());
    if (*next) reply.set_next_page_token(PageToken::of(**next));
    to_message(reading->complete_until(), *reply.mutable_complete_until());
    to_fields(view::cause_text(reading->complete_until()), reply.mutable_missing(), reply.mutable_missing_ids());
    return grpc::Status::OK;
}

}  // namespace indoubt::operators
