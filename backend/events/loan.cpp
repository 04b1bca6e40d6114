// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/loan.h"

#include <algorithm>

#include "base/limits.h"
#include "events/likeness.h"
#include "events/series.h"

namespace indoubt::events {
namespace {

__extension__ using LoanInteger = __int128;
constexpr LoanInteger monthly_divisor = 12'000'000;  // The monthly rate is rate_ppm divided by this.

// A positive integer of any size, least significant digit first.
using LongDigits = std::vector<std::uint32_t>;

LongDigits multiplied(LongDigits number, LoanInteger factor) {  // 0 < factor < 2^94
    LoanInteger carry = 0;
    for (std::uint32_t& digit : number) {
        carry += digit * factor;
        digit = static_cast<std::uint32_t>(carry);
        carry >>= 32;
    }
    for (; carry != 0; carry >>= 32) number.push_back(static_cast<std::uint32_t>(carry));
    return number;
}

bool is_smaller(const LongDigits& a, const LongDigits& b) {
    return a.size() != b.size() ? a.size() < b.size() : std::lexicographical_compare(a.rbegin(), a.rend(), b.rbegin(), b.rend());
}

// With D = monthly_divisor, A = (D + r)^n and B = D^n, the annuity is P r A / (D (A - B)). Rounded half up, it is the greatest x with
// ((2x - 1) D - 2 P r) A <= (2x - 1) D B. A search for that x needs no long division.
std::int64_t rounded_annuity(std::int64_t principal, std::uint32_t rate_ppm, std::uint32_t months) {
    if (rate_ppm == 0) return (2 * principal + months) / (2 * std::int64_t{months});
    LongDigits a{1}, b{1};
    for (std::uint32_t month = 0; month < months; ++month) {
        a = multiplied(std::move(a), monthly_divisor + rate_ppm);
        b = multiplied(std::move(b), monthly_divisor);
    }
    std::int64_t low = 0, high = 2 * principal + 1;
    while (high - low > 1) {
        const std::int64_t x = low + (high - low) / 2;
        const LoanInteger right = (2 * x - 1) * monthly_divisor, left = right - LoanInteger{2} * principal * rate_ppm;
        (left > 0 && is_smaller(multiplied(b, right), multiplied(a, left)) ? high : low) = x;
    }
    return low;
}

}  // namespace

base::Result<LoanTerms> annuity_terms(std::int64_t principal_minor, std::uint32_t rate_ppm, std::uint32_t months) {
    if (principal_minor < 1 || principal_minor > base::limits::loan_principal_minor_max)
        return base::invalid_argument(msg("the amount of a loan must be from 1 to %1 minor units", base::limits::loan_principal_minor_max));
    if (rate_ppm > base::limits::loan_rate_ppm_max) return base::invalid_argument(msg("the annual rate must be from 0 to 100 percent"));
    if (months < 1 || months > base::limits::loan_months_max)
        return base::invalid_argument(msg("the term of a loan must be from 1 to %1 months", base::limits::loan_months_max));
    LoanTerms terms{principal_minor, rate_ppm, rounded_annuity(principal_minor, rate_ppm, months)};
    if (loan_schedule(terms, months).size() != months)
        return base::invalid_argument(
            msg("after rounding, this amount cannot be spread over %1 instalments at this rate; choose a shorter term", months));
    return terms;
}

std::vector<Instalment> loan_schedule(const LoanTerms& terms, std::uint32_t months) {
    std::vector<Instalment> schedule;
    std::int64_t remaining = terms.principal_minor;
    for (std::uint32_t month = 1; month <= std::min(months, base::limits::loan_months_max); ++month) {
        const auto interest = static_cast<std::int64_t>((LoanInteger{remaining} * terms.rate_ppm + monthly_divisor / 2) / monthly_divisor);
        const std::int64_t repaid = month == months ? remaining : terms.instalment_minor - interest;
        if (repaid <= 0 || repaid > remaining) break;
        remaining -= repaid;
        schedule.push_back({interest, repaid, remaining});
    }
    return schedule;
}

EarnedInterest earned_interest(const Recurrence& series, const std::string& today, const std::set<std::uint32_t>& missed) {
    constexpr Day month_days = 30;
    const auto schedule = loan_schedule(series.loan, series.count);
    EarnedInterest earned;
    for (const std::uint32_t number : missed) earned.due_minor += schedule.at(number - 1).interest_minor;
    if (missed.contains(series.number)) return earned;
    std::uint32_t number = std::max(series.number, 1U);
    for (; number <= schedule.size() && date_in_series(series, number) <= today; ++number)
        earned.due_minor += schedule[number - 1].interest_minor;
    if (number > schedule.size()) return earned;
    const Day days = std::clamp(day_of(today).value_or(0) - day_of(date_in_series(series, number - 1)).value_or(0), 0, month_days);
    earned.days = static_cast<std::uint32_t>(days);
    earned.accrued_minor = (schedule[number - 1].interest_minor * days + month_days / 2) / month_days;
    return earned;
}

Text write_off_text(const EarnedInterest& earned, Currency currency) {
    const auto amount = [&](std::int64_t minor) { return base::text({minor, currency}, true); };
    return msg(
        "Cancelling the loan writes off %1 of interest (%2 due, %3 accrued). The principal is still owed, but is no longer collected.",
        amount(earned.total_minor()), amount(earned.due_minor), amount(earned.accrued_minor));
}

}  // namespace indoubt::events
