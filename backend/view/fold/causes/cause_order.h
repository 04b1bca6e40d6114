// SPDX-License-Identifier: GPL-3.0-or-later
// The one order of causes, worst for customers first. Alerts, the status and the console all use it.
#pragma once
#include <cstdint>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

enum class Harm : std::uint8_t {
    rejects_all,  // No new payment can be paid.
    stops_some,   // Payments are stuck, fail or are slow because of it, or the next ones will.
    symptom,      // An alert reports that payments fail, without saying why.
    damage,       // Balances are wrong until an operator corrects them, but payments go on.
    review,       // A forced outcome waits for an operator, or a node is slow without holding up a payment.
    alert,        // Any other alert.
    spare,        // A coordinator is unavailable, and others do its work.
    over,
};
Harm harm_of(const View& view, const Cause& cause);
// The alerts about the share of failed requests, which name no cause.
bool reports_failed_requests(const Cause& cause);

// By harm, then by the number of payments. Among equals, what broke comes before what follows from it, and then the oldest.
void sort_causes(const View& view, std::vector<Cause>& causes);

}  // namespace indoubt::view
