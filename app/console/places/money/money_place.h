// SPDX-License-Identifier: GPL-3.0-or-later
// The Money place. It builds two of its tabs itself, Accounts and Books, because one scan of the accounts serves both.
#pragma once
#include <QCheckBox>

#include "feed/session/poller.h"
#include "feed/stream/tabbed_place.h"
#include "places/imports/file_run.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::money {

class AccountPage;
class AccountsModel;
class ListModel;
class WaitsPane;

class MoneyPlace : public feed::TabbedPlace {
    Q_OBJECT
  public:
    explicit MoneyPlace(const feed::Context& context, QWidget* parent = nullptr, imports::FileRun* file = nullptr);
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;
    bool hasHeightForWidth() const override { return false; }  // Otherwise the window scrolls to give the lists their preferred height.

    enum TabIndex { Accounts, Files, Scheduled, Loans, Securities, Positions, Books, Risk };
    enum Locks { Trial, Holds, Waits };  // below the totals

  private:
    void makePages(imports::FileRun& file);
    void addCommands();
    QWidget* makeAccounts();
    QWidget* makeSums();
    QWidget* makeHolds();
    void refresh();
    void showHolds();
    void showHeld();  // in numbers
    void fitColumns();
    void markAccount();
    void showAccountMenu(const QModelIndex& index, QPoint at);
    void showStores();
    void showSums();
    void readOpeningsReview();
    void setUnmasked(bool on);
    widgets::SegmentedControl* m_locks = nullptr;
    QWidget* m_trial = nullptr;
    AccountPage* m_account = nullptr;
    WaitsPane* m_waits = nullptr;
    std::size_t m_held = 0;
    std::size_t m_waiting = 0;  // as m_waits has counted them: one number for the head and the switch
    AccountsModel* m_accounts = nullptr;
    ListModel *m_sumsModel = nullptr, *m_holdsModel = nullptr;
    widgets::DataTable *m_accountsTable = nullptr, *m_sumsTable = nullptr, *m_holdsTable = nullptr;
    widgets::FilterField* m_field = nullptr;
    widgets::PaneHead *m_accountsHead = nullptr, *m_holdsHead = nullptr, *m_sumsHead = nullptr;
    widgets::EmptyState *m_noAccounts = nullptr, *m_noHolds = nullptr;
    QCheckBox* m_unmask = nullptr;
    bool m_dirty = true;
    bool m_openingsInDoubt = false;  // A restored opening balance contradicts the records, or that could not be ruled out.
    feed::Poller m_openingsPoller{feed::Poller::pauseMostMs, [this] { readOpeningsReview(); }};
    widgets::TextLabel* m_external = nullptr;  // says where external accounts are kept
    QWidget* m_stores = nullptr;               // the buttons for each of m_storeNodes
    std::vector<base::NodeId> m_storeNodes;
};

}  // namespace indoubt::console::money
