// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/customer_links.h"

#include <QCoreApplication>
#include <QMenu>
#include <QMouseEvent>
#include <algorithm>
#include <utility>

#include "feed/text/wording.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::feed {
namespace {

struct CustomerLinks {
    Q_DECLARE_TR_FUNCTIONS(CustomerLinks)
};

void popUpCustomers(QWidget* parent, QPoint at, const Context& context, const view::TransactionPtr& payment) {
    auto* menu = new QMenu(parent);
    menu->setObjectName(QStringLiteral("customersMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    addCustomerActions(*menu, context, payment);
    if (menu->isEmpty()) return menu->deleteLater();
    menu->popup(at);
}

class NameClicks : public QObject {
  public:
    NameClicks(QWidget* names, std::function<void(QPoint)> clicked) : QObject(names), m_clicked(std::move(clicked)) {
        names->installEventFilter(this);
    }
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if (event->type() != QEvent::MouseButtonPress) return false;
        m_clicked(static_cast<QMouseEvent*>(event)->globalPosition().toPoint());
        return true;
    }

  private:
    std::function<void(QPoint)> m_clicked;
};

}  // namespace

const events::Leg* legOf(const events::Payment& payment, Side side) {
    const bool pays = side == Side::Payer;
    const std::string& account = (pays ? payment.debtor : payment.creditor).account;
    const events::LegKind kind = pays ? events::LegKind::debit : events::LegKind::credit;
    const auto& legs = payment.legs;
    auto leg = std::ranges::find_if(legs, [&](const events::Leg& one) { return one.kind == kind && one.account == account; });
    if (leg == legs.end()) leg = std::ranges::find(legs, account, &events::Leg::account);
    if (leg == legs.end() && std::ranges::count(legs, kind, &events::Leg::kind) == 1)
        leg = std::ranges::find(legs, kind, &events::Leg::kind);
    return leg == legs.end() || leg->node.empty() ? nullptr : &*leg;
}

void openCustomer(const Context& context, base::NodeId node, const std::string& account) {
    context.selection->selectAccount(node, exact(account));
    context.navigator->run(QStringLiteral("money.customer"));
}

void addCustomerActions(QMenu& menu, const Context& context, const view::TransactionPtr& payment) {
    if (!payment || !payment->payment) return;
    for (const Side side : {Side::Payer, Side::Payee}) {
        const events::Leg* leg = legOf(*payment->payment, side);
        if (!leg) continue;
        const std::string& name = (side == Side::Payer ? payment->payment->debtor : payment->payment->creditor).name;
        const QString text =
            CustomerLinks::tr("Show the customer %1").arg(name.empty() ? accountText(leg->account, *context.session) : qs(name));
        menu.addAction(widgets::buttonText(text), context.navigator,
                       [context, node = leg->node, account = leg->name()] { openCustomer(context, node, account); });
    }
}

void offerCustomersOnClick(QWidget* names, const Context& context, const std::function<view::TransactionPtr()>& payment) {
    names->setCursor(Qt::PointingHandCursor);
    new NameClicks(names, [names, context, payment](QPoint at) { popUpCustomers(names, at, context, payment()); });
}

void offerCustomersInMenu(widgets::DataTable* table, const Context& context, const std::function<view::TransactionPtr(int row)>& payment) {
    QObject::connect(table, &widgets::DataTable::cellMenuRequested, table, [table, context, payment](const QModelIndex& index, QPoint at) {
        if (index.isValid()) popUpCustomers(table, at, context, payment(index.row()));
    });
}

}  // namespace indoubt::console::feed
