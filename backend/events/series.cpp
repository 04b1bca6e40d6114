// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/series.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "events/likeness.h"
#include "events/loan.h"

namespace indoubt::events {
namespace {

constexpr std::string_view series_date_mark = "/from-", series_number_mark = "/no-";

// Turns a copy of the payout, or of the previous instalment, into this instalment. Both have the debit first and the credit second.
bool make_instalment(Payment& payment, const Recurrence& series) {
    const auto schedule = loan_schedule(series.loan, series.count);
    if (series.number > schedule.size() || payment.legs.size() < 2) return false;
    const Instalment& due = schedule[series.number - 1];
    Leg borrower = payment.legs[0], loan = payment.legs[1];
    if (series.number == 1) {
        std::swap(borrower, loan);
        std::swap(borrower.kind, loan.kind);
        std::swap(payment.debtor, payment.creditor);
    }
    payment.type = loan_instalment_type;
    payment.amount.minor = borrower.amount.minor = due.amount_minor();
    loan.amount.minor = due.principal_minor;
    payment.legs = {borrower, loan};
    if (due.interest_minor > 0)
        payment.legs.push_back({loan.node, LegKind::fee, series.loan.interest_account, {due.interest_minor, loan.amount.currency}});
    return true;
}

}  // namespace

std::string_view word(Period period) {
    constexpr std::array<std::string_view, period_kinds + 1> names{"none", "day", "week", "month", "quarter", "year"};
    return static_cast<std::size_t>(period) < names.size() ? names[static_cast<std::size_t>(period)] : "unknown";
}

std::string date_in_series(const Recurrence& series, std::uint32_t number) {
    namespace chrono = std::chrono;
    const auto first = day_of(series.first_date);
    if (!first) return {};
    const std::int64_t steps = std::int64_t{number} - (series.is_loan() ? 0 : 1);
    chrono::sys_days day{chrono::days(*first)};
    if (series.every == Period::day || series.every == Period::week) {
        day += chrono::days(steps * (series.every == Period::week ? 7 : 1));
    } else {
        const int months = series.every == Period::year ? 12 : series.every == Period::quarter ? 3 : 1;
        const chrono::year_month_day date = chrono::year_month_day(day) + chrono::months(steps * months);
        day = date.ok() ? chrono::sys_days(date) : chrono::sys_days(date.year() / date.month() / chrono::last);
    }
    if (day > chrono::sys_days(chrono::year(2200) / 12 / 31)) return {};
    return date_text(static_cast<Day>(day.time_since_epoch().count()));
}

std::string_view series_key(std::string_view key) {
    constexpr std::size_t date_bytes = 10;
    const std::size_t mark = key.rfind(series_date_mark);
    if (mark == std::string_view::npos) return key;
    std::string_view rest = key.substr(mark + series_date_mark.size());
    if (rest.size() <= date_bytes + series_number_mark.size() || !day_of(rest.substr(0, date_bytes))) return key;
    rest.remove_prefix(date_bytes);
    const bool numbered =
        rest.starts_with(series_number_mark) && rest.find_first_not_of("0123456789", series_number_mark.size()) == std::string_view::npos;
    return numbered ? key.substr(0, mark) : key;
}

PaymentPtr next_in_series(const Payment& payment) {
    if (!payment.recurrence) return nullptr;
    auto series = std::make_shared<Recurrence>(*payment.recurrence);
    ++series->number;
    if (series->count != 0 && series->number > series->count) return nullptr;
    auto next = std::make_shared<Payment>(payment);
    next->execution_date = date_in_series(*series, series->number);
    if (next->execution_date.empty() || (series->is_loan() && !make_instalment(*next, *series))) return nullptr;
    next->idempotency_key = series_key(payment.idempotency_key);
    next->idempotency_key.append(series_date_mark)
        .append(series->first_date)
        .append(series_number_mark)
        .append(std::to_string(series->number));
    if (next->due_at_ns != 0) {
        const std::chrono::days later(day_of(next->execution_date).value_or(0) - day_of(payment.execution_date).value_or(0));
        if (__builtin_add_overflow(payment.due_at_ns, std::chrono::nanoseconds(later).count(), &next->due_at_ns)) next->due_at_ns = 0;
    }
    next->refs.uetr.clear();  // It identifies a single payment.
    next->traceparent.clear();
    next->assessment.reset();
    next->recurrence = std::move(series);
    return next;
}

SeriesStep split_series_step(const Record& over) {
    auto end = std::make_shared<Record>(over);
    end->payment.reset();
    auto next = std::make_shared<Record>();
    next->kind = RecordKind::scheduled;
    next->forced = over.forced;
    next->coordinator = true;
    next->payment = over.payment;
    next->idempotency_key = over.payment->idempotency_key;
    next->protocol = over.protocol;
    next->low_water = over.low_water;  // A series keeps its place in the order of entry.
    next->proof_lsn = over.proof_lsn;
    next->at_ns = over.at_ns;
    next->safeguard = over.safeguard;
    next->parking = std::make_shared<const Parking>(
        Parking{std::string(word(ParkingReason::dated)), over.payment->execution_date, ParkedEnd::none, {}});
    return {std::move(end), std::move(next)};
}

}  // namespace indoubt::events
