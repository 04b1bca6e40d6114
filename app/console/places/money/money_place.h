// SPDX-License-Identifier: GPL-3.0-or-later
// Money, three pages: accounts, with what is on hold and who waits for whom, the history of one account, and whether the sums agree;
// payments that wait for their day; and what banks owe each other.
#pragma once
#include <QCheckBox>
#include <optional>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;

namespace indoubt::console::money {

class AccountBar;
class AccountChanges;
class AccountsModel;
class Bookings;
class CustomerPage;
class ListModel;
class RiskPage;
class ScheduledPage;
class PositionsPage;
class WaitsPane;

class MoneyPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit MoneyPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("money"); }
    QString title() const override { return tr("Money"); }
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;

    enum Page { Accounts, Scheduled, Positions, Risk, Customer };
    enum Locks { Holds, Waits };  // beside the accounts
    void openPage(Page page);

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void makePages(QWidget* accounts);
    QWidget* makeAccounts();
    QWidget* makeSums();
    QWidget* makeHolds();
    QWidget* makeHistory();
    void refresh();
    void showHolds();
    void showHeld();  // in numbers
    void showHistory();
    void goOnBelow();  // the history's last line
    void lookOn();
    void nameZone();
    void showSettingsColumn();
    void showStores();
    void showSums();
    void setUnmasked(bool on);
    widgets::SegmentedControl *m_pages = nullptr, *m_locks = nullptr;
    QStackedWidget* m_stack = nullptr;
    ScheduledPage* m_scheduled = nullptr;
    CustomerPage* m_customer = nullptr;
    RiskPage* m_risk = nullptr;
    PositionsPage* m_positions = nullptr;
    WaitsPane* m_waits = nullptr;
    std::size_t m_held = 0;
    std::size_t m_waiting = 0;  // as m_waits has counted them: one number for the head and the switch
    AccountsModel* m_accounts = nullptr;
    ListModel *m_sumsModel = nullptr, *m_holdsModel = nullptr, *m_historyModel = nullptr;
    widgets::DataTable *m_accountsTable = nullptr, *m_sumsTable = nullptr, *m_holdsTable = nullptr, *m_historyTable = nullptr;
    widgets::FilterField* m_field = nullptr;
    widgets::PaneHead *m_accountsHead = nullptr, *m_holdsHead = nullptr, *m_historyHead = nullptr, *m_sumsHead = nullptr;
    widgets::EmptyState *m_noHolds = nullptr, *m_noHistory = nullptr;
    QCheckBox* m_unmask = nullptr;
    AccountBar* m_settings = nullptr;  // of the chosen account
    AccountChanges* m_changes = nullptr;
    Bookings* m_bookings = nullptr;
    std::size_t m_bookingsShown = 0;  // so far somebody has scrolled
    bool m_dirty = true;
    widgets::TextLabel* m_external = nullptr;  // says where external accounts are kept
    QWidget* m_stores = nullptr;               // the buttons for each of m_storeNodes
    std::vector<base::NodeId> m_storeNodes;
};

}  // namespace indoubt::console::money
