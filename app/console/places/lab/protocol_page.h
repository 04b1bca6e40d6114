// SPDX-License-Identifier: GPL-3.0-or-later
// One protocol of the family: its rules in short, the state diagrams of its two machines (found by running them, off this thread), where
// the selected payment stands in them if it runs this protocol, its costs measured beside the formula, what blocks and what breaks it.
#pragma once
#include <QHash>
#include <atomic>
#include <memory>

#include "feed/stream/place.h"
#include "places/lab/phase_canvas.h"
#include "verify/simulation/cost_run.h"
#include "verify/simulation/explore/run.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QComboBox;
class QSpinBox;

namespace indoubt::console::lab {

// All protocols by name, safe ones first; the item data is the name.
QComboBox* protocolBox(QWidget* parent);
QWidget* scrolled(QWidget* inner, QWidget* parent);  // in a scroll area without a frame or a background
// The name of an invariant that the explorer found broken. Some of them, such as log matching, have no live check.
QString violationName(const Text& invariant);

class ProtocolPage : public feed::Page {
    Q_OBJECT
  public:
    ProtocolPage(const feed::Context& context, QWidget* parent);
    ~ProtocolPage() override;                       // ends what runs for it
    QString protocol() const;
    void setProtocol(const QString& name);
    void activate() override;
    QList<QWidget*> regions() const override;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeWords();
    QWidget* makeMachines();
    void showProtocol();
    void derive();
    void showDiagram(const simulation::explore::PhaseDiagram& diagram);
    void measure();
    void compare();
    void showCosts(const base::Result<std::vector<simulation::MeasuredCost>>& rows);
    void lookForBlocking();
    void showBlocking(const simulation::explore::Exploration& found, std::uint32_t faults);
    void light();

    using Flag = std::shared_ptr<std::atomic<bool>>;
    feed::Context m_context;
    QWidget* m_words;
    QComboBox* m_choice;
    QSpinBox *m_participants, *m_faults;
    widgets::TextLabel *m_title, *m_rules, *m_blocks, *m_found, *m_breaks, *m_follow;
    widgets::PaneHead *m_coordinatorHead, *m_participantHead, *m_costsHead;
    PhaseCanvas *m_coordinator, *m_participant;
    widgets::CellsModel *m_arrows, *m_costs, *m_others;
    widgets::DataTable *m_arrowsTable, *m_costsTable, *m_othersTable;
    QHash<QString, simulation::explore::PhaseDiagram> m_diagrams;
    Flag m_stop;                                    // of what runs for the protocol shown
    bool m_chosen = false;                          // by somebody; else it begins with what the cluster runs
    Flag m_search;                                  // who is blocked: asked anew with each F
    int m_costsAsked = 0;
};

}  // namespace indoubt::console::lab
