// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/advice_pane.h"

#include <QApplication>
#include <QFocusEvent>
#include <QFocusFrame>
#include <QHBoxLayout>
#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>
#include <tuple>
#include <utility>

#include "base/reason_code.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/queries/story_reader.h"
#include "feed/text/customer_words.h"
#include "places/desk/facts_list.h"
#include "places/desk/force_dialog.h"
#include "places/desk/log_reading.h"
#include "places/desk/outcome_check.h"
#include "places/desk/payment_actions.h"
#include "places/desk/request_box.h"
#include "places/desk/informed_box.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "places/desk/together.h"
#include "places/desk/whole_dialog.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/fitting_scroll.h"
#include "ui/widgets/typed_text.h"
#include "view/advice/cancellation.h"
#include "view/advice/closing.h"
#include "view/advice/payment_advice.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

using feed::qs;
using theme::TextRole;
using widgets::Ink;
using widgets::Markup;
using widgets::TextLabel;

namespace {

void clear(QLayout* layout) {
    while (auto* item = layout->takeAt(0)) {
        if (auto* widget = item->widget()) widget->deleteLater();
        if (item->layout()) clear(item->layout());
        delete item;
    }
}

// While somebody aims at a button, each keeps its place, also one that is no longer for anything, and a new one comes behind. What is for
// nothing any more goes as soon as no other stands below it.
QList<AdviceAction> inPlace(const QList<AdviceAction>& before, QList<AdviceAction> now) {
    QList<AdviceAction> all;
    for (const auto& old : before) {
        // There is one to deliver what is decided, whichever node proves it by now.
        const auto same = std::find_if(now.begin(), now.end(), [&](const auto& one) { return one.act == old.act && (one.node == old.node || one.act == Act::Deliver); });
        all << (same == now.end() ? AdviceAction{Act::None, old.label, old.node} : *same);
        if (same != now.end()) now.erase(same);
    }
    all += now;
    while (!all.isEmpty() && all.last().act == Act::None) all.removeLast();
    return all;
}

bool closesCase(const AdviceAction& action) { return action.act == Act::ClosePaid || action.act == Act::CloseUnpaid; }

// Closing the case does all that these actions do. So a branch is forgotten only on request, or if the case cannot be closed, and more
// than two compensations are shown only on request.
void foldBankActions(QList<AdviceAction>& actions, const view::Transaction& payment, const QString& label) {
    const bool closes = std::ranges::any_of(actions, closesCase);
    if (closes || (payment.open() && !view::is_xa(payment.xid))) actions.removeIf([](const AdviceAction& action) { return action.act == Act::Forget; });
    if (!closes || std::ranges::count(actions, Act::Compensate, &AdviceAction::act) <= 2) return;
    actions.removeIf([](const AdviceAction& action) { return action.act == Act::Compensate; });
    actions << AdviceAction{Act::ShowBanks, label, {}};
}

// Towards the end of the payment, by the rules of its protocol.
bool leadsOn(Act act) {
    return act == Act::AskCoordinator || act == Act::Restart || act == Act::Deliver || act == Act::AbortAtCoordinator || act == Act::AskToRefuse;
}

constexpr int section_margin = 14;

QVBoxLayout* sectionLines(QWidget* section, int top, int bottom, int gap) { return theme::padded<QVBoxLayout>(section, {section_margin, top, section_margin, bottom}, gap); }

}  // namespace

AdvicePane::AdvicePane(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("advicePane"));
    setAccessibleName(tr("Advice"));
    m_guard = new widgets::AimGuard(this, [this](const QString& why) { m_context.navigator->say(why, true); });
    auto* outer = theme::tight<QVBoxLayout>(this);
    m_head = new widgets::PaneHead(tr("Next step"), this);
    outer->addWidget(m_head);
    m_nothing = widgets::wrappedLabel("", TextRole::Body, Ink::Muted, this);
    m_nothing->setMargin(section_margin);
    m_nothing->setAlignment(Qt::AlignTop);
    outer->addWidget(m_nothing, 1);
    m_case = new QWidget(this);
    outer->addWidget(m_case, 1);
    auto* column = theme::tight<QVBoxLayout>(m_case);
    addNextStep(column);
    column->addStretch(1);
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, m_case));
    addCustomer(column);
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, m_case));
    addOutcome(column);
    connect(m_force, &QPushButton::clicked, this, &AdvicePane::chooseForce);
    connect(m_rollBack, &QPushButton::clicked, this, [this] { openWhole(events::Outcome::abort); });
    connect(m_commit, &QPushButton::clicked, this, [this] { openWhole(events::Outcome::commit); });
    connect(context.selection, &feed::Selection::storyChanged, this, &AdvicePane::refresh);
    connect(context.selection, &feed::Selection::paymentChanged, this, [this] {
        m_order.reset();
        m_resultBox->hide();
        m_explained = m_showsBanks = false;
        m_watching = false;
        refresh();
        m_scroll->verticalScrollBar()->setValue(0);
    });
    for (auto* label : findChildren<QLabel*>())
        if (label->wordWrap()) label->setMinimumWidth(1);  // Otherwise its height would be that for the width of its longest word.
    addCommands();
    refresh();
}

void AdvicePane::addNextStep(QVBoxLayout* column) {
    auto* top = new QWidget(m_case);
    auto* lines = sectionLines(top, 12, 4, 6);
    m_request = new RequestBox(m_context, top);
    connect(m_request, &RequestBox::answered, this, &AdvicePane::answerRequest);
    lines->addWidget(m_request);
    auto* titleLine = theme::tight<QHBoxLayout>(nullptr, 8);
    m_glyph = new widgets::GlyphLabel(theme::Glyph::Undetermined, 16, top);
    m_title = widgets::wrappedLabel("adviceTitle", TextRole::Name, Ink::Text, top);
    titleLine->addWidget(m_glyph, 0, Qt::AlignVCenter);
    titleLine->addWidget(m_title, 1);
    lines->addLayout(titleLine);
    m_reason = widgets::wrappedLabel("adviceReason", TextRole::Body, Ink::Text, top);
    m_reason->setProperty("indoubtRing", true);  // the focus rests there when its button has gone, or below
    m_reason->setFocusPolicy(Qt::ClickFocus);    // no stop for Tab, but it goes on from there
    lines->addWidget(m_reason);
    m_settles = widgets::wrappedLabel("", TextRole::Body, Ink::Text, top);
    lines->addWidget(m_settles);
    m_why = widgets::wrappedLabel("adviceWhy", TextRole::Small, Ink::Muted, top);
    m_why->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_why->setFocusPolicy(Qt::TabFocus);
    m_why->setAccessibleName(tr("Explanation of the verdict"));
    connect(m_why, &QLabel::linkActivated, this, [this] {
        m_explained = !m_explained;
        refresh();
    });
    lines->addWidget(m_why);
    m_next = new FactsList(tr("AUTOMATIC"), top);
    m_next->setObjectName(QStringLiteral("adviceNext"));
    lines->addWidget(m_next);
    auto* step = new QWidget(m_case);
    auto* parts = theme::tight<QVBoxLayout>(step);
    parts->addWidget(top);
    m_scroll = new widgets::FittingScroll(step, 56, QWIDGETSIZE_MAX, m_case);
    column->addWidget(m_scroll);

    auto* below = new QWidget(m_case);
    m_resultBox = new FramedBox(below);
    auto* note = theme::padded<QHBoxLayout>(m_resultBox, {8, 8, 8, 8}, 8);
    m_resultGlyph = new widgets::GlyphLabel(theme::Glyph::Clock, 16, m_resultBox);
    m_result = widgets::wrappedLabel("adviceResult", TextRole::Body, Ink::Text, m_resultBox);
    m_result->setProperty("indoubtRing", true);
    m_result->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(m_result, &QLabel::linkActivated, this, [this](const QString& filter) { m_context.navigator->openFiltered(QStringLiteral("log"), filter); });
    note->addWidget(m_resultGlyph, 0, Qt::AlignTop);
    note->addWidget(m_result, 1);
    m_resultBox->hide();
    m_steps = new QWidget(m_case);
    m_steps->setObjectName(QStringLiteral("adviceSteps"));
    auto* steps = sectionLines(m_steps, 4, 6, 6);
    m_actions = theme::tight<QVBoxLayout>(nullptr, 6);
    steps->addLayout(m_actions);
    m_paymentActions = new PaymentActions(m_context, m_steps);
    steps->addWidget(m_paymentActions);
    parts->addWidget(m_steps);
    parts->addStretch(1);
    auto* results = sectionLines(below, 0, 4, 6);
    results->addWidget(m_resultBox);  // below what was pressed: buttons do not move away from under the hand
    m_off = widgets::wrappedLabel("adviceOff", TextRole::Small, Ink::Muted, below);
    results->addWidget(m_off);
    column->addWidget(new widgets::FittingScroll(below, 56, QWIDGETSIZE_MAX, m_case));
}

void AdvicePane::addCustomer(QVBoxLayout* column) {
    m_customerHead = new widgets::PaneHead({}, m_case);
    m_customerHead->setObjectName(QStringLiteral("customerHead"));
    m_copyCustomer = widgets::headButton("copyCustomer", tr("Copy"), m_customerHead);
    m_copyCustomer->setAccessibleName(tr("Copy the customer message"));
    column->addWidget(m_customerHead);
    auto* box = new QWidget(m_case);
    auto* lines = sectionLines(box, 6, 8, 6);
    m_customer = new widgets::WholeText(TextRole::Body, Ink::Text, box);
    m_customer->setObjectName(QStringLiteral("customerWords"));
    lines->addWidget(m_customer);
    m_informed = new InformedBox(m_context, box);
    lines->addWidget(m_informed);
    column->addWidget(new widgets::FittingScroll(box, 180, 240, m_case));
    m_beside = widgets::wrappedLabel("alsoOpen", TextRole::Small, Ink::Muted, box);
    m_beside->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_beside->setAccessibleName(tr("This customer's other open payments"));
    lines->addWidget(m_beside);
    connect(m_beside, &QLabel::linkActivated, this, [this](const QString& target) {
        if (const auto xid = base::Xid::parse(target.toStdString()); xid.ok()) m_context.selection->selectPayment(*xid);
        else m_context.navigator->openFiltered(QStringLiteral("desk"), target);
    });
    connect(m_copyCustomer, &QPushButton::clicked, this, &AdvicePane::copyMessage);
}

// The last section forces an open payment, closes a forced one, and has the follow-ups of a paid one.
void AdvicePane::addOutcome(QVBoxLayout* column) {
    m_outcomeHead = new widgets::PaneHead({}, m_case);
    column->addWidget(m_outcomeHead);
    auto* box = new QWidget(m_case);
    box->setObjectName(QStringLiteral("adviceOutcome"));
    m_outcome = sectionLines(box, 8, 10, 6);
    m_forceWhy = widgets::wrappedLabel("forceWhyNot", TextRole::Small, Ink::Muted, box);
    m_outcome->addWidget(m_forceWhy);
    m_rollBack = widgets::namedButton("rollBackLink", tr("Roll back..."), box);
    m_rollBack->setAccessibleName(tr("Roll back at all banks..."));
    m_commit = widgets::namedButton("commitLink", tr("Commit..."), box);
    m_commit->setAccessibleName(tr("Commit at all banks..."));
    m_force = widgets::namedButton("forceLink", tr("Force one bank..."), box, true);
    auto* both = theme::tight<QHBoxLayout>(nullptr, 6);
    both->addWidget(m_rollBack);
    both->addWidget(m_commit);
    m_outcome->addLayout(both);
    m_outcome->addWidget(m_force);
    m_closing = theme::tight<QVBoxLayout>(nullptr, 6);
    m_outcome->addLayout(m_closing);
    m_outcome->addWidget(m_paymentActions->marks());
    column->addWidget(box);
}

QWidget* AdvicePane::requestBox() const { return m_request; }

void AdvicePane::addFollowUps(timeline::FollowUps* followUps) {
    m_outcome->insertWidget(m_outcome->count() - 1, followUps->buttons());
    connect(followUps, &timeline::FollowUps::buttonsChanging, m_guard, &widgets::AimGuard::beforeChange);
}

// If nothing is copied, it says so, or the previous customer's message could be sent to this one.
void AdvicePane::copyMessage() {
    refresh();
    if (m_case->isHidden()) return m_context.navigator->say(tr("Nothing copied: this payment has not been loaded yet."), true);
    if (!m_copyCustomer->isEnabled()) return m_context.navigator->say(tr("Nothing copied: the message may no longer be true."), true);
    widgets::copyText(m_customer->property("plain").toString());
    m_context.navigator->say(tr("Copied."));
}

void AdvicePane::focusInEvent(QFocusEvent* event) {
    if (!m_step) return Surface::focusInEvent(event);
    setFocusPolicy(Qt::NoFocus);
    m_step->setFocus(event->reason());
}

QString AdvicePane::whyOff() const {
    const QString at = feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds);
    if (m_context.feed->isPast()) return tr("As of %1. Past states are read-only.").arg(at);
    if (!m_context.executor->hasClient()) return tr("As of %1. Read-only: no cluster is connected.").arg(at);
    if (m_context.feed->outOfTouch()) return tr("As of %1. Read-only: the cluster is not responding.").arg(at);
    return {};
}

void AdvicePane::refresh() {
    m_guard->beforeChange();
    m_xid = m_context.selection->xid();
    const auto& view = m_context.feed->view();
    const bool reading = m_context.feed->partly();  // half of what happened proves nothing
    const auto transaction = reading ? nullptr : feed::selectedRow(m_context);
    m_nothing->setText(m_context.feed->notKnown());
    m_nothing->setVisible(!transaction);
    m_case->setVisible(transaction != nullptr);
    setAccessibleDescription(transaction ? feed::referenceText(*transaction) : QString());
    if (!transaction) {
        m_head->setRight({});
        return;
    }
    const QString untouchable = whyOff();  // by anybody
    const bool answering = m_request->isAncestorOf(window()->focusWidget());
    m_request->show(*transaction, untouchable);
    const QString off = untouchable.isEmpty() ? m_context.session->whyNot(&view::Person::resolve) : untouchable;
    // What could have been said then is not what holds now: it is not told and not copied.
    const bool past = !m_context.feed->actable() || (m_context.feed->behind() && !m_context.feed->hosts().empty());
    m_customerHead->setTitle(past ? tr("Message at the time") : tr("Tell the customer"));
    m_copyCustomer->setEnabled(!past);
    m_copyCustomer->setToolTip(past ? off : QString());
    m_head->setRight(past ? tr("as of %1").arg(feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds)) : tr("updated %1").arg(feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Minutes)));
    const auto advice = transaction->stored ? commit::Advice() : advice::advise(view, *transaction);
    auto others = feed::othersOf(*m_context.selection, m_xid);
    others.unknown = others.unknown || m_context.feed->isPast();  // Related payments are read only for the present.
    auto words = transaction->stored ? wordsOfRequest(view, *transaction, others) : wordsOf(view, *transaction, advice, m_context.session->faultsAllowed(), others);
    // A finished payment has the same word here as in the list, unless the title says what became of a forced outcome.
    if (const auto& story = m_context.selection->story(); story && story->payment->xid == m_xid && !transaction->open())
        if (const auto status = view::status_of(*story->payment, 0); status >= view::PaymentStatus::failed && status != view::PaymentStatus::dismissed &&
                                                                     (transaction->heuristic == events::Heuristic::none || (status != view::PaymentStatus::paid && status != view::PaymentStatus::failed)))
            words.title = statusTitle(*story->payment);
    addStory(words);
    if (!m_showsBanks) foldBankActions(words.actions, *transaction, tr("Show actions for single banks"));
    for (auto& action : words.actions)
        if (action.act == Act::Restart && untouchable.isEmpty() && action.whyNot.isEmpty()) action.whyNot = m_context.session->whyNot(&view::Person::act);
    const auto put = [](TextLabel* label, const QString& text) {
        if (label->text() != text) label->setText(text);  // a text that is being read or selected is not laid out anew
        label->setVisible(!text.isEmpty());
    };
    const bool aimed = isAimed();
    for (auto* above : {m_title, m_reason, m_settles}) widgets::keepHeight(above, aimed);
    m_glyph->setGlyph(words.glyph);
    put(m_title, words.title);
    const auto mark = [](TextLabel* label, const Markup& text) {
        label->setMarkup(text.breakable());
        label->setVisible(!text.isEmpty());
    };
    mark(m_reason, words.reason);
    const QString muted = theme::tokensOf(this).muted.name();
    mark(m_settles, words.settles.isEmpty() ? Markup() : Markup::of(tr("<span style='color:%1'>Needed to resolve:</span> %2"), muted, words.settles));
    m_customer->setProperty("plain", words.customer);
    if (const QString quoted = tr("\"%1\"").arg(words.customer); m_customer->accessibleName() != quoted) m_customer->setText(quoted);
    m_informed->show(*transaction);
    m_paymentActions->refresh();
    mark(m_beside, alsoOpen(view, *transaction, m_context.feed->nowHlc(), theme::tokensOf(this).text));
    put(m_off, transaction->stored ? untouchable : off);
    fillActions(words, off);
    // Once a request is answered its buttons go, and Enter must not press what comes next.
    if (answering && !m_request->isAncestorOf(window()->focusWidget())) restingPlace()->setFocus(Qt::ShortcutFocusReason);
    fillFacts(*transaction, words);
    checkOrder(*transaction);
    showForcing(*transaction, advice.verdict, off);
}

// The view knows neither cancellations nor the requests of support.
void AdvicePane::addStory(AdviceWords& words) const {
    const auto& story = m_context.selection->story();
    if (!story || story->payment->xid != m_xid) return;
    const auto prepend = [&words](const QString& text) { words.reason = Markup::of(QStringLiteral("<b>%1</b>"), text).add(words.reason); };
    if (const Text cancelled = advice::advice_on_cancellation(*story->payment); !cancelled.empty() && !story->payment->stored)
        prepend(feed::localized(cancelled));
    for (const view::GivenOrder& request : advice::open_support_requests(story->actions, story->now_hlc)) prepend(feed::requestText(request));
}

void AdvicePane::showForcing(const view::Transaction& transaction, commit::Verdict verdict, const QString& off) {
    const bool forces = transaction.open() && !transaction.stored;
    const auto offer = [&](QPushButton* link, const QString& whyNot, const QString& help) {
        const bool can = off.isEmpty() && forces && whyNot.isEmpty();
        // Else it would hand the focus on to what comes next, and the pane scroll there.
        if (!can && window()->focusWidget() == link) restingPlace()->setFocus(Qt::OtherFocusReason);
        link->setVisible(can || (forces && link->isVisible() && link->parentWidget()->underMouse()));  // No button moves under the pointer.
        link->setEnabled(can);
        link->setToolTip(can ? help : !off.isEmpty() ? off : whyNot);
    };
    const bool isNextStep = std::ranges::count(m_placed, Act::AbortAtCoordinator, &AdviceAction::act) > 0;
    offer(m_rollBack, isNextStep ? tr("It is the next step") : whyNotWhole(transaction, events::Outcome::abort), tr("Roll back every branch, without forcing if there is a safe way"));
    offer(m_commit, whyNotWhole(transaction, events::Outcome::commit), tr("Commit every branch, without forcing if there is a safe way"));
    const QString whyNot = forces ? whyNotForce(transaction, verdict) : QString();
    offer(m_force, whyNot, tr("Commit or roll back one branch without the coordinator's decision"));
    const bool closes = m_closing->count() > 0;
    m_outcomeHead->setTitle(forces ? tr("Force the outcome") : closes || transaction.forced_open() ? tr("Close the case") : tr("Follow up"));
    const QString words = forces ? (whyNot.isEmpty() ? tr("Only if %1 cannot return. This is a guess.").arg(qs(transaction.xid.coordinator.name())) : feed::ended(whyNot))
                          : closes                   ? tr("Closing brings every bank to the same result.")
                          : transaction.forced_open() ? tr("It cannot be closed yet. See the next step.")
                          : view::is_paid(transaction) ? tr("Each follow-up is a new payment.") : tr("There is nothing to force or refund.");
    if (m_forceWhy->text() != words) m_forceWhy->setText(words);
    m_forceWhy->setVisible(!words.isEmpty());
}

void AdvicePane::fillFacts(const view::Transaction& transaction, const AdviceWords& words) {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const bool past = !m_context.feed->actable();
    Markup why = Markup::link(QStringLiteral("why"), m_explained ? tr("Less") : tr("Why?"), theme::tokensOf(this).text);
    if (m_explained) why += u'\n' + words.rule;
    m_why->setMarkup(why);
    m_why->setVisible(!transaction.stored && (transaction.open() || transaction.forced_open()));
    const auto next = past ? QList<QPair<QString, QString>>{} : nextSteps(view, transaction, now, *m_context.session);  // what came next is on record
    m_next->setVisible(m_explained && !next.isEmpty());
    m_next->setFacts(next);
}

void AdvicePane::checkOrder(const view::Transaction& transaction) {
    if (!m_order) {
        // What was said of it no longer holds once the payment has moved on.
        Standing now = standingOf(transaction);
        if (m_resultForces) now.forced = m_resultAt.forced;
        if (!m_resultStays && now != m_resultAt) hideResult();
        return;
    }
    if (!m_order->answered) return;
    const auto checked = checkOutcome(m_context.feed->view(), transaction, m_order->action, m_order->branch, m_order->since.nsecsElapsed());
    showResult(checked.good ? theme::Glyph::Check : checked.final ? theme::Glyph::Undetermined : theme::Glyph::Clock, checked.text);
    if (checked.final) m_order.reset();
}

AdvicePane::Standing AdvicePane::standingOf(const view::Transaction& transaction) {
    const auto isForced = [](const view::Branch& branch) { return branch.heuristic != events::Heuristic::none; };
    return {transaction.state, transaction.decision, transaction.request ? transaction.request->asked_hlc : 0,
            std::count_if(transaction.branches.begin(), transaction.branches.end(), isForced)};
}

void AdvicePane::hideResult() {
    if (m_result->hasFocus()) m_reason->setFocus(Qt::OtherFocusReason);
    m_resultBox->hide();
}

// `logFilter`: where the Log shows what the words speak of.
void AdvicePane::showResult(theme::Glyph glyph, const QString& text, const QString& logFilter) {
    m_resultStays = m_resultForces = false;
    m_resultGlyph->setGlyph(glyph);
    Markup words = text;
    if (!logFilter.isEmpty()) words.add(Markup::link(logFilter, tr("Show events"), theme::tokensOf(this).text));
    m_result->setMarkup(words);
    if (const auto t = m_context.feed->view().find(m_xid)) m_resultAt = standingOf(*t);  // it holds until the payment moves on
    m_resultBox->show();
}

// At a button of the payment that is shown still.
bool AdvicePane::isAimed() const {
    return !m_shownActions.isEmpty() && m_shownActions.first() == qs(m_xid.text()) && (widgets::isAimedAt(m_steps) || m_scroll->underMouse());
}

void AdvicePane::fillActions(const AdviceWords& words, const QString& off) {
    // After a step by key nothing is under a pointer: no button has to keep its place.
    const bool keeps = isAimed() && (!m_order || m_steps->underMouse());
    QList<AdviceAction> steps, closings;
    for (const auto& action : words.actions) (closesCase(action) ? closings : steps) << action;
    if (keeps) steps = inPlace(m_placed, steps);
    const QList<AdviceAction> actions = closings + steps;
    QStringList labels{qs(m_xid.text())};  // a button acts for the payment it was made for
    for (const auto& action : actions) labels << QString::number(int(action.act)) + action.label + action.whyNot;
    const bool asked = m_request->nextStep() != nullptr;  // then the focus begins there: who opened the request came for it
    labels << (!asked ? QString() : m_request->hasSaferStep() ? QStringLiteral("asked") : QStringLiteral("only asked"));
    labels << off << (m_watching ? QStringLiteral("watching") : QString());
    if (labels == m_shownActions) return;  // a button under the hand is not replaced
    const bool same = !m_shownActions.isEmpty() && m_shownActions.first() == labels.first();
    m_shownActions = labels;
    m_placed = steps;
    const auto nameOf = [](const QPushButton* button) { return button->objectName() + button->property("node").toString(); };
    QString focused;
    const QWidget* focus = window()->focusWidget();  // Unlike hasFocus(), this also holds while a dialog is active.
    for (auto* button : findChildren<QPushButton*>())
        if (button == focus && (m_actions->indexOf(button) >= 0 || m_closing->indexOf(button) >= 0)) focused = nameOf(button);
    const bool awaited = std::exchange(m_awaits, false) && same && m_result == focus;
    const auto* focusFrame = window()->findChild<QFocusFrame*>();
    const bool focusFrameShown = focusFrame && focusFrame->isVisible() && focusFrame->widget() == QApplication::focusWidget();
    clear(m_actions);
    clear(m_closing);
    bool first = !asked || m_request->hasSaferStep();
    QPushButton *begin = nullptr, *again = nullptr, *next = nullptr;
    for (const auto& action : actions) {
        // To forget a damage is the last step of it, never the thing to press first.
        auto* button = first && !action.mayHarm && !(action.act == Act::Forget && words.glyph == theme::Glyph::Damage) ? widgets::primaryButton(action.label, this) : widgets::secondaryButton(action.label, this);
        first = false;
        button->setObjectName(QStringLiteral("act.%1").arg(int(action.act)) + (action.act == Act::Forget ? QStringLiteral(".") + qs(action.node.name()) : QString()));
        if (action.act == Act::None) button->setObjectName(QStringLiteral("actOver"));
        button->setProperty("node", qs(action.node.name()));  // what may be done at several
        const QString barred = action.act == Act::ShowRecord ? QString() : action.act == Act::Restart ? whyOff() : off;  // A restart has its own permission.
        button->setEnabled(action.act != Act::None && barred.isEmpty() && action.whyNot.isEmpty() && !(action.act == Act::TellMe && m_watching));
        button->setToolTip(action.whyNot.isEmpty() ? barred : action.whyNot);
        if (action.act == Act::TellMe && m_watching) button->setText(tr("You will be notified"));
        connect(button, &QPushButton::clicked, this, [this, action] { act(action); });
        (closesCase(action) ? m_closing : m_actions)->addWidget(button);
        button->show();  // the layout would do so later, and what is hidden takes no focus
        if (!action.whyNot.isEmpty()) {  // no key reaches a tool tip
            auto* whyNot = widgets::wrappedLabel("", TextRole::Small, Ink::Muted, this);
            whyNot->setText(action.whyNot);
            m_actions->addWidget(whyNot);
        }
        if (button->isEnabled() && !begin && !action.mayHarm) begin = button;
        if (button->isEnabled() && !next && leadsOn(action.act) && !action.mayHarm) next = button;
        if (button->isEnabled() && same && nameOf(button) == focused) again = button;
    }
    // F6 goes to the first step. Where the one that had the focus is gone, Enter must not press another in its place: but whoever has just
    // taken that step goes on with the next one, as soon as there is one.
    // The pane itself takes no focus by Tab: Tab would jump to that step, over all buttons before it. A focus proxy would do the same.
    setFocusPolicy(Qt::NoFocus);
    m_step = asked ? m_request->nextStep() : begin;
    if (focused.isEmpty() && !awaited) return;
    const bool goesOn = !again && same && (m_order || awaited);
    m_awaits = goesOn && !next;
    QWidget* to = again ? again : goesOn && next ? next : restingPlace();
    to->setFocus(focusFrameShown ? Qt::ShortcutFocusReason : Qt::OtherFocusReason);
}

// Where Enter does nothing: what came of an order, else why it stands as it does.
QWidget* AdvicePane::restingPlace() const { return m_resultBox->isVisible() ? m_result : m_reason; }

void AdvicePane::setWatching(bool watching) {
    m_watching = watching;
    refresh();
}

// Each action applies to the payment for which its button was pressed, even if another is shown when the reply arrives.
void AdvicePane::act(const AdviceAction& action) {
    switch (action.act) {
        case Act::AskCoordinator:
            send(m_xid, client::Action::retry, std::nullopt, qs(feed::reason::asked_at_desk), action.label);
            break;
        case Act::Deliver:
            send(m_xid, client::Action::deliver, std::nullopt, qs(feed::reason::passed_on), action.label);
            break;
        case Act::AskToRefuse:
            refuse(action);
            break;
        case Act::AbortAtCoordinator:
            openWhole(events::Outcome::abort);
            break;
        case Act::Restart:
            m_context.navigator->run(
                (isSuspended(m_context.feed->view(), action.node) ? QStringLiteral("node.resume.") : QStringLiteral("node.restart.")) +
                qs(action.node.name()));
            break;
        case Act::TellMe:
            emit tellMe(m_xid);
            break;
        case Act::ShowRecord:
            showRecord(action);
            break;
        case Act::Forget:
            forget(action);
            break;
        case Act::Compensate:
            compensate(action);
            break;
        case Act::ClosePaid:
        case Act::CloseUnpaid:
            openWhole(action.act == Act::ClosePaid ? events::Outcome::commit : events::Outcome::abort, true);
            break;
        case Act::ShowBanks:
            m_showsBanks = true;
            m_placed.removeIf([](const AdviceAction& placed) { return placed.act == Act::ShowBanks; });
            refresh();
            break;
        case Act::ReadLog:
            readLog(action);
            break;
        case Act::None:
            break;
    }
}

void AdvicePane::send(const base::Xid& xid, client::Action action, std::optional<base::NodeId> branch, const QString& reason,
                      const QString& what, const QString& ticket, events::AfterRollback after) {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.branch = branch;
    request.after_rollback = after;
    m_context.session->sign(request, reason.toStdString(), ticket.toStdString());
    if (xid == m_xid) {
        m_order = Order{action, branch, false, {}};
        showResult(theme::Glyph::Clock, tr("%1 ...").arg(what));
    }
    m_context.executor->run(
        this, what, [request](client::OperatorClient& c) { return c.order(request); },
        [this, what, request](const base::Result<client::OrderReply>& reply) {
            if (request.xid != m_xid) {
                return sayOf(request.xid, reply.ok() ? feed::localized(reply->text) : feed::errorText(reply.error()), !reply.ok());
            }
            if (reply.ok()) return follow(request.action, request.branch);
            m_order.reset();
            if (reply.error().reason == base::ReasonCode::approval_pending) showResult(theme::Glyph::Clock, tr("Approval requested. Nothing changes until another user approves it."));
            else showResult(theme::Glyph::Crash, notCarriedOut(reply.error()));
            m_resultStays = reply.error().code == base::ErrorCode::failed_precondition;
        });
}

// An answer about a payment that is no longer shown.
void AdvicePane::sayOf(const base::Xid& xid, const QString& text, bool problem) {
    const auto t = m_context.feed->newest().find(xid);
    m_context.navigator->say(tr("%1: %2").arg(referenceOf(t, xid), text), problem);
}

// "Done" is what the service says; what came of it is read from the events that follow.
void AdvicePane::follow(client::Action action, std::optional<base::NodeId> branch) {
    m_order = Order{action, branch, true, {}};
    m_order->since.start();
    m_scroll->verticalScrollBar()->setValue(0);
    refresh();
}

// A dialog is bound to the payment it was opened for: what is confirmed there is carried out, even if another one is selected meanwhile.
void AdvicePane::refuse(const AdviceAction& action) {
    auto* dialog = new RefuseDialog(m_context, m_xid, action.node, this);
    connect(dialog, &RefuseDialog::confirmed, this, [this, dialog, xid = m_xid, node = action.node](const QString& reason) {
        send(xid, client::Action::refuse, node, reason.isEmpty() ? qs(feed::reason::asked_to_refuse) : reason, tr("Ask %1 to vote NO").arg(qs(node.name())), {}, dialog->chosenAfterRollback());
    });
    dialog->open();
}

void AdvicePane::forget(const AdviceAction& action) {
    auto* dialog = new ForgetDialog(m_context, m_xid, action.node, this);
    connect(dialog, &ForgetDialog::confirmed, this,
            [this, xid = m_xid, action](const QString& reason) { send(xid, client::Action::forget, action.node, reason, action.label); });
    dialog->open();
}

void AdvicePane::compensate(const AdviceAction& action) {
    auto* dialog = new CompensateDialog(m_context, m_xid, action.node, this);
    connect(dialog, &CompensateDialog::confirmed, this,
            [this, xid = m_xid, node = action.node](const QString& reason, const QString& ticket) {
                send(xid, client::Action::compensate, node, reason, tr("Compensate at %1").arg(qs(node.name())), ticket);
            });
    dialog->open();
}

// What somebody else has asked for is carried out in their name, or not at all. `askedHlc`: the request that was read.
void AdvicePane::answerRequest(const base::Xid& xid, std::int64_t askedHlc, client::Action action, const QString& reason) {
    const QString what = action == events::OrderKind::approve_request ? tr("Approve") : tr("Decline");
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.asked_hlc = askedHlc;
    m_context.session->sign(request, reason.toStdString());
    if (xid == m_xid) showResult(theme::Glyph::Clock, tr("%1 ...").arg(what));
    m_context.executor->run(
        this, what, [request](client::OperatorClient& c) { return c.order(request); },
        [this, xid, action](const base::Result<client::OrderReply>& reply) {
            const QString text = reply.ok() ? feed::localized(reply->text) : feed::errorText(reply.error());
            if (xid != m_xid) return sayOf(xid, text, !reply.ok());
            showResult(reply.ok() ? theme::Glyph::Check : theme::Glyph::Crash, text);
            m_resultForces = action == events::OrderKind::approve_request;
            refresh();
        });
}

// A proved outcome is delivered, never forced: forcing could only repeat it or contradict it.
QString AdvicePane::whyNotForce(const view::Transaction& transaction, commit::Verdict verdict) const {
    if (view::only_awaits_booking(m_context.feed->view(), transaction)) return tr("The branch is waiting for its external accounts");
    if (verdict == commit::Verdict::safe_to_commit || verdict == commit::Verdict::safe_to_roll_back)
        return tr("The decision is known: deliver it instead");
    return forceable(m_context.feed->view(), transaction).empty() ? tr("No reachable branch is in doubt") : QString();
}

QString AdvicePane::whyNotWhole(const view::Transaction& transaction, events::Outcome outcome, bool closes) const {
    if (closes && !transaction.forced_open()) return tr("it has no forced outcome to review");
    if (!closes && !transaction.open()) return tr("the payment has finished");
    const view::WholeOutcome plan = (closes ? advice::plan_closing : advice::plan_whole)(m_context.feed->view(), transaction, outcome).report;
    if (!plan.refusal.empty()) return feed::localized(plan.refusal);
    return plan.way.empty() ? tr("every branch already has this outcome") : QString();
}

void AdvicePane::openWhole(events::Outcome outcome, bool closes) {
    if (m_context.feed->view().find(m_xid)) (new WholeDialog(m_context, m_xid, outcome, this, closes))->open();
}

// From any place, for the selected payment. They open what the buttons open: nothing is decided here.
void AdvicePane::addCommands() {
    const auto add = [this](const char* id, const QString& text, theme::Glyph glyph, auto&& run, auto&& whyNot) {
        const auto here = [this, run] {
            m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
            refresh();
            run();
        };
        m_context.commands->add(this, {QLatin1String(id), text, tr("what is selected on the Desk"), {}, glyph, here, whyNot});
    };
    add(
        "request.approve", tr("Approve the request to force an outcome..."), theme::Glyph::Check, [this] { m_request->answer(true); },
        [this] { return m_request->whyNotAnswer(true); });
    add(
        "request.decline", tr("Decline or withdraw the request to force an outcome..."), theme::Glyph::None,
        [this] { m_request->answer(false); }, [this] { return m_request->whyNotAnswer(false); });
    const auto ofSelected = [this](auto whyNot) {
        return [this, whyNot] {
            const auto transaction = m_context.feed->view().find(m_context.selection->xid());
            if (!transaction) return view::is_request(m_context.selection->xid()) ? tr("no attempt is under way") : tr("no payment is selected");
            if (QString several = whyNotOne(m_context); !several.isEmpty()) return several;
            if (QString off = feed::whyNotNow(m_context, &view::Person::resolve); !off.isEmpty()) return off;
            return whyNot(*transaction);
        };
    };
    using events::Outcome;
    for (const auto& [id, text, outcome, closes] : {std::tuple("payment.rollback", tr("Roll back..."), Outcome::abort, false),
                                                    std::tuple("payment.commit", tr("Commit..."), Outcome::commit, false),
                                                    std::tuple("payment.closeUnpaid", tr("Close as unpaid..."), Outcome::abort, true),
                                                    std::tuple("payment.closePaid", tr("Close as paid..."), Outcome::commit, true)})
        add(id, text, theme::Glyph::Heuristic, [this, to = outcome, closing = closes] { openWhole(to, closing); },
            ofSelected([this, to = outcome, closing = closes](const view::Transaction& t) { return whyNotWhole(t, to, closing); }));
    add("payment.banks", tr("Show actions for single banks"), theme::Glyph::None, [this] { act({Act::ShowBanks, {}, {}}); },
        ofSelected([](const view::Transaction& t) { return t.forced_open() ? QString() : tr("it has no forced outcome to review"); }));
    add("payment.force", tr("Force one bank..."), theme::Glyph::Heuristic, [this] { chooseForce(); }, ofSelected([this](const view::Transaction& t) {
        return t.open() ? feed::insideSentence(whyNotForce(t, advice::advise(m_context.feed->view(), t).verdict)) : tr("the payment has finished");
    }));
}

void AdvicePane::chooseForce() {
    const auto transaction = m_context.feed->view().find(m_xid);
    if (!transaction) return;
    QMenu menu(this);
    menu.setObjectName(QStringLiteral("forceMenu"));
    for (const auto& node : forceable(m_context.feed->view(), *transaction)) {
        const QString name = feed::nodeTitle(m_context.feed->view(), node);
        for (const auto outcome : {events::Outcome::abort, events::Outcome::commit}) {
            auto* entry = menu.addAction(widgets::buttonText(
                (outcome == events::Outcome::abort ? tr("Force ROLLBACK at %1...") : tr("Force COMMIT at %1...")).arg(name)));
            entry->setObjectName(
                QStringLiteral("force.%1.%2")
                    .arg(outcome == events::Outcome::abort ? QStringLiteral("rollback") : QStringLiteral("commit"), qs(node.name())));
            connect(entry, &QAction::triggered, this, [this, xid = m_xid, node, outcome] { openForce(xid, {node, outcome}); });
        }
        menu.addSeparator();
    }
    menu.exec(m_force->mapToGlobal(QPoint(0, 0)));
}

void AdvicePane::openForce(const base::Xid& xid, const Force& force) {
    if (xid == m_xid) emit forceChosen(force);
    auto* dialog = new ForceDialog(m_context, xid, force, this);
    connect(dialog, &ForceDialog::carriedOut, this, [this, xid, force] {
        if (xid != m_xid) return;
        follow(force.outcome == events::Outcome::commit ? client::Action::force_commit : client::Action::force_rollback, force.branch);
    });
    dialog->open();
}

// In the Log, with nothing hidden and the record chosen. Events of long ago are folded away: then its node's log is read.
void AdvicePane::showRecord(const AdviceAction& action) {
    const auto& rows = m_context.feed->rows();
    for (const view::RowId id : rows.rows_of(m_xid)) {
        const auto event = rows.event(id);
        if (event.kind != events::EventKind::append || event.node != action.node || event.lsn != action.lsn) continue;
        m_context.selection->selectEvent(event.ref(), m_xid);
        return m_context.navigator->openFiltered(QStringLiteral("log"), {});
    }
    readLog(action);
}

// The coordinator's durable log itself, by the service: where it can be read it settles the matter, where not the reason is said.
void AdvicePane::readLog(const AdviceAction& action) {
    const QString T = qs(action.node.name());
    std::uint64_t from = 1;
    for (const auto& event : m_context.feed->eventsOf(m_xid))
        if (event.node == action.node && event.kind == events::EventKind::append && from == 1) from = event.lsn;
    m_order.reset();
    showResult(theme::Glyph::Clock, tr("Reading %1's log ...").arg(T));
    m_context.executor->run(
        this, tr("read the log of %1").arg(T),
        [xid = m_xid, node = action.node, from](client::OperatorClient& c) { return findDecision(c, node, xid, from); },
        [this, xid = m_xid, T](const base::Result<FoundDecision>& found) {
            const auto showResult = [this, xid](theme::Glyph glyph, const QString& text, const QString& logFilter) {
                if (xid == m_xid)
                    this->showResult(glyph, text, logFilter);
                else
                    sayOf(xid, text);
            };
            const QString filter = QStringLiteral("node:%1 xid:%2").arg(T, qs(xid.text()));
            if (!found.ok())
                return showResult(theme::Glyph::Crash,
                                  tr("Cannot read %1's log: %2. Whether it contains a decision is unknown.")
                                      .arg(T, feed::localized(found.error().message)),
                                  filter);
            const QString read = tr("%1's log, read up to record %2: ").arg(T, feed::countText(found->last));
            if (found->outcome == events::Outcome::none)
                return showResult(theme::Glyph::Undetermined, read + tr("no decision found for this payment."), filter);
            showResult(theme::Glyph::Check,
                       read + tr("record %1 is %2.")
                                  .arg(feed::countText(found->lsn), found->outcome == events::Outcome::commit ? tr("COMMIT") : tr("ABORT")),
                       filter);
        });
}

}  // namespace indoubt::console::desk
