// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments shown as one: the head counts them and their money, the evidence groups them by verdict and names who is left out and why,
// and below it each stands by itself and can be opened. The advice has one button for each group that can safely be ended. Then progress, a
// way to stop, and a result for each. Orders are carried out before this console hears of it: until then nothing is offered anew.
#pragma once
#include <QPointer>
#include <QTimer>
#include <functional>
#include <memory>
#include <stop_token>
#include <unordered_set>
#include <vector>

#include "places/desk/many_words.h"
#include "ui/widgets/fwd.h"

class QBoxLayout;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace indoubt::console::widgets {
class DialogFrame;
class Pane;
}  // namespace indoubt::console::widgets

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
    void offerMore(std::size_t payments);  // so many wait for the same cause by now and are not among these
    // What became of the last order, for a pane in another language that goes on with these payments.
    struct Came {
        std::shared_ptr<const feed::ManyOrders::Results> results;  // of those that are listed
        std::shared_ptr<const feed::ManyOrders::Results> ordered;  // what the line above the list counts; null: there is none
        feed::ManyOrders::LeftOut leftOut;
    };
    Came came() const;
    void goOnWith(const Came& came);
    const std::vector<base::Xid>& payments() const { return *m_payments; }  // those that were shown last

  signals:
    void ordering();  // for the payments that are shown, from the first click on
    void moreWanted();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    using Payments = std::shared_ptr<const std::vector<base::Xid>>;
    struct Looked {
        batch::Summary summary;
        bool claimed = false;  // one of them, by who looks
        bool awaited = false;  // one of them is over, nobody has it, and somebody is to look at it again
        QList<widgets::CellRow> rows = {};
        std::vector<base::Xid> order = {};
        std::shared_ptr<const feed::Awaited> evicted = {};
        std::shared_ptr<const SelectionFacts> facts = {};
        QString problem = {};     // why `evicted` could not be read
        bool unreported = false;  // some that were just ordered look as they did before
    };
    using Ordered = std::unordered_set<base::Xid, base::IdHash>;
    bool busy() const { return m_orders.running() || m_not_delivered; }
    bool mayBeDelivered() const;
    void addCommands();  // of the buttons in the head, by name: together.cpp
    QWidget* makeCase();
    QWidget* makeAdvice();
    QString whyOff() const;
    void showSummary(const Looked& looked);
    void goToGroup(int row, bool open);
    void showActions(const QList<ManyAction>& actions, const QStringList& away = {});
    void offerBack(const QStringList& nodes);  // a button for each that has to come back
    QWidget* firstBack() const;
    const ManyAction* secondStep(const QList<ManyAction>& actions) const;
    void goOnInPlace(const QList<ManyAction>& actions);
    QString nextStepText(const QList<ManyAction>& actions) const;
    void giveWordsRoom();
    void showRun();
    void awaitNotification();
    void showResults();
    feed::ManyOrders::LeftOut skipped() const;
    QString named(const QString& text) const;
    void act(const QString& words);
    void askForAbort(const Payments& payments, const QString& words);
    // Looks how these payments stand now, and what this button would do. Where nothing is left for it, it says so, and `then` is not
    // called.
    void judgeAnew(const Payments& payments, const QString& words, const std::function<void(const ManyAction&)>& then);
    void orderAnew(const Payments& payments, const QString& words, const std::string& reason);
    void remark(client::Action action);
    // `payments`: those that were shown when the button was pressed.
    void start(const Payments& payments, const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups,
               const std::string& reason, std::int64_t reminderNs = 0);
    // Asks why first: it goes into the log. A remark may say when to look at them again, as DueField reads it; else that is 0.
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
    QString m_ordered;                       // what is done for m_orderedFor: "Commit 12"
    bool m_remarked = false;                 // and it was a note, a claim or a release
    bool m_firstOfTwo = false;               // or what has to come before they can be ended
    bool m_secondInPlace = false;            // the main button has become the second step already, and changes no more
    QList<ManyAction> m_offered;             // empty: nothing, or not known yet
    QList<QPushButton*> m_buttons;           // one for each that was offered since these payments were chosen
    bool m_looking = false;
    std::shared_ptr<const Ordered> m_not_delivered;  // the orders are over, and nothing is shown of that yet; null: none are
    std::int64_t m_deliveredBy = 0;                  // by then the view has heard of them
    QTimer m_reminderField;
    std::shared_ptr<const feed::ManyOrders::Results> m_came;  // of the last order for these payments
    Came m_before;                                            // in another language
    std::vector<base::Xid> m_order;                           // of the rows: it stays as long as they say of the same
    QPointer<widgets::DialogFrame> m_asking;                  // whether to do what the button of these words does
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
};

}  // namespace indoubt::console::desk
