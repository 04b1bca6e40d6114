// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a selection of payments. The header has their count and sum. The evidence groups them by verdict and says which are skipped and
// why, above a list in which each can be opened. The advice has one button for each group that can safely be resolved, above those that
// force or close. A running action shows its progress, can be cancelled, and gives a result for each payment. Actions complete before their
// events reach the console, so nothing is offered again until then.
#pragma once
#include <QPointer>
#include <QTimer>
#include <functional>
#include <memory>
#include <stop_token>
#include <unordered_set>
#include <vector>

#include "places/desk/bulk_force_box.h"
#include "places/desk/many_words.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QBoxLayout;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace indoubt::console::desk {

class ManyPane : public QWidget {
    Q_OBJECT
  public:
    ManyPane(const feed::Context& context, QWidget* parent);
    ~ManyPane() override { m_reading.request_stop(); }
    // `search`: the filter that found them, if any. Actions on the previous selection go on, and report at the window's foot.
    void setPayments(std::vector<base::Xid> payments, const QString& search = {});
    QWidget* nextStep() const;             // null: there is none
    QList<QWidget*> regions() const;       // where F6 goes
    void refresh();                        // from the view, on a worker
    void offerMore(std::size_t payments);  // the number of payments outside the selection that now wait for the same cause
    // The results of the last action, carried over to the pane that is rebuilt for another language.
    struct Came {
        std::shared_ptr<const feed::ManyOrders::Results> results;  // for the listed payments
        std::shared_ptr<const feed::ManyOrders::Results> ordered;  // what the line above the list counts; null: there is none
        feed::ManyOrders::LeftOut leftOut;
    };
    Came came() const;
    void goOnWith(const Came& came);
    const std::vector<base::Xid>& payments() const { return *m_payments; }  // the payments last shown

  signals:
    void ordering();  // emitted at the first click of an action on the payments shown
    void moreWanted();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    using Payments = std::shared_ptr<const std::vector<base::Xid>>;
    struct Looked {
        batch::Summary summary;
        bool claimed = false;  // the current user has claimed one of them
        bool awaited = false;  // one of them is finished and unclaimed, and has a reminder
        QList<widgets::CellRow> rows = {};
        std::vector<base::Xid> order = {};
        std::shared_ptr<const feed::Awaited> evicted = {};
        std::shared_ptr<const SelectionFacts> facts = {};
        QString problem = {};     // why `evicted` could not be read
        bool unreported = false;  // the view does not yet reflect some of the actions just performed
        BulkForceBox::Applicable applicable = {};
    };
    using Ordered = std::unordered_set<base::Xid, base::IdHash>;
    bool busy() const { return m_orders.running() || m_not_delivered; }
    bool mayBeDelivered() const;
    void addCommands();  // palette commands for the header's buttons; see together.cpp
    QWidget* makeCase();
    QWidget* makeAdvice();
    QString whyOff() const;
    void showSummary(const Looked& looked);
    void goToGroup(int row, bool open);
    void showActions(const QList<ManyAction>& actions, const QStringList& away = {});
    void offerBack(const QStringList& nodes);  // a button for each node that must be restarted
    QWidget* firstBack() const;
    const ManyAction* secondStep(const QList<ManyAction>& actions) const;
    void goOnInPlace(const QList<ManyAction>& actions);
    QString nextStepText(const QList<ManyAction>& actions) const;
    QString withoutSafeAction(const batch::Summary& summary, std::size_t older) const;
    void giveWordsRoom();
    void showRun();
    void awaitNotification();
    void showResults();
    feed::ManyOrders::LeftOut skipped() const;
    QString named(const QString& text) const;
    void act(const QString& words);
    void askForAbort(const Payments& payments, const QString& words);
    // Evaluates the payments again and determines what this button would do. If nothing is left for it, reports that and does not call
    // `then`.
    void judgeAnew(const Payments& payments, const QString& words, const std::function<void(const ManyAction&)>& then);
    void orderAnew(const Payments& payments, const QString& words, const std::string& reason);
    void remark(client::Action action);
    void previewResolution(batch::Resolution resolution);
    // `payments`: those that were shown when the button was pressed.
    void start(const Payments& payments, const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups,
               const std::string& reason, std::int64_t reminderNs = 0, events::AfterRollback after = {});
    void beginRun(const Payments& payments, const QString& what);
    // The dialog first asks for a reason, which is logged. A remark may set a reminder time, as DueField reads it. Otherwise the time is 0.
    enum class Why { Order, Note, Release };
    widgets::DialogFrame* askWhy(Why why, const QString& title, const QString& words, const QString& act,
                                 const std::function<void(const std::string&, std::int64_t)>& then);

    feed::Context m_context;
    feed::ManyOrders m_orders;
    Payments m_payments = std::make_shared<const std::vector<base::Xid>>(), m_orderedFor;
    std::shared_ptr<const feed::Awaited> m_evicted = std::make_shared<const feed::Awaited>();  // of m_payments, as of the last refresh
    std::shared_ptr<const SelectionFacts> m_facts;                                             // of m_payments; null: not read yet
    QString m_search;
    std::stop_source m_reading;
    feed::ManyOrders::LeftOut m_unaffected;  // of m_orderedFor: those that the action does not apply to
    QString m_ordered;                       // the action on m_orderedFor: "Commit 12"
    bool m_remarked = false;                 // that action was a note, a claim or a release
    bool m_firstOfTwo = false;               // that action was the first of two steps
    bool m_secondInPlace = false;            // the main button has already become the second step, and stays so
    QList<ManyAction> m_offered;             // empty: nothing, or not known yet
    QList<QPushButton*> m_buttons;           // one for each action offered since these payments were selected
    bool m_looking = false;
    std::shared_ptr<const Ordered> m_not_delivered;  // completed actions whose results are not shown yet; null if there are none
    std::int64_t m_deliveredBy = 0;                  // the time by which the view should reflect them
    QTimer m_reminderField;
    std::shared_ptr<const feed::ManyOrders::Results> m_came;  // the results of the last action on these payments
    Came m_before;                                            // from the pane before a change of language
    std::vector<base::Xid> m_order;                           // the row order, kept while the rows describe the same payments
    QPointer<widgets::DialogFrame> m_asking;                  // the confirmation dialog for a button's action
    QString m_askingWords;
    QBoxLayout* m_halves;
    widgets::TextLabel *m_title, *m_money, *m_words, *m_result, *m_off;
    widgets::CellsModel *m_verdicts, *m_results;
    widgets::DataTable *m_verdictTable, *m_resultTable;
    widgets::Pane* m_resultPane;
    QPushButton *m_claim, *m_release, *m_note, *m_stop, *m_more;
    std::size_t m_moreWait = 0;
    QVBoxLayout* m_actions;
    QWidget* m_back;  // the buttons of offerBack()
    QProgressBar* m_progress;
    BulkForceBox* m_force;
    BulkForceBox::Applicable m_applicable = {};
};

}  // namespace indoubt::console::desk
