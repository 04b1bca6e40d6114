// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of the Positions page, each with a dialog that explains its effect first, and the status texts.
#pragma once
#include <QObject>
#include <functional>

#include "client/api/settlement_calls.h"
#include "feed/stream/place.h"
#include "payments/clearing/standing.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::money {

class SettlementActs : public QObject {
    Q_OBJECT
  public:
    SettlementActs(const feed::Context& context, QWidget* parent);
    QString stateText(const clearing::Standing& standing) const;
    QString bankText(const clearing::Standing& standing, const clearing::BankStanding& bank, std::int64_t cap_minor) const;

    void setUp();  // chooses the settlement agent
    void fund(const clearing::Standing& standing, base::NodeId bank);
    void credit(const clearing::Standing& standing, base::NodeId bank);
    void guarantee(const clearing::Standing& standing);  // pays into the guarantee fund
    void repay(const clearing::Standing& standing, base::NodeId bank);
    void cap(const clearing::Standing& standing, base::NodeId bank, std::int64_t cap_minor);
    void adjust(const clearing::Standing& standing);
    void closeWindow(const clearing::Standing& standing);
    void settle(const clearing::Standing& standing);

  signals:
    void done();

  private:
    widgets::DialogFrame* dialog(const QString& title, const char* name);
    struct Question {
        client::SettleAction action;
        base::NodeId bank;
        base::Currency currency;
        std::int64_t proposed_minor = 0;  // 0: the field begins empty
        std::int64_t most_minor = 0;      // 0: any amount
        std::function<QString(std::int64_t minor)> consequence = {};
    };
    void askAmount(widgets::DialogFrame* dialog, const Question& question);
    QString capText(base::NodeId bank, std::int64_t cap_minor, base::Currency currency) const;
    void order(client::SettleOrder order, const std::string& answeredKey = {});
    void tell(const client::SettleOrder& order, const client::SettleResult& result);
    QString title(base::NodeId bank) const;
    feed::Context m_context;
    QWidget* m_parent;
};

}  // namespace indoubt::console::money
