// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs for instruments, trades and variation margin.
#pragma once
#include "client/securities/margin_run.h"
#include "client/securities/trades.h"
#include "places/money/previewed_dialog.h"

class QComboBox;

namespace indoubt::console::money {

class InstrumentDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    InstrumentDialog(const feed::Context& context, QWidget* parent);
};

class TradesDialog : public PreviewedDialog {
    Q_OBJECT
  public:
    TradesDialog(const feed::Context& context, client::Connection cluster, bool fromFile, QWidget* parent);

  private:
    void addTerms();
    void preview() override;
    void carryOut() override;
    void showTrades(const securities::Trades& trades, const QString& action);

    const client::Connection m_cluster;
    std::function<securities::TradeOrder()> m_order;  // reads the form of a single trade
    securities::Trades m_trades;
};

class MarginDialog : public PreviewedDialog {
    Q_OBJECT
  public:
    MarginDialog(const feed::Context& context, client::Connection cluster, QWidget* parent);

  private:
    void preview() override;
    void carryOut() override;
    void showRun(const securities::MarginRun& run, bool isPreview);

    const client::Connection m_cluster;
    AccountField* m_house;
    QComboBox* m_rounding = nullptr;
    securities::MarginRun m_run;
};

}  // namespace indoubt::console::money
