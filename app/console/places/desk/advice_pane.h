// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of the payment page, in three sections: the next step, the message for the customer, and forcing or closing. The next step
// scrolls together with its buttons, so that the other two stay in view. Each action is bound to the payment for which its button was made.
#pragma once
#include <QElapsedTimer>
#include <QPointer>
#include <optional>

#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "places/timeline/follow_ups.h"
#include "ui/widgets/aim_guard.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/whole_text.h"

class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace indoubt::console::desk {

class FactsList;
class RequestBox;
class InformedBox;
class PaymentActions;

class AdvicePane : public widgets::Surface {
    Q_OBJECT
  public:
    AdvicePane(const feed::Context& context, QWidget* parent);
    void refresh();                              // from the view, for the selected payment
    void setWatching(bool watching);             // somebody waits to be told
    void addFollowUps(timeline::FollowUps* followUps);  // shows their buttons
    QWidget* requestBox() const;                 // for a wider place than this column
    void copyMessage();
    QWidget* nextStep() const { return m_step; } // the focus of the pane goes there; null: there is none

  signals:
    void tellMe(const indoubt::base::Xid& xid);
    void forceChosen(const indoubt::console::desk::Force& force);  // a preview, nothing is sent

  protected:
    void focusInEvent(QFocusEvent*) override;

  private:
    struct Order {
        client::Action action;
        std::optional<base::NodeId> branch;
        bool answered;
        QElapsedTimer since;
    };
    void addNextStep(QVBoxLayout* column);
    void addCustomer(QVBoxLayout* column);
    void addOutcome(QVBoxLayout* column);
    QString whyOff() const;   // why nothing can be acted on; empty: it can
    void act(const AdviceAction& action);
    // For the payment it was meant for, whichever is shown by now: what came of it is said here, or else at the window's foot.
    void send(const base::Xid& xid, client::Action action, std::optional<base::NodeId> branch, const QString& reason, const QString& what, const QString& ticket = {}, events::AfterRollback after = {});
    void follow(client::Action action, std::optional<base::NodeId> branch);
    void chooseForce();
    void addCommands();
    // Why no outcome of this payment can be forced, whoever asks; empty: one can.
    QString whyNotForce(const view::Transaction& transaction, commit::Verdict verdict) const;
    QString whyNotWhole(const view::Transaction& transaction, events::Outcome outcome, bool closes = false) const;
    void openWhole(events::Outcome outcome, bool closes = false);
    void showForcing(const view::Transaction& transaction, commit::Verdict verdict, const QString& off);
    void openForce(const base::Xid& xid, const Force& force);
    void sayOf(const base::Xid& xid, const QString& text, bool problem = false);
    void answerRequest(const base::Xid& xid, std::int64_t askedHlc, client::Action action, const QString& reason);
    void showRecord(const AdviceAction& action);
    void refuse(const AdviceAction& action);
    void forget(const AdviceAction& action);
    void compensate(const AdviceAction& action);
    bool isAimed() const;
    QWidget* restingPlace() const;
    void addStory(AdviceWords& words) const;
    void fillActions(const AdviceWords& words, const QString& off);
    void fillFacts(const view::Transaction& transaction, const AdviceWords& words);
    void readLog(const AdviceAction& action);
    void showResult(theme::Glyph glyph, const QString& text, const QString& logFilter = {});
    void checkOrder(const view::Transaction& transaction);

    feed::Context m_context;
    base::Xid m_xid;
    std::optional<Order> m_order;  // sent or carried out; its outcome is still being checked
    QList<AdviceAction> m_placed;  // as the buttons stand
    QStringList m_shownActions;
    widgets::PaneHead *m_head, *m_customerHead, *m_outcomeHead;
    widgets::AimGuard* m_guard;
    widgets::WholeText* m_customer;
    QScrollArea* m_scroll;
    widgets::GlyphLabel *m_glyph, *m_resultGlyph;
    widgets::TextLabel *m_title, *m_reason, *m_settles, *m_nothing, *m_result, *m_off, *m_why, *m_beside, *m_forceWhy;
    QVBoxLayout *m_actions, *m_closing, *m_outcome;
    RequestBox* m_request;
    InformedBox* m_informed;
    FactsList* m_next;
    PaymentActions* m_paymentActions;
    QWidget *m_case, *m_steps, *m_resultBox;
    struct Standing {  // what a result speaks of: it is old once that has changed
        view::PaymentState state = view::PaymentState::active;
        events::Outcome decision = events::Outcome::none;
        std::int64_t askedHlc = 0;  // of the last request to force an outcome
        std::ptrdiff_t forced = 0;  // branches
        friend bool operator==(const Standing&, const Standing&) = default;
    };
    static Standing standingOf(const view::Transaction& transaction);
    void hideResult();
    Standing m_resultAt;           // of the payment when the result was shown
    bool m_resultForces = false;   // it tells of what is forced a moment later
    bool m_resultStays = false;  // somebody else was first: that says why the payment has moved on
    QPushButton *m_force, *m_rollBack, *m_commit, *m_copyCustomer;
    bool m_watching = false, m_explained = false, m_showsBanks = false;
    bool m_awaits = false;  // the next step: the focus waits for it at what came of the one before
    QPointer<QWidget> m_step;
};

}  // namespace indoubt::console::desk
