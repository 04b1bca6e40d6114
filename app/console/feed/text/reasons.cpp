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

// As the session says it.
static QString rightText(const QString& word) {
    const QString text = QCoreApplication::translate("indoubt::console::feed::Session", word.toUtf8().constData());
    return text == word ? localized(word) : text;  // "look only"
}

QString orderText(std::string_view action) {
    constexpr std::string_view pause = "pause node ";
    if (const auto facts = events::legacy_facts({{}, {}, {}, std::string(action), {}}); facts.kind == events::NoteKind::rejection)
        return QCoreApplication::translate("Reasons", "refused: %1").arg(orderText(facts.rejection.action));
    if (const auto rights = action.rfind(": ");
        rights != action.npos && (action.starts_with("add person ") || action.starts_with("set person "))) {
        QStringList words;
        for (const QString& word : qs(action.substr(rights + 2)).split(QStringLiteral(", "))) words << rightText(word);
        return localized(qs(action.substr(0, rights + 2)) + listed(words));
    }
    if (!action.starts_with(pause)) return localized(action);
    return QCoreApplication::translate("Reasons", "suspend node %1").arg(qs(action.substr(pause.size())));
}

QString factsText(std::string_view facts) {
    QStringList parts;
    for (QString fact : qs(facts).split(QStringLiteral(", "), Qt::SkipEmptyParts)) {
        if (const auto at = fact.indexOf(QLatin1String(" after start ")); at >= 0) fact.truncate(at);  // which start says nothing to people
        const int blank = static_cast<int>(fact.indexOf(u' '));
        // Whether a node can be reached is a sentence of its own, in which its name has a place.
        constexpr const char* sentences[] = {" is ", " came back", " went down", " was suspended"};
        const bool whole = std::any_of(std::begin(sentences), std::end(sentences),
                                       [&](const char* words) { return fact.indexOf(QLatin1String(words)) == blank; });
        const bool of_node = blank > 0 && base::NodeId::parse(fact.left(blank).toStdString()).ok() && !whole &&
                             !fact.startsWith(QLatin1String("COMMIT")) && !fact.startsWith(QLatin1String("ABORT"));
        parts << (of_node ? fact.left(blank + 1) + localized(fact.mid(blank + 1)) : localized(fact));
    }
    return listed(parts);
}

}  // namespace indoubt::console::feed
