// SPDX-License-Identifier: GPL-3.0-or-later
// The manual that is built into the console, and its search. GUI thread.
#pragma once
#include <QList>
#include <QString>

namespace indoubt::console::shell {

// Pages are named by their path below resources/docs.
struct ManualEntry {
    QString page, anchor;  // an empty anchor is the top of the page
    QString title;
    QString excerpt = {};
};

QString manualFolder();                    // in Qt's resources
QString anchorOf(const QString& heading);  // as links in the manual spell it
QString withoutMarkup(QString line);
// The sections that contain every word. Those with the words in their heading, or with the whole phrase, come first.
QList<ManualEntry> searchManual(const QString& words, bool withInternals);
// The page about a place of the window.
ManualEntry manualEntryFor(const QString& place);

}  // namespace indoubt::console::shell
