// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/reasons.h"

#include <QCoreApplication>
#include <algorithm>

#include "base/ids.h"
#include "events/legacy_notes.h"
#include "events/notes.h"
#include "feed/text/customer_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

QString reasonText(const events::NoteFacts& facts, std::string_view reason) {
    if (facts.kind == events::NoteKind::expiry) return factsText(facts.expiry.changed);
    if (facts.kind == events::NoteKind::rejection) return localized(reason);  // the service wrote it
    if (facts.kind == events::NoteKind::alert) {
        const QString read = localized(facts.alert.text);
        return facts.alert.filter.empty() ? read : QCoreApplication::translate("Reasons", "%1; it counts %2").arg(read, qs(facts.alert.filter));
    }
    if (const QString from = qs(facts.previous_owner); facts.kind == events::NoteKind::claim && !from.isEmpty())
        return facts.comment.empty() ? QCoreApplication::translate("Reasons", "taken over from %1").arg(from)
                                     : QCoreApplication::translate("Reasons", "taken over from %1: %2").arg(from, qs(facts.comment));
    if (!facts.approved_by.empty()) {
        const QString by = qs(facts.approved_by), why = qs(events::requester_words(facts));
        return why.isEmpty() ? QCoreApplication::translate("Reasons", "approved by %1").arg(by)
                             : QCoreApplication::translate("Reasons", "approved by %1: %2").arg(by, why);
    }
    if (facts.kind == events::NoteKind::remark && !facts.informed.empty())
        return QCoreApplication::translate("Reasons", "told the customer: %1").arg(saidToCustomer(facts.informed));
    for (const char* own : {reason::asked_at_desk, reason::asked_in_console, reason::asked_for_all, reason::passed_on,
                            reason::asked_to_refuse, reason::unmasked})
        if (reason == own) return QCoreApplication::translate("Reasons", own);
    return qs(reason);
}

QString reasonText(std::string_view reason) { return reasonText(events::legacy_facts_of_reason(reason), reason); }

QString actorText(const events::NoteFacts& facts, std::string_view actor) {
    if (facts.kind == events::NoteKind::expiry) return localized(actor);  // the cluster
    return facts.kind == events::NoteKind::alert ? QCoreApplication::translate("Reasons", "rule %1").arg(qs(facts.alert.rule)) : qs(actor);
}

QString orderText(const Text& action) { return localizedAs(action, "pause node %1", translatable("suspend node %1")); }

QString factsText(const Text& facts) { return localizedAs(facts, "%1 down after start %2", translatable("%1 down")); }

}  // namespace indoubt::console::feed
