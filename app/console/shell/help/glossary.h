// SPDX-License-Identifier: GPL-3.0-or-later
// Explains a term of the manual's glossary when the pointer rests on it, also where a diagram has painted it. GUI thread.
#pragma once
#include <QObject>

class QWidget;

namespace indoubt::console::shell {

struct GlossaryEntry {
    QString term;  // in English; commas separate its spellings
    QString translated, meaning;
};

class GlossaryTips : public QObject {
    Q_OBJECT
  public:
    explicit GlossaryTips(QWidget* area);  // also serves its children, unless they have a tooltip of their own

    static QList<GlossaryEntry> entries();  // in the current language
    // Of the longest term that covers this character. Empty if there is none.
    static QString explanationAt(const QString& text, qsizetype position);

  protected:
    bool eventFilter(QObject* area, QEvent* event) override;
};

}  // namespace indoubt::console::shell
