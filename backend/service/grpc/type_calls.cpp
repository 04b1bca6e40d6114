// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers for payment types and follow-ups.
#include "base/text.h"
#include "payments/types/request_limits.h"
#include "rpcs/types.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/host/act_parts.h"
#include "service/payments/type_checks.h"
#include "view/filter/row_filter.h"
#include "view/fold/outcomes/result.h"
#include "wire/by_fields.h"

namespace indoubt::operators {

namespace {

bool type_fits(const view::RowFilter& filter, const types::Type& type) {
    const std::string legs = types::written({"", {}, type.legs});
    return filter.matches({.type = type.name, .accounts = {legs}, .follows = {type.after.begin(), type.after.end()}});
}

template <class Reply>
grpc::Status tell_types(Host& host, TypeRegistry& type_registry, Reply& reply, const view::RowFilter& filter = {}) {
    const auto book = type_registry.book();
    if (!book) return to_status(book.error());
    rpcs::TypeList list;
    for (const types::Type& type : book->types)
        if (type_fits(filter, type))
            list.types.push_back({type.name,
                                  types::written(type),
                                  {type.after.begin(), type.after.end()},
                                  type.asks_payer(),
                                  type.asks_payee(),
                                  type.asks_amount(),
                                  type_registry.is_loaded(type.name)});
    wire::to_generated(list, reply);
    return covered(host, reply);
}

}  // namespace

grpc::Status list_types(Host& host, TypeRegistry& type_registry, const v1::ListTypesRequest& request, v1::ListTypesReply& reply) {
    const auto filter = view::RowFilter::parse(request.filter(), view::RowsOf::types);
    return filter ? tell_types(host, type_registry, reply, *filter) : to_status(filter.error());
}

grpc::Status load_types(Host& host, TypeRegistry& type_registry, const v1::LoadTypesRequest& request, v1::LoadTypesReply& reply) {
    auto by = note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    if (by->reason.empty()) return to_status(base::invalid_argument(msg("reason: required to change payment types")));
    const auto book = types::read_types(request.text(), types::built_in());
    if (!book) return to_status(book.error());
    host.hub().refresh();
    const view::View view = host.hub().snapshot();
    if (auto checked = check_type_accounts(*book, host.facts().shape, view); !checked) return to_status(checked.error());
    if (auto loaded = type_registry.load(request.text(), std::move(by).value()); !loaded) return to_status(loaded.error());
    return tell_types(host, type_registry, reply);
}

grpc::Status get_follow_ups(Host& host, TypeRegistry& type_registry, const v1::GetFollowUpsRequest& request, v1::GetFollowUpsReply& reply) {
    const auto xid = own_xid(host, request.xid());
    if (!xid) return to_status(xid.error());
    const auto book = type_registry.book();
    if (!book) return to_status(book.error());
    const auto chain = chain_of(host, *xid, type_registry.started_ns());
    if (!chain) return to_status(chain.error());
    rpcs::Chain listed;
    for (const ChainLink& link : *chain) {
        if (link.transaction->payment->idempotency_key.empty()) continue;  // Another program's XA transaction has no follow-ups.
        const events::Outcome outcome = view::as_outcome(view::result_of(*link.transaction));
        const std::int64_t left_minor = outcome == events::Outcome::abort ? 0 : link.left.left_minor;
        listed.payments.push_back({link.transaction->xid, link.transaction->payment, outcome, left_minor, link.left.next_key()});
        if (outcome != events::Outcome::commit || left_minor <= 0) continue;
        for (const types::Type& type : book->types)
            if (may_continue(host, type, *link.transaction) && types::left_for(type, link.left) > 0)
                listed.payments.back().types.push_back(type.name);
    }
    wire::to_generated(listed, reply);
    return covered(host, reply);
}

}  // namespace indoubt::operators
