// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/payment_status.h"

#include <algorithm>
#include <array>

#include "payments/types/bank_books.h"
#include "payments/types/type.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::view {
namespace {

PaymentStatus status_of_request(const StoredRequest& request) {
    switch (request.end) {
        case events::ParkedEnd::none:
            if (request.reason == events::ParkingReason::risk) break;
            return request.reason == events::ParkingReason::review ? PaymentStatus::held : PaymentStatus::scheduled;
        case events::ParkedEnd::started:
            return PaymentStatus::paid;  // It leads only if the records of its attempt cannot be read.
        case events::ParkedEnd::withdrawn:
            return PaymentStatus::cancelled;
        case events::ParkedEnd::expired:
            return PaymentStatus::expired;
        case events::ParkedEnd::refused:
            break;
    }
    return PaymentStatus::rejected;
}

}  // namespace

// An authorisation reserves money for the payee, and a release gives reserved money back to the payer.
PaymentStatus status_of_committed(const events::Payment& payment) {
    const auto has_reserved = [&](bool given) {
        return std::ranges::any_of(payment.legs, [&](const events::Leg& leg) {
            return (given ? events::gives(leg.kind) : events::takes(leg.kind)) && types::is_reserved(leg);
        });
    };
    if (payment.type.empty()) return PaymentStatus::paid;
    if (payment.follows.empty()) return has_reserved(true) ? PaymentStatus::authorised : PaymentStatus::paid;
    return has_reserved(false) && !types::paid_its_payee(payment) ? PaymentStatus::released : PaymentStatus::paid;
}

std::string_view word(PaymentStatus status) {
    static constexpr std::array<std::string_view, payment_statuses + 1> words{
        "unknown", "scheduled", "held",       "rejected", "cancelled", "expired", "in-progress",     "stuck",    "forced",
        "damaged", "failed",    "authorised", "captured", "released",  "paid",    "partly-refunded", "refunded", "dismissed"};
    const auto index = static_cast<std::size_t>(status);
    return words.at(index < words.size() ? index : 0);
}

Text label(PaymentStatus status) {
    static constexpr std::array<const char*, payment_statuses + 1> labels{translatable("unknown"),
                                                                          translatable("scheduled"),
                                                                          translatable("held for review"),
                                                                          translatable("rejected"),
                                                                          translatable("cancelled"),
                                                                          translatable("expired"),
                                                                          translatable("in progress"),
                                                                          translatable("stuck"),
                                                                          translatable("forced, decision unknown"),
                                                                          translatable("damaged"),
                                                                          translatable("failed"),
                                                                          translatable("authorised"),
                                                                          translatable("captured"),
                                                                          translatable("authorisation released"),
                                                                          translatable("paid"),
                                                                          translatable("partly refunded"),
                                                                          translatable("refunded"),
                                                                          translatable("dismissed")};
    const auto index = static_cast<std::size_t>(status);
    return base::term(labels.at(index < labels.size() ? index : 0));
}

PaymentStatus status_of(const Transaction& row, std::int64_t now_hlc) {
    if (row.whole && row.whole->status != PaymentStatus::none) return row.whole->status;
    if (row.stored) return status_of_request(*row.stored);
    if (damage_known(row) || row.contradictory()) return PaymentStatus::damaged;
    if (row.decision == Outcome::none && row.forced_open()) return PaymentStatus::forced;
    if (row.open()) return row.stuck(now_hlc) ? PaymentStatus::stuck : PaymentStatus::in_progress;
    switch (result_of(row)) {
        case PaymentResult::undecided:
        case PaymentResult::pending:
            return PaymentStatus::forced;
        case PaymentResult::dismissed:
            return PaymentStatus::dismissed;
        case PaymentResult::unpaid:
            return PaymentStatus::failed;
        case PaymentResult::paid:
            break;
    }
    return row.payment ? status_of_committed(*row.payment) : PaymentStatus::paid;
}

std::string_view word(CancelState state) {
    static constexpr std::array<std::string_view, 4> words{"none", "cancelling", "cancelled", "too-late"};
    const auto index = static_cast<std::size_t>(state);
    return index < words.size() ? words.at(index) : "unknown";
}

std::uint32_t attempts_of(const Transaction& row) {
    if (row.whole) return row.whole->attempts;
    return row.stored ? 0 : 1;
}

std::int64_t submitted_hlc(const Transaction& row) {
    return row.whole && !row.whole->superseded ? row.whole->submitted_hlc : row.begun_hlc;
}

std::string_view state_word(const Transaction& row) { return is_request(row.xid) ? word(status_of(row, 0)) : word(row.state); }

}  // namespace indoubt::view
