// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/customer_links.h"

#include <QCoreApplication>
#include <QMenu>
#include <algorithm>

#include "feed/text/wording.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::console::feed {
namespace {

struct CustomerLinks {
    Q_DECLARE_TR_FUNCTIONS(CustomerLinks)
};

void addCustomerAction(QMenu& menu, const Context& context, const std::string& name, const view::AccountId& account) {
    const QString text =
        CustomerLinks::tr("Show the account of %1").arg(name.empty() ? accountText(account.name, *context.session) : qs(name));
    menu.addAction(widgets::buttonText(text), context.navigator, [context, account] { openCustomer(context, account.node, account.name); });
}

void popUpCustomers(QWidget* parent, QPoint at, const std::function<void(QMenu&)>& fill) {
    auto* menu = new QMenu(parent);
    menu->setObjectName(QStringLiteral("customersMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fill(*menu);
    if (menu->isEmpty()) menu->addAction(widgets::buttonText(CustomerLinks::tr("No matching account")))->setEnabled(false);
    if (QWidget* window = parent->window(); window->parentWidget())  // A dialog or a document would cover the page.
        QObject::connect(menu, &QMenu::triggered, window, &QWidget::close);
    menu->popup(at);
}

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
        const events::Party& party = side == Side::Payer ? payment->payment->debtor : payment->payment->creditor;
        if (const events::Leg* leg = legOf(*payment->payment, side)) addCustomerAction(menu, context, party.name, view::identity_of(*leg));
    }
}

void offerCustomersInMenu(widgets::DataTable* table, const Context& context, const std::function<view::TransactionPtr(int row)>& payment) {
    QObject::connect(table, &widgets::DataTable::cellMenuRequested, table, [table, context, payment](const QModelIndex& index, QPoint at) {
        if (const auto row = payment(index.row()); row && row->payment)
            popUpCustomers(table, at, [&](QMenu& menu) { addCustomerActions(menu, context, row); });
    });
}

void offerPartiesInMenu(widgets::DataTable* table, const Context& context, const std::function<Parties(int row)>& parties) {
    QObject::connect(table, &widgets::DataTable::cellMenuRequested, table, [table, context, parties](const QModelIndex& index, QPoint at) {
        const Parties named = parties(index.row());
        if (named.empty()) return;
        popUpCustomers(table, at, [&](QMenu& menu) {
            for (const events::Party& party : named) {
                const view::FoundAccount found = view::find_party(context.feed->view(), party);
                if (found.row)
                    addCustomerAction(menu, context, party.name, {found.row->node, found.row->account});
                else if (found.external)
                    addCustomerAction(menu, context, party.name, {found.external->node, found.name.number});
            }
        });
    });
}

}  // namespace indoubt::console::feed
