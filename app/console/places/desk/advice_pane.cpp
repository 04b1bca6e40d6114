// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/advice_pane.h"

#include <QApplication>
#include <QFocusFrame>
#include <QHBoxLayout>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/actions/may_order.h"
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
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/accounts/external.h"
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

// Closing the case does all that these actions do, so more than two of them are shown only on request.
void foldBankActions(QList<AdviceAction>& actions, const QString& label) {
    const auto closes = [](const AdviceAction& action) { return action.act == Act::ClosePaid || action.act == Act::CloseUnpaid; };
    const auto atOneBank = [](const AdviceAction& action) { return action.act == Act::Forget || action.act == Act::Compensate; };
    if (std::ranges::none_of(actions, closes) || std::ranges::count_if(actions, atOneBank) <= 2) return;
    actions.removeIf(atOneBank);
    actions << AdviceAction{Act::ShowBanks, label, {}};
}

// Towards the end of the payment, by the rules of its protocol.
bool leadsOn(Act act) {
    return act == Act::AskCoordinator || act == Act::Restart || act == Act::Deliver || act == Act::AbortAtCoordinator || act == Act::AskToRefuse;
}

// A block on panel fill: what to tell the customer.
class PanelBox : public QWidget {
  public:
    using QWidget::QWidget;

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const auto& tokens = theme::tokensOf(this);
        painter.fillRect(rect(), tokens.panel);
        painter.fillRect(0, 0, width(), 1, tokens.border);
        painter.fillRect(0, height() - 1, width(), 1, tokens.border);
    }
};

}  // namespace

AdvicePane::AdvicePane(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("advicePane"));
    setAccessibleName(tr("Advice"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    m_head = new widgets::PaneHead(tr("Advice"), this);
    outer->addWidget(m_head);
    auto* scroll = m_scroll = new QScrollArea(this);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    theme::setBarOverMargin(scroll);  // what came of an order must not move the buttons
    m_body = new QWidget(scroll);
    scroll->setWidget(m_body);
    scroll->viewport()->setAutoFillBackground(false);
    m_body->setAutoFillBackground(false);
    outer->addWidget(scroll, 1);
    auto* body = theme::tight<QVBoxLayout>(m_body);
    m_nothing = widgets::wrappedLabel("", TextRole::Body, Ink::Muted, m_body);
    m_nothing->setMargin(14);
    m_nothing->setAlignment(Qt::AlignTop);
    body->addWidget(m_nothing, 1);
    m_case = new QWidget(m_body);
    body->addWidget(m_case, 1);

    // Two halves: under each other at the right of the case, side by side below it.
    m_halves = new QBoxLayout(QBoxLayout::TopToBottom, m_case);
    m_halves->setContentsMargins(0, 0, 0, 0);
    m_halves->setSpacing(0);
    m_halves->addWidget(makeVerdict());
    auto* second = new QWidget(m_case);
    auto* column = theme::tight<QVBoxLayout>(second);
    column->addWidget(makeCustomer());
    auto* facts = new QWidget(second);
    auto* factLines = new QVBoxLayout(facts);
    factLines->setContentsMargins(16, 14, 16, 8);
    factLines->setSpacing(8);
    m_why = widgets::wrappedLabel("adviceWhy", TextRole::Small, Ink::Muted, facts);
    m_why->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_why->setFocusPolicy(Qt::TabFocus);
    m_why->setAccessibleName(tr("Explanation of the verdict"));
    connect(m_why, &QLabel::linkActivated, this, [this] {
        m_explained = !m_explained;
        refresh();
    });
    m_rule = new widgets::Rule(Qt::Horizontal, true, facts);
    m_next = new FactsList(tr("NEXT"), facts);
    m_next->setObjectName(QStringLiteral("adviceNext"));
    factLines->addWidget(m_why);
    factLines->addSpacing(4);
    factLines->addWidget(m_rule);
    factLines->addSpacing(2);
    factLines->addWidget(m_next);
    column->addWidget(facts);
    column->addStretch(1);
    m_rollBack = widgets::linkButton(tr("Roll back at all banks..."), second);
    m_rollBack->setObjectName(QStringLiteral("rollBackLink"));
    m_commit = widgets::linkButton(tr("Commit at all banks..."), second);
    m_commit->setObjectName(QStringLiteral("commitLink"));
    m_force = widgets::linkButton(tr("Force one branch..."), second);
    m_force->setObjectName(QStringLiteral("forceLink"));
    m_forceWhy = widgets::wrappedLabel("forceWhyNot", TextRole::Small, Ink::Muted, second);
    auto* foot = new QVBoxLayout;
    foot->setContentsMargins(16, 8, 16, 14);
    foot->setSpacing(2);
    for (QPushButton* link : {m_rollBack, m_commit, m_force}) foot->addWidget(link, 0, Qt::AlignLeft);
    foot->addWidget(m_forceWhy);
    column->addLayout(foot);
    m_halves->addWidget(second, 1);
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
    addCommands();
    refresh();
}

QWidget* AdvicePane::makeVerdict() {
    auto* top = new QWidget(m_case);
    auto* lines = new QVBoxLayout(top);
    lines->setContentsMargins(14, 16, 14, 16);
    lines->setSpacing(10);
    m_request = new RequestBox(m_context, top);
    connect(m_request, &RequestBox::answered, this, &AdvicePane::answerRequest);
    lines->addWidget(m_request);
    auto* titleLine = new QHBoxLayout;
    titleLine->setSpacing(8);
    m_glyph = new widgets::GlyphLabel(theme::Glyph::Undetermined, 20, top);
    m_title = widgets::wrappedLabel("adviceTitle", TextRole::Title, Ink::Text, top);
    titleLine->addWidget(m_glyph, 0, Qt::AlignVCenter);
    titleLine->addWidget(m_title, 1);
    lines->addLayout(titleLine);
    m_reason = widgets::wrappedLabel("adviceReason", TextRole::Body, Ink::Text, top);
    m_reason->setProperty("indoubtRing", true);  // the focus rests there when its button has gone, or below
    m_reason->setFocusPolicy(Qt::ClickFocus);    // no stop for Tab, but it goes on from there
    lines->addWidget(m_reason);
    m_settles = widgets::wrappedLabel("", TextRole::Body, Ink::Text, top);
    lines->addWidget(m_settles);
    m_resultBox = new FramedBox(top);
    auto* note = new QHBoxLayout(m_resultBox);
    note->setContentsMargins(8, 8, 8, 8);
    note->setSpacing(8);
    m_resultGlyph = new widgets::GlyphLabel(theme::Glyph::Clock, 16, m_resultBox);
    m_result = widgets::wrappedLabel("adviceResult", TextRole::Body, Ink::Text, m_resultBox);
    m_result->setProperty("indoubtRing", true);
    m_result->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(m_result, &QLabel::linkActivated, this, [this](const QString& filter) { m_context.navigator->openFiltered(QStringLiteral("log"), filter); });
    note->addWidget(m_resultGlyph, 0, Qt::AlignTop);
    note->addWidget(m_result, 1);
    m_resultBox->hide();
    m_actions = new QVBoxLayout;
    m_actions->setSpacing(8);
    m_actions->setContentsMargins(0, 2, 0, 0);
    lines->addLayout(m_actions);
    m_paymentActions = new PaymentActions(m_context, top);
    lines->addWidget(m_paymentActions);
    lines->addWidget(m_resultBox);  // below what was pressed: buttons do not move away from under the hand
    m_off = widgets::wrappedLabel("adviceOff", TextRole::Small, Ink::Muted, top);
    lines->addWidget(m_off);
    lines->addStretch(1);
    return top;
}

QWidget* AdvicePane::makeCustomer() {
    auto* box = new PanelBox(m_case);
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins(14, 12, 14, 14);
    lines->setSpacing(8);
    auto* head = new QHBoxLayout;
    m_customerHead = new TextLabel(tr("CUSTOMER MESSAGE"), TextRole::Caps, Ink::Muted, box);
    m_customerHead->setObjectName(QStringLiteral("customerHead"));
    head->addWidget(m_customerHead);
    head->addStretch();
    auto* copy = widgets::secondaryButton(tr("Copy"), box, true);
    copy->setObjectName(QStringLiteral("copyCustomer"));
    copy->setAccessibleName(tr("Copy the customer message"));
    m_copyCustomer = copy;
    head->addWidget(copy);
    lines->addLayout(head);
    m_customer = widgets::wrappedLabel("customerWords", TextRole::Body, Ink::Text, box);
    lines->addWidget(m_customer);
    m_informed = new InformedBox(m_context, box);
    lines->addWidget(m_informed);
    m_beside = widgets::wrappedLabel("alsoOpen", TextRole::Small, Ink::Muted, box);
    m_beside->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_beside->setAccessibleName(tr("This customer's other open payments"));
    lines->addWidget(m_beside);
    connect(m_beside, &QLabel::linkActivated, this, [this](const QString& target) {
        if (const auto xid = base::Xid::parse(target.toStdString()); xid.ok()) m_context.selection->selectPayment(*xid);
        else m_context.navigator->openFiltered(QStringLiteral("desk"), target);
    });
    connect(copy, &QPushButton::clicked, this, [this] {
        widgets::copyText(m_customer->property("plain").toString());
        m_context.navigator->say(tr("Copied."));
    });
    return box;
}

void AdvicePane::focusInEvent(QFocusEvent* event) {
    if (!m_step) return Surface::focusInEvent(event);
    setFocusPolicy(Qt::NoFocus);
    m_step->setFocus(event->reason());
}

void AdvicePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_halves->setDirection(event->size().width() >= 480 ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_halves->setStretch(0, event->size().width() >= 480 ? 1 : 0);
}

QString AdvicePane::whyOff() const {
    const QString at = feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds);
    if (m_context.feed->isPast()) return tr("As of %1. Past states are read-only.").arg(at);
    if (!m_context.executor->hasClient()) return tr("As of %1. Read-only: no cluster is connected.").arg(at);
    if (m_context.feed->outOfTouch()) return tr("As of %1. Read-only: the cluster is not responding.").arg(at);
    return {};
}

void AdvicePane::refresh() {
    m_xid = m_context.selection->xid();
    const auto& view = m_context.feed->view();
    const bool reading = m_context.feed->partly();  // half of what happened proves nothing
    const auto transaction = reading ? nullptr : feed::selectedRow(m_context);
    m_nothing->setText(reading ? m_context.feed->notKnown() : tr("Select a payment to see its evidence, the safe actions and a "
                                                                 "suggested customer message."));
    m_nothing->setVisible(!transaction);
    m_case->setVisible(transaction != nullptr);
    m_head->setRemark(transaction ? feed::referenceText(*transaction) : QString());  // whoever looks at the queue reads here whom it is about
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
    m_customerHead->setText(past ? tr("MESSAGE AT THE TIME") : tr("CUSTOMER MESSAGE"));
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
                                                                     (!transaction->damage || (status != view::PaymentStatus::paid && status != view::PaymentStatus::failed)))
            words.title = statusTitle(*story->payment);
    if (!m_showsBanks) foldBankActions(words.actions, tr("Show actions for single banks"));
    for (auto& action : words.actions)
        if (action.act == Act::Restart && off.isEmpty() && action.whyNot.isEmpty()) action.whyNot = m_context.session->whyNot(&view::Person::act);
    const auto put = [](TextLabel* label, const QString& text) {
        if (label->text() != text) label->setText(text);  // a text that is being read or selected is not laid out anew
        label->setVisible(!text.isEmpty());
    };
    const bool aimed = isAimed();
    for (auto* above : {m_title, m_reason, m_settles}) widgets::keepHeight(above, aimed);
    m_glyph->setGlyph(words.glyph);
    put(m_title, words.title);
    const auto mark = [](TextLabel* label, const Markup& text) {
        label->setMarkup(text);
        label->setVisible(!text.isEmpty());
    };
    mark(m_reason, words.reason);
    const QString muted = theme::tokensOf(this).muted.name();
    mark(m_settles, words.settles.isEmpty() ? Markup() : Markup::of(tr("<span style='color:%1'>Needed to resolve:</span> %2"), muted, words.settles));
    m_customer->setProperty("plain", words.customer);
    mark(m_customer, Markup::of(QStringLiteral("<span style='font-size:15px'>%1</span>"), tr("\"%1\"").arg(words.customer)));
    m_informed->show(*transaction);
    m_paymentActions->refresh();
    mark(m_beside, alsoOpen(view, *transaction, m_context.feed->nowHlc(), theme::tokensOf(this).text));
    put(m_off, transaction->stored ? untouchable : off);
    fillActions(words, !off.isEmpty());
    // Once a request is answered its buttons go, and Enter must not press what comes next.
    if (answering && !m_request->isAncestorOf(window()->focusWidget())) restingPlace()->setFocus(Qt::ShortcutFocusReason);
    fillFacts(*transaction, words);
    checkOrder(*transaction);
    showForcing(*transaction, advice.verdict, off);
}

void AdvicePane::showForcing(const view::Transaction& transaction, commit::Verdict verdict, const QString& off) {
    const auto offer = [&](QPushButton* link, const QString& whyNot, const QString& help) {
        const bool can = off.isEmpty() && transaction.open() && whyNot.isEmpty();
        link->setVisible(transaction.open());
        // Else it would hand the focus on to what comes next, and the pane scroll there.
        if (!can && window()->focusWidget() == link) restingPlace()->setFocus(Qt::OtherFocusReason);
        link->setEnabled(can);
        link->setToolTip(can ? help : !off.isEmpty() ? off : whyNot);
    };
    offer(m_rollBack, whyNotWhole(transaction, events::Outcome::abort), tr("Roll back every branch, without forcing if there is a safe way"));
    offer(m_commit, whyNotWhole(transaction, events::Outcome::commit), tr("Commit every branch, without forcing if there is a safe way"));
    const QString whyNot = transaction.open() ? whyNotForce(transaction, verdict) : QString();
    offer(m_force, whyNot, tr("Commit or roll back one branch without the coordinator's decision"));
    const QString readable = off.isEmpty() ? whyNot : QString();  // without a mouse
    if (m_forceWhy->text() != readable) m_forceWhy->setText(readable);
    m_forceWhy->setVisible(!readable.isEmpty());
}

void AdvicePane::fillFacts(const view::Transaction& transaction, const AdviceWords& words) {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const bool past = !m_context.feed->actable();
    Markup why = tr("Wait times, retries and traces are not evidence.");
    why.add(Markup::link(QStringLiteral("why"), m_explained ? tr("Less") : tr("Why"), theme::tokensOf(this).text));
    if (m_explained) why += u'\n' + words.rule;
    m_why->setMarkup(why);
    m_why->setVisible(!transaction.stored);
    const auto next = past ? QList<QPair<QString, QString>>{} : nextSteps(view, transaction, now, *m_context.session);  // what came next is on record
    m_rule->setVisible(!next.isEmpty());
    m_next->setVisible(!next.isEmpty());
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
    if (!std::exchange(m_fromTop, false)) return;
    m_body->layout()->activate();
    m_scroll->verticalScrollBar()->setValue(0);
    m_scroll->ensureWidgetVisible(m_resultBox, 0, 8);  // in a low window that matters more than what is above it
}

// At a button of the payment that is shown still.
bool AdvicePane::isAimed() const {
    return !m_shownActions.isEmpty() && m_shownActions.first() == qs(m_xid.text()) && widgets::isAimedAt(m_actions->parentWidget());
}

void AdvicePane::fillActions(const AdviceWords& words, bool off) {
    // After a step by key nothing is under a pointer: no button has to keep its place.
    const bool keeps = isAimed() && (!m_order || m_actions->parentWidget()->underMouse());
    const QList<AdviceAction> actions = keeps ? inPlace(m_placed, words.actions) : words.actions;
    QStringList labels{qs(m_xid.text())};  // a button acts for the payment it was made for
    for (const auto& action : actions) labels << QString::number(int(action.act)) + action.label + action.whyNot;
    const bool asked = m_request->nextStep() != nullptr;  // then the focus begins there: who opened the request came for it
    labels << (!asked ? QString() : m_request->hasSaferStep() ? QStringLiteral("asked") : QStringLiteral("only asked"));
    labels << (off ? QStringLiteral("off") : QString()) << (m_watching ? QStringLiteral("watching") : QString());
    if (labels == m_shownActions) return;  // a button under the hand is not replaced
    const bool same = !m_shownActions.isEmpty() && m_shownActions.first() == labels.first();
    m_shownActions = labels;
    m_placed = actions;
    const auto nameOf = [](const QPushButton* button) { return button->objectName() + button->property("node").toString(); };
    QString focused;
    const QWidget* focus = window()->focusWidget();  // Unlike hasFocus(), this also holds while a dialog is active.
    for (auto* button : findChildren<QPushButton*>())
        if (button == focus && m_actions->indexOf(button) >= 0) focused = nameOf(button);
    const bool awaited = std::exchange(m_awaits, false) && same && m_result == focus;
    const auto* focusFrame = window()->findChild<QFocusFrame*>();
    const bool focusFrameShown = focusFrame && focusFrame->isVisible() && focusFrame->widget() == QApplication::focusWidget();
    clear(m_actions);
    bool first = !asked || m_request->hasSaferStep();
    QPushButton *begin = nullptr, *again = nullptr, *next = nullptr;
    for (const auto& action : actions) {
        // To forget a damage is the last step of it, never the thing to press first.
        auto* button = first && !action.mayHarm && !(action.act == Act::Forget && words.glyph == theme::Glyph::Damage) ? widgets::primaryButton(action.label, this) : widgets::secondaryButton(action.label, this);
        first = false;
        button->setObjectName(QStringLiteral("act.%1").arg(int(action.act)) + (action.act == Act::Forget ? QStringLiteral(".") + qs(action.node.name()) : QString()));
        if (action.act == Act::None) button->setObjectName(QStringLiteral("actOver"));
        button->setProperty("node", qs(action.node.name()));  // what may be done at several
        button->setEnabled(action.act != Act::None && (!off || action.act == Act::ShowRecord) && action.whyNot.isEmpty() && !(action.act == Act::TellMe && m_watching));
        button->setToolTip(action.whyNot);
        if (action.act == Act::TellMe && m_watching) button->setText(tr("You will be notified"));
        connect(button, &QPushButton::clicked, this, [this, action] { act(action); });
        m_actions->addWidget(button);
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

using feed::qs;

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
            abortAtCoordinator();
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
                      const QString& what, const QString& ticket) {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.branch = branch;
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
            showResult(theme::Glyph::Crash, notCarriedOut(reply.error()));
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
    refresh();
}

// A dialog is bound to the payment it was opened for: what is confirmed there is carried out, even if another one is selected meanwhile.
void AdvicePane::abortAtCoordinator() {
    auto* dialog = new AbortDialog(m_context, m_xid, this);
    connect(dialog, &AbortDialog::confirmed, this, [this, xid = m_xid](const QString& reason) {
        send(xid, client::Action::abort, std::nullopt, reason, tr("Abort at the coordinator"));
    });
    dialog->open();
}

void AdvicePane::refuse(const AdviceAction& action) {
    auto* dialog = new RefuseDialog(m_context, m_xid, action.node, this);
    connect(dialog, &RefuseDialog::confirmed, this, [this, xid = m_xid, node = action.node](const QString& reason) {
        send(xid, client::Action::refuse, node, reason.isEmpty() ? qs(feed::reason::asked_to_refuse) : reason, tr("Ask %1 to vote NO").arg(qs(node.name())));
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

QString AdvicePane::whyNotWhole(const view::Transaction& transaction, events::Outcome outcome) const {
    if (!transaction.open()) return tr("the payment has finished");
    const view::WholeOutcome plan = advice::plan_whole(m_context.feed->view(), transaction, outcome).report;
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
        m_context.commands->add(this, {QLatin1String(id), text, {}, {}, glyph, here, whyNot});
    };
    add(
        "request.approve", tr("Approve the request to force an outcome"), theme::Glyph::Check, [this] { m_request->answer(true); },
        [this] { return m_request->whyNotAnswer(true); });
    add(
        "request.decline", tr("Decline or withdraw the request to force an outcome"), theme::Glyph::None,
        [this] { m_request->answer(false); }, [this] { return m_request->whyNotAnswer(false); });
    for (const events::Outcome outcome : {events::Outcome::abort, events::Outcome::commit}) {
        const bool commits = outcome == events::Outcome::commit;
        add(commits ? "payment.commit" : "payment.rollback", commits ? tr("Commit this payment at all banks...") : tr("Roll back this payment at all banks..."),
            theme::Glyph::Heuristic, [this, outcome] { openWhole(outcome); }, [this, outcome] {
                const auto transaction = m_context.feed->view().find(m_context.selection->xid());
                if (!transaction) return view::is_request(m_context.selection->xid()) ? tr("no attempt is under way") : tr("no payment is selected");
                if (QString several = whyNotOne(m_context); !several.isEmpty()) return several;
                if (QString off = feed::whyNotNow(m_context, &view::Person::resolve); !off.isEmpty()) return off;
                return whyNotWhole(*transaction, outcome);
            });
    }
    add(
        "payment.force", tr("Force an outcome at one branch..."), theme::Glyph::Heuristic, [this] { chooseForce(); },
        [this] {
            const auto& view = m_context.feed->view();
            const auto transaction = view.find(m_context.selection->xid());
            if (!transaction) return tr("no payment is selected");
            if (QString several = whyNotOne(m_context); !several.isEmpty()) return several;
            if (!transaction->open()) return tr("the payment has finished");
            if (QString off = feed::whyNotNow(m_context, &view::Person::resolve); !off.isEmpty()) return off;
            return feed::insideSentence(whyNotForce(*transaction, advice::advise(view, *transaction).verdict));
        });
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
    m_scroll->ensureWidgetVisible(m_force);  // a command can open the menu while the link is scrolled out of view
    menu.exec(m_force->mapToGlobal(QPoint(0, 0)));
}

void AdvicePane::openForce(const base::Xid& xid, const Force& force) {
    if (xid == m_xid) emit forceChosen(force);
    auto* dialog = new ForceDialog(m_context, xid, force, this);
    connect(dialog, &ForceDialog::carriedOut, this, [this, xid, force] {
        if (xid != m_xid) return;
        m_fromTop = true;  // the link to force one stands at the foot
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
