// SPDX-License-Identifier: GPL-3.0-or-later
// What the story's card stands beside: the payment's head and timeline over its money, its records on disk and its events.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QBoxLayout;

namespace indoubt::console::money {
class ListModel;
}
namespace indoubt::console::timeline {
class PaymentHead;
class TimelinePanel;
}
namespace indoubt::console::shell {

class StoryPage : public feed::Place {
    Q_OBJECT
  public:
    explicit StoryPage(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("story"); }
    QString title() const override { return tr("Tour"); }
    void activate() override;
    void deactivate() override;
    QList<QWidget*> regions() const override;
    void showPayment(const base::Xid& xid, const QString& reference);
    void markVotes(bool on);          // shades the time from the last durable YES vote to the first COMMIT message
    timeline::TimelinePanel* panel() const { return m_panel; }

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void refresh();
    void showMoney();
    void showDisk();
    void showStory();
    void share(bool shared);
    void openList(int list);          // events or records, where they share their place
    timeline::PaymentHead* m_head;
    timeline::TimelinePanel* m_panel;
    money::ListModel *m_money, *m_disk;
    widgets::DataTable *m_moneyTable, *m_diskTable, *m_eventsTable;
    widgets::PaneHead *m_moneyHead, *m_diskHead, *m_eventsHead;
    widgets::SegmentedControl* m_lists;
    QBoxLayout *m_leftColumn, *m_rightColumn;
    base::Xid m_xid;
    QString m_reference;
    std::size_t m_accountsSeen = 0;
    bool m_marksVotes = false, m_low = false, m_shared = false, m_slim = false;
};

}  // namespace indoubt::console::shell
