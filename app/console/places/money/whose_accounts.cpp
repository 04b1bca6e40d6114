// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/whose_accounts.h"

#include <QPushButton>

#include "feed/text/wording.h"
#include "places/money/accounts_model.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::money {

WhoseAccounts::WhoseAccounts(AccountsModel* accounts, widgets::DataTable* table, QWidget* parent)
    : SegmentedControl({tr("Customers"), tr("Banks")}, parent),
      m_accounts(accounts),
      m_elsewhere(new widgets::EmptyState(table->viewport())),
      m_other(m_elsewhere->setAction(tr("Show them"))) {
    setObjectName(QStringLiteral("accounts.whose"));
    setAccessibleName(tr("Customer accounts or internal accounts"));
    setToolTip(tr("Banks keep internal accounts for fees, cards, clearing and settlement"));
    m_elsewhere->followParent(8, 120);
    m_elsewhere->hide();
    m_other->setObjectName(QStringLiteral("accounts.elsewhere"));
    connect(m_other, &QPushButton::clicked, this, [this] {
        setFocus();
        setCurrentIndex(1 - currentIndex());
    });
    connect(this, &SegmentedControl::currentChanged, accounts, [accounts](int index) { accounts->setWhose(static_cast<Whose>(index)); });
    connect(accounts, &AccountsModel::scanned, this, &WhoseAccounts::count);
    hide();
    accounts->setWhose(Whose::Customers);
}

void WhoseAccounts::count() {
    const Matching& found = m_accounts->matching();
    const bool banks = static_cast<Whose>(currentIndex()) == Whose::Banks;
    setVisible(found.anyOwn || banks);
    setLabel(0, tr("Customers %1").arg(feed::countText(found.customers)));
    setLabel(1, tr("Banks %1").arg(feed::countText(found.banks)));
    const std::size_t others = banks ? found.customers : found.banks;
    m_elsewhere->setVisible(m_accounts->rowCount() == 0 && m_accounts->sums().accounts > 0);
    m_other->setVisible(others > 0);
    if (others == 0) return m_elsewhere->setText(tr("No account matches."), {});
    m_elsewhere->setText(
        banks ? tr("No internal account matches.") : tr("No customer account matches."),
        (banks ? tr("Matching customer accounts: %1.") : tr("Matching internal accounts: %1.")).arg(feed::countText(others)));
}

}  // namespace indoubt::console::money
