// SPDX-License-Identifier: GPL-3.0-or-later
// What is still English in a text that should be in another language: tests of the console's translations.
#pragma once
#include <QRegularExpression>
#include <QSet>
#include <QStringList>

namespace indoubt::tests {

// Small letters only: names of people, banks, nodes and messages begin with a capital or are all capitals.
inline QStringList englishLeft(const QString& text) {
    static const QRegularExpression tag(QStringLiteral("<[^>]*>")), word(QStringLiteral("(?<![\\w.:/-])[a-z]{3,}(?![\\w.:/-])"));
    static const QSet<QString> names{QStringLiteral("etcd"), QStringLiteral("fsync"), QStringLiteral("indoubtctl")};
    QString rest = text;
    rest.remove(tag);
    QStringList words;
    for (auto at = word.globalMatch(rest); at.hasNext();) {
        const QString one = at.next().captured();
        if (!names.contains(one)) words << one;
    }
    return words;
}

}  // namespace indoubt::tests
