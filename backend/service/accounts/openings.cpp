// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/openings.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "service/accounts/client_legs.h"
#include "service/accounts/own_accounts.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"

namespace indoubt::operators {

Result<std::string> plan_own_account(Host& host, NodeId node, const std::string& purpose, base::Currency currency, Openings& planned) {
    if (host.facts().shape.has_external_accounts(node)) return own_account(host, node, purpose, currency);  // That opens nothing.
    return host.hub().with_view([&](const view::View& view) -> Result<std::string> {
        if (std::string name = view::own_account(view, node, purpose, currency); !name.empty()) return name;
        const bool is_name_taken = view.account(node, view::own_line(node, purpose, currency).account).has_value();
        events::AccountLine line = view::own_line(node, purpose, currency, is_name_taken);
        if (const auto row = view.account(node, line.account); row && !is_of_bank(row->kind))
            return base::failed_precondition(
                msg("the name %1 is reserved for an internal account, but a customer account uses it", line.account));
        planned.push_back({node, std::move(line), purpose});
        return planned.back().line.account;
    });
}

bool is_planned(const Openings& planned, const events::Leg& leg) {
    return std::ranges::any_of(planned, [&](const PlannedAccount& one) { return one.node == leg.node && one.line.account == leg.account; });
}

static Result<> open_loan_account(Host& host, const PlannedAccount& loan, const std::string& loan_name) {
    auto first = first_answer();
    const auto note = daemon_note(msg("open accounts"), msg("the account of the loan %1", loan_name));
    if (auto sent = host.open_accounts(loan.node, {loan.line}, note, std::move(first.callback)); !sent) return sent;
    if (auto opened = await_answer(first.future, loan.node, order_answer_most); !opened) return opened;
    return await_barrier(host);
}

static void rename_account(events::Payment& payment, const PlannedAccount& planned, const std::string& name) {
    const std::string& before = planned.line.account;
    for (events::Leg& leg : payment.legs)
        if (leg.node == planned.node && leg.account == before) leg.account = name;
    for (events::Party* party : {&payment.debtor, &payment.creditor})
        if (party->account == before) party->account = name;
    if (!payment.recurrence || payment.recurrence->loan.interest_account != before) return;
    auto series = std::make_shared<events::Recurrence>(*payment.recurrence);
    series->loan.interest_account = name;
    payment.recurrence = std::move(series);
}

// The bank's own accounts come first, because they can fail for a reason that lasts, and are of use to other payments.
Result<events::PaymentPtr> open_accounts_of(Host& host, const events::PaymentPtr& payment, const Openings& planned) {
    auto named = std::make_shared<events::Payment>(*payment);
    for (const PlannedAccount& own : planned) {
        if (own.purpose.empty()) continue;
        const auto name = own_account(host, own.node, own.purpose, own.line.currency);
        if (!name) return name.error();
        rename_account(*named, own, *name);
    }
    for (const PlannedAccount& loan : planned)
        if (loan.purpose.empty())
            if (auto opened = open_loan_account(host, loan, payment->refs.reference); !opened) return opened.error();
    return events::PaymentPtr(std::move(named));
}

}  // namespace indoubt::operators
