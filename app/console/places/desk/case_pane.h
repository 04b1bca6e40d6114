// SPDX-License-Identifier: GPL-3.0-or-later
// The middle of the Desk: the payment's head, its story, the timeline of one attempt, the evidence (money, events, references, history beside it), what
// would happen to the books, and who waits behind it. GUI thread.
#pragma once
#include <functional>
#include <optional>

#include "places/desk/case_facts.h"
#include "ui/theme/fonts.h"
#include "view/timeline/timeline_model.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QPushButton;
class QStackedWidget;
class QVBoxLayout;

namespace indoubt::console::timeline {
class TimelinePanel;
}
namespace indoubt::console::desk {

class CaseRemark;
class StoryPane;

class CasePane : public widgets::Surface {
    Q_OBJECT
  public:
    CasePane(const feed::Context& context, QWidget* parent);
    void refresh();
    void previewForce(const Force& force);
    widgets::DataTable* evidence() const { return m_tables[0]; }
    QWidget* page() const;  // evidence, or whatever is shown in its place
    QWidget* tabs() const;  // which of them it is
    void openHistory();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    enum Tab { Evidence, Money, Events, References, History };
    QWidget* makeHead();
    QWidget* makeEvidence();
    QWidget* makeWhatIf();
    widgets::DataTable* addTable(const char* object, const QString& name, const QList<widgets::Column>& columns, const QList<int>& amounts = {}, int plate = -1);
    void showHead(const view::Transaction& transaction, std::int64_t now);
    void showRequest(const view::Transaction& request);
    void placeStory(bool first);
    void fitReference();
    void chooseBranch(const view::Transaction& transaction);
    void followRequest(const view::Transaction& transaction, bool other);
    void readAgain();
    bool answers() const;
    QString whyNotAct() const;  // empty: who sits here can order something now
    void addCommands();
    void leaveClaim();
    void handOver();
    void writeNote();
    void followEvent();
    QString named(const base::Xid& xid, const QString& text) const;
    client::OrderRequest remarkOn(const base::Xid& xid, client::Action action, const QString& words, const QString& ticket,
                                  qint64 reminderNs) const;
    void send(const client::OrderRequest& remark, const QString& done,
              const std::function<void(const base::Result<client::OrderReply>&)>& then = {});
    void showWhatIf(const view::Transaction& transaction);
    void layOut();
    void setTableColumns();
    void setWhatIfColumns();
    void fillWhatIfChoices(const view::Transaction& transaction);

    feed::Context m_context;
    base::Xid m_xid;
    base::Xid m_requested;  // its events were requested, because the view lacks them
    std::string m_claimant;  // of the payment that is shown; empty: nobody
    QWidget *m_case, *m_nothing;
    widgets::TextLabel* m_reference;
    widgets::AmountLabel* m_amount;
    widgets::StateChip* m_state;
    widgets::Chip *m_due, *m_held, *m_waits, *m_heuristic, *m_claimed;
    CaseRemark* m_remark;
    QPushButton *m_claim, *m_note, *m_again;
    widgets::ElidedLabel *m_parties, *m_accounts;
    timeline::TimelinePanel* m_timeline = nullptr;
    widgets::SegmentedControl* m_tab = nullptr;
    QStackedWidget* m_stack;
    QList<widgets::DataTable*> m_tables;
    QList<widgets::CellsModel*> m_models;
    QVBoxLayout* m_below;
    std::shared_ptr<const view::TimelineModel> m_eventsShown;
    std::shared_ptr<const view::ForceRequest> m_requestShown;
    bool m_narrow = false;
    QWidget *m_whatIfPane, *m_evidencePane;
    StoryPane* m_story;
    class WaitingPane* m_waiting;
    widgets::PaneHead *m_evidenceHead, *m_whatIfHead;
    widgets::SegmentedControl* m_choice = nullptr;
    std::vector<std::optional<Force>> m_choices;
    std::optional<int> m_preview;  // to be chosen of them next
    std::int64_t m_askedHlc = 0;   // of the request that the preview follows; 0: none
    widgets::DataTable* m_whatIf;
    widgets::CellsModel* m_whatIfModel;
    widgets::TextLabel* m_consequence;
};

}  // namespace indoubt::console::desk
