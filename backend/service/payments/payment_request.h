// SPDX-License-Identifier: GPL-3.0-or-later
// A request to pay, and the checks that need no state.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "service/access/users.h"
#include "service/host/host.h"

namespace indoubt::operators {

struct PaymentRequest {
    events::Payment payment;
    bool has_amount = true;                // A follow-up without an amount takes all that is left.
    std::optional<std::string> user = {};  // the authenticated user, who replaces payment.by
    std::optional<events::ProtocolChoice> protocol = {};
    bool allow_duplicate = false;                                   // Pay a row of a file even if it is a suspected duplicate.
    std::shared_ptr<const events::QueuedRequest> queued = nullptr;  // replaces payment.queued, which a client cannot set
    bool by_application = false;                                    // set by sign_for_application()
    bool is_call = false;                     // It has a Submit call of its own, so it need not keep its order with other payments.
    bool allow_cancelled = false;             // Pay a row of a file, under a new key, even if it repeats a cancelled payment.
    std::function<void()> on_bank_wait = {};  // It is called once if the call gets a place among those that wait for a bank.
};

// Checks the request, and sets the fields that only the service may set. Without `users`, no key is reserved for an application.
Result<> validate_and_sign(PaymentRequest& request, const Users* users = nullptr);
// It precedes admission for an application, and moves the request into its namespace. An error concerns only the request itself.
Result<> sign_for_application(PaymentRequest& request, const rpcs::Application& application, std::int64_t machine_ns);

inline bool is_typed(const events::Payment& request) { return request.legs.empty() && !request.type.empty(); }

}  // namespace indoubt::operators
