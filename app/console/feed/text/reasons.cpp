// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/reasons.h"

#include <QCoreApplication>

#include "events/notes.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

QString reasonText(const events::NoteFacts& facts, const Text& reason) {
    if (facts.kind == events::NoteKind::expiry) return localized(facts.expiry.changed);
    return localized(reason).replace(QChar::Nbsp, u' ');  // Notes separate their parts with no-break spaces.
}

QString reasonText(std::string_view reason) { return events::is_fixed_reason(reason) ? localized(base::term(reason)) : qs(reason); }

QString actorText(const events::NoteFacts& facts, std::string_view actor) {
    if (facts.kind == events::NoteKind::expiry) return localized(base::term(events::phrase::the_cluster));
    if (actor == "morning traffic") return localized(base::term(actor));  // It opens the sample accounts.
    return facts.kind == events::NoteKind::alert ? QCoreApplication::translate("Reasons", "alert rule %1").arg(qs(facts.alert.rule)) : qs(actor);
}

}  // namespace indoubt::console::feed
