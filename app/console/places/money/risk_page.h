// SPDX-License-Identifier: GPL-3.0-or-later
// The workbench for risk rules: edit them, test them on past payments or a labelled file, choose the thresholds, and load them.
// The text in the editor is the only copy of the draft. Dragging a threshold edits that text.
#pragma once
#include <optional>

#include "client/api/risk_calls.h"
#include "feed/stream/place.h"
#include "payments/files/table_file.h"
#include "payments/risk/backtest.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

class QPlainTextEdit;
class QPushButton;

namespace indoubt::console::money {

class ChoiceBar;
class ScoreHistogram;

class RiskPage : public feed::Page {
    Q_OBJECT
  public:
    RiskPage(const feed::Context& context, QWidget* parent);
    void activate() override;
    QList<QWidget*> regions() const override;
    void runBacktest(const QString& csvFile, const workload::TableAnswers& answers = {});  // empty: on the cluster's history

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    QWidget* makeEditor();
    QWidget* makeResult();
    std::string draft() const;
    void readRulesInForce();
    void draftChanged();
    void setThresholds(const risk::Thresholds& thresholds);
    void showResult(const base::Result<risk::Backtest>& result);
    void showFigures();
    void confirmLoad();
    void load(const std::string& text, const client::By& by, bool allowWeaker);

    const feed::Context m_context;
    std::optional<std::string> m_inForce;  // the cluster's text, once it is known
    std::optional<risk::Backtest> m_result;
    std::string m_tested;  // the draft that gave m_result, with the default thresholds
    risk::Thresholds m_thresholds;
    QString m_draftError, m_clusterProblem;
    bool m_testing = false;
    widgets::PaneHead *m_rulesHead = nullptr, *m_resultHead = nullptr;
    QPlainTextEdit* m_editor = nullptr;
    QPushButton *m_load = nullptr, *m_onHistory = nullptr, *m_onFile = nullptr;
    widgets::TextLabel *m_hint = nullptr, *m_summary = nullptr;
    widgets::TextLabel *m_alerts = nullptr, *m_precision = nullptr, *m_recall = nullptr, *m_recallByAmount = nullptr;
    ChoiceBar* m_choices = nullptr;
    ScoreHistogram* m_histogram = nullptr;
    widgets::CellsModel* m_rules = nullptr;
    widgets::DataTable* m_table = nullptr;
    QString m_fileWarnings;  // of the tested file, each after a line break
};

}  // namespace indoubt::console::money
