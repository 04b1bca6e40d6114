// SPDX-License-Identifier: GPL-3.0-or-later
// The alert for lost records that the daemon's option --accept-loss has accepted. That option may have been left in a service file, so
// the alert fires until an operator acknowledges it. The node's log keeps both the loss and the acknowledgement.
#pragma once
#include <functional>
#include <string>

#include "alerts/rules/findings.h"
#include "service/host/host.h"

namespace indoubt::operators {

rules::Findings findings_of_accepted_losses(const Host& host);  // quick
bool is_accepted_loss_alert(const std::string& alert);
// Ends the alert, after `audit` has logged the operator's action. It blocks until the alert has resolved, or for a few seconds.
Result<> acknowledge_accepted_loss(Host& host, const std::string& alert, const Text& reason, const std::function<Result<>()>& audit);

}  // namespace indoubt::operators
