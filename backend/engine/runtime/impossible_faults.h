// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises fault rules that wait for a message or a forced write which the cluster's protocol never produces.
#pragma once
#include <string_view>

#include "base/text.h"
#include "events/record.h"

namespace indoubt::runtime {

// The reason, such as "paxos-commit never forces COMMIT at T". Empty if the rule may fire, including after failures and operator actions,
// or if it is invalid. A payment that names another protocol than the cluster's can still trigger the rule.
Text why_never_fires(std::string_view rule, const events::ClusterShape& shape);

}  // namespace indoubt::runtime
