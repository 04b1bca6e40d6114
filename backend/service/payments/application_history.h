// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the payments whose keys have an application's prefix. These functions read the history, so they run on workers.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "events/likeness.h"
#include "rpcs/applications.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Whether any attempt or stored request has the prefix. UNAVAILABLE if none is known, but the history is incomplete.
Result<bool> has_application_keys(Host& host, const std::string& name);

// A payment that counts towards a daily total.
struct CountedPayment {
    events::PaymentPtr payment;
    bool final = false;  // Otherwise it may still turn out to be unpaid.
};
struct PaymentsOfDay {
    std::vector<CountedPayment> payments;
    bool complete = false;                 // Otherwise only the banks of the application's accounts are known to be complete.
    bool has_every_authorisation = false;  // That requires the logs of either all coordinators or all banks.
};
// The original payments that began on that day or later and may have paid, and those that are stored and waiting. `day` follows the
// machine's clock, and `start_hlc` comes from begin_application_day().
Result<PaymentsOfDay> payments_of_day(Host& host, const rpcs::Application& application, events::Day day, std::int64_t start_hlc);
// The same for one key. The payment is null if it does not count. The caller must have passed a barrier.
Result<CountedPayment> payment_of_day(Host& host, const std::string& key, events::Day day, std::int64_t start_hlc);

}  // namespace indoubt::operators
