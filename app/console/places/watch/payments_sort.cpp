// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_sort.h"

#include <algorithm>

#include "events/lock_blockers.h"
#include "events/references.h"
#include "places/watch/payments_model.h"
#include "view/fold/text_match.h"

namespace indoubt::console::watch {

namespace {

using M = PaymentsModel;

using widgets::SortKey;

SortKey textKey(const std::string& text) { return {view::lower(text), 0, text.empty()}; }
SortKey numberKey(std::int64_t number) { return {{}, number, false}; }

std::string votesKey(const view::Transaction& payment) {
    std::string votes;
    for (const auto& branch : payment.branches) votes += events::word(branch.vote);
    return votes;
}

// Those that wait for the same stand together; the others, which wait for nothing, behind them.
std::string holdersOf(const view::Transaction& payment) {
    const auto waits = std::find_if(payment.branches.begin(), payment.branches.end(), [](const auto& branch) { return branch.waiting; });
    return waits == payment.branches.end() ? std::string() : waits->waits_at + ' ' + events::text(waits->waits_for).english();
}

SortKey orderedKey(const events::Payment& ordered, const view::Transaction& payment, int column) {
    const auto amount = [&](std::int64_t minor) { return SortKey{ordered.amount.currency.code(), minor, false}; };
    if (column >= M::EndToEnd && column < M::DebtorAccount) {
        // The one that has a column of its own is not among them.
        std::size_t place = static_cast<std::size_t>(column - M::EndToEnd);
        for (const events::ReferenceKind& kind : events::reference_kinds)
            if (kind.text != &events::References::reference && place-- == 0) return textKey(ordered.refs.*kind.text);
    }
    switch (column) {
        case M::Reference:
            return textKey(events::best_reference(ordered));
        case M::Parties:
            return textKey(ordered.debtor.name + '\n' + ordered.creditor.name);
        case M::Amount:
            return amount(ordered.amount.minor);
        case M::OnHold:
            return amount(payment.held_minor());
        case M::Due:
            return {{}, payment.next_due_ns(), payment.next_due_ns() == 0};
        case M::DebtorAccount:
            return textKey(ordered.debtor.account);
        case M::CreditorAccount:
            return textKey(ordered.creditor.account);
        default:
            return textKey(ordered.remark.english());
    }
}

}  // namespace

SortKey keyOf(const view::View& view, const view::Transaction& payment, int column, std::int64_t nowHlc) {
    switch (column) {
        case M::Started:
            return numberKey(payment.begun_hlc);
        case M::State:
            return numberKey(static_cast<std::int64_t>(payment.state));
        case M::Age:
            return numberKey(payment.age_ns(nowHlc));
        case M::XidColumn:
            return {payment.xid.coordinator.name(),
                    static_cast<std::int64_t>(std::uint64_t{payment.xid.incarnation} << 40 | payment.xid.counter), false};
        case M::Votes:
            return textKey(votesKey(payment));
        case M::Waiting:
            return numberKey(static_cast<std::int64_t>(view.waiting_behind(payment.xid).size()));
        case M::Behind:
            return textKey(holdersOf(payment));
        case M::LastEvent:
            return textKey(payment.last_event.english());
        case M::Protocol:
            return textKey(payment.protocol.name);
        case M::Claimed:
            return textKey(payment.claimed_by);
        default:
            return payment.payment ? orderedKey(*payment.payment, payment, column) : textKey({});
    }
}

}  // namespace indoubt::console::watch
