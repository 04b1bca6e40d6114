// SPDX-License-Identifier: GPL-3.0-or-later
// What the story's card stands beside: the payment's head and timeline over its money.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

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

  private:
    void refresh();
    void showMoney();
    void showStory();
    timeline::PaymentHead* m_head;
    timeline::TimelinePanel* m_panel;
    money::ListModel* m_money;
    widgets::DataTable* m_moneyTable;
    widgets::PaneHead* m_moneyHead;
    base::Xid m_xid;
    QString m_reference;
    std::size_t m_accountsSeen = 0;
    bool m_marksVotes = false;
};

}  // namespace indoubt::console::shell
