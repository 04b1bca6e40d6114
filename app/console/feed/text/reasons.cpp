// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/reasons.h"

#include <QCoreApplication>
#include <algorithm>
#include <optional>

#include "view/advice/customer_informed.h"
#include "base/ids.h"
#include "events/alert.h"
#include "events/hand_over.h"
#include "events/approval_expiry.h"
#include "events/approval.h"
#include "feed/text/customer_words.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

static std::optional<events::Alert> alertIn(std::string_view actor, std::string_view action, std::string_view reason) {
    events::OperatorNote note;
    note.actor = actor;
    note.action = action;
    note.reason = reason;
    note.idempotency_key = "0";  // since when it rings: nobody asks that here
    return events::alert_of(note);
}

static bool invalidated(std::string_view action) { return action == events::note_of(events::Expiry{}).action; }

QString reasonText(std::string_view actor, std::string_view action, std::string_view reason) {
    const auto alert = alertIn(actor, action, reason);
    if (invalidated(action)) return factsText(reason);
    // Why an order was refused the service says.
    if (!alert) return action.starts_with(events::refused_action({})) ? said(reason) : reasonText(reason);
    const QString read = said(alert->text);
    return alert->filter.empty() ? read : QCoreApplication::translate("Reasons", "%1; it counts %2").arg(read, qs(alert->filter));
}

QString actorText(std::string_view actor, std::string_view action) {
    if (invalidated(action)) return said(actor);  // the cluster
    const auto alert = alertIn(actor, action, {});
    return alert ? QCoreApplication::translate("Reasons", "rule %1").arg(qs(alert->rule)) : qs(actor);
}

QString reasonText(std::string_view text) {
    for (const char* own : {reason::asked_at_desk, reason::asked_in_console, reason::asked_for_all, reason::passed_on,
                            reason::asked_to_refuse, reason::unmasked})
        if (text == own) return QCoreApplication::translate("Reasons", own);
    if (const auto [from, why] = events::take_over_of(text); !from.empty())
        return why.empty() ? QCoreApplication::translate("Reasons", "taken over from %1").arg(qs(from))
                           : QCoreApplication::translate("Reasons", "taken over from %1: %2").arg(qs(from), qs(why));
    if (const auto [by, why] = events::approved_of(text); !by.empty())
        return why.empty() ? QCoreApplication::translate("Reasons", "approved by %1").arg(qs(by))
                           : QCoreApplication::translate("Reasons", "approved by %1: %2").arg(qs(by), qs(why));
    if (const auto sentences = advice::informed_in(text); !sentences.empty())
        return QCoreApplication::translate("Reasons", "told the customer: %1").arg(saidToCustomer(sentences));
    return qs(text);
}

// As the session says it.
static QString rightText(const QString& word) {
    const QString text = QCoreApplication::translate("indoubt::console::feed::Session", word.toUtf8().constData());
    return text == word ? said(word) : text;  // "look only"
}

QString orderText(std::string_view action) {
    constexpr std::string_view pause = "pause node ";
    const std::string refused = events::refused_action({});
    if (action.starts_with(refused))
        return QCoreApplication::translate("Reasons", "refused: %1").arg(orderText(action.substr(refused.size())));
    if (const auto rights = action.rfind(": ");
        rights != action.npos && (action.starts_with("add person ") || action.starts_with("set person "))) {
        QStringList words;
        for (const QString& word : qs(action.substr(rights + 2)).split(QStringLiteral(", "))) words << rightText(word);
        return said(qs(action.substr(0, rights + 2)) + listed(words));
    }
    if (!action.starts_with(pause)) return said(action);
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
        parts << (of_node ? fact.left(blank + 1) + said(fact.mid(blank + 1)) : said(fact));
    }
    return listed(parts);
}

}  // namespace indoubt::console::feed
