// SPDX-License-Identifier: GPL-3.0-or-later
// Stuck payments by cause: a card for each cause with its safe remedies, the counters that are not zero, and the firing alerts.
// The most urgent cause comes first, and cards keep their positions under the pointer. If the cards do not all fit, one stays
// expanded and the others become one-line rows, so that every cause is visible.
#pragma once
#include <QWidget>
#include <map>
#include <memory>
#include <vector>

#include "feed/stream/place.h"
#include "rpcs/request_health.h"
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
    void refresh();
    void setAlerted(const QString& key);  // the cause in the alert bar; its card is expanded unless the operator selects another
    int causes() const { return static_cast<int>(m_entries.size()); }
    // The height that shows every cause. It does not shrink during an incident, so the panes below do not move back and forth.
    int neededHeight() const { return m_neededHeight; }
    void setRequests(const rpcs::RequestHealth* requests);  // A card shows the failures that name its node.
    void setLastIncident(const QString& sentence, std::int64_t untilHlc);  // It is shown while nothing is stuck.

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
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::EmptyState* m_empty;
    QScrollArea* m_scroll;
    QWidget *m_body, *m_counters;
    QPushButton* m_open;
    QVBoxLayout *m_list, *m_rows;
    FiringAlerts* m_alerts;
    std::map<QString, Entry> m_entries;
    std::map<base::NodeId, std::uint64_t> m_failures;  // without a node: those that found no coordinator
    QString m_mainReason;  // the most frequent one, with its count
    int m_neededHeight = 0;
    QString m_selected, m_alerted;
    QString m_lastIncident;
    std::int64_t m_lastIncidentEndHlc = 0;
    widgets::CountRow *m_stuck, *m_waiting, *m_undelivered, *m_pastDue;
};

// The alerts of a subscription and of a recovery have no payments to list, so this opens their own page. Returns whether it did.
bool openPageOfAlert(const feed::Context& context, const std::vector<view::Cause>& causes, const QString& key);

}  // namespace indoubt::console::watch
