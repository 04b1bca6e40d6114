// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/live_timeline.h"

#include <QPushButton>
#include <QSettings>
#include <QStackedLayout>

#include "feed/text/wording.h"
#include "places/watch/flow_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"
#include "view/queries/followed_payment.h"

namespace indoubt::console::watch {

namespace {
constexpr const char* charts_setting = "watch/charts";
}

LiveTimeline::LiveTimeline(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_panel(new timeline::TimelinePanel(context, timeline::PanelStyle::Preview, this)),
      m_flow(new FlowPane(context, this)),
      m_stack(new QStackedLayout(this)),
      m_switch(new widgets::SegmentedControl({tr("Timeline"), tr("Charts")}, this)),
      m_reference(widgets::linkButton({}, this)),
      m_follow(new widgets::Chip(tr("Follow"), theme::Glyph::Play, this)) {
    setObjectName(QStringLiteral("liveTimeline"));
    m_stack->addWidget(m_panel);
    m_stack->addWidget(m_flow);
    makeHead();
    connect(m_switch, &widgets::SegmentedControl::currentChanged, this, [this](int charts) {
        QSettings().setValue(QLatin1String(charts_setting), charts == 1);
        m_stack->setCurrentIndex(charts);
        m_switch->raise();
        refresh();
    });
    m_switch->setCurrentIndex(QSettings().value(QLatin1String(charts_setting)).toBool() ? 1 : 0);
    m_switch->raise();

    m_dwell.setSingleShot(true);
    m_dwell.setTimerType(Qt::PreciseTimer);
    m_dwell.setInterval(std::chrono::seconds(2));
    connect(&m_dwell, &QTimer::timeout, this, &LiveTimeline::follow);
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        if (delta.reset) m_dwell.stop();
        const view::TransactionPtr shown = m_panel->payment()->transaction();
        if (delta.reset || !shown || !shown->open()) follow();  // An open payment stays the oldest.
    });
    connect(context.selection, &feed::Selection::paymentChanged, this, &LiveTimeline::refresh);
    connect(m_panel->payment(), &timeline::PaymentTimeline::changed, this, &LiveTimeline::showHead);
    showHead();
}

// The switch lies over the heads of both pages, so that it keeps its place and the focus.
void LiveTimeline::makeHead() {
    m_switch->setObjectName(QStringLiteral("watchStage"));
    m_switch->setGeometry(QRect({theme::grid::cellPad, theme::grid::unit}, m_switch->sizeHint()));
    for (widgets::PaneHead* head : {m_panel->head(), m_flow->findChild<widgets::PaneHead*>()}) {
        head->setTitle({});
        head->setContentsMargins(m_switch->width(), 0, 0, 0);
    }
    const auto open = [this] { m_context.navigator->openPayment(QStringLiteral("desk"), m_panel->xid()); };
    m_reference->setObjectName(QStringLiteral("watchFollowed"));
    connect(m_reference, &QPushButton::clicked, this, open);
    m_follow->setObjectName(QStringLiteral("watchFollow"));
    m_follow->setPressable(true);
    m_follow->setCheckable(true);
    m_follow->setToolTip(tr("Follow the oldest open payment, or else the newest. Selecting a payment stops this."));
    connect(m_follow, &QAbstractButton::clicked, this, [this](bool on) {
        m_context.selection->selectPayment(on ? base::Xid() : m_panel->xid());
        showHead();
    });
    m_panel->head()->addLeft(m_follow);
    m_panel->head()->addLeft(m_reference);
}

void LiveTimeline::toggle() { m_switch->setCurrentIndex(1 - m_switch->currentIndex()); }

QWidget* LiveTimeline::region() const { return m_panel->isHidden() ? static_cast<QWidget*>(m_flow) : m_panel->canvas(); }

void LiveTimeline::refresh() {
    m_dwell.stop();
    if (m_flow->isVisible()) m_flow->refresh();
    follow();
    showHead();
}

void LiveTimeline::follow() {
    if (!m_panel->isVisible() || m_dwell.isActive()) return;
    if (!m_context.selection->xid().empty()) return m_panel->showPayment(m_context.selection->xid());
    const view::TransactionPtr followed = view::followed_payment(m_context.feed->view());
    if (followed && followed->xid != m_panel->xid()) m_dwell.start();
    m_panel->showPayment(followed ? followed->xid : base::Xid());
}

void LiveTimeline::showHead() {
    const view::TransactionPtr payment = m_panel->isVisible() ? m_panel->payment()->transaction() : nullptr;
    const QString reference = payment ? feed::referenceText(*payment) : QString();
    constexpr int reference_most = 150;
    m_reference->setText(widgets::buttonText(m_reference->fontMetrics().elidedText(reference, Qt::ElideMiddle, reference_most)));
    m_reference->setAccessibleName(tr("Open %1").arg(reference));
    m_reference->setToolTip(m_reference->accessibleName());
    m_reference->setVisible(payment != nullptr);
    m_follow->setChecked(m_context.selection->xid().empty());
    m_follow->setText(m_follow->isChecked() ? tr("Following") : tr("Follow"));
    emit paymentChanged(payment ? m_panel->payment()->model() : nullptr);
}

void LiveTimeline::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void LiveTimeline::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    emit paymentChanged(nullptr);
}

}  // namespace indoubt::console::watch
