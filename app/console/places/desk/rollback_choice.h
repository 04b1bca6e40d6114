// SPDX-License-Identifier: GPL-3.0-or-later
// The question of every rollback: whether the payment may be tried again. It has no default. GUI thread.
#pragma once
#include "ui/widgets/dialog_frame.h"
#include "view/queries/payment_story.h"

namespace indoubt::console::desk {

// `rollback` says what could pay the payment again. Returns null if there is nothing to choose.
QComboBox* addRollbackChoice(widgets::DialogFrame& dialog, const view::WholeOutcome& rollback);
events::AfterRollback afterRollback(const QComboBox* choice);  // It accepts null.

}  // namespace indoubt::console::desk
