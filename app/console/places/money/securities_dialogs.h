// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs for instruments, trades and variation margin.
#pragma once
#include "client/securities/margin_run.h"
#include "client/securities/trades.h"
#include "feed/actions/job_dialog.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::money {

class AccountField;

class InstrumentDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    InstrumentDialog(const feed::Context& context, QWidget* parent);
};

// Its button first shows a preview, and then carries it out. Any edit of the form discards the preview.
class PreviewedDialog : public feed::JobDialog {
    Q_OBJECT
  protected:
    using JobDialog::JobDialog;
    AccountField* addAccount(const char* name, const QString& label);
    void addPreview(widgets::CellsModel* rows, int height);  // after the fields
    // `action` is the label of the button that carries these rows out; if it is empty, they are a result.
    void showRows(const QList<widgets::CellRow>& rows, const QString& action);
    virtual void preview() = 0;
    virtual void carryOut() = 0;

  private:
    widgets::CellsModel* m_rows = nullptr;
    bool m_previewed = false;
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
    QLineEdit* m_file = nullptr;                      // null for a single trade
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
    QLineEdit *m_positions, *m_prices;
    securities::MarginRun m_run;
};

}  // namespace indoubt::console::money
