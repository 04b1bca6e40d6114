// SPDX-License-Identifier: GPL-3.0-or-later
// Text that several parts of the Desk share.
#pragma once
#include <QCoreApplication>
#include <algorithm>
#include <vector>

#include "base/text.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::desk {

inline QString tr(const char* text, int count = -1) { return QCoreApplication::translate("indoubt::console::desk", text, nullptr, count); }

inline QString capitalized(const Text& message) {
    const QString text = feed::localized(message);
    return text.left(1).toUpper() + text.mid(1);
}
inline QString sentenceOf(const Text& message) { return feed::ended(capitalized(message)); }

// Both name the nodes in the order of the timeline's lanes.
inline QStringList namesOf(std::vector<base::NodeId> nodes) {
    std::ranges::sort(nodes);
    QStringList names;
    for (const auto node : nodes) names << feed::qs(node.name());
    return names;
}
inline QStringList titlesOf(const view::View& view, std::vector<base::NodeId> nodes) {
    std::ranges::sort(nodes);
    QStringList titles;
    for (const auto node : nodes) titles << feed::nodeTitle(view, node);
    return titles;
}

inline QString joinedWithAnd(QStringList items) {  // "A, B and C"
    const QString last = items.isEmpty() ? QString() : items.takeLast();
    return items.isEmpty() ? last : feed::listed(items) + tr(" and ") + last;
}

// Falls back to the XID if the view does not have the payment.
inline QString referenceOf(const view::TransactionPtr& payment, const base::Xid& xid) { return payment ? feed::referenceText(*payment) : feed::qs(xid.short_text()); }

}  // namespace indoubt::console::desk
