// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/timeline_preview.h"

#include <QPushButton>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/timeline/timeline_panel.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "view/queries/followed_payment.h"

namespace indoubt::console::watch {

TimelinePreview::TimelinePreview(const feed::Context& context, QWidget* parent)
    : QWidget(parent), m_context(context), m_panel(new timeline::TimelinePanel(context, timeline::PanelStyle::Preview, this)) {
    setObjectName(QStringLiteral("timelinePreview"));
    theme::tight<QVBoxLayout>(this)->addWidget(m_panel);
    auto* close = widgets::iconButton(theme::Glyph::Close, tr("Hide the timeline"), this);
    m_panel->head()->addRight(close);
    connect(close, &QPushButton::clicked, this, &TimelinePreview::closeRequested);
    connect(context.selection, &feed::Selection::paymentChanged, this, &TimelinePreview::showSelected);
    connect(context.feed, &feed::Feed::secondPassed, this, &TimelinePreview::showSelected);
    connect(m_panel->payment(), &timeline::PaymentTimeline::changed, this, [this] {
        const view::TransactionPtr payment = m_panel->payment()->transaction();
        m_panel->head()->setRemark(payment ? feed::referenceText(*payment) : QString());
        emit paymentChanged(payment ? m_panel->payment()->model() : nullptr);
    });
}

QWidget* TimelinePreview::canvas() const { return m_panel->canvas(); }

void TimelinePreview::showSelected() {
    if (!isVisible()) return;
    const view::TransactionPtr followed = m_context.selection->xid().empty() ? view::followed_payment(m_context.feed->view()) : nullptr;
    m_panel->showPayment(followed ? followed->xid : m_context.selection->xid());
}

void TimelinePreview::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showSelected();
}

void TimelinePreview::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_panel->showPayment({});
    emit paymentChanged(nullptr);
}

}  // namespace indoubt::console::watch
