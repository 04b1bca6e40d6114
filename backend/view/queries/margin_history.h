// SPDX-License-Identifier: GPL-3.0-or-later
// What the payments of one clearing house say about its margin runs. A run uses it to pay only what is open, and the service to keep a
// member who owes margin from closing its account. Pure functions.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/wide_sum.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/rows.h"

namespace indoubt::view {

inline constexpr const char* margin_filter = "type:variation-margin";
// The metadata of a margin payment: its day, digests of the day's amounts and prices, and the clearing house's gain from rounding if there
// is one.
inline constexpr const char *margin_date_entry = "margin_date", *margin_figures_entry = "margin_figures",
                            *margin_prices_entry = "margin_prices", *margin_remainder_entry = "margin_remainder_minor";

std::string margin_date(const events::Payment& payment);  // empty unless its metadata has a valid one
// The idempotency keys of a member's payments on one day are this prefix and a number.
std::string margin_key_prefix(const std::string& date, const AccountId& house, const AccountId& member);
// It precedes that prefix in a payment of zero, which only records figures. Such a payment posts nothing, so it must not be scheduled.
inline constexpr const char* margin_release_prefix = "release/";

// What has become of one idempotency key. Of several attempts, the highest result counts.
struct MarginPayment {
    enum class Standing : std::uint8_t { failed, pending, spent, paid };  // spent: it is unpaid, and its key cannot be used again
    Standing standing = Standing::failed;
    Text detail = {};
    std::int64_t at_ns = 0, minor = 0, remainder_minor = 0;
    AccountId member = {};
    std::string date = {}, figures = {}, prices = {};

    bool is_unpaid() const { return standing == Standing::failed || standing == Standing::spent; }
};

class MarginHistory {
  public:
    explicit MarginHistory(AccountId house) : m_house(std::move(house)) {}

    // Both skip a payment that no run of this clearing house has made. `entry` has the standing, its detail and the time.
    void add(const events::Payment& payment, MarginPayment entry);
    void add(const Transaction& attempt);

    const std::map<std::string, MarginPayment>& by_key() const { return m_payments; }  // The keys are in the order of their dates.
    std::map<std::string, const MarginPayment*> last_by_date() const;                  // It has the day's newest figures.
    // For each member, by date: its last payment of a day, if that is an unpaid collection that no correction has replaced.
    std::map<AccountId, std::vector<const MarginPayment*>> debts() const;
    // A day's amounts and its remainder sum to zero, so the house still owes whatever it has collected beyond its payouts and that
    // remainder.
    std::map<std::string, base::WideSum> owed_by_date() const;

  private:
    AccountId m_house;
    std::map<std::string, MarginPayment> m_payments;
};

}  // namespace indoubt::view
