// SPDX-License-Identifier: GPL-3.0-or-later
// The state and the queues that the stages of payment admission use.
#pragma once
#include <functional>

#include "service/accounts/clearing_accounts.h"
#include "service/payments/account_banks.h"
#include "service/payments/authorisation_expiry.h"
#include "service/payments/bank_gate.h"
#include "service/payments/daily_totals.h"
#include "service/payments/duplicate_detector.h"
#include "service/payments/follow_up_expansion.h"
#include "service/payments/key_guard.h"
#include "service/payments/original_expansion.h"
#include "service/payments/risk_control.h"
#include "service/payments/type_registry.h"
#include "service/payments/waiting.h"

namespace indoubt::operators {

struct AdmissionParts {
    AdmissionParts(Host& cluster, const Users* known_users, std::function<bool()> is_overloaded, AuthorisationExpiry::Release release);
    void stop();  // Waiting submissions continue as far as they can, and are then answered.

    Host& host;
    const Users* const users;  // null: there are no applications
    const std::function<bool()> overloaded;
    TypeRegistry types{host};
    ClearingAccounts clearing{host};

    Worker rows{"operator-rows"};  // for each RowOrder, which the other queues may still use while they are destroyed
    FetchQueue earlier_keys, loans_and_trades, overload, clearing_openings, openings;
    DuplicateDetector duplicates;
    OriginalExpansion originals{host, types, users};
    BankGate bank_gate{host};
    FollowUpExpansion follow_ups{host, types, std::bind_front(&BankGate::has, &bank_gate)};
    AccountBanks account_banks{host};
    KeyGuard keys{host};
    RiskControl risk{host, [this] { return types.book(); }};
    DailyTotals daily_totals{host};
    AuthorisationExpiry expiry;
};

}  // namespace indoubt::operators
