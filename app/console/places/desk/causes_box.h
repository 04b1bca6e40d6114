// SPDX-License-Identifier: GPL-3.0-or-later
// What is stuck, by cause, above the Desk's queues: a card for the first cause that holds up payments, and a row for each other cause. If
// the rows do not fit, the last one opens a list. The height is set from outside, so that the parts below do not move.
#pragma once
#include <QElapsedTimer>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/aim_guard.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

std::vector<view::Cause> stuckCauses(const feed::Feed& feed);  // without firing alert rules, which block no payment

class CausesBox : public widgets::Surface {
    Q_OBJECT
  public:
    CausesBox(const feed::Context& context, QWidget* parent);
    void refresh();
    void list();                           // all causes, to choose one
    void setChosen(const QString& cause);  // by key: that cause gets the card, and its payments are listed below; empty: none
    void setRoom(int height);              // at least `least`, where the card omits its figures
    int wantedRoom() const;                // for the card and all rows; at least `usual`
    bool isQuiet() const;                  // nothing is known to be stuck, and `quiet` is high enough to say so
    static constexpr int quiet = 68, least = 156, usual = 180;
    const std::vector<view::Cause>& causes() const { return m_causes; }  // as of the last refresh

  signals:
    void chosen(const QString& cause);  // by key; requests the cause's payments

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    void showNothing(std::int64_t now);
    void showWhole(const view::Cause& cause, std::int64_t now);
    void showOthers(const view::Cause* whole, std::int64_t now);  // null: no cause is in the card
    void hideRows(qsizetype from);
    void fit();
    void notePress() { m_pressed.start(); }
    feed::Context m_context;
    std::vector<view::Cause> m_causes;
    widgets::EmptyState* m_nothing;
    widgets::CauseCard* m_card = nullptr;
    QString m_chosen;
    QString m_whole;  // the key of the cause in the card
    QList<widgets::CountRow*> m_rows;
    widgets::AimGuard* m_aim;
    QElapsedTimer m_pressed;  // since a button of the card was pressed; invalid if none was
};

}  // namespace indoubt::console::desk
