// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers that list, withdraw and review scheduled payments.

#include "base/text.h"
#include "service/actions/cancelled_schedule.h"
#include "service/actions/scheduled_actions.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/history/past.h"
#include "service/host/page_token.h"
#include "view/filter/filter.h"
#include "view/filter/filter_node.h"
#include "view/queries/request_rows.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

void tell(const view::ScheduledRow& row, v1::ParkedPayment& out) {
    const std::string state(events::word(row.end()));
    const std::int64_t submitted_ns = row.released() ? row.scheduled->parking->held_ns : row.scheduled->at_ns;
    to_message(
        {row.payment(), row.why(), row.due(), submitted_ns, state, row.xid(), row.actor(), row.reason(), row.over ? row.over->at_ns : 0},
        out);
}

// The list knows that a payment has started, but not how its attempt ended.
bool asks_for_outcome(const view::FilterNode& node) {
    const auto first = static_cast<std::size_t>(view::PaymentStatus::in_progress) - 1;
    const std::size_t end = view::payment_statuses + view::filter_choices(view::FilterField::state).size();
    const std::uint64_t outcomes = (std::uint64_t{1} << end) - (std::uint64_t{1} << first);
    const auto names_outcome = [&](const view::FilterValue& value) { return (value.bits & outcomes) != 0; };
    return (node.field == view::FilterField::status && std::ranges::any_of(node.values, names_outcome)) ||
           std::ranges::any_of(node.children, [](const view::FilterNodePtr& child) { return asks_for_outcome(*child); });
}

}  // namespace

Status list_scheduled(Host& host, const v1::ListParkedRequest& request, v1::ListParkedReply& reply) {
    const auto filter = view::Filter::parse(request.filter(), view::Scope::payments);
    if (!filter) return to_status(filter.error());
    if (!filter->empty() && asks_for_outcome(*filter->root()))
        return to_status(base::invalid_argument(
            msg("state: this list does not know how a payment ended; use state:started, or `indoubtctl payment list`")));
    const view::View view = host.hub().snapshot();
    const view::FilterContext context = filter_context(&view, host.now_ns());
    const std::size_t limit = page_rows(request.limit());
    bool reached = request.page_token().empty();  // the token names the last row that was sent: its day, and its key
    const std::string_view token = request.page_token();
    if (!reached && (token.size() < 12 || token[10] != ' ')) return to_status(bad_page_token());
    std::uint64_t matched = 0;
    std::size_t bytes = 0, listed = 0;
    std::string last;
    for (const view::ScheduledRow& row : schedule_with_cancellations(host, view)) {
        if (!reached) {
            reached = row.key() == token.substr(11) || row.due() > token.substr(0, 10);
            if (!reached || row.key() == token.substr(11)) continue;
        }
        if (!filter->empty() && !filter->matches(*view::request_row(row), context)) continue;
        ++matched;
        if (listed < limit && bytes < page_bytes_max) {
            auto* added = reply.add_payments();
            tell(row, *added);
            bytes += added->ByteSizeLong();
            ++listed;
            last = row.due() + " " + row.key();
            continue;
        }
        if (reply.next_page_token().empty()) reply.set_next_page_token(last);
        if (!request.page_token().empty()) break;  // later pages do not count the remaining rows
    }
    reply.set_matched(matched);
    reply.set_today(events::date_text(host.today()));
    if (const std::int64_t lost_ns = view.scheduled_lost_ns(); lost_ns != 0) {
        const std::string node = host.facts().shape.coordinator.name();
        const auto day = events::day_of_ns(lost_ns);  // 0, or -1 west of UTC: the whole log was lost
        to_fields(day <= 0 ? msg("%1 has lost records: scheduled payments may be missing; resubmit those that were not executed", node)
                           : msg("%1 has lost records: scheduled payments that it accepted since %2 may be missing; resubmit those that "
                                 "were not executed",
                                 node, events::date_text(day)),
                  reply.mutable_missing(), reply.mutable_missing_ids());
    }
    return Status::OK;
}

Result<> withdraw_scheduled(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                            const v1::WithdrawParkedRequest& request, v1::WithdrawParkedReply& reply) {
    const auto withdrawn = withdraw_scheduled(host, users, actions, caller, requester_of(request), request.payment());
    if (!withdrawn) return withdrawn.error();
    tell(withdrawn->row, *reply.mutable_payment());
    cover(host, withdrawn->node, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> decide_review(Host& host, const Users& users, const Caller& caller, const v1::DecideReviewRequest& request,
                       v1::DecideReviewReply& reply) {
    if (!request.has_release()) return base::invalid_argument(msg("release: specify true to release the payment, or false to reject it"));
    const auto decided = decide_review(host, users, caller, requester_of(request), request.payment(), request.release());
    if (!decided) return decided.error();
    tell(decided->row, *reply.mutable_payment());
    cover(host, decided->node, *reply.mutable_coverage());
    return base::Ok{};
}

}  // namespace indoubt::operators
