// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/margin_debts.h"

#include <set>

#include "base/account_number.h"
#include "service/history/past.h"
#include "view/filter/lookups.h"
#include "view/queries/margin_history.h"

namespace indoubt::operators {
namespace {

struct MarginRecords {
    std::vector<view::ScheduledRow> stored;  // They include the collections that no bank has seen.
    std::vector<view::TransactionPtr> attempts;

    view::MarginHistory of_house(const view::AccountId& house) const {
        view::MarginHistory history(house);
        for (const view::ScheduledRow& row : stored) history.add(*row.payment(), {.at_ns = row.scheduled_hlc});
        for (const view::TransactionPtr& attempt : attempts) history.add(*attempt);
        return history;
    }
};

// Adds the margin payments of an account. `reference` is a part of theirs, or empty.
Result<> add_margin_attempts(Host& host, const view::AccountId& account, const std::string& reference, MarginRecords& records) {
    constexpr auto patience = std::chrono::seconds(5);
    const auto filter = view::Filter::parse(view::margin_filter + (reference.empty() ? "" : " ref:\"" + reference + "\""));
    if (!filter) return filter.error();
    const auto until = host.clock().now() + patience;
    const auto take = [&](view::TransactionPtr attempt) {
        if (attempt->payment) records.attempts.push_back(std::move(attempt));
        return true;
    };
    return search_history(host, view::with_account(base::parts_of(account.name).number).with(*filter),
                          [&] { return host.clock().now() >= until; }, take, {account.node});
}

// The clearing houses of a member. The key of a payment shows which of its two accounts is the house.
std::set<view::AccountId> houses_of(const MarginRecords& records, const view::AccountId& member) {
    std::set<view::AccountId> houses;
    const auto add = [&](const events::Payment& payment) {
        const std::string date = view::margin_date(payment);
        for (const auto* legs : {&payment.legs, &payment.elsewhere})
            for (const events::Leg& leg : *legs)
                if (payment.idempotency_key.starts_with(view::margin_key_prefix(date, view::identity_of(leg), member)))
                    houses.insert(view::identity_of(leg));
    };
    for (const view::ScheduledRow& row : records.stored) add(*row.payment());
    for (const view::TransactionPtr& attempt : records.attempts) add(*attempt->payment);
    return houses;
}

}  // namespace

Result<> owes_no_margin(Host& host, const view::AccountRow& account) {
    const view::AccountId member{account.node, account.account};
    MarginRecords records;
    for (const view::ScheduledRow& row : host.hub().snapshot().scheduled())
        if (events::is_margin(*row.payment())) records.stored.push_back(row);
    if (auto read = add_margin_attempts(host, member, {}, records); !read) return read;
    const auto refusal = [&account](base::WideSum minor, const std::string& date) {
        return base::failed_precondition(msg("account %1 still owes %2 of variation margin for %3; repeat that margin run first",
                                             view::full_name(account), base::wide_sum_text(minor, account.currency), date));
    };
    if (const auto owed = records.of_house(member).owed_by_date(); !owed.empty()) return refusal(owed.begin()->second, owed.begin()->first);
    for (const view::AccountId& house : houses_of(records, member)) {
        // Only the payments of the other members show whether a day was corrected.
        const view::MarginHistory own = records.of_house(house);
        for (const view::MarginPayment* debt : own.debts()[member])
            if (auto read = add_margin_attempts(host, house, "Margin " + debt->date, records); !read) return read;
        const view::MarginHistory all = records.of_house(house);
        if (const auto debts = all.debts()[member]; !debts.empty()) return refusal(-debts.front()->minor, debts.front()->date);
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
