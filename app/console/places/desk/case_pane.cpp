// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/case_pane.h"

#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QPointer>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/queries/story_reader.h"
#include "feed/text/days.h"
#include "places/desk/case_facts.h"
#include "places/desk/case_remark.h"
#include "places/desk/force_dialog.h"
#include "places/desk/hand_over_dialog.h"
#include "events/order.h"
#include "feed/text/reasons.h"
#include "feed/actions/reports.h"
#include "places/desk/story_pane.h"
#include "places/desk/together.h"
#include "places/desk/verdict_delegate.h"
#include "places/desk/waiting_pane.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "places/timeline/follow_ups.h"
#include "places/timeline/state_span.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/row_text.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/typed_text.h"
#include "ui/widgets/wrapping_delegate.h"
#include "view/fold/accounts/external.h"

namespace indoubt::console::desk {

using feed::qs;
using theme::TextRole;
using widgets::Ink;

namespace {

int tableHeight(int rows) { return theme::grid::tableHead + rows * theme::grid::row; }

// What the amount and the buttons leave of the head's first line.
int roomBeside(const QWidget& amount) {
    const QWidget* head = amount.parentWidget();
    int room = head->width() - 28 - 2 * 12 - amount.sizeHint().width();
    for (const auto* button : head->findChildren<QPushButton*>()) room -= button->sizeHint().width() + 8;
    return room;
}

// A narrow table has no room for the bank after an account holder's name.
QList<widgets::CellRow> withoutBanks(QList<widgets::CellRow> rows, bool narrow) {
    if (narrow)
        for (widgets::CellRow& row : rows) row.cells.first().tail.clear();
    return rows;
}

}  // namespace

CasePane::CasePane(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("casePane"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    auto* nothing = new widgets::EmptyState(this);
    nothing->setText(tr("No payment is selected."), tr("Select one from the list, or press Ctrl+K and enter a reference, the last "
                                                       "digits of an IBAN or an amount."));
    m_nothing = nothing;
    outer->addWidget(m_nothing, 1);
    m_case = new QWidget(this);
    outer->addWidget(m_case, 1);

    auto* column = theme::tight<QVBoxLayout>(m_case);
    column->addWidget(makeHead());
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, m_case));
    auto* split = new QSplitter(Qt::Vertical, m_case);
    split->setObjectName(QStringLiteral("deskCaseSplit"));
    split->setChildrenCollapsible(false);
    m_timeline = new timeline::TimelinePanel(context, timeline::PanelStyle::Embedded, split);
    connect(m_timeline->payment(), &timeline::PaymentTimeline::changed, this, [this] {
        if (m_tab && m_timeline->xid() == m_xid) refresh();
    });
    split->addWidget(m_timeline);
    // What does not fit below scrolls: no table of it shrinks to a stripe.
    auto* scroll = new QScrollArea(split);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto* below = new QWidget(scroll);
    m_below = theme::tight<QVBoxLayout>(below);
    m_below->addWidget(timeline::FollowUps::ofSelection(context, below));
    m_story = new StoryPane(context, below);
    m_below->addWidget(m_story);
    m_evidencePane = makeEvidence();
    m_below->addWidget(m_evidencePane);
    m_below->addWidget(makeWhatIf());
    m_waiting = new WaitingPane(context, m_case);
    m_below->addWidget(m_waiting);
    m_below->addStretch(1);
    scroll->setWidget(below);
    scroll->viewport()->setAutoFillBackground(false);
    below->setAutoFillBackground(false);
    split->addWidget(scroll);
    split->setStretchFactor(0, 0);
    split->setStretchFactor(1, 1);
    split->setSizes({282, 600});
    column->addWidget(split, 1);
    connect(context.selection, &feed::Selection::paymentChanged, this, &CasePane::refresh);
    connect(context.selection, &feed::Selection::storyChanged, this, &CasePane::refresh);
    connect(context.selection, &feed::Selection::eventChanged, this, &CasePane::followEvent);
    connect(m_tables[Events], &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (m_eventsShown && static_cast<std::size_t>(index.row()) < m_eventsShown->events.size()) m_context.selection->selectEvent(m_eventsShown->events[static_cast<std::size_t>(index.row())].ref(), m_xid);
    });
    addCommands();
    setTableColumns();
    refresh();
}

QWidget* CasePane::makeHead() {
    auto* head = new QWidget(m_case);
    head->setFixedHeight(91);  // and the rule below it
    auto* lines = new QVBoxLayout(head);
    lines->setContentsMargins(14, 8, 14, 8);
    lines->setSpacing(4);
    auto* first = new QHBoxLayout;
    first->setSpacing(12);
    m_reference = new widgets::TextLabel({}, TextRole::Title, Ink::Text, head);
    m_reference->setObjectName(QStringLiteral("caseReference"));
    m_amount = new widgets::AmountLabel({}, TextRole::Title, head);
    m_parties = new widgets::ElidedLabel({}, TextRole::Parties, Ink::Text, head);
    first->addWidget(m_reference);
    first->addWidget(m_amount);
    first->addWidget(m_parties, 1);
    first->addStretch();
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    first->addLayout(buttons);
    m_claim = widgets::secondaryButton(tr("Claim"), head, true);
    m_claim->setObjectName(QStringLiteral("claim"));
    buttons->addWidget(m_claim);
    connect(m_claim, &QPushButton::clicked, this, &CasePane::handOver);
    m_note = widgets::secondaryButton(tr("Note"), head, true);
    m_note->setObjectName(QStringLiteral("note"));
    m_note->setAccessibleName(tr("Add a note to this payment"));
    buttons->addWidget(m_note);
    connect(m_note, &QPushButton::clicked, this, &CasePane::writeNote);
    auto* report = widgets::secondaryButton(tr("Report"), head, true);
    report->setObjectName(QStringLiteral("report"));
    report->setAccessibleName(tr("Report on this payment"));
    report->setToolTip(tr("Open a report on this payment to read, print or save"));
    buttons->addWidget(report);
    connect(report, &QPushButton::clicked, this, [this] { m_context.navigator->report(m_xid); });
    auto* ticket = widgets::iconButton(theme::Glyph::Copy, tr("Copy ticket text"), head);
    ticket->setObjectName(QStringLiteral("copyTicket"));
    ticket->setToolTip(tr("Copy ticket text") + QStringLiteral(" (Ctrl+Shift+C)"));
    buttons->addWidget(ticket);
    connect(ticket, &QPushButton::clicked, this, [this] {
        const QString text = feed::ticketText(m_context, m_xid);
        if (text.isEmpty()) return;
        widgets::copyText(text);
        m_context.navigator->say(tr("Ticket text copied."));
    });
    lines->addLayout(first);
    auto* second = new QHBoxLayout;
    second->setSpacing(8);
    m_state = new widgets::StateChip(head);
    m_heuristic = new widgets::Chip({}, theme::Glyph::Heuristic, head);
    m_heuristic->setObjectName(QStringLiteral("caseForced"));
    m_due = new widgets::Chip({}, theme::Glyph::Clock, head);
    m_due->setObjectName(QStringLiteral("caseDue"));
    m_held = new widgets::Chip({}, theme::Glyph::Lock, head);
    m_waits = new widgets::Chip({}, theme::Glyph::None, head);
    m_claimed = new widgets::Chip({}, theme::Glyph::None, head);
    m_claimed->setObjectName(QStringLiteral("claimedBy"));
    for (QWidget* chip : std::initializer_list<QWidget*>{m_state, m_heuristic, m_due, m_held, m_waits, m_claimed}) second->addWidget(chip);
    second->addStretch();
    lines->addLayout(second);
    m_accounts = new widgets::ElidedLabel({}, TextRole::Small, Ink::Muted, head);
    m_accounts->setObjectName(QStringLiteral("caseAccounts"));
    for (QWidget* names : {m_parties, m_accounts}) feed::offerCustomersOnClick(names, m_context, [this] { return feed::selectedRow(m_context); });
    auto* third = new QHBoxLayout;
    third->setSpacing(8);
    third->addWidget(m_accounts, 1);
    lines->addLayout(third);
    m_remark = new CaseRemark(head, lines, second, third);
    return head;
}

QWidget* CasePane::makeWhatIf() {
    auto* body = new QWidget(m_case);
    auto* lines = theme::tight<QVBoxLayout>(body);
    m_whatIfModel = new widgets::CellsModel({{"account", tr("posted balance"), -1},
                                             {"now", tr("now", "a balance"), 96, Qt::AlignRight},
                                             {"if_commit", {}, 184, Qt::AlignRight},
                                             {"if_abort", {}, 184, Qt::AlignRight}},
                                            body);
    m_whatIf = new widgets::DataTable("whatIfTable", tr("Balances after each decision"), m_whatIfModel, body);
    for (int column = 2; column < 4; ++column) m_whatIf->setItemDelegateForColumn(column, new VerdictDelegate(m_whatIf));
    m_whatIf->setFocusPolicy(Qt::TabFocus);
    m_whatIf->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    lines->addWidget(m_whatIf);
    m_consequence = widgets::wrappedLabel("whatIfWords", TextRole::Small, Ink::Muted, body);
    m_consequence->setContentsMargins(8, 8, 8, 8);
    lines->addWidget(m_consequence);
    auto* pane = new widgets::Pane(tr("What if"), body, m_case);
    m_whatIfHead = pane->head();
    m_whatIfHead->setRemark(tr("preview only"));
    m_whatIfPane = pane;
    return pane;
}

void CasePane::refresh() {
    const bool other = m_xid != m_context.selection->xid();
    m_xid = m_context.selection->xid();
    const auto& view = m_context.feed->view();
    const auto transaction = feed::selectedRow(m_context);
    // The view may have evicted the payment, or hold only its late events. The service then sends all of its events.
    const bool whole = transaction && transaction->whole_payment;
    if (const base::Xid missing = whole ? base::Xid() : m_xid; std::exchange(m_requested, missing) != missing) m_context.feed->wantTrace(missing);
    m_nothing->setVisible(!transaction);
    m_case->setVisible(transaction != nullptr);
    if (!transaction) return;
    m_story->refresh();
    placeStory(!transaction->open());
    for (QWidget* part : std::initializer_list<QWidget*>{m_timeline, m_evidencePane, m_claim}) part->setVisible(!transaction->stored);
    feed::allow(m_note, whyNotAct(), tr("Add a permanent note to this payment's history"));
    if (transaction->stored) return showRequest(*transaction);
    if (m_timeline->xid() != m_xid) m_timeline->showPayment(m_xid);
    const std::int64_t now = m_context.feed->nowHlc();
    showHead(*transaction, now);
    const int tab = m_tab->currentIndex();
    const auto evidence = evidenceRows(view, *transaction, now, *m_context.session, !m_context.feed->actable());
    m_models[Evidence]->setRows(evidence);
    followRequest(*transaction, other);
    if (tab == Money) m_models[Money]->setRows(withoutBanks(moneyRows(view, *transaction, *m_context.session), m_narrow));
    if (tab == References) m_models[References]->setRows(referenceRows(*transaction, *m_context.session));
    // The same events as in the diagram, those of its nodes that befell it included: both say one number.
    if (const auto& shown = m_timeline->payment()->model(); other || shown != m_eventsShown || transaction->request != m_requestShown) {
        m_eventsShown = shown;
        m_requestShown = transaction->request;
        const auto& events = shown->events;
        m_models[Events]->setRows(eventRows(events, *m_context.session));
        followEvent();
        m_models[History]->setRows(historyRows(events, *m_context.session, m_requestShown.get()));
        m_tab->setLabel(Events, tr("Events %1").arg(m_models[Events]->rowCount()));
        const int orders = m_models[History]->rowCount();
        m_tab->setLabel(History, orders ? tr("History %1").arg(orders) : tr("History"));
    }
    // Evidence is as high as its rows and what follows stands right below; the other tabs take all the height there is.
    m_stack->setMinimumHeight(tableHeight(std::max(3, static_cast<int>(evidence.size()))));
    m_stack->setMaximumHeight(tab == Evidence ? m_stack->minimumHeight() : QWIDGETSIZE_MAX);
    m_below->setStretchFactor(m_evidencePane, tab == Evidence ? 0 : 1);
    m_below->setStretch(m_below->count() - 1, tab == Evidence ? 1 : 0);
    showWhatIf(*transaction);
    m_waiting->showFor(*transaction, now);
    layOut();
}

// While an attempt is open, its evidence matters most.
void CasePane::placeStory(bool first) {
    if ((m_below->indexOf(m_story) < m_below->indexOf(m_evidencePane)) == first) return;
    m_below->removeWidget(m_story);
    m_below->insertWidget(first ? m_below->indexOf(m_evidencePane) : m_below->count() - 1, m_story);
}

// It has no attempt, so its story is all there is to show.
void CasePane::showRequest(const view::Transaction& request) {
    const events::Payment& payment = *request.payment;
    m_reference->setText(feed::referenceText(request));
    m_amount->setAmount(feed::amountOf(payment.amount));
    m_parties->setText(feed::partiesText(request));
    m_parties->show();
    m_state->setStatus(feed::stateOf(request), feed::statusWord(request, 0));
    m_state->setGlyph(feed::statusGlyph(request));
    m_due->setText(tr("due %1").arg(feed::dayText(request.stored->due)));
    m_due->setVisible(request.next_due_ns() != 0);
    m_accounts->setText(QStringLiteral("%1 → %2").arg(feed::accountText(payment.debtor.account, *m_context.session), feed::accountText(payment.creditor.account, *m_context.session)));
    m_remark->show(view::Transaction(), {});
    for (QWidget* part : std::initializer_list<QWidget*>{m_heuristic, m_held, m_waits, m_claimed, m_whatIfPane, m_waiting}) part->hide();
    m_below->setStretch(m_below->count() - 1, 1);
    fitReference();
}

// Now, not with the next turn of the event loop: until then words would stand over the last row of the preview.
void CasePane::layOut() {
    for (const widgets::Pane* part : m_story->findChildren<widgets::Pane*>()) part->layout()->activate();
    m_story->layout()->activate();
    for (const QWidget* part : {m_whatIf->parentWidget(), m_whatIfPane, static_cast<QWidget*>(m_waiting)}) part->layout()->activate();
    m_below->activate();
    QEvent request(QEvent::LayoutRequest);
    QCoreApplication::sendEvent(m_below->parentWidget()->parentWidget()->parentWidget(), &request);  // the area in which they scroll
}

// The event that is chosen anywhere, by hand or by a step through time, is chosen in the list here.
void CasePane::followEvent() {
    const auto& event = m_context.selection->event();
    if (!m_eventsShown || event.empty()) return;
    const auto& events = m_eventsShown->events;
    const auto at = std::find_if(events.begin(), events.end(), [&](const events::Event& one) { return one.ref() == event; });
    if (at == events.end()) return;
    const QSignalBlocker quiet(m_tables[Events]);
    m_tables[Events]->selectRow(static_cast<int>(at - events.begin()));
    m_tables[Events]->scrollTo(m_tables[Events]->currentIndex());
}

// Whoever approves a request sees what that one would do, and not the preview that was open before.
void CasePane::followRequest(const view::Transaction& transaction, bool other) {
    const auto* asked = transaction.to_approve() && !transaction.request->branch.empty() ? transaction.request.get() : nullptr;
    const std::int64_t since = asked ? asked->asked_hlc : 0;
    const std::int64_t before = std::exchange(m_askedHlc, since);
    if (asked && (other || since != before)) m_preview = asked->commit ? 2 : 1;
    else if (other) m_preview = 0;
    if (other || (asked && since != before)) chooseBranch(transaction);
}

// Who comes to a payment gets the branch that somebody asks to force, or the first that could be; the coordinator decides for all.
void CasePane::chooseBranch(const view::Transaction& transaction) {
    const auto nodes = forceable(m_context.feed->view(), transaction);
    const auto wanted = m_askedHlc ? transaction.request->branch : nodes.empty() ? base::NodeId() : nodes.front();
    int row = 0;
    for (std::size_t i = 0; i < transaction.branches.size(); ++i)
        if (transaction.branches[i].node == wanted) row = static_cast<int>(i) + 1;
    const QSignalBlocker quiet(m_tables[Evidence]);
    m_tables[Evidence]->setCurrentIndex(m_models[Evidence]->index(row, 0));
}

void CasePane::readAgain() {
    m_context.feed->wantTrace(m_xid);
    m_context.executor->run(this, tr("refresh"), [xid = m_xid](client::OperatorClient& c) { return c.show(xid); }, [this, xid = m_xid](const base::Result<view::TransactionPtr>& answer) {
        if (!answer.ok()) return m_context.navigator->say(named(xid, feed::errorText(answer.error())), true);
        const auto shown = m_context.feed->newest().find(xid);
        const bool same = shown && *answer && shown->state == (*answer)->state && shown->decision == (*answer)->decision;
        m_context.navigator->say(named(xid, same ? tr("Refreshed: no change.") : tr("Refreshed: the status is now %1.").arg(*answer ? feed::statusWord(**answer, m_context.feed->liveHlc()) : tr("unknown"))));
    });
}

// An answer says whose it is where another payment is shown by now.
QString CasePane::named(const base::Xid& xid, const QString& text) const {
    const auto t = xid == m_context.selection->xid() ? nullptr : m_context.feed->newest().find(xid);
    return t ? tr("%1: %2").arg(feed::referenceText(*t), text) : text;
}

// A long reference is written smaller before it takes the room of the buttons.
void CasePane::fitReference() {
    const bool fits = QFontMetrics(theme::font(TextRole::Title)).horizontalAdvance(m_reference->text()) <= roomBeside(*m_amount);
    if (const auto role = fits ? TextRole::Title : TextRole::Reference; m_reference->font() != theme::font(role)) m_reference->setRole(role);
}

void CasePane::showHead(const view::Transaction& t, std::int64_t now) {
    m_reference->setText(feed::referenceText(t));
    if (t.payment) m_amount->setAmount(feed::amountOf(t.payment->amount));
    m_parties->setText(feed::partiesText(t));
    const bool forced = t.heuristic != events::Heuristic::none;
    // Only the story knows the follow-ups of a finished payment, such as a refund.
    const auto& story = m_context.selection->story();
    const view::Transaction& row = story && story->payment->xid == t.xid && !story->payment->open() && !t.open() && !forced ? *story->payment : t;
    m_state->setStatus(feed::stateOf(row, now), feed::statusWord(row, now), forced && t.open() ? QString() : timeline::stateSpan(t, now));
    m_heuristic->setVisible(forced);
    m_heuristic->setText((view::ended_externally(t) ? tr("outside Indoubt: %1") : tr("forced: %1")).arg(forcedOutcomes(t)));
    const auto zone = m_context.session->zone();
    const std::int64_t reminder = t.look_again_ns;  // the payment's own due time stands in the advice, too
    const bool onceFinished = t.open() && reminder == 0 && (!t.claimed_by.empty() || t.informed_hlc != 0);
    m_due->setVisible(t.to_tell() || onceFinished || reminder != 0 || (t.open() && t.next_due_ns() != 0));
    m_due->setText(t.to_tell()      ? tr("reminder: inform the customer")
                   : onceFinished   ? tr("reminder when finished")
                   : reminder == 0  ? tr("due %1").arg(feed::dueText(t.next_due_ns(), now, zone))
                   : reminder < now ? tr("reminder due since %1").arg(feed::momentText(reminder, now, zone, feed::Precision::Minutes))
                                    : tr("reminder %1").arg(feed::hourText(reminder, now, zone)));
    m_held->setVisible(!t.held().empty());
    m_held->setText(tr("%1 on hold").arg(feed::amountsText(t.held())));
    const auto waiting = m_context.feed->view().waiting_behind(t.xid).size();
    m_waits->setVisible(waiting > 0);
    m_waits->setText(m_narrow ? tr("%1 waiting").arg(waiting) : feed::counted(waiting, tr("blocks 1 payment"), tr("blocks %1 payments")));
    // Where the buttons leave no room for the names they lead the line of the accounts.
    const int names = QFontMetrics(theme::font(TextRole::Parties)).horizontalAdvance(feed::partiesText(t));
    const bool below = m_narrow || m_reference->sizeHint().width() + names > roomBeside(*m_amount);
    m_parties->setVisible(!below);
    // The banks stand in the lanes and the accounts under Money: they go before a reference is cut.
    const QString lead = below ? feed::partiesText(t) + QStringLiteral("  ·  ") : QString();
    QStringList lines{lead + accountsLine(m_context.feed->view(), t, false), lead + tr("XID %1").arg(qs(t.xid.short_text()))};
    if (!below) lines.prepend(accountsLine(m_context.feed->view(), t, true));
    const QFontMetricsF metrics(theme::font(TextRole::Small));
    while (lines.size() > 1 && theme::tabularWidth(metrics, lines.first()) + 2 > m_accounts->width()) lines.removeFirst();
    m_accounts->setText(lines.first());
    const bool mine = t.claimed_by == m_context.session->actor(), free = t.claimed_by.empty();
    const bool handed = t.order && t.order->facts.kind == (free ? events::NoteKind::release : events::NoteKind::claim);
    m_claimed->setVisible(!free || handed);
    m_claimed->setText(mine ? tr("claimed by you") : free ? tr("released by %1").arg(handed ? qs(t.order->actor) : QString()) : tr("claimed by %1").arg(qs(t.claimed_by)));
    m_claimed->setToolTip(handed ? feed::reasonText(t.order->facts, t.order->reason) : QString());
    m_remark->show(t, m_timeline->payment()->model()->events);
    const bool answers = this->answers();
    const QString whyNot = whyNotAct();
    const bool can = whyNot.isEmpty();
    if (std::exchange(m_claimant, t.claimed_by) != t.claimed_by) leaveClaim();
    m_claim->setEnabled(can);
    m_claim->setText(free ? tr("Claim") : mine ? tr("Release") : tr("Take over"));
    m_claim->setToolTip(!can ? whyNot : mine ? tr("Show other users that you are no longer working on this payment") : tr("Show other users that you are working on this payment"));
    m_claim->setAccessibleName(free ? tr("Claim this payment") : mine ? tr("Release this payment") : tr("Take over this payment"));
    m_again->setEnabled(answers);
    m_again->setToolTip(answers ? tr("Read the current state of this payment again") : whyNot);
    fitReference();
}

void CasePane::fillWhatIfChoices(const view::Transaction& transaction) {
    const auto nodes = forceable(m_context.feed->view(), transaction);
    const int row = m_tables[Evidence]->currentIndex().row();
    const bool chosen_one = row > 0 && static_cast<std::size_t>(row) <= transaction.branches.size();
    auto node = chosen_one ? transaction.branches[static_cast<std::size_t>(row) - 1].node : nodes.front();
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) node = nodes.front();
    const std::vector<std::optional<Force>> choices{std::nullopt, Force{node, events::Outcome::abort}, Force{node, events::Outcome::commit}};
    const QString name = m_narrow ? qs(node.name()) : feed::nodeTitle(m_context.feed->view(), node);
    const QStringList labels{tr("Wait for %1").arg(qs(transaction.xid.coordinator.name())), tr("ROLLBACK at %1").arg(name), tr("COMMIT at %1").arg(name)};
    const auto asked = m_choice ? m_choices[static_cast<std::size_t>(m_choice->currentIndex())] : std::nullopt;  // of a branch that can still be forced?
    const int chosen = std::exchange(m_preview, std::nullopt).value_or(asked && std::find(nodes.begin(), nodes.end(), asked->branch) != nodes.end() ? m_choice->currentIndex() : 0);
    if (m_choice && choices == m_choices && labels[1] == m_choice->label(1)) {
        const QSignalBlocker quiet(m_choice);
        return m_choice->setCurrentIndex(chosen);
    }
    m_choices = choices;
    delete m_choice;
    m_choice = new widgets::SegmentedControl(labels, m_whatIfHead);
    m_choice->setObjectName(QStringLiteral("whatIfChoice"));
    m_choice->setAccessibleName(tr("Action to preview"));
    m_choice->setCurrentIndex(chosen);
    m_whatIfHead->addRight(m_choice);
    m_choice->show();
    connect(m_choice, &widgets::SegmentedControl::currentChanged, this, &CasePane::refresh);
}

void CasePane::showWhatIf(const view::Transaction& t) {
    const bool useful = t.open() && t.payment && !forceable(m_context.feed->view(), t).empty();
    m_whatIfPane->setVisible(useful);
    if (!useful) return;
    // With the decision known there is nothing left to weigh: only what delivering it will do.
    const bool decided = t.decision != events::Outcome::none && t.decision_durable;
    // Nor with the outcome proved, or a commit impossible: that ending is not offered.
    const auto verdict = advice::advise(m_context.feed->view(), t).verdict;
    const auto free = whatIf(m_context.feed->view(), t, std::nullopt);
    const bool aborts = decided ? t.decision == events::Outcome::abort : verdict == commit::Verdict::safe_to_roll_back || (free.known && !free.committable);
    const bool commits = decided ? t.decision == events::Outcome::commit : verdict == commit::Verdict::safe_to_commit;
    const bool known = decided || aborts || commits;
    if (!known) fillWhatIfChoices(t);
    if (m_choice) m_choice->setVisible(!known);
    const auto force = known ? std::nullopt : m_choices[static_cast<std::size_t>(m_choice->currentIndex())];
    const auto what = whatIf(m_context.feed->view(), t, force);
    const auto rows = withoutBanks(whatIfRows(what), m_narrow);
    m_whatIfModel->setRows(rows);
    const QString T = qs(t.xid.coordinator.name());
    m_whatIf->setColumnHidden(2, aborts);
    m_whatIf->setColumnHidden(3, commits);
    setWhatIfColumns();
    const bool mixed = std::any_of(what.lines.begin(), what.lines.end(), [&](const auto& line) { return line.currency != what.currency; });
    m_whatIfModel->setHeads({mixed ? tr("posted balance") : tr("posted balance, %1").arg(qs(what.currency.code())), !m_context.feed->actable() ? tr("then") : tr("now", "a balance"), known ? tr("after COMMIT") : tr("if %1 decided COMMIT").arg(T), known ? tr("after ROLLBACK") : tr("if %1 decided ABORT").arg(T)});
    m_whatIf->setFixedHeight(tableHeight(static_cast<int>(rows.size())) + 1);
    QString words;
    if (!what.known) words = tr("The preview is incomplete: some accounts of this payment are unknown.");
    else if (!decided && !free.committable) words = tr("The payment cannot commit: one of its accounts is in a different currency.");
    else if (known) words = tr("The outcome is known. These are the balances once every branch has applied it.");
    else if (what.agrees(events::Outcome::commit) && what.agrees(events::Outcome::abort)) words = force ? tr("The branches stay consistent in either case.") : tr("Waiting is safe: the branches stay consistent whatever %1 decided.").arg(T);
    else if (!force) words = tr("Waiting adds no risk. If %1 decided %2, the outcome already forced contradicts it.").arg(T, what.agrees(events::Outcome::commit) ? tr("ABORT") : tr("COMMIT"));
    else {
        const bool commitsWrong = !what.agrees(events::Outcome::commit);
        const auto decision = commitsWrong ? events::Outcome::commit : events::Outcome::abort;
        words = (commitsWrong ? tr("If %1 decided COMMIT, %2.") : tr("If %1 decided ABORT, %2.")).arg(T, consequenceText(m_context.feed->view(), t, *force, decision));
    }
    const QString toVote = known ? QString() : toVoteText(m_context.feed->view(), what);
    m_consequence->setText(toVote.isEmpty() ? words : toVote + u' ' + words);
}

void CasePane::setTableColumns() {
    m_tables[Evidence]->setColumnHidden(4, m_narrow);
    // What it means is read before the time at which it was read, which has a date on another day.
    m_tables[Evidence]->setStretchMinimum(m_narrow ? 120 : 172);
    m_tables[Evidence]->setGivingWay(m_narrow ? QList<int>{} : QList<int>{5});
    m_tables[Evidence]->setWidths(m_narrow ? widgets::Widths{{"record", -1}, {"means", 0}} : widgets::Widths());
    m_tables[Money]->setWidths(m_narrow ? widgets::Widths{{"leg", 60}, {"amount", 104}, {"booked", 124}, {"held", 108}} : widgets::Widths());
    setWhatIfColumns();
}

void CasePane::setWhatIfColumns() { m_whatIf->setWidths(m_narrow ? widgets::Widths{{"now", 80}, {"if_commit", 172}, {"if_abort", 172}} : widgets::Widths()); }

void CasePane::previewForce(const Force& force) {
    const auto transaction = m_context.feed->view().find(m_xid);
    if (!transaction) return;
    for (std::size_t i = 0; i < transaction->branches.size(); ++i)
        if (transaction->branches[i].node == force.branch) m_tables[Evidence]->setCurrentIndex(m_models[Evidence]->index(static_cast<int>(i) + 1, 0));
    for (std::size_t i = 0; i < m_choices.size(); ++i)
        if (m_choice && m_choices[i] == std::optional<Force>(force)) m_choice->setCurrentIndex(static_cast<int>(i));
}

// Below this a column would hide behind a scroll bar: the least telling one goes, the others move together.
void CasePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool narrow = event->size().width() < 676;
    if (narrow == m_narrow) return;
    m_narrow = narrow;
    setTableColumns();
    m_evidenceHead->setRemark(narrow || m_tab->currentIndex() != Evidence ? QString() : tr("from durable records"));
    refresh();
}

widgets::DataTable* CasePane::addTable(const char* object, const QString& name, const QList<widgets::Column>& columns,
                                       const QList<int>& amounts, int plate) {
    auto* model = new widgets::CellsModel(columns, this);
    auto* table = new widgets::DataTable(object, name, model, this);
    for (const int column : amounts) table->setItemDelegateForColumn(column, new widgets::AmountDelegate(table));
    if (plate >= 0) table->setItemDelegateForColumn(plate, new widgets::PlateDelegate(table));
    m_tables << table;
    m_models << model;
    return table;
}

QWidget* CasePane::makeEvidence() {
    m_stack = new QStackedWidget(m_case);
    constexpr auto right = Qt::AlignRight;
    m_stack->addWidget(addTable("evidenceTable", tr("Evidence per node"),
                                {{"node", {}, 36},
                                 {"title", tr("node"), 112},
                                 {"says", tr("state"), 152},
                                 {"record", tr("record on disk"), 172, Qt::AlignLeft, widgets::Tone::Text, false, true},
                                 {"means", tr("meaning"), -1},
                                 {"read", tr("as of"), 72, right}},
                                {}, 0));
    m_stack->addWidget(addTable("caseMoneyTable", tr("Legs of this payment"),
                                {{"account", tr("account"), -1},
                                 {"leg", tr("leg"), 72},
                                 {"amount", tr("this payment"), 128, right},
                                 {"booked", tr("posted"), 144, right},
                                 {"held", tr("on hold"), 128, right}},
                                {2, 3, 4}));
    m_stack->addWidget(addTable("caseEventsTable", tr("Events of this payment"),
                                {{"number", QStringLiteral("#"), 48, right},
                                 {"node", {}, 36},
                                 {"time", tr("time"), 108},
                                 {"event", tr("event"), -1},
                                 {"on_disk", tr("details"), 104}},
                                {}, 1));
    m_stack->addWidget(addTable("caseReferencesTable", tr("References of this payment"),
                                {{"reference", tr("reference"), 168}, {"value", tr("value"), -1}}));
    m_stack->addWidget(addTable("historyTable", tr("Operator actions on this payment"),
                                {{"time", tr("time"), 80},
                                 {"who", tr("user"), 96},
                                 {"node", {}, 36},
                                 {"order", tr("action", "an operator's"), 128},
                                 {"reason", tr("reason"), -1}},
                                {}, 2));
    new widgets::WrappingDelegate(m_tables[References], {1});
    new widgets::WrappingDelegate(m_tables[History], {3, 4});
    m_tables[History]->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);  // a row may be higher than the table
    for (const Tab sorted : {Money, References, History}) m_tables[sorted]->sortByHead();  // nodes and events have an order of their own
    auto* body = new QWidget(m_case);
    auto* lines = theme::tight<QVBoxLayout>(body);
    lines->addWidget(m_stack, 1);
    auto* whole = new widgets::RowText(m_tables[History], {3, 4}, body);  // what was ordered, and why
    whole->setObjectName(QStringLiteral("historyWhole"));
    connect(m_tables[History], &widgets::DataTable::rowActivated, whole, &widgets::RowText::read);
    lines->addWidget(whole);
    auto* pane = new widgets::Pane(tr("Evidence"), body, m_case);
    pane->head()->setRemark(tr("from durable records"));
    const QStringList titles{tr("Evidence"), tr("Money"), tr("Events"), tr("References"), tr("History")};
    m_tab = new widgets::SegmentedControl(titles, pane);
    m_tab->setObjectName(QStringLiteral("caseTab"));
    m_tab->setAccessibleName(tr("Payment details"));
    pane->head()->addRight(m_tab);
    connect(m_tab, &widgets::SegmentedControl::currentChanged, this, [this, pane, titles](int tab) {
        m_stack->setCurrentIndex(tab);
        pane->head()->setTitle(titles.value(tab));
        pane->head()->setRemark(tab == Evidence && !m_narrow ? tr("from durable records") : QString());
        refresh();
    });
    auto* again = widgets::secondaryButton(tr("Refresh"), pane, true);
    again->setObjectName(QStringLiteral("readAgain"));
    m_again = again;
    pane->head()->addRight(again);
    connect(again, &QPushButton::clicked, this, &CasePane::readAgain);
    m_evidenceHead = pane->head();
    // The branch that is chosen here is the one the preview below speaks of.
    connect(m_tables[Evidence], &widgets::DataTable::rowChosen, this, [this] { refresh(); });
    return pane;
}

bool CasePane::answers() const {
    return m_context.feed->isLive() && m_context.executor->hasClient() && m_context.feed->connection().isEmpty();
}

QString CasePane::whyNotAct() const { return feed::whyNoOrder(m_context, &view::Person::resolve); }

// Each button is also a named command that acts on the selected payment, so that the user can type it.
void CasePane::addCommands() {
    enum Claimant { Nobody, Me, Other };
    const auto whyNot = [this](Claimant wanted) {
        const auto t = m_context.feed->newest().find(m_context.selection->xid());
        if (!t) return tr("no payment is selected");
        if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
        if (const QString off = whyNotAct(); !off.isEmpty()) return off;
        const Claimant now = t->claimed_by.empty() ? Nobody : t->claimed_by == m_context.session->actor() ? Me : Other;
        if (now == wanted) return QString();
        return now == Nobody ? tr("it is unclaimed")
               : now == Me   ? tr("you have claimed it")
                             : tr("%1 has claimed it").arg(qs(t->claimed_by));
    };
    const auto add = [&](const char* id, const QString& text, Claimant wanted) {
        const auto run = [this] {
            m_context.navigator->open(QStringLiteral("desk"));
            refresh();
            handOver();
        };
        m_context.commands->add(this,
                                {QLatin1String(id), text, {}, QStringLiteral("Ctrl+Shift+K"), theme::Glyph::None, run, [whyNot, wanted] {
                                     return whyNot(wanted);
                                 }});
    };
    add("payment.claim", tr("Claim this payment"), Nobody);
    add("payment.release", tr("Release this payment"), Me);
    add("payment.take", tr("Take over this payment"), Other);
    const auto note = [this] {
        m_context.navigator->open(QStringLiteral("desk"));
        refresh();
        writeNote();
    };
    m_context.commands->add(this, {QStringLiteral("payment.note"),
                                   tr("Add a note to this payment"),
                                   tr("shown in its history"),
                                   {},
                                   theme::Glyph::None,
                                   note,
                                   [this] {
                                       if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
                                       return feed::selectedRow(m_context) ? feed::insideSentence(whyNotAct()) : tr("no payment is selected");
                                   }});
}

QWidget* CasePane::page() const { return m_stack->currentWidget(); }
QWidget* CasePane::tabs() const { return m_tab; }

void CasePane::openHistory() {
    m_tab->setCurrentIndex(m_tab->count() - 1);
    page()->setFocus(Qt::ShortcutFocusReason);
}

// The button says something else from now on: who types on must not press that, nor who comes back to it from a dialog.
void CasePane::leaveClaim() {
    if (m_claim->window()->focusWidget() == m_claim) page()->setFocus(Qt::OtherFocusReason);
}

// What nobody has is claimed at once; of all else the other one gets a remark.
void CasePane::handOver() {
    const auto owner = [this](const base::Xid& xid) {
        const auto t = m_context.feed->newest().find(xid);
        return t ? t->claimed_by : std::string();
    };
    const std::string from = m_claimant;  // as the button said: "Release" never claims
    const bool mine = from == m_context.session->actor();
    const QString done = mine ? tr("Payment released.") : tr("Payment claimed.");
    if (from.empty()) leaveClaim();
    if (from.empty()) return send(remarkOn(m_xid, client::Action::claim, {}, {}, 0), done);
    auto* dialog = new HandOverDialog(m_context, m_xid, from, this);
    connect(dialog, &HandOverDialog::decided, this, [this, owner, from, mine, done, xid = m_xid](const QString& words, qint64 reminderNs) {
        const std::string now = owner(xid);
        const auto action = mine ? events::OrderKind::release_claim : client::Action::claim;
        if (now == from) return send(remarkOn(xid, action, words, {}, reminderNs), done);
        m_context.navigator->say(named(xid, now.empty() ? tr("Not recorded. The payment was released in the meantime.")
                                                        : tr("Not recorded. %1 claimed the payment in the meantime.").arg(qs(now))),
                                 true);
    });
    dialog->open();
}

void CasePane::writeNote() {
    auto* dialog = new NoteDialog(m_context, m_xid, this);
    // What could not be recorded stands there again, as it was typed. Without an answer it may be recorded all the same: the same words are
    // sent again as they were, with their key and their time, and are written once. What was refused is refused for good by its key.
    auto unanswered = std::make_shared<std::map<QStringList, client::OrderRequest>>();
    connect(dialog, &NoteDialog::written, this,
            [this, dialog, unanswered, xid = m_xid](const QString& words, bool informed, const QString& ticket, const QString& due, qint64 reminderNs) {
                const QStringList typed{words, QString::number(int{informed}), ticket, due};
                const auto [sent, first] = unanswered->try_emplace(typed);
                if (first) sent->second = remarkOn(xid, client::Action::note, informed ? QString() : words, ticket, reminderNs);
                if (informed) sent->second.informed = {base::verbatim(words.toStdString())};
                const auto then = [dialog = QPointer<NoteDialog>(dialog), unanswered,
                                   typed](const base::Result<client::OrderReply>& reply) {
                    const auto is = [&](base::ErrorCode code) { return !reply.ok() && reply.error().code == code; };
                    if (!is(base::ErrorCode::deadline_exceeded) && !is(base::ErrorCode::unavailable)) unanswered->erase(typed);
                    if (dialog && reply.ok()) dialog->deleteLater();
                    if (dialog && !reply.ok()) dialog->open();
                };
                send(sent->second, tr("Note added to History."), then);
            });
    dialog->open();
}

client::OrderRequest CasePane::remarkOn(const base::Xid& xid, client::Action action, const QString& words, const QString& ticket,
                                        qint64 reminderNs) const {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.look_again_ns = reminderNs;
    m_context.session->sign(request, words.toStdString(), ticket.toStdString());
    return request;
}

void CasePane::send(const client::OrderRequest& remark, const QString& done,
                    const std::function<void(const base::Result<client::OrderReply>&)>& then) {
    m_context.executor->run(
        this, done, [remark](client::OperatorClient& c) { return c.order(remark); },
        [this, xid = remark.xid, done, then](const base::Result<client::OrderReply>& reply) {
            m_context.navigator->say(named(xid, reply.ok() ? done : tr("Not recorded. %1").arg(feed::errorText(reply.error()))),
                                     !reply.ok());
            if (then) then(reply);
        });
}

}  // namespace indoubt::console::desk
