// SPDX-License-Identifier: GPL-3.0-or-later
// Stuck payments by cause: a card for each cause with its safe remedies, the counters that are not zero, and the firing alerts.
// The most urgent cause comes first, and cards keep their positions under the pointer. If the cards do not all fit, one stays
// expanded and the others become one-line rows, so that every cause is visible.
#pragma once
#include <QWidget>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

#include "feed/stream/place.h"
#include "places/watch/last_incident.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/fwd.h"

class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace indoubt::console::watch {

class FiringAlerts;

class CausesPane : public QWidget {
    Q_OBJECT
  public:
    explicit CausesPane(const feed::Context& context, QWidget* parent = nullptr);
    ~CausesPane() override { m_scan.request_stop(); }
    void refresh();
    void setAlerted(const QString& key);  // the cause in the alert bar; its card is expanded unless the operator selects another
    int causes() const { return static_cast<int>(m_entries.size()); }
    // The height that shows every cause. It does not shrink during an incident, so the panes below do not move back and forth.
    int neededHeight() const { return m_neededHeight; }
    const LastIncident& lastIncident() const { return m_last; }
    void goOnWith(const LastIncident& last) { m_last = last; }
    void setRejected(quint64 payments) { m_rejected = payments; }  // in the last incident

  signals:
    void filterWanted(const QString& filter);
    void neededHeightChanged();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    // Either the card or the row of a cause is visible.
    struct Entry {
        widgets::CauseCard* card;
        widgets::CountRow* row;
        widgets::CauseText text = {};
    };
    Entry addEntry(const QString& key, int position);
    std::vector<const Entry*> entriesInOrder() const;
    void arrange();
    void arrangeEntries(int room);
    int cardsHeight(bool tight) const;
    int bodyHeight(int width) const;
    void expandOnly(const Entry& expanded);
    void showCards(const std::vector<view::Cause>& causes, std::int64_t now);
    void orderTabs();
    static void leaveStanding(Entry& entry, bool last);
    void showNothing(std::int64_t now);
    widgets::CountRow* addCounter(theme::Glyph glyph, const QString& words, const QString& filter);
    void countLast(std::int64_t now);
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::EmptyState* m_empty;
    QScrollArea* m_scroll;
    QWidget *m_body, *m_counters;
    QPushButton* m_open;      // the last cause's payments
    QVBoxLayout *m_list, *m_rows;
    FiringAlerts* m_alerts;
    std::map<QString, Entry> m_entries;
    int m_neededHeight = 0;
    QString m_selected, m_alerted;
    quint64 m_rejected = 0;
    LastIncident m_last;
    std::stop_source m_scan;
    std::optional<std::uint64_t> m_counting;  // the version of `m_last` whose payments are being counted
    widgets::CountRow *m_stuck, *m_waiting, *m_undelivered, *m_pastDue;
};

}  // namespace indoubt::console::watch
