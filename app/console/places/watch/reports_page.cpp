// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/reports_page.h"

#include <QSignalBlocker>
#include <QStackedLayout>
#include <algorithm>

#include "places/watch/day_page.h"
#include "places/watch/report_view.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::watch {

// The switch lies over the toolbars of both reports, so that it keeps its place and the focus.
ReportsPage::ReportsPage(const feed::Context& context, QWidget* parent)
    : Page(parent),
      m_context(context),
      m_switch(new widgets::SegmentedControl({tr("Day"), tr("Shift")}, this)),
      m_stack(new QStackedLayout(this)),
      m_shift(new ReportView(context, this)) {
    m_switch->setObjectName(QStringLiteral("reportKind"));
    m_switch->setAccessibleName(tr("Report"));
    m_switch->setGeometry(QRect({theme::grid::cellPad, 10}, m_switch->sizeHint()));
    m_shift->setObjectName(QStringLiteral("shiftReport"));
    m_shift->toolbar()->indent(m_switch->width());
    m_shift->toolbar()->addButton("reportNow", tr("Last 8 hours"), [this] { open(Shift); });
    m_stack->addWidget(m_shift);
    connect(m_switch, &QTabBar::currentChanged, this, [this](int kind) { open(static_cast<Kind>(kind)); });
}

void ReportsPage::open(Kind kind) {
    constexpr std::int64_t shift_ns = std::int64_t{8} * 3600 * 1'000'000'000;
    const QSignalBlocker blocker(m_switch);
    m_switch->setCurrentIndex(kind);
    if (kind == Day && !m_day) {
        m_stack->addWidget(m_day = new DayPage(m_context, this));
        m_day->toolbar()->indent(m_switch->width());
    }
    m_stack->setCurrentWidget(kind == Day ? static_cast<QWidget*>(m_day) : m_shift);
    m_switch->raise();
    if (kind == Day) return m_day->refresh();
    const std::int64_t now = m_context.feed->liveHlc();
    m_shift->showSpan(ReportOf::Shift, {std::max(now - shift_ns, m_context.feed->firstHlc()), now});
}

// The shift report keeps its time range, which the user may have chosen.
void ReportsPage::activate() {
    if (m_switch->currentIndex() == Day) open(Day);
}

QList<QWidget*> ReportsPage::regions() const {
    return QList<QWidget*>{m_switch} + (m_day && m_switch->currentIndex() == Day ? m_day->regions() : m_shift->regions());
}

}  // namespace indoubt::console::watch
