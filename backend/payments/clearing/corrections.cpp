// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/corrections.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "base/check.h"
#include "base/limits.h"
#include "base/utf8.h"
#include "events/clearing_leg.h"
#include "payments/types/bank_books.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::clearing {

namespace {

constexpr const char* corrected_entry = "corrects";  // The metadata of a correction has the XID of the dismissed payment.

std::vector<events::Leg> interbank_legs(const events::Payment& payment) {
    const bool of_settlement = types::is_settlement_type(payment.type);
    std::vector<events::Leg> found;
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const events::Leg& leg : *legs)
            if (leg.moves_money() &&
                (events::keeps_position(leg) || (of_settlement && types::is_for_settlement(types::purpose_of(leg.node, leg.account)))))
                found.push_back(leg);
    return found;
}

}  // namespace

Postings with_suspense(Postings of_one_bank) {
    std::map<Currency, std::int64_t> sums;
    for (const Posting& posting : of_one_bank) {
        INDOUBT_CHECK(posting.bank == of_one_bank.front().bank, "a repair has one branch, so that it cannot be dismissed itself");
        sums[posting.change.currency] += posting.change.minor;
    }
    for (const auto& [currency, sum] : sums)
        if (const NodeId bank = of_one_bank.front().bank; sum != 0)
            of_one_bank.push_back({bank, events::suspense_account(bank, currency), {-sum, currency}});
    return of_one_bank;
}

// The legs are debits and credits, and they sum to zero at the bank, so admission neither adds nor replaces a clearing leg.
events::Payment repair_payment(std::string_view type, const std::string& reference, const Postings& postings) {
    events::Payment payment;
    payment.type = type;
    payment.refs.reference = reference;
    payment.amount.currency = postings.at(0).change.currency;
    for (const auto& [bank, account, change] : postings) {
        const bool debits = change.minor < 0;
        const events::Amount amount{std::abs(change.minor), change.currency};
        payment.legs.push_back({bank, debits ? events::LegKind::debit : events::LegKind::credit, account, amount, {}, true});
        if (amount.currency != payment.amount.currency) continue;
        if (debits) payment.amount.minor += amount.minor;
        if (events::Party& party = debits ? payment.debtor : payment.creditor; party.account.empty()) party.account = account;
    }
    return payment;
}

bool Dismissal::concerns(Currency currency) const {
    return std::ranges::any_of(interbank_legs(*payment->payment), [&](const events::Leg& leg) { return leg.amount.currency == currency; });
}

std::map<NodeId, Postings> Dismissal::corrections(bool as_paid) const {
    std::map<NodeId, Postings> all;
    for (const events::Leg& leg : interbank_legs(*payment->payment))
        if (booked.at(leg.node) != as_paid)
            all[leg.node].push_back({leg.node, leg.account, {as_paid ? leg.signed_minor() : -leg.signed_minor(), leg.amount.currency}});
    for (auto& [bank, postings] : all) postings = with_suspense(std::move(postings));
    return all;
}

events::Payment Dismissal::correction(const Postings& postings) const {
    const std::string reference = "CORRECTION " + events::best_reference(*payment->payment);
    events::Payment made =
        repair_payment(events::correction_type, std::string(base::beginning(reference, base::limits::text_bytes_max)), postings);
    made.metadata = {{corrected_entry, payment->xid.text()}};
    return made;
}

std::string Dismissal::key(NodeId bank) const { return std::string(correction_key_prefix) + payment->xid.text() + "/" + bank.name(); }

std::vector<Dismissal> uncorrected_dismissals(const std::vector<view::TransactionPtr>& payments) {
    std::map<std::pair<std::string, NodeId>, bool> reversed;  // Each correction changes whether its bank shows the payment.
    for (const view::TransactionPtr& tx : payments)
        if (tx->payment && tx->payment->type == events::correction_type && view::is_paid(*tx))
            for (const auto& [key, xid] : tx->payment->metadata)
                if (key == corrected_entry) reversed[{xid, tx->payment->legs.at(0).node}] ^= true;

    std::vector<Dismissal> open;
    for (const view::TransactionPtr& tx : payments) {
        if (!tx->payment || !view::is_dismissed(*tx)) continue;
        Dismissal dismissal{tx, {}};
        for (const events::Leg& leg : interbank_legs(*tx->payment)) {
            const view::Branch* branch = tx->branch(leg.node);
            dismissal.booked[leg.node] = (branch && view::posted(*branch)) != reversed[{tx->xid.text(), leg.node}];
        }
        if (!dismissal.corrections(true).empty() && !dismissal.corrections(false).empty()) open.push_back(std::move(dismissal));
    }
    return open;
}

}  // namespace indoubt::clearing
