// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/database_words.h"

#include <string_view>
#include <unordered_map>

namespace indoubt::console::shell {

namespace {

// What would be wrong with the one word alone, by what the source says.
const std::unordered_map<std::string_view, const char*>& others() {
    static const std::unordered_map<std::string_view, const char*> texts{
        {"reference, IBAN tail, amount, XID, command", QT_TRANSLATE_NOOP("DatabaseWords", "transaction, manager, server, command")},
        {"reference, party, amount, is:stuck", QT_TRANSLATE_NOOP("DatabaseWords", "transaction, manager, is:stuck")},
        {"Select one from the list, or press Ctrl+K and enter a reference, the last digits of an IBAN or an amount.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Select a transaction on the left, or press Ctrl+K and type part of its name.")},
        {"Select a payment to see its evidence, the safe actions and a suggested customer message.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Select a transaction to see its evidence and the recommended action.")},
        {"debtor → creditor", QT_TRANSLATE_NOOP("DatabaseWords", "created by")},
        {"reference", QT_TRANSLATE_NOOP("DatabaseWords", "transaction")},
        {"References", QT_TRANSLATE_NOOP("DatabaseWords", "Names")},
        {"reference, parties, amount, state, evidence", QT_TRANSLATE_NOOP("DatabaseWords", "name, transaction manager, advice")},
        {"sorted by due time", QT_TRANSLATE_NOOP("DatabaseWords", "oldest first")},
        {"decided, not delivered", QT_TRANSLATE_NOOP("DatabaseWords", "decided, not applied")},
        {"heuristic", QT_TRANSLATE_NOOP("DatabaseWords", "resolved manually")},
        {"damage", QT_TRANSLATE_NOOP("DatabaseWords", "mixed outcome")},
        {"heuristic damage", QT_TRANSLATE_NOOP("DatabaseWords", "mixed outcome")},
        {"heuristic outcome", QT_TRANSLATE_NOOP("DatabaseWords", "resolved manually")},
        {"reminder: inform the customer", QT_TRANSLATE_NOOP("DatabaseWords", "reminder: review and release")},
        {"reminders due", QT_TRANSLATE_NOOP("DatabaseWords", "reminders")},
        {"Flow", QT_TRANSLATE_NOOP("DatabaseWords", "Duration")},
        {"Cluster", QT_TRANSLATE_NOOP("DatabaseWords", "Servers")},
        {"Cluster map", QT_TRANSLATE_NOOP("DatabaseWords", "Server map")},
        {"Starting the cluster", QT_TRANSLATE_NOOP("DatabaseWords", "Connecting to your databases")},
        {"The coordinator and the participants are reading their logs.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Listing the prepared transactions on each server. Nothing is modified.")},
        {"No payments yet.", QT_TRANSLATE_NOOP("DatabaseWords", "Nothing is stuck.")},
        {"Ctrl+N creates a payment and Ctrl+O imports a file.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Transactions that stay prepared for more than 5 s appear here.")},
        {"Ctrl+N creates a payment and Ctrl+O imports a file. For test load, run \"Generate traffic\" from Ctrl+K.",
         QT_TRANSLATE_NOOP("DatabaseWords", "Transactions that stay prepared for more than 5 s appear here.")},
        {"No payment has been in doubt for more than 2 s.", QT_TRANSLATE_NOOP("DatabaseWords", "No unresolved prepared transactions.")},
        {"Every decision has been delivered.", QT_TRANSLATE_NOOP("DatabaseWords", "All decisions have been applied.")},
        {"and the threshold for four-eyes approval", QT_TRANSLATE_NOOP("DatabaseWords", "who can view and resolve transactions")},
        {"payments, incidents and operator actions", QT_TRANSLATE_NOOP("DatabaseWords", "stuck transactions and operator actions")},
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
