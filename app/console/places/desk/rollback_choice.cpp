// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/rollback_choice.h"

#include <QComboBox>

#include "feed/text/localized.h"
#include "places/desk/words.h"

namespace indoubt::console::desk {

QComboBox* addRollbackChoice(widgets::DialogFrame& dialog, const view::WholeOutcome& rollback) {
    if (rollback.next_attempt == view::NextAttempt::no_choice) return nullptr;
    QComboBox* choice = dialog.addChoice(tr("After the rollback"), {tr("Cancel permanently"), tr("End only the attempt")},
                                         feed::localized(rollback.next_attempt_text));
    choice->setObjectName(QStringLiteral("rollbackChoice"));
    return choice;
}

events::AfterRollback afterRollback(const QComboBox* choice) {
    if (!choice || choice->currentIndex() < 0) return events::AfterRollback::unspecified;
    return choice->currentIndex() == 0 ? events::AfterRollback::cancel : events::AfterRollback::attempt_only;
}

}  // namespace indoubt::console::desk
