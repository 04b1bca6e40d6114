// SPDX-License-Identifier: GPL-3.0-or-later
// The Positions page of the Money view: what each bank owes or is owed, the effect of netting, the closed windows, and the settlement
// actions. If settlement is not configured, the page explains it and offers to set it up.
#pragma once
#include "client/api/settlement_calls.h"
#include "feed/stream/place.h"
#include "payments/clearing/windows.h"
#include "places/money/position_steps.h"
#include "ui/widgets/fwd.h"
#include "view/filter/row_filter.h"

class QComboBox;
class QPushButton;
class QStackedWidget;

namespace indoubt::console::money {

class ListModel;
class NettingPicture;
class PositionBarDelegate;
class SettlementActs;

// A snapshot of everything that the page shows.
struct PositionsShown {
    std::optional<clearing::Standing> standing;  // empty if settlement is not configured
    std::vector<clearing::Window> windows;       // oldest first
    std::vector<clearing::Flow> flows;
    std::map<base::NodeId, std::int64_t> caps;
    std::vector<base::Currency> currencies;  // the currencies that are cleared
    DaySteps steps;
    bool alerted = false;  // the alert about a stop of this currency fires
};

class PositionsPage : public feed::Page {
    Q_OBJECT
  public:
    PositionsPage(const feed::Context& context, QWidget* parent);
    void activate() override;
    bool focusFilter() override;  // false: there is no list yet
    QList<QWidget*> regions() const override;
    const PositionsShown& shown() const { return m_shown; }

  private:
    void makeTables();
    void makeButtons();
    QWidget* makeStopBar();
    QWidget* makeBankBar();
    void show(PositionsShown shown);
    void showCurrencies();
    void showBanks();
    void showState();
    void readStop();
    void showWindows();
    void showActions();
    std::optional<base::NodeId> chosenBank() const;
    feed::Context m_context;
    SettlementActs* m_acts;
    widgets::PaneHead* m_head;
    QComboBox* m_currency;
    widgets::ListPage* m_list;
    view::RowFilter m_filter;  // applies to the list of banks, not to the charts
    QStackedWidget* m_stack;
    widgets::TextLabel* m_state;
    ListModel *m_banks, *m_windows;
    widgets::DataTable *m_banksTable, *m_windowsTable;
    PositionBarDelegate* m_bars;
    NettingPicture* m_netting;
    widgets::EmptyState* m_none;
    PositionSteps* m_steps;
    widgets::PaneHead* m_bankHead;
    widgets::TextLabel* m_bankWords;
    QPushButton *m_fund, *m_credit, *m_cap, *m_repay;  // for the chosen bank
    QPushButton *m_guarantee, *m_close, *m_settle, *m_begin, *m_review, *m_adjust;
    QWidget* m_stopBar;
    PositionsShown m_shown;
    base::Currency m_wanted;
    client::CurrencyPositions m_checked;  // the cluster's answer, if the shown currency may be stopped
    bool m_counting = false, m_readingStop = false;
};

}  // namespace indoubt::console::money
