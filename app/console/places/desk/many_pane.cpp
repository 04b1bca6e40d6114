// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/many_pane.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "events/order.h"
#include "feed/actions/may_order.h"
#include "feed/queries/vote_time.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "feed/text/wording.h"
#include "places/desk/advice_words.h"
#include "places/desk/bulk_dialog.h"
#include "places/desk/due_field.h"
#include "places/desk/rollback_choice.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::desk {

using theme::TextRole;
using widgets::Ink;

namespace {

// the width of the advice for one payment; in a narrower pane the advice goes below the rest
constexpr int advice_beside = 280, beside_from = 740;
constexpr int look_again_ms = 100;
constexpr std::int64_t delivered_late_ns = 2'000'000'000;  // by then an action has taken effect, or is waiting for something else

int heightFor(qsizetype rows) { return theme::grid::tableHead + static_cast<int>(rows) * theme::grid::row + 1; }

QString wordsOn(const QPushButton* button) { return button->property("words").toString(); }

// Without the button's count: the progress and the result that follow it have their own.
QString bulkActionName(const ManyAction& action) {
    const batch::Group& group = action.groups.front();
    if (group.verdict == commit::Verdict::safe_to_commit) return ManyPane::tr("Commit");
    if (group.verdict == commit::Verdict::safe_to_roll_back) return ManyPane::tr("Roll back");
    if (action.aborts()) return ManyPane::tr("Abort at the coordinator");
    if (group.order && group.order->order == client::Action::refuse)
        return ManyPane::tr("Ask %1 to vote NO").arg(feed::qs(group.order->branch.name()));
    return ManyPane::tr("Retry");
}

QString someText(std::size_t ordered, std::size_t left) {
    return ManyPane::tr("%1 can be resolved safely, without forcing.").arg(feed::countText(ordered)) + u' ' +
           feed::counted(left, ManyPane::tr("1 is skipped; see the table for the reason."),
                         ManyPane::tr("%1 are skipped; see the table for the reasons."));
}

}  // namespace

ManyPane::ManyPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context), m_orders(context) {
    setObjectName(QStringLiteral("manyPane"));
    m_halves = theme::tight<QHBoxLayout>(this);
    m_halves->addWidget(makeCase(), 1);
    m_halves->addWidget(new widgets::Rule(Qt::Vertical, false, this));
    m_halves->addWidget(makeAdvice());
    connect(&m_orders, &feed::ManyOrders::progressed, this, &ManyPane::showRun);
    connect(&m_orders, &feed::ManyOrders::finished, this, &ManyPane::awaitNotification);
    m_reminderField.setSingleShot(true);
    m_reminderField.setInterval(look_again_ms);
    connect(&m_reminderField, &QTimer::timeout, this, &ManyPane::refresh);
    addCommands();
    showRun();
}

QWidget* ManyPane::makeCase() {
    auto* surface = new widgets::Surface(this);
    auto* lines = theme::tight<QVBoxLayout>(surface);
    auto* head = theme::padded<QHBoxLayout>(nullptr, {14, 8, 14, 8}, 12);
    m_title = new widgets::TextLabel({}, TextRole::Title, Ink::Text, surface);
    m_title->setObjectName(QStringLiteral("manyTitle"));
    m_money = widgets::wrappedLabel("manyMoney", TextRole::Title, Ink::Text, surface);
    m_claim = widgets::namedButton("manyClaim", tr("Claim"), surface, true);
    m_claim->setAccessibleName(tr("Claim the selected payments"));
    m_note = widgets::namedButton("manyNote", tr("Add note..."), surface, true);
    m_note->setAccessibleName(tr("Add a note to the selected payments"));
    head->addWidget(m_title);
    head->addWidget(m_money, 1);
    m_release = widgets::namedButton("manyRelease", tr("Release..."), surface, true);
    m_release->setAccessibleName(tr("Release your claims on the selected payments"));
    m_release->hide();
    head->addWidget(m_release);  // shown and hidden here without moving another button or appearing under the pointer
    head->addWidget(m_claim);
    head->addWidget(m_note);
    lines->addLayout(head);
    connect(m_claim, &QPushButton::clicked, this, [this] { remark(client::Action::claim); });
    connect(m_release, &QPushButton::clicked, this, [this] { remark(events::OrderKind::release_claim); });
    connect(m_note, &QPushButton::clicked, this, [this] { remark(client::Action::note); });

    constexpr auto right = Qt::AlignRight;
    m_verdicts = new widgets::CellsModel({{"verdict", tr("verdict"), 112, Qt::AlignLeft, widgets::Tone::Text, false, true},
                                          {"payments", tr("payments"), 72, right},
                                          {"amount", tr("amount"), 140, right},
                                          {"why", tr("reason"), -1}},
                                         this);
    m_verdictTable = new widgets::DataTable("manyVerdicts", tr("Payments by verdict"), m_verdicts, surface);
    m_verdictTable->setFixedHeight(heightFor(1));  // until the rows are known, so that the layout does not jump
    connect(m_verdictTable, &QTableView::clicked, this, [this](const QModelIndex& index) { goToGroup(index.row(), false); });
    connect(m_verdictTable, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) { goToGroup(index.row(), true); });
    auto* evidence = new widgets::Pane(tr("Evidence"), m_verdictTable, surface);
    evidence->head()->setRemark(tr("by verdict"));
    lines->addWidget(evidence);
    m_results = new widgets::CellsModel({{"reference", tr("reference"), 136},
                                         {"amount", tr("amount"), 128, right},
                                         {"result", tr("verdict"), 112, Qt::AlignLeft, widgets::Tone::Text, false, true},
                                         {"text", tr("reason"), -1}},
                                        this);
    m_verdictTable->setItemDelegateForColumn(2, new widgets::AmountDelegate(m_verdictTable));
    m_resultTable = new widgets::DataTable("manyResults", tr("Selected payments and their results"), m_results, surface);
    m_resultTable->setItemDelegateForColumn(1, new widgets::AmountDelegate(m_resultTable));
    m_resultTable->sortByHead();
    connect(m_resultTable, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const int place = m_results->given(index.row()); place >= 0 && static_cast<std::size_t>(place) < m_order.size())
            m_context.navigator->openPayment(QStringLiteral("desk"), m_order[static_cast<std::size_t>(place)]);
    });
    m_resultTable->setSelectionMode(QAbstractItemView::ExtendedSelection);
    new widgets::WrappingDelegate(m_resultTable, {3});
    m_resultPane = new widgets::Pane(tr("Payments"), m_resultTable, surface);
    m_resultPane->head()->setRemark(tr("press Enter or double-click to open"));
    lines->addWidget(m_resultPane, 1000);
    lines->addStretch(1);  // takes all the room while the payments are evaluated
    m_resultPane->hide();
    return surface;
}

QWidget* ManyPane::makeAdvice() {
    auto* surface = new widgets::Surface(this);
    auto* outer = theme::tight<QVBoxLayout>(surface);
    outer->addWidget(new widgets::PaneHead(tr("Next step"), surface));
    auto* lines = theme::padded<QVBoxLayout>(nullptr, {14, 16, 14, 16}, 10);
    const auto label = [&](const char* name, Ink ink) {
        auto* made = widgets::wrappedLabel(name, ink == Ink::Muted ? TextRole::Small : TextRole::Body, ink, surface);
        lines->addWidget(made);
        return made;
    };
    m_words = label("manyAdvice", Ink::Text);
    m_back = new QWidget(surface);
    theme::tight<QVBoxLayout>(m_back)->setSpacing(8);
    m_back->hide();
    lines->addWidget(m_back);
    m_actions = theme::tight<QVBoxLayout>(nullptr, 8);
    lines->addLayout(m_actions);
    m_off = label("manyOff", Ink::Muted);
    m_progress = new QProgressBar(surface);
    m_progress->setObjectName(QStringLiteral("manyProgress"));
    m_progress->setAccessibleName(tr("Bulk action progress"));
    m_progress->setTextVisible(false);
    lines->addWidget(m_progress);
    m_stop = widgets::namedButton("manyStop", tr("Stop"), surface);
    m_stop->setToolTip(tr("Finish the actions in progress and start no more"));
    connect(m_stop, &QPushButton::clicked, this, [this] {
        m_orders.cancel();
        m_stop->setEnabled(false);
    });
    m_result = label("manyResult", Ink::Text);
    lines->addWidget(m_stop);
    m_more = widgets::namedButton("manyMore", {}, surface);
    connect(m_more, &QPushButton::clicked, this, &ManyPane::moreWanted);
    lines->addWidget(m_more);  // last, so that showing or hiding it moves no other button
    lines->addStretch();
    outer->addLayout(lines, 1);
    m_force = new BulkForceBox(surface);
    connect(m_force, &BulkForceBox::chosen, this, &ManyPane::previewResolution);
    outer->addWidget(m_force);
    surface->setFixedWidth(advice_beside);
    return surface;
}

void ManyPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool beside = event->size().width() >= beside_from;
    const auto wanted = beside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom;
    if (m_halves->direction() == wanted) return;
    m_halves->setDirection(wanted);
    m_force->setWide(!beside);
    m_halves->itemAt(1)->widget()->setVisible(beside);
    auto* advice = m_halves->itemAt(2)->widget();
    advice->setMinimumWidth(beside ? advice_beside : 0);
    advice->setMaximumWidth(beside ? advice_beside : QWIDGETSIZE_MAX);
}

QString ManyPane::whyOff() const {
    if (m_context.feed->isPast()) return tr("Past states are read-only.");
    return m_context.feed->actable() && m_context.executor->hasClient() ? m_context.session->whyNot(&view::Person::resolve)
                                                                        : tr("Read-only: the cluster is not responding.");
}

void ManyPane::setPayments(std::vector<base::Xid> payments, const QString& search) {
    if (payments == *m_payments) return refresh();
    m_payments = std::make_shared<const std::vector<base::Xid>>(std::move(payments));
    m_came.reset();
    m_order.clear();
    m_facts.reset();
    m_applicable = {};
    m_search = search;
    std::exchange(m_reading, {}).request_stop();
    m_title->setText(feed::counted(m_payments->size(), tr("1 payment"), tr("%1 payments")));
    // Clear the texts and buttons of the previous selection.
    m_money->setText({});
    m_words->setText({});
    m_verdicts->setRows({});
    m_release->hide();
    m_resultPane->hide();
    m_result->hide();
    showActions({});
    showRun();
    refresh();
}

void ManyPane::refresh() {
    if (m_looking || m_payments->empty() || (m_orders.running() && m_orderedFor == m_payments)) return;
    if (m_context.feed->partly()) {  // an incomplete history proves nothing
        m_words->setText(m_context.feed->notKnown());
        m_verdicts->setRows({});
        m_applicable = {};
        showActions({});
        if (m_not_delivered) m_reminderField.start();
        return showRun();
    }
    m_looking = true;
    const batch::Wanted wanted{std::nullopt, m_context.session->actor()};
    const auto search = m_search.isEmpty() ? std::nullopt : std::optional(feed::PaymentSource(m_context, m_search));
    const auto look = [view = m_context.feed->view(), payments = m_payments, came = m_came, order = m_order, wanted, search,
                       facts = m_facts, stop = m_reading.get_token(),
                       ordered = m_not_delivered](client::OperatorClient* client) -> base::Result<Looked> {
        auto read = client ? feed::awaitedAmong(*client, view, *payments) : base::Result<feed::Awaited>(feed::Awaited());
        const auto evicted = std::make_shared<const feed::Awaited>(read ? std::move(read.value()) : feed::Awaited());
        Looked looked{feed::summaryOf(view, *payments, wanted, *evicted)};
        looked.evicted = evicted;
        looked.applicable = BulkForceBox::applicableTo(view, *payments);
        looked.facts = facts || !client
                           ? facts
                           : std::make_shared<const SelectionFacts>(readSelectionFacts(*client, view, *evicted, *payments, search, stop));
        const SelectionFacts none;
        if (!read) looked.problem = feed::errorText(read.error());
        for (const auto& xid : *payments) {
            const auto payment = feed::findPayment(view, *evicted, xid);
            if (!payment) continue;
            looked.claimed = looked.claimed || (payment->claimed_by == wanted.actor &&
                                                batch::judge(view, *payment, {events::OrderKind::release_claim, wanted.actor}).order);
            looked.awaited = looked.awaited || (payment->claimed_by.empty() && view::waits_for_a_person(*payment));
        }
        looked.order = order;
        looked.rows = paymentRows(looked.summary, *payments, came.get(), looked.order, looked.facts ? *looked.facts : none);
        for (const auto& group : looked.summary.groups())
            looked.unreported = looked.unreported || (ordered && group.order && std::ranges::any_of(group.payments, [&](const auto& one) {
                                                          return ordered->contains(one.xid);
                                                      }));
        return looked;
    };
    const auto done = [this, payments = m_payments, came = m_came, ordered = m_not_delivered](const base::Result<Looked>& looked) {
        m_looking = false;
        if (looked && payments == m_payments) m_facts = looked->facts;
        if (!looked || payments != m_payments || came != m_came || ordered != m_not_delivered) return refresh();
        if (m_orders.running() && m_orderedFor == m_payments) return;  // it was requested before the action started
        if (looked->unreported && mayBeDelivered()) return m_reminderField.start();
        if (std::exchange(m_not_delivered, nullptr)) showResults();
        m_evicted = looked->evicted;
        showSummary(*looked);
    };
    if (m_context.feed->actable() && m_context.executor->hasClient())
        m_context.executor->run(
            this, {}, [look](client::OperatorClient& client) { return look(&client); }, done);
    else
        m_context.executor->background(
            this, {}, [look] { return look(nullptr); }, done);
}

void ManyPane::offerMore(std::size_t payments) {
    m_moreWait = payments;
    const bool offered = payments > 0 && !busy();
    if (offered) m_more->setText(feed::counted(payments, tr("Add 1 new payment"), tr("Add %1 new payments")));
    if (!offered) widgets::restFocus(m_more);
    m_more->setVisible(offered);
}

ManyPane::Came ManyPane::came() const {
    const bool reported = m_orderedFor == m_payments && !busy() && m_orders.all() > 0;
    if (reported) return {m_came, std::make_shared<const feed::ManyOrders::Results>(m_orders.results()), skipped()};
    return m_result->isVisibleTo(this) ? Came{m_came, m_before.ordered, m_before.leftOut} : Came{m_came, nullptr, {}};
}

void ManyPane::goOnWith(const Came& came) {
    m_came = came.results;
    m_order.clear();
    m_before = came;
    if (came.ordered) m_result->setText(resultText(*came.ordered, came.leftOut));
    m_result->setVisible(came.ordered != nullptr);
    refresh();
}

// Without a connection, no event can arrive.
bool ManyPane::mayBeDelivered() const { return !m_context.feed->outOfTouch() && m_context.feed->liveHlc() < m_deliveredBy; }

void ManyPane::showSummary(const Looked& looked) {
    const batch::Summary& summary = looked.summary;
    const std::size_t older = m_payments->size() - summary.payments();
    // a line may break between two sums, but not inside one
    static const QRegularExpression beforeCurrency(QStringLiteral("(?<=\\d) (?=[A-Z]{3})"));
    const SelectionFacts none;
    const SelectionFacts& facts = looked.facts ? *looked.facts : none;
    const QString money =
        feed::amountsText(older > 0 && facts.money ? *facts.money : summary.money()).replace(beforeCurrency, QString(QChar::Nbsp));
    m_money->setText(older == 0 || facts.money || money.isEmpty()
                         ? money
                         : tr("%1, excluding %2 older", "amounts, payments").arg(money, feed::countText(older)));
    m_release->setVisible(looked.claimed);
    m_applicable = looked.applicable;
    constexpr int margins = 20;
    const auto rows = readWhole(verdictRows(summary, older, facts), m_verdictTable->columnWidth(3) - margins);
    m_verdicts->setRows(rows);
    m_verdictTable->setFixedHeight(heightFor(rows.size()));
    m_order = looked.order;
    m_results->setHead(2, m_came ? tr("result") : tr("verdict"));
    m_results->setRows(looked.rows);
    m_resultPane->head()->setTitle(m_came ? tr("Results") : tr("Payments"));
    const auto listed = static_cast<std::size_t>(looked.rows.size());
    m_resultPane->head()->setRight(
        listed < m_payments->size() ? tr("%1 of %2 listed").arg(feed::countText(listed), feed::countText(m_payments->size())) : QString());
    m_resultPane->setVisible(!looked.rows.isEmpty());
    const auto actions = actionsOf(summary);
    const std::size_t left = m_payments->size() - summary.ordered();
    const QStringList away = toStartFirst(summary);
    const bool over = actions.isEmpty() && summary.rest_is_over();
    Ordered waiting;
    for (const auto& cause : over ? m_context.feed->causes() : std::vector<view::Cause>())
        waiting.insert(cause.payments.begin(), cause.payments.end());
    for (const auto& xid : *m_payments) waiting.erase(xid);
    const bool others = !waiting.empty();
    m_words->setText(
        over && !looked.problem.isEmpty() ? looked.problem
        : over && looked.claimed          ? tr("All have finished. Release them once the customers are informed.")
        : over && looked.awaited ? tr("All have finished, but some have a reminder. Claim them, or add a note when they are dealt with.")
        : over && (others || m_moreWait > 0)  ? tr("All have finished. Other payments are still waiting.")
        : over                                ? tr("All have finished. No action is needed.")
        : actions.isEmpty() && away.isEmpty() ? withoutSafeAction(summary, older)
        : actions.isEmpty()                   ? tr("Payments are waiting for a node. Next step: bring %1 back up.").arg(feed::listed(away))
        : left == 0 ? nextStepText(actions) + tr("All can be resolved safely, without forcing.") + byItselfText(actions, *m_context.session)
                    : nextStepText(actions) + someText(summary.ordered(), left) + byItselfText(actions, *m_context.session));
    showActions(actions, away);
    giveWordsRoom();
    showRun();
    if (!m_asking) return;
    const bool stays = std::ranges::any_of(actions, [this](const auto& one) { return one.words == m_askingWords; });
    m_asking->setBlockedWhy(stays                                              ? QString()
                            : summary.ordered() == 0 && summary.rest_is_over() ? tr("All have finished in the meantime.")
                                                                               : tr("This action no longer applies to any of them."));
}

QString ManyPane::withoutSafeAction(const batch::Summary& summary, std::size_t older) const {
    if (BulkForceBox::offersClosing(m_applicable)) return tr("The forced payments have finished. Close their cases as paid or unpaid.");
    const bool forced = std::ranges::any_of(*m_payments, [&view = m_context.feed->view()](const base::Xid& xid) {
        const auto payment = view.find(xid);
        return payment && payment->open() && payment->forced_open();
    });
    if (forced)
        return tr("The forced payments can be closed once every bank has the decision. Until then, the customers must not pay again.");
    return nothingLeftText(summary, m_came.get(), older);
}

// Reserve room for the longest text, so that the buttons below do not move.
void ManyPane::giveWordsRoom() {
    if (m_back->contentsMargins().top() > 0) return;  // see showActions()
    const QString most = someText(m_payments->size(), m_payments->size()) + byItselfText(m_offered, *m_context.session);
    const QRect line(0, 0, std::max(1, m_words->width()), QWIDGETSIZE_MAX);
    m_words->setMinimumHeight(
        m_offered.isEmpty() && m_back->isHidden() ? 0 : m_words->fontMetrics().boundingRect(line, Qt::TextWordWrap, most).height());
}

// Goes from a row of the evidence to the payments that it counts. With `open`, a single payment is opened at once.
void ManyPane::goToGroup(int row, bool open) {
    while (row > 0 && m_verdicts->row(row).key.isEmpty()) --row;  // further currencies have their own rows
    if (row < 0 || row >= m_verdicts->rowCount()) return;
    const widgets::CellRow& group = m_verdicts->row(row);
    const int first = m_results->rowWith(group.key);
    if (first < 0) return;
    const QModelIndex index = m_results->index(first, 0);
    m_resultTable->setCurrentIndex(index);
    m_resultTable->scrollTo(index, QAbstractItemView::PositionAtTop);
    if (!open) return;
    if (group.cells[1].text == feed::countText(1)) return emit m_resultTable->rowActivated(index);
    m_resultTable->setFocus(Qt::OtherFocusReason);
}

// A button with no payments left is removed. While the pointer is on the buttons, the others keep their positions, so that none moves under
// it.
void ManyPane::showActions(const QList<ManyAction>& actions, const QStringList& away) {
    m_offered = actions;
    // After a bulk action, its buttons leave a gap, so that a second click cannot restart a node.
    if (!actions.isEmpty() || m_orderedFor != m_payments) {
        if (m_back->isHidden() || !widgets::isAimedAt(m_back)) m_back->setContentsMargins(0, 0, 0, 0);
    } else if (!m_buttons.isEmpty() && m_back->isHidden()) {
        m_back->setContentsMargins(0, m_actions->geometry().height() + m_actions->spacing(), 0, 0);
        m_words->setMinimumHeight(m_words->height());
    }
    offerBack(actions.isEmpty() || widgets::isAimedAt(m_back) ? away : QStringList());
    if (actions.isEmpty()) {
        for (auto* button : std::as_const(m_buttons)) {
            widgets::restFocus(button);
            button->hide();
            button->deleteLater();
        }
        m_buttons.clear();
        return;
    }
    goOnInPlace(actions);
    for (const ManyAction& action : actions) {
        if (std::ranges::any_of(m_buttons, [&](const auto* button) { return wordsOn(button) == action.words; })) continue;
        auto* button = m_buttons.isEmpty() ? widgets::primaryButton({}, this) : widgets::secondaryButton({}, this);
        button->setObjectName(QStringLiteral("manyAct.%1").arg(m_buttons.size()));
        button->setProperty("words", action.words);
        connect(button, &QPushButton::clicked, this, [this, button] { act(wordsOn(button)); });
        m_actions->addWidget(button);
        m_buttons << button;
    }
    const bool aimed = widgets::isAimedAt(m_buttons.first()->parentWidget());
    for (auto* button : std::as_const(m_buttons)) {
        const auto action = std::ranges::find_if(actions, [&](const auto& one) { return one.words == wordsOn(button); });
        const bool offered = action != actions.end();
        if (offered) button->setText(action->button());
        if (!offered) widgets::restFocus(button);
        QSizePolicy policy = button->sizePolicy();
        policy.setRetainSizeWhenHidden(aimed);
        button->setSizePolicy(policy);
        button->setVisible(offered);
    }
}

// The second step for the payments of a completed first step. Null if there is none and the offered actions are for other payments.
const ManyAction* ManyPane::secondStep(const QList<ManyAction>& actions) const {
    if (!m_firstOfTwo || !m_came) return nullptr;
    Ordered ordered;
    for (const auto& [payment, outcome] : *m_came) ordered.insert(payment.xid);
    const auto isFor = [&](const batch::Group& group) {
        return std::ranges::any_of(group.payments, [&](const auto& one) { return ordered.contains(one.xid); });
    };
    const auto step = std::ranges::find_if(actions, [&](const ManyAction& one) { return std::ranges::any_of(one.groups, isFor); });
    return step == actions.end() ? nullptr : &*step;
}

// After the first of two steps, the main button becomes the second step, instead of a new button appearing below it.
void ManyPane::goOnInPlace(const QList<ManyAction>& actions) {
    const ManyAction* second = secondStep(actions);
    if (!second || m_secondInPlace || m_buttons.isEmpty()) return;
    auto* main = m_buttons.first();
    const auto offersIt = [&](const ManyAction& one) { return one.words == wordsOn(main); };
    if (std::ranges::any_of(actions, offersIt)) return;
    const QString next = second->words;
    for (auto* other : m_buttons.mid(1)) {
        if (wordsOn(other) != next) continue;
        widgets::restFocus(other);
        other->hide();
        other->deleteLater();
        m_buttons.removeOne(other);
    }
    main->setProperty("words", next);
    m_secondInPlace = true;
    for (qsizetype i = 0; i < m_buttons.size(); ++i) m_buttons[i]->setObjectName(QStringLiteral("manyAct.%1").arg(i));
}

// "118 of 118 done" would suggest that the payments have finished, although only the requests were sent.
QString ManyPane::nextStepText(const QList<ManyAction>& actions) const {
    const ManyAction* second = secondStep(actions);
    if (!second || second->groups.front().order->order == client::Action::refuse) return {};
    return tr("Step 1 of 2 is complete.") + u' ';
}

// No focus proxy is used, because Tab would follow it and skip everything before the first step.
QWidget* ManyPane::nextStep() const {
    const auto step = std::ranges::find_if(m_buttons, [](const auto* button) { return button->isEnabled(); });
    return step == m_buttons.end() ? firstBack() : *step;
}

QList<QWidget*> ManyPane::regions() const {
    QList<QWidget*> regions{m_verdictTable, m_resultTable};
    if (auto* step = nextStep()) regions.prepend(step);
    if (auto* force = m_force->firstEnabled()) regions.append(force);
    return regions;
}

void ManyPane::showRun() {
    const bool busy = this->busy();
    const QString off = whyOff();
    m_off->setText(off);
    m_off->setVisible(!off.isEmpty());
    for (auto* button : std::as_const(m_buttons)) {
        const bool offered = std::ranges::any_of(m_offered, [&](const auto& one) { return one.words == wordsOn(button); });
        if (!offered || busy || !off.isEmpty()) widgets::restFocus(button);
        button->setEnabled(offered && !busy && off.isEmpty());
    }
    for (auto* button : {m_claim, m_release, m_note}) {
        if (busy || !off.isEmpty()) widgets::restFocus(button);
        button->setEnabled(!busy && off.isEmpty());
    }
    m_force->offer(m_applicable, off.isEmpty() && busy ? tr("A bulk action is in progress.") : off);
    if (!busy) widgets::restFocus(m_stop);
    m_progress->setVisible(busy);
    m_stop->setVisible(busy);
    offerMore(m_moreWait);
    if (!busy) return;
    m_progress->setRange(0, static_cast<int>(m_orders.all()));
    m_progress->setValue(static_cast<int>(m_orders.over()));
    m_result->setText(named(tr("%1 of %2 ...").arg(feed::countText(m_orders.over()), feed::countText(m_orders.all()))));
    m_result->show();
}

// Prefixes the action's name, because other buttons or other payments may be shown by now.
QString ManyPane::named(const QString& text) const { return tr("%1: %2").arg(m_ordered, text); }

// The actions have completed but the view lags behind, and would briefly offer them again.
void ManyPane::awaitNotification() {
    auto ordered = std::make_shared<Ordered>();
    feed::ManyOrders::Results came = m_orders.results();
    for (const auto& [payment, outcome] : came)
        if (!m_remarked && outcome.end != batch::End::not_tried && outcome.end != batch::End::refused &&
            outcome.end != batch::End::skipped && outcome.end != batch::End::requested)
            ordered->insert(payment.xid);
    m_not_delivered = std::move(ordered);
    m_deliveredBy = m_context.feed->liveHlc() + m_context.feed->lagNs() + delivered_late_ns;
    if (m_orderedFor == m_payments) {
        // a remark does not change a payment's state
        if (m_remarked) std::erase_if(came, [](const auto& one) { return one.outcome.end == batch::End::done; });
        m_came = came.empty() ? nullptr : std::make_shared<const feed::ManyOrders::Results>(std::move(came));
        m_order.clear();
    }
    widgets::restFocus(m_stop);
    m_stop->setEnabled(false);
    showRun();
    refresh();
}

feed::ManyOrders::LeftOut ManyPane::skipped() const {
    feed::ManyOrders::LeftOut all = m_orders.leftOut();
    for (const auto& [reason, count] : m_unaffected.reasons) all.add(reason, count);
    return all;
}

void ManyPane::showResults() {
    const QString text = named(resultText(m_orders.results(), skipped()));
    const bool here = m_orderedFor == m_payments;
    m_result->setText(text);
    m_result->setVisible(here);
    // The operator has moved elsewhere, and finds the results on returning.
    if (!here || !isVisible()) m_context.navigator->say(text);
}

// Each bulk action applies to the payments that were shown when its button was pressed.

void ManyPane::act(const QString& words) {
    const auto offered = std::ranges::find_if(m_offered, [&](const auto& one) { return one.words == words; });
    if (offered == m_offered.end()) return;
    emit ordering();
    if (offered->asks()) return askForAbort(m_payments, words);
    orderAnew(m_payments, words,
              offered->groups.front().order->order == client::Action::retry ? feed::reason::asked_at_desk : feed::reason::passed_on);
}

// While the pointer is on these buttons, one that is no longer needed keeps its position.
void ManyPane::offerBack(const QStringList& nodes) {
    const QStringList offered = m_context.session->faultsAllowed() ? nodes : QStringList();
    const bool aimed = m_back->isVisible() && widgets::isAimedAt(m_back);
    for (auto* button : m_back->findChildren<QPushButton*>()) {
        if (offered.contains(button->property("node").toString())) continue;
        widgets::restFocus(button);
        button->setEnabled(false);
        if (aimed) continue;
        button->setObjectName({});
        button->hide();
        button->deleteLater();
    }
    const auto& view = m_context.feed->view();
    for (const QString& name : offered) {
        auto* button = m_back->findChild<QPushButton*>(QStringLiteral("bringBack.") + name);
        if (!button) {
            button = name == offered.first() ? widgets::primaryButton({}, m_back) : widgets::secondaryButton({}, m_back);
            button->setObjectName(QStringLiteral("bringBack.") + name);
            button->setProperty("node", name);
            connect(button, &QPushButton::clicked, this,
                    [this, button] { m_context.navigator->run(button->property("command").toString()); });
            m_back->layout()->addWidget(button);
            button->show();
        }
        const auto node = base::NodeId::of(name.toStdString());
        const QString command = (isSuspended(view, node) ? QStringLiteral("node.resume.") : QStringLiteral("node.restart.")) + name;
        button->setProperty("command", command);
        button->setText(startLabel(view, node));
        feed::allow(button, feed::whyNotRun(m_context, command));
    }
    m_back->setVisible(aimed || !offered.isEmpty());
}

QWidget* ManyPane::firstBack() const {
    const auto buttons = m_back->findChildren<QPushButton*>();
    const auto first = std::ranges::find_if(buttons, [](const auto* button) { return button->isEnabled(); });
    return first == buttons.end() ? nullptr : *first;
}

void ManyPane::judgeAnew(const Payments& payments, const QString& words, const std::function<void(const ManyAction&)>& then) {
    const auto look = [view = m_context.feed->newest(), payments, words, wanted = batch::Wanted{std::nullopt, m_context.session->actor()}] {
        const auto actions = actionsOf(feed::summaryOf(view, *payments, wanted));
        const auto now = std::ranges::find_if(actions, [&](const auto& one) { return one.words == words; });
        return now == actions.end() ? std::nullopt : std::optional(*now);
    };
    const auto go = [this, then](const std::optional<ManyAction>& now) {
        if (now) return then(*now);
        m_context.navigator->say(tr("Nothing was done: this action no longer applies to any of the payments."));
        refresh();
    };
    constexpr std::size_t at_once = 1000;  // within a frame
    if (payments->size() <= at_once) return go(look());
    m_context.executor->background(this, {}, look, go);
}

void ManyPane::orderAnew(const Payments& payments, const QString& words, const std::string& reason) {
    judgeAnew(payments, words, [this, payments, reason](const ManyAction& now) {
        start(payments, bulkActionName(now), {std::nullopt, m_context.session->actor()}, now.groups, reason);
    });
}

void ManyPane::askForAbort(const Payments& payments, const QString& words) {
    judgeAnew(payments, words, [this, payments, words](const ManyAction& asked) {
        // Some payments finish while the reason is typed. They belong in the results too, so the current payments are used.
        const auto order = [this, payments, asked](const std::string& reason, std::int64_t) {
            start(payments, bulkActionName(asked), {std::nullopt, m_context.session->actor()}, asked.groups, reason, 0,
                  afterRollback(m_asking->findChild<QComboBox*>()));
        };
        const QString effect =
            asked.aborts()
                ? tr("The coordinator will decide ABORT for each payment that is still collecting votes. Nothing is forced and no "
                     "money moves. Finished payments are not affected.") +
                      u' ' + feed::givesUpText(*m_context.session)
                : tr("After this vote, the payments can only be aborted. It cannot be undone. Nothing is forced and no money moves.");
        m_asking = asked.aborts() ? askWhy(Why::Order, bulkActionName(asked), effect, tr("Abort"), order)
                                  : askWhy(Why::Order, asked.label(), effect, bulkActionName(asked), order);
        view::WholeOutcome rollback;
        rollback.next_attempt = view::NextAttempt::on_request;
        rollback.next_attempt_text = msg("Unless they are cancelled, a repeated request or import pays them.");
        addRollbackChoice(*m_asking, rollback);
        m_asking->open();
        m_askingWords = words;
    });
}

void ManyPane::remark(client::Action action) {
    emit ordering();
    // The list keeps changing while the reason is typed. The action applies to the payments shown when it was requested.
    const auto send = [this, action, payments = m_payments](const std::string& reason, std::int64_t reminderNs) {
        const batch::Wanted wanted{action, m_context.session->actor()};
        const QString what = action == client::Action::claim              ? tr("Claim")
                             : action == events::OrderKind::release_claim ? tr("Release")
                                                                          : tr("Note");
        const auto judge = [view = m_context.feed->view(), payments,
                            wanted](client::OperatorClient& service) -> base::Result<batch::Summary> {
            if (wanted.order == client::Action::note) return feed::summaryOf(view, *payments, wanted);
            const auto evicted = feed::awaitedAmong(service, view, *payments);
            if (!evicted) return evicted.error();
            return feed::summaryOf(view, *payments, wanted, *evicted);
        };
        m_context.executor->run(this, {}, judge, [=, this](const base::Result<batch::Summary>& summary) {
            if (!summary) return m_context.navigator->say(tr("%1: %2").arg(what, feed::errorText(summary.error())), true);
            start(payments, what, wanted, summary->groups(), reason, reminderNs);
        });
    };
    if (action == client::Action::claim) return send({}, 0);
    if (action == events::OrderKind::release_claim) {
        const auto& view = m_context.feed->view();
        bool toTell = false, promised = false;  // promised: the customer expects to hear the outcome, which a release alone does not clear
        for (const auto& xid : *m_payments)
            if (const auto payment = feed::findPayment(view, *m_evicted, xid); payment && payment->to_tell())
                (payment->informed_hlc != 0 ? promised : toTell) = true;
        QString words =
            tr("The hand-over note is shown with each payment. If you leave a note and a payment finishes while unclaimed, a reminder "
               "becomes due.");
        if (toTell) words += u' ' + tr("Releasing a finished payment clears its reminder, unless you enter a time.");
        if (promised) words += u' ' + tr("If a customer is waiting for the result, the reminder stays due until they are informed.");
        askWhy(Why::Release, tr("Release"), words, tr("Release"), send);
        return;
    }
    askWhy(Why::Note, tr("Note"),
           tr("The note is recorded under your name on every selected payment (%1). It cannot be removed.")
               .arg(feed::countText(m_payments->size())),
           tr("Add note"), send);
}

void ManyPane::previewResolution(batch::Resolution resolution) {
    emit ordering();
    auto* dialog = new BulkDialog(m_context, *m_payments, resolution, this);
    const auto run = [this, payments = m_payments](const batch::ResolutionPlan& plan, const QString& reason, const QString& ticket,
                                                   events::AfterRollback after) {
        if (busy()) return m_context.navigator->say(tr("Nothing was done: a bulk action is in progress."), true);
        beginRun(payments, BulkDialog::actionName(plan.resolution));
        if (plan.finished_before > 0) m_unaffected.add(msg("finished earlier"), plan.finished_before);
        m_orders.start(m_ordered, plan,
                       {m_context.session->actor(), reason.toStdString(), ticket.toStdString(), feed::newKey(), 0, {}, after});
        showRun();
    };
    connect(dialog, &BulkDialog::confirmed, this, run);
    dialog->open();
}

void ManyPane::beginRun(const Payments& payments, const QString& what) {
    m_orderedFor = payments;
    m_ordered = what;
    m_unaffected = {};
    m_remarked = m_firstOfTwo = m_secondInPlace = false;
    m_stop->setEnabled(true);
}

void ManyPane::start(const Payments& payments, const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups,
                     const std::string& reason, std::int64_t reminderNs, events::AfterRollback after) {
    if (busy()) return;
    beginRun(payments, what);
    m_remarked = wanted.order && events::is_remark(*wanted.order);
    std::size_t rest = payments->size();
    for (const batch::Group& group : groups) {
        rest -= group.payments.size();
        if (group.left != batch::Left::over) continue;
        for (const auto& [why, count] : group.reasons) m_unaffected.add(why, count);
    }
    if (rest > 0) m_unaffected.add(m_remarked ? msg("finished earlier") : msg("not covered by this action"), rest);
    m_firstOfTwo = !groups.empty() && groups.front().order && groups.front().order->order == client::Action::refuse;
    m_orders.start(what, wanted, std::move(groups), {wanted.actor, reason, {}, feed::newKey(), reminderNs, {}, after});
    showRun();
}

widgets::DialogFrame* ManyPane::askWhy(Why why, const QString& title, const QString& words, const QString& act,
                                       const std::function<void(const std::string&, std::int64_t)>& then) {
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), title, this);
    dialog->setObjectName(QStringLiteral("manyWhy"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(words);
    auto* reason = why != Why::Release ? dialog->addField(why == Why::Note ? tr("Note") : tr("Reason"))
                                       : dialog->addField(tr("Hand-over note"), false);
    reason->setObjectName(QStringLiteral("manyReason"));
    reason->setMaxLength(120);  // 500 bytes in any script
    const auto* due = why == Why::Order ? nullptr : new DueField(m_context, dialog);
    dialog->setActButton(act, why == Why::Order);
    dialog->actButton()->setObjectName(QStringLiteral("manyConfirm"));
    connect(dialog, &widgets::DialogFrame::acted, this, [dialog, reason, due, then] {
        const auto lookAgain = due ? due->read() : std::optional<std::int64_t>(0);
        if (!lookAgain) return;
        then(reason->text().trimmed().toStdString(), *lookAgain);
        dialog->accept();
    });
    if (why != Why::Order) dialog->open();  // The caller may add a question.
    return dialog;
}

}  // namespace indoubt::console::desk
