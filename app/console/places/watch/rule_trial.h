// SPDX-License-Identifier: GPL-3.0-or-later
// The trial of a rule on past payments, without notifications: its progress, its result, and each alert, which opens its point in time.
#pragma once
#include <QTimer>
#include <QWidget>
#include <atomic>
#include <memory>
#include <stop_token>

#include "client/api/rule_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QProgressBar;
class QPushButton;

namespace indoubt::console::watch {

class RuleTrial : public QWidget {
    Q_OBJECT
  public:
    RuleTrial(const feed::Context& context, QWidget* parent);
    ~RuleTrial() override;
    void begin(const rules::Rule& rule);
    void forget();  // discards the result after the rule has changed
    bool runs() const { return m_done != nullptr; }
    QWidget* table() const;

  signals:
    void changed();  // a trial has started or ended

  private:
    void show(const base::Result<client::RuleTrial>& answer);
    void open();
    void end();
    feed::Context m_context;
    rules::Rule m_rule;
    std::vector<client::PastAlert> m_alerts;
    std::shared_ptr<std::atomic<double>> m_done;  // the progress of the running trial; null if there is none
    std::stop_source m_stopper;
    QTimer m_tick;
    widgets::TextLabel* m_answer;
    QProgressBar* m_progress;
    QPushButton *m_stop, *m_open;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
};

}  // namespace indoubt::console::watch
