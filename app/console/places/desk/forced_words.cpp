// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/forced_words.h"

#include <QStringList>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "view/fold/forced_outcomes.h"

namespace indoubt::console::desk {

QString forcedOutcomes(const view::Transaction& transaction) {
    QStringList outcomes;
    for (const view::ForcedOutcome& forced_outcome : view::forced_outcomes(transaction))
        outcomes << (forced_outcome.outcome == events::Outcome::commit ? tr("COMMIT at %1") : tr("ROLLBACK at %1"))
                        .arg(feed::listed(namesOf(forced_outcome.at)));
    return outcomes.join(QStringLiteral(", "));
}

}  // namespace indoubt::console::desk
