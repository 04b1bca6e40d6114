// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/own_accounts.h"

#include "base/text.h"
#include "engine/runtime/external_accounts.h"
#include "payments/types/bank_books.h"
#include "payments/types/fill.h"
#include "service/accounts/client_legs.h"
#include "service/host/act_parts.h"
#include "view/queries/instruments.h"

namespace indoubt::operators {

Result<std::string> own_account(Host& host, NodeId node, const std::string& purpose, base::Currency currency,
                                std::optional<events::AccountKind> kind) {
    if (host.facts().shape.has_external_accounts(node)) {
        // Open authorisations are found by the balance of their account. The other accounts are ordinary ones, which the user creates.
        if (types::is_for_authorisations(purpose)) return runtime::needs_ledger(node);
        return types::own_account(node, purpose);
    }
    const auto known = [&] {
        return host.hub().with_view([&](const view::View& view) { return view::own_account(view, node, purpose, currency, kind); });
    };
    if (std::string name = known(); !name.empty()) return name;
    if (auto registered = host.hub().with_view([&](const view::View& view) { return view::require_registered(view, currency); });
        !registered)
        return registered.error();
    const auto note = daemon_note(msg("open accounts"), msg("an account of the bank itself, for the first payment that needs it"));
    base::Error refused;
    for (const bool further : {false, true}) {  // the participant rejects a name that exists in another currency
        events::AccountLine line = view::own_line(node, purpose, currency, further);
        line.kind = kind.value_or(line.kind);
        const std::string wanted = line.account;
        host.hub().refresh();
        const auto row = host.hub().with_view([&](const view::View& view) { return view.account(node, wanted); });
        if (row && (!is_of_bank(row->kind) || (kind && row->kind != *kind))) {
            refused = base::failed_precondition(
                is_of_bank(row->kind) ? msg("the name %1 is reserved for an internal account, but one of another kind uses it", wanted)
                                      : msg("the name %1 is reserved for an internal account, but a customer account uses it", wanted));
            continue;
        }
        auto first = first_answer();
        if (auto sent = host.open_accounts(node, {line}, note, std::move(first.callback)); !sent) return sent.error();
        if (first.future.wait_for(order_answer_most) != std::future_status::ready)
            return base::unavailable(msg("node %1 has not yet opened its account %1/%2; try again", node.name(), purpose));
        const auto answer = first.future.get();
        host.hub().refresh();
        if (std::string name = known(); !name.empty()) return name;
        if (answer.code == base::ErrorCode::ok) return wanted;  // the view has not caught up yet
        refused = {answer.code, answer.text};
        if (refused.code != base::ErrorCode::failed_precondition) break;
    }
    return refused;
}

}  // namespace indoubt::operators
