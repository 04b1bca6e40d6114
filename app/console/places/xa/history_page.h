// SPDX-License-Identifier: GPL-3.0-or-later
// The newest entries of the decision record, for open and finished transactions, and the details of the selected one's transaction.
#pragma once
#include <QWidget>
#include <vector>

#include "places/xa/monitor.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::xa {

class DetailPane;

class HistoryPage : public QWidget {
    Q_OBJECT
  public:
    HistoryPage(Monitor& monitor, QWidget* parent);
    DetailPane* details() const { return m_details; }
    void focusFilter();

  signals:
    void reportRequested(int hours);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    struct Query {
        std::size_t limit = 2000;
        QString search;
        feed::Zone zone = feed::Zone::Local;
        std::int64_t newest = -1;  // the sequence number of the newest entry when it was answered
        bool operator==(const Query&) const = default;
    };
    struct Answer;
    static Answer answer(recovery::Recovery& recovery, Query query, const Query& shown);
    void reload();
    void showAnswer(const Answer& answer);

    Monitor& m_monitor;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table = nullptr;
    widgets::FilterField* m_search = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    widgets::PaneHead* m_head;
    QPushButton* m_earlier;
    DetailPane* m_details;
    std::vector<Key> m_keys;  // of the rows
    Query m_wanted, m_shown;
    bool m_reading = false;
};

}  // namespace indoubt::console::xa
