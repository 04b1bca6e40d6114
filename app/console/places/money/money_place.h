// SPDX-License-Identifier: GPL-3.0-or-later
// The Money place: the list of accounts beside the account page, scheduled payments, interbank positions, risk rules, and the totals with
// the locks of all accounts.
#pragma once
#include <QCheckBox>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;

namespace indoubt::console::imports {
class FileRun;
}

namespace indoubt::console::money {

class AccountPage;
class AccountsModel;
class ListModel;
class RiskPage;
class ScheduledPage;
class PositionsPage;
class WaitsPane;

class MoneyPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit MoneyPlace(const feed::Context& context, QWidget* parent = nullptr, imports::FileRun* file = nullptr);
    QString id() const override { return QStringLiteral("money"); }
    QString title() const override { return tr("Money"); }
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;

    enum Page { Accounts, Scheduled, Positions, Risk, Totals };
    enum Locks { Holds, Waits };  // below the totals
    void openPage(Page page);

  private:
    void makePages();
    void addCommands();
    QWidget* makeAccounts();
    QWidget* makeSums();
    QWidget* makeHolds();
    void refresh();
    void showHolds();
    void showHeld();  // in numbers
    void markAccount();
    void showSettingsColumn();
    void showStores();
    void showSums();
    void setUnmasked(bool on);
    widgets::SegmentedControl *m_pages = nullptr, *m_locks = nullptr;
    QStackedWidget* m_stack = nullptr;
    ScheduledPage* m_scheduled = nullptr;
    AccountPage* m_account = nullptr;
    RiskPage* m_risk = nullptr;
    PositionsPage* m_positions = nullptr;
    WaitsPane* m_waits = nullptr;
    std::size_t m_held = 0;
    std::size_t m_waiting = 0;  // as m_waits has counted them: one number for the head and the switch
    AccountsModel* m_accounts = nullptr;
    ListModel *m_sumsModel = nullptr, *m_holdsModel = nullptr;
    widgets::DataTable *m_accountsTable = nullptr, *m_sumsTable = nullptr, *m_holdsTable = nullptr;
    widgets::FilterField* m_field = nullptr;
    widgets::PaneHead *m_accountsHead = nullptr, *m_holdsHead = nullptr, *m_sumsHead = nullptr;
    widgets::EmptyState* m_noHolds = nullptr;
    QCheckBox* m_unmask = nullptr;
    bool m_dirty = true;
    widgets::TextLabel* m_external = nullptr;  // says where external accounts are kept
    QWidget* m_stores = nullptr;               // the buttons for each of m_storeNodes
    std::vector<base::NodeId> m_storeNodes;
};

}  // namespace indoubt::console::money
