// SPDX-License-Identifier: GPL-3.0-or-later
// The list that the QCompleter of a filter field shows: the suggestions with their meanings and counts, a head and a foot.
#pragma once
#include <QListView>

#include "ui/widgets/filter_field.h"

class QCompleter;
class QStandardItemModel;

namespace indoubt::console::widgets {

class CompletionPopup : public QListView {
    Q_OBJECT
  public:
    explicit CompletionPopup(FilterField* field);
    void show(const CompletionList& list, int cursorX);
    int current() const { return currentIndex().row(); }
    const CompletionList& list() const { return m_list; }
    QString footText() const;    // "7 of 26 kinds": how many are in sight and how many there are

  signals:
    void taken(int row);
    void closed();

  protected:
    bool event(QEvent* event) override;

  private:
    class Delegate;
    int visibleRows() const;
    void paintFrame();
    FilterField* m_field;
    QCompleter* m_completer;
    QStandardItemModel* m_rows;
    CompletionList m_list;
};

}  // namespace indoubt::console::widgets
