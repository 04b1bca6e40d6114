// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/account_activity.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "payments/types/bank_books.h"
#include "view/queries/party_nodes.h"
#include "view/queries/payment_status.h"

namespace indoubt::advice {
namespace {

bool is_on_account(const events::Leg& leg, const view::AccountId& account) {
    return leg.node == account.node && leg.name() == account.name;
}

// The sum of the payment's legs on the account; absent if none of them moves money.
std::optional<base::Amount> share_of_account(const events::Payment& payment, const view::AccountId& account) {
    std::optional<base::Amount> share;
    for (const events::Leg& leg : payment.legs)
        if (is_on_account(leg, account) && leg.moves_money())
            share = base::Amount{(share ? share->minor : 0) + leg.signed_minor(), leg.amount.currency};
    return share;
}

// A capture names its payer, but takes the money from the bank's own account.
bool concerns_account(const events::Payment& payment, const view::AccountId& account) {
    return std::ranges::any_of(payment.legs, [&](const events::Leg& leg) { return is_on_account(leg, account); }) ||
           (payment.debtor.account == base::parts_of(account.name).number && view::payer_node(payment) == account.node);
}

const events::Party& counterparty_of_account(const events::Payment& payment, const view::AccountId& account) {
    const std::string number = base::parts_of(account.name).number;
    const bool payer = payment.debtor.account == number, payee = payment.creditor.account == number;
    if (payer != payee) return payer ? payment.creditor : payment.debtor;
    const auto share = share_of_account(payment, account);
    // The buyer of securities is the debtor, but receives them.
    const bool receives_for_debtor = share && share->currency != payment.amount.currency && share->currency.is_instrument();
    return (share && share->minor < 0) != receives_for_debtor ? payment.creditor : payment.debtor;
}

bool reverses_a_leg(const view::Posting& posting, const events::Payment& payment, const view::AccountId& account) {
    const auto has_leg = [&](std::int64_t minor) {
        return std::ranges::any_of(payment.legs,
                                   [&](const events::Leg& leg) { return is_on_account(leg, account) && leg.signed_minor() == minor; });
    };
    return has_leg(-posting.amount_minor) && !has_leg(posting.amount_minor);
}

std::int64_t left_of_reservation(const view::Transaction& row) {
    std::int64_t minor = row.whole ? -row.whole->captured_minor : 0;
    for (const events::Leg& leg : row.payment->legs)
        if (events::gives(leg.kind) && types::is_reserved(leg)) minor += leg.amount.minor;
    return minor;
}

}  // namespace

std::string payments_filter(const view::AccountId& account) {
    std::string filter = "account:\"*";
    for (const char c : account.name) {
        if (c == '"' || c == '\\') filter += '\\';
        filter += c;
    }
    return filter + '"';
}

std::vector<ActivityRow> account_activity(const view::AccountId& account, const ActivitySources& sources) {
    std::unordered_map<base::Xid, view::TransactionPtr, base::IdHash> listed;
    for (const view::TransactionPtr& payment : sources.payments)
        if (payment && payment->payment) listed.emplace(payment->xid, payment);
    std::vector<ActivityRow> rows;
    std::unordered_set<base::Xid, base::IdHash> shown;
    for (auto posting = sources.postings.rbegin(); posting != sources.postings.rend(); ++posting) {
        if (posting->amount_minor == 0) continue;  // The leg only checked the account.
        const auto known = listed.find(posting->xid);
        ActivityRow row{.hlc = posting->hlc, .xid = posting->xid, .listed = known != listed.end()};
        row.payment = row.listed ? known->second : sources.find ? sources.find(posting->xid) : nullptr;
        row.amount = base::Amount{posting->amount_minor, sources.currency};
        row.balance_minor = posting->balance_minor;
        if (row.payment && row.payment->payment) {
            row.counterparty = counterparty_of_account(*row.payment->payment, account);
            row.reversal = reverses_a_leg(*posting, *row.payment->payment, account);
        }
        shown.insert(row.xid);
        rows.push_back(std::move(row));
    }
    const auto posted = std::ssize(rows);
    for (const view::TransactionPtr& payment : sources.payments) {
        if (!payment || !payment->payment || !concerns_account(*payment->payment, account)) continue;
        const auto share = share_of_account(*payment->payment, account);
        // An earlier payment may have a posting that was not read. If none could be read, as while the bank is down, all are listed.
        const bool in_period = sources.all_postings || sources.postings.empty() || payment->begun_hlc >= sources.postings.front().hlc;
        if (!in_period || !shown.insert(payment->xid).second) continue;
        rows.push_back({.hlc = payment->begun_hlc,
                        .xid = payment->xid,
                        .payment = payment,
                        .listed = true,
                        .amount = share,
                        .counterparty = counterparty_of_account(*payment->payment, account)});
    }
    // Postings keep their order in any case, because each balance follows from the previous one.
    const auto newer = [](const ActivityRow& a, const ActivityRow& b) { return a.hlc > b.hlc; };
    const auto unposted = rows.begin() + posted;
    std::stable_sort(unposted, rows.end(), newer);
    std::vector<ActivityRow> merged;
    auto other = unposted;
    for (auto posting = rows.begin(); posting != unposted || other != rows.end();)
        merged.push_back(std::move(posting == unposted || (other != rows.end() && newer(*other, *posting)) ? *other++ : *posting++));
    return merged;
}

std::int64_t reserved_minor(const view::Transaction& row) {
    return row.payment && view::status_of(row, 0) == view::PaymentStatus::authorised ? left_of_reservation(row) : 0;
}

std::vector<AccountHold> account_holds(const view::AccountId& account, std::span<const view::TransactionPtr> payments) {
    std::vector<AccountHold> holds;
    std::unordered_set<base::Xid, base::IdHash> seen;
    for (const view::TransactionPtr& row : payments) {
        if (!row || !row->payment || !seen.insert(row->xid).second) continue;
        base::Amount taken;
        for (const events::Leg& leg : row->payment->legs)
            if (is_on_account(leg, account) && events::takes(leg.kind)) taken = {taken.minor + leg.amount.minor, leg.amount.currency};
        if (taken.minor == 0) continue;
        const view::Branch* branch = row->branch(account.node);
        // The payer's bank may have booked an authorisation that other banks have yet to finish.
        const bool booked_early = row->open() && branch && branch->phase == view::BranchPhase::committed &&
                                  view::status_of_committed(*row->payment) == view::PaymentStatus::authorised;
        if (row->open() && branch && branch->locked)
            holds.push_back({row, taken});
        else if (const std::int64_t left = booked_early ? left_of_reservation(*row) : reserved_minor(*row); left > 0)
            holds.push_back({row, {left, taken.currency}, true, row->payment->expires_at_ns});
    }
    std::ranges::stable_sort(holds, {}, [](const AccountHold& hold) { return hold.payment->begun_hlc; });
    return holds;
}

}  // namespace indoubt::advice
