// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/payment_tabs.h"

#include <QCoreApplication>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "places/desk/history_pane.h"
#include "places/desk/waiting_pane.h"
#include "places/desk/what_if_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::desk {

namespace {

widgets::DataTable* cellsTable(const char* name, const QString& title, const QList<widgets::Column>& columns, QWidget* parent) {
    return new widgets::DataTable(name, title, new widgets::CellsModel(columns, parent), parent);
}

void setCells(widgets::DataTable* table, const QList<widgets::CellRow>& rows) {
    static_cast<widgets::CellsModel*>(table->model())->setRows(rows);
}

}  // namespace

PaymentTabs::PaymentTabs(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_bar(widgets::segments("caseTab", tr("Payment details"), {tr("History"), tr("Evidence"), tr("Balances"), tr("References")}, this)),
      m_everyEvent(widgets::checkBox("historyEvents", {}, this)),
      m_again(widgets::namedButton("readAgain", tr("Refresh"), this, true)),
      m_stack(new QStackedWidget(this)),
      m_history(new HistoryPane(context, this)) {
    auto* head = new widgets::PaneHead({}, this);
    head->addLeft(m_bar);
    head->addRight(m_everyEvent);
    head->addRight(m_again);
    m_evidence = cellsTable("evidenceTable", tr("Evidence per node"),
                            {{"node", {}, 36},
                             {"title", tr("node"), 112},
                             {"says", tr("state"), 152},
                             {"record", tr("record on disk"), 172, Qt::AlignLeft, widgets::Tone::Text, false, true},
                             {"means", tr("meaning"), -1},
                             {"read", tr("as of"), 72, Qt::AlignRight}},
                            this);
    m_evidence->setItemDelegateForColumn(m_evidence->columnOf("node"), new widgets::PlateDelegate(m_evidence));
    new widgets::WrappingDelegate(m_evidence, {m_evidence->columnOf("means")});
    m_evidence->setStretchMinimum(172);
    m_evidence->setGivingWay({m_evidence->columnOf("read"), m_evidence->columnOf("means"), m_evidence->columnOf("title")});
    m_references = cellsTable("caseReferencesTable", tr("References of this payment"),
                              {{"reference", tr("reference"), 168}, {"value", tr("value"), -1}}, this);
    new widgets::WrappingDelegate(m_references, {m_references->columnOf("value")});
    m_references->sortByHead();
    for (QWidget* page : std::initializer_list<QWidget*>{m_history, m_evidence, makeBalances(), m_references}) m_stack->addWidget(page);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addWidget(head);
    lines->addWidget(m_stack, 1);
    connect(m_bar, &widgets::SegmentedControl::currentChanged, this, &PaymentTabs::refresh);
    connect(m_everyEvent, &QCheckBox::toggled, this, &PaymentTabs::refresh);
    connect(m_again, &QPushButton::clicked, this, &PaymentTabs::readAgain);
}

QWidget* PaymentTabs::makeBalances() {
    auto* body = new QWidget(this);
    m_whatIf = new WhatIfPane(m_context, body);
    m_legs = cellsTable("caseMoneyTable", tr("Legs of this payment"),
                        {{"account", tr("account"), -1},
                         {"leg", tr("leg"), 72},
                         {"amount", tr("this payment"), 128, Qt::AlignRight},
                         {"booked", tr("posted"), 144, Qt::AlignRight},
                         {"held", tr("on hold"), 128, Qt::AlignRight}},
                        body);
    for (const char* column : {"amount", "booked", "held"})
        m_legs->setItemDelegateForColumn(m_legs->columnOf(column), new widgets::AmountDelegate(m_legs));
    m_legs->setGivingWay({m_legs->columnOf("leg"), m_legs->columnOf("held")});
    m_legs->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_legs->sortByHead();
    m_waiting = new WaitingPane(m_context, body);
    auto* lines = theme::tight<QVBoxLayout>(body);
    for (QWidget* part : std::initializer_list<QWidget*>{m_whatIf, m_legs, m_waiting}) lines->addWidget(part);
    lines->addStretch(1);
    auto* scroll = widgets::bareScrollArea(this);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setWidget(body);
    body->setAutoFillBackground(false);
    return scroll;
}

void PaymentTabs::showFor(const view::TransactionPtr& payment, const std::shared_ptr<const view::TimelineModel>& timeline) {
    m_payment = payment;
    m_timeline = timeline;
    refresh();
}

void PaymentTabs::refresh() {
    if (!m_payment) return;
    const view::View& view = m_context.feed->view();
    const feed::Session& session = *m_context.session;
    const std::int64_t now = m_context.feed->nowHlc();
    const bool started = !m_payment->stored;
    if (!started && m_bar->currentIndex() == Evidence) return m_bar->setCurrentIndex(History);
    m_bar->setLabel(Evidence, started ? tr("Evidence") : QString());
    const int tab = m_bar->currentIndex();
    m_stack->setCurrentIndex(tab);
    const QString events = feed::countText(m_timeline->events.size());
    m_everyEvent->setText(m_narrow ? tr("%1 events").arg(events) : tr("Show all %1 protocol events").arg(events));
    m_everyEvent->setVisible(tab == History && started);
    m_again->setVisible(tab == Evidence);
    const bool answers = m_context.feed->isLive() && m_context.executor->hasClient() && m_context.feed->connection().isEmpty();
    m_again->setEnabled(answers);
    m_again->setToolTip(answers ? tr("Read the current state of this payment again") : feed::whyNoOrder(m_context, &view::Person::resolve));
    m_history->showFor(m_payment, m_timeline, m_everyEvent->isChecked());
    setCells(m_evidence, started ? evidenceRows(view, *m_payment, now, session, !m_context.feed->actable()) : QList<widgets::CellRow>());
    setCells(m_references, referenceRows(*m_payment, session));
    setCells(m_legs, withoutBanks(moneyRows(view, *m_payment, session), m_narrow));
    m_legs->setFixedHeight(theme::grid::tableHead + m_legs->model()->rowCount() * theme::grid::row + 1);
    m_whatIf->showFor(m_payment);
    m_waiting->showFor(*m_payment, now);
    if (tab != Balances) return;
    // A deferred layout would show the preview's text over its last row for a moment.
    for (const QWidget* part : std::initializer_list<QWidget*>{m_whatIf->body(), m_whatIf, m_waiting, m_legs->parentWidget()})
        part->layout()->activate();
    QEvent request(QEvent::LayoutRequest);
    QCoreApplication::sendEvent(m_stack->currentWidget(), &request);
}

void PaymentTabs::readAgain() {
    m_context.feed->wantTrace(m_payment->xid);
    m_context.executor->run(
        this, tr("refresh"), [xid = m_payment->xid](client::OperatorClient& c) { return c.show(xid); },
        [this, xid = m_payment->xid, reference = feed::referenceText(*m_payment)](const base::Result<view::TransactionPtr>& answer) {
            const auto say = [&](const QString& text, bool problem) {
                m_context.navigator->say(xid == m_context.selection->xid() ? text : tr("%1: %2").arg(reference, text), problem);
            };
            if (!answer.ok()) return say(feed::errorText(answer.error()), true);
            const auto shown = m_context.feed->newest().find(xid);
            const bool same = shown && *answer && shown->state == (*answer)->state;
            say(same ? tr("Refreshed: no change.")
                     : tr("Refreshed: the status is now %1.")
                           .arg(*answer ? feed::statusWord(**answer, m_context.feed->liveHlc()) : tr("unknown")),
                false);
        });
}

void PaymentTabs::previewForce(const Force& force) { m_whatIf->preview(force); }

void PaymentTabs::open(Tab tab) {
    m_bar->setCurrentIndex(tab);
    page()->setFocus(Qt::ShortcutFocusReason);
}

QWidget* PaymentTabs::bar() const { return m_bar; }

QWidget* PaymentTabs::page() const { return m_stack->currentIndex() == Balances ? m_legs : m_stack->currentWidget(); }

void PaymentTabs::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    constexpr int narrow_below = 620;
    if (std::exchange(m_narrow, width() < narrow_below) == (width() < narrow_below)) return;
    m_whatIf->setNarrow(m_narrow);
    refresh();
}

}  // namespace indoubt::console::desk
