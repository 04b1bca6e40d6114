// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/overview_page.h"

#include <QBoxLayout>
#include <QSplitter>
#include <algorithm>

#include "places/watch/causes_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/cluster_pane.h"
#include "places/watch/last_incident.h"
#include "places/watch/live_timeline.h"
#include "places/watch/payments_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::watch {

namespace {
constexpr int timeline_from = 940, timeline_height_from = 452;  // On a smaller page, the problems replace the timeline.
constexpr int left_width = 400, left_width_small = 352, top_height = 280, top_least = 240;
}  // namespace

OverviewPage::OverviewPage(const feed::Context& context, const feed::RequestReader& requests, QWidget* parent)
    : Page(parent),
      m_split(new QSplitter(Qt::Vertical, this)),
      m_top(new QWidget(m_split)),
      m_bottom(new QWidget(m_split)),
      m_cluster(new ClusterPane(context, m_top)),
      m_timeline(new LiveTimeline(context, m_top)),
      m_causes(new CausesPane(context, m_bottom)),
      m_payments(new PaymentsPane(context, m_bottom)) {
    theme::tight<QVBoxLayout>(this)->addWidget(m_split);
    m_split->setObjectName(QStringLiteral("watchRows"));
    m_split->setChildrenCollapsible(false);
    m_split->setStretchFactor(1, 1);
    m_causes->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);  // It fits its cards to its height.
    const auto fill = [](QWidget* holder, QWidget* left, QWidget* right) {
        auto* row = theme::tight<QHBoxLayout>(holder);
        row->addWidget(left);
        row->addWidget(new widgets::Rule(Qt::Vertical, false, holder));
        row->addWidget(right, 1);
    };
    fill(m_top, m_cluster, m_timeline);
    fill(m_bottom, m_causes, m_payments);
    connect(m_timeline, &LiveTimeline::paymentChanged, m_cluster, &ClusterPane::showPayment);
    connect(new LastIncident(context, this), &LastIncident::changed, m_causes, &CausesPane::setLastIncident);
    connect(&requests, &feed::RequestReader::changed, this, [this, &requests] { m_causes->setRequests(requests.requests()); });
    connect(m_causes, &CausesPane::neededHeightChanged, this, &OverviewPage::fitCauses);
    connect(m_causes, &CausesPane::filterWanted, m_payments, &PaymentsPane::setFilter);
    connect(m_payments, &PaymentsPane::timelineToggled, m_timeline, &LiveTimeline::toggle);
    connect(m_payments, &PaymentsPane::tearOffRequested, this, [context] { context.navigator->run(QStringLiteral("window.tearoff")); });
}

void OverviewPage::resizeEvent(QResizeEvent*) {
    const bool wide = width() >= timeline_from && height() >= timeline_height_from;
    const int left = width() >= 1200 ? left_width : left_width_small;
    m_cluster->setFixedWidth(left);
    m_timeline->setVisible(wide);
    m_causes->setFixedWidth(wide ? left : std::max(0, width() - left - 1));
    QWidget* holder = wide ? m_bottom : m_top;
    if (m_causes->parentWidget() != holder) qobject_cast<QHBoxLayout*>(holder->layout())->insertWidget(wide ? 0 : 2, m_causes);
    m_causes->show();
    fitCauses();
    if (!m_split->property("dividedByHand").toBool()) {
        const int top = std::clamp(height() * 2 / 5, top_height, top_height + 80);
        m_split->setSizes({top, height() - top});
    }
    m_top->layout()->activate();  // The next turn of the event loop would come after the picture.
}

// In a small window, the upper panes grow to show every cause, but leave room for the payments.
void OverviewPage::fitCauses() {
    const int wanted = std::min(m_causes->neededHeight(), height() * 2 / 3);
    m_top->setMinimumHeight(m_causes->parentWidget() == m_top ? std::max(top_least, wanted) : top_height);
}

void OverviewPage::activate() {
    m_causes->refresh();
    m_timeline->refresh();
    m_cluster->refresh();
}

bool OverviewPage::focusFilter() {
    m_payments->focusFilter();
    return true;
}

void OverviewPage::setFilter(const QString& filter) { m_payments->setFilter(filter); }
void OverviewPage::setAlerted(const QString& key) { m_causes->setAlerted(key); }
void OverviewPage::toggleTimeline() { m_timeline->toggle(); }
void OverviewPage::showFaultMenu() { m_cluster->showFaultMenu(); }
QList<QWidget*> OverviewPage::regions() const { return {m_causes, m_payments->table(), m_cluster->map(), m_timeline->region()}; }

}  // namespace indoubt::console::watch
