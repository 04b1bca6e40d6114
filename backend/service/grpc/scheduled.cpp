// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/scheduled.h"

#include <algorithm>

#include "service/actions/scheduled_actions.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/history/past.h"
#include "view/filter/scheduled_filter.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr std::size_t scheduled_default = 1000, scheduled_most = 100'000, scheduled_bytes_max = 3u << 20;  // gRPC's receive cap is 4 MiB

void tell(const view::ScheduledRow& row, v1::ParkedPayment& out) {
    const std::string state(events::word(row.end()));
    to_message({row.payment(), row.why(), row.due(), row.scheduled->at_ns, state, row.xid(), row.actor(), row.reason(),
                row.over ? row.over->at_ns : 0},
               out);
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

Result<> withdraw_scheduled(Host& host, const v1::WithdrawParkedRequest& request, v1::WithdrawParkedReply& reply) {
    const auto withdrawn = withdraw_scheduled(host, requester_of(request), request.payment());
    if (!withdrawn) return withdrawn.error();
    tell(withdrawn->row, *reply.mutable_payment());
    cover(host, withdrawn->node, *reply.mutable_coverage());
    return base::Ok{};
}

}  // namespace indoubt::operators
