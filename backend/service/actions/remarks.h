// SPDX-License-Identifier: GPL-3.0-or-later
// The rules for notes, reminders, claims and releases, which are only written to a log.
#pragma once
#include "service/actions/action_serializer.h"

namespace indoubt::operators {

// Checks the remark against the state of the payment, and returns it in the form in which it is logged.
Result<events::OperatorNote> prepare_remark(Host& host, const ActionSerializer& serializer, const view::Transaction& transaction,
                                            Action action, events::OperatorNote note);

}  // namespace indoubt::operators
