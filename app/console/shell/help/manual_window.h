// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the manual offline, with its table of contents and a search.
#pragma once
#include <QWidget>

#include "shell/help/manual.h"

class QCheckBox;
class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace indoubt::console::shell {

class ManualWindow : public QWidget {
    Q_OBJECT
  public:
    // Opens the manual of this window at the page about a place, or about opening a cluster if `place` is empty.
    static void open(QWidget* window, const QString& place);

  private:
    explicit ManualWindow(QWidget* parent);
    void showEntry(const ManualEntry& entry);
    void listEntries();
    void markOpenPage();

    QLineEdit* m_search;
    QCheckBox* m_internals;
    QListWidget* m_list;
    QTextBrowser* m_page;
    QList<ManualEntry> m_entries;  // as listed
};

}  // namespace indoubt::console::shell
