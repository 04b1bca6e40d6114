// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/database_words.h"

#include <string_view>
#include <unordered_map>

namespace indoubt::console::shell {

namespace {

// What would be wrong with the one word alone, by what the source says.
const std::unordered_map<std::string_view, const char*>& others() {
    static const std::unordered_map<std::string_view, const char*> texts{
        {"reference, IBAN tail, amount, xid, command", QT_TRANSLATE_NOOP("DatabaseWords", "transaction, manager, server, command")},
        {"reference, party, amount, is:stuck", QT_TRANSLATE_NOOP("DatabaseWords", "transaction, manager, is:stuck")},
        {"Choose one from a queue at the left, or press Ctrl+K and type the customer's reference, the tail of an IBAN or the amount.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Choose one at the left, or press Ctrl+K and type a part of its name.")},
        {"Select a payment: its evidence, what may safely be done, and what to tell the customer stand here.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Select a transaction: how it is to end, and why, stands here.")},
        {"debtor → creditor", QT_TRANSLATE_NOOP("DatabaseWords", "made by")},
        {"reference", QT_TRANSLATE_NOOP("DatabaseWords", "transaction")},
        {"References", QT_TRANSLATE_NOOP("DatabaseWords", "Names")},
        {"reference, parties, amount, state, evidence", QT_TRANSLATE_NOOP("DatabaseWords", "its name, its manager, how it is to end")},
        {"next due on top", QT_TRANSLATE_NOOP("DatabaseWords", "the longest prepared on top")},
        {"decided, not delivered", QT_TRANSLATE_NOOP("DatabaseWords", "decided, not carried out")},
        {"heuristic", QT_TRANSLATE_NOOP("DatabaseWords", "ended by hand")},
        {"damage", QT_TRANSLATE_NOOP("DatabaseWords", "ended both ways")},
        {"Flow", QT_TRANSLATE_NOOP("DatabaseWords", "How long")},
        {"Cluster", QT_TRANSLATE_NOOP("DatabaseWords", "Servers")},
        {"Cluster map", QT_TRANSLATE_NOOP("DatabaseWords", "Map of the servers")},
        {"Starting the cluster", QT_TRANSLATE_NOOP("DatabaseWords", "Looking at your databases")},
        {"The coordinator and its participants read their logs.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Each server is asked what it has prepared. Nothing is changed there.")},
        {"No payment yet.", QT_TRANSLATE_NOOP("DatabaseWords", "Nothing is stuck.")},
        {"Ctrl+N makes one, Ctrl+O pays a file.",
         QT_TRANSLATE_NOOP("DatabaseWords", "What is prepared for longer than 5 s stands here. Most managers end theirs sooner.")},
        {"Ctrl+N makes one, Ctrl+O pays a file; \"Generate traffic\" in Ctrl+K makes many.",
         QT_TRANSLATE_NOOP("DatabaseWords", "What is prepared for longer than 5 s stands here. Most managers end theirs sooner.")},
        {"No payment is in doubt for longer than 2 s.", QT_TRANSLATE_NOOP("DatabaseWords", "Nothing is prepared and not ended.")},
        {"Every decision has been delivered.", QT_TRANSLATE_NOOP("DatabaseWords", "Every decision has been carried out.")},
        {"and above which amount a forced outcome takes two", QT_TRANSLATE_NOOP("DatabaseWords", "who may look, and who may settle")},
        {"what was paid, what was wrong, who did what", QT_TRANSLATE_NOOP("DatabaseWords", "what was stuck, and who settled what")},
        {"kind: node: ref: xid: vote: reason: since: amount:", "kind: node: ref: xid: reason: since:"},
    };
    return texts;
}

}  // namespace

QString forDatabases(QString text) {
    return text.replace(QStringLiteral("payment"), QStringLiteral("transaction"))
        .replace(QStringLiteral("Payment"), QStringLiteral("Transaction"))
        .replace(QStringLiteral("PAYMENT"), QStringLiteral("TRANSACTION"))
        .replace(QStringLiteral("支付"), QStringLiteral("事务"));
}

QString DatabaseWords::translate(const char* context, const char* source, const char* disambiguation, int n) const {
    if (const auto other = source ? others().find(source) : others().end(); other != others().end()) {
        const QString text = m_others ? m_others->translate("DatabaseWords", other->second) : QString();
        return text.isEmpty() ? QString::fromUtf8(other->second) : text;
    }
    const QString other = m_others ? m_others->translate(context, source, disambiguation, n) : QString();
    const QString text = other.isEmpty() ? QString::fromUtf8(source) : other;
    const QString exchanged = forDatabases(text);
    return exchanged == text ? QString() : exchanged;  // nothing: the next translator is asked
}

}  // namespace indoubt::console::shell
