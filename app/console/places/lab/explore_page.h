// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the explorer on a preset or on custom settings, off the GUI thread and with progress and cancellation. It shows whether the search
// was complete, the violations and blocked nodes that were found, and a trace to each of them.
#pragma once
#include <QElapsedTimer>
#include <QTimer>
#include <atomic>
#include <memory>

#include "feed/stream/place.h"
#include "verify/simulation/explore/run.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QPushButton;
class QSpinBox;

namespace indoubt::console::lab {

class ExplorePage : public feed::Page {
    Q_OBJECT
  public:
    ExplorePage(const feed::Context& context, QWidget* parent);
    ~ExplorePage() override;                 // cancels
    bool running() const { return m_run != nullptr; }
    QList<QWidget*> regions() const override;

  signals:
    void finished();

  private:
    // Written by the worker, read here.
    struct Run {
        std::atomic<bool> cancel{false};
        std::atomic<std::uint64_t> states{0}, generated{0}, memory{0};
        std::atomic<std::uint32_t> depth{0};
        std::atomic<simulation::explore::Stage> stage{simulation::explore::Stage::nodes};
    };
    QWidget* makeBudget();
    QWidget* makeSettings(QWidget* parent);
    QWidget* makeResults();
    void applyPreset(int index);
    void leavePreset();                      // a setting was changed by hand
    void clearResults();
    simulation::explore::ExploreOptions options() const;
    void sayNothingYet();
    void suggest();                          // a budget in which a counter-example fails
    void start();
    void cancel();
    void showProgress();
    void showResult(const base::Result<simulation::explore::Exploration>& answer, bool cancelled);
    void showSteps();
    void replay();                           // opens the selected trace in a lesson window
    void showPossible();
    struct Finding {                         // a violation, or who is blocked
        bool any = false;
        QString words;
        std::vector<Text> steps;             // a way there; none: not found
        QString scenario;
        bool shortest = true;                // else a shorter way may exist
    };
    Finding chosen() const;

    feed::Context m_context;
    QButtonGroup* m_presets;
    bool m_applyingPreset = false;
    QComboBox *m_choice, *m_detector;
    QSpinBox *m_participants, *m_faults, *m_crashes, *m_restarts, *m_ballots, *m_memory, *m_states;
    QCheckBox *m_cooperative, *m_readOnly, *m_shortest, *m_classify;
    QPushButton *m_start, *m_cancel, *m_replay, *m_copy;
    widgets::TextLabel *m_description, *m_progress, *m_verdict, *m_remarks;
    widgets::PaneHead* m_stepsHead;
    widgets::CellsModel *m_findings, *m_steps;
    widgets::DataTable *m_findingsTable, *m_stepsTable;
    std::shared_ptr<Run> m_run;              // null: none under way
    QTimer m_tick;
    QElapsedTimer m_clock;
    simulation::explore::Exploration m_found;
    QString m_explored;                      // the protocol that m_found is of
};

}  // namespace indoubt::console::lab
