// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/trade_admission.h"

#include "engine/runtime/external_accounts.h"
#include "events/likeness.h"
#include "service/accounts/chain.h"
#include "service/accounts/client_legs.h"
#include "service/host/barrier.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/trades.h"

namespace indoubt::operators {

static Result<view::AccountRow> trade_account(const view::View& view, const events::Party& party) {
    const auto found = view::find_party(view, party);
    if (found.external) return runtime::needs_ledger(found.external->node);
    if (!found.unclear.empty()) return base::invalid_argument(found.unclear);
    if (found.row) return *found.row;
    for (const view::NodeRow& node : view.nodes())
        if (!node.coordinator && node.state != view::NodeState::up)
            return base::unavailable(msg("an account is unknown, but it may exist at %1, which is not up", node.node.name()));
    return base::not_found(msg("no participant has the account %1", party.account));
}

// A request with a past date may only ask for the result of a trade that was accepted in time.
static Result<> require_accepted_before(Host& host, const events::Payment& request) {
    if (auto current = await_barrier(host); !current) return current;
    const auto stored = host.hub().with_view([&](const view::View& view) { return view.scheduled(request.idempotency_key); });
    if (stored && stored->payment()->trade && (!stored->over || stored->end() == events::ParkedEnd::started)) return base::Ok{};
    const auto attempt = payment_with_key(host, request.idempotency_key);
    if (!attempt) return attempt.error();
    if (*attempt && (*attempt)->payment->trade && view::may_have_paid(**attempt)) return base::Ok{};
    return base::invalid_argument(
        msg("the settlement date %1 is in the past; to settle the trade now, specify today's date", request.execution_date));
}

Result<> check_trade_request(const events::Payment& request) {
    const bool has_other_type = !request.type.empty() && request.type != events::trade_type;
    if (has_other_type || !request.legs.empty() || !request.follows.empty() || request.recurrence || request.expires_at_ns != 0 ||
        events::comes_from_file(request))
        return base::invalid_argument(
            msg("payment.trade: a trade cannot have legs, another type, an original payment, a recurrence, an expiry or a file"));
    if (request.execution_date.empty()) return base::invalid_argument(msg("payment.execution_date: a trade needs its settlement date"));
    return base::Ok{};
}

Result<events::PaymentPtr> prepare_trade(Host& host, const events::Payment& request) {
    const auto expand = [&](const view::View& view) {
        return view::expand_trade(request, [&](const events::Party& party) { return trade_account(view, party); });
    };
    auto trade = host.hub().with_view(expand);
    if (!trade && await_barrier(host))
        trade = host.hub().with_view(expand);  // The view may lack the accounts of a node that has just started.
    if (!trade) return trade.error();
    if (const auto allowed = client_may_pay(host, *trade); !allowed) return allowed.error();
    if (events::day_of(request.execution_date) < host.today())
        if (const auto repeated = require_accepted_before(host, request); !repeated) return repeated.error();
    return std::make_shared<const events::Payment>(std::move(*trade));
}

Result<> check_securities_legs(const events::ClusterShape& shape, const events::Payment& payment) {
    for (const events::Leg& leg : payment.legs)
        if (leg.amount.currency.is_instrument() && shape.has_external_accounts(leg.node)) return runtime::needs_ledger(leg.node);
    return base::Ok{};
}

}  // namespace indoubt::operators
