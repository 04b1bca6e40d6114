// SPDX-License-Identifier: GPL-3.0-or-later
// STUCK by cause: a card per cause with the remedy that settles the group without forcing anything, and the counters. The cause that
// holds up most stands first; cards keep their places while a hand moves over them. Texts tick once a second. The counters never scroll: where a card needs the room, the three
// that are nearly always 0 share a line. Causes that are out of sight all the same are named in one.
#pragma once
#include <QWidget>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>

#include "feed/stream/place.h"
#include "places/watch/last_incident.h"
#include "ui/widgets/fwd.h"

class QBoxLayout;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace indoubt::console::watch {

class CausesPane : public QWidget {
    Q_OBJECT
  public:
    explicit CausesPane(const feed::Context& context, QWidget* parent = nullptr);
    ~CausesPane() override { m_scan.request_stop(); }
    void refresh();
    int causes() const { return static_cast<int>(m_cards.size()); }
    const LastIncident& lastIncident() const { return m_last; }
    void goOnWith(const LastIncident& last) { m_last = last; }

  signals:
    void filterWanted(const QString& filter);

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    void arrange();
    int wantedHeight(bool tight);
    int bodyHeight(int width) const;
    int wholeLines(int most) const;
    bool hidesOne(int height) const;  // where the cards have so much room
    void nameHidden();
    void showHidden();
    void showCards(const std::vector<view::Cause>& causes, std::int64_t now);
    void orderTabs();
    static void leaveStanding(widgets::CauseCard* card, bool last);
    void showNothing(std::int64_t now);
    widgets::CountRow* addCounter(theme::Glyph glyph, const QString& words, const QString& filter);
    void countLast(std::int64_t now);
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::EmptyState* m_empty;
    QScrollArea* m_scroll;
    QWidget *m_body, *m_edge;
    QPushButton* m_open;      // the last cause's payments
    QVBoxLayout *m_list, *m_counters;
    QBoxLayout* m_rare;       // heuristic, damage, past due
    std::map<QString, widgets::CauseCard*> m_cards;
    QString m_selected;
    LastIncident m_last;
    std::stop_source m_scan;
    std::optional<std::uint64_t> m_counting;  // the version of `m_last` whose payments are being counted
    widgets::CountRow* m_hidden;
    QString m_nextHidden;  // key of the cause that a click on that line shows
    widgets::CountRow *m_stuck, *m_waiting, *m_undelivered, *m_heuristic, *m_damage, *m_pastDue;
};

}  // namespace indoubt::console::watch
