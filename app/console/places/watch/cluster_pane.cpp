// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/cluster_pane.h"

#include <QHBoxLayout>
#include <QSignalBlocker>
#include <QVBoxLayout>
#include <algorithm>
#include <array>
#include <cmath>

#include "alerts/rules/findings.h"
#include "engine/commit/declared.h"
#include "feed/actions/may_order.h"
#include "feed/actions/traffic.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/localized.h"
#include "feed/text/vote_mark.h"
#include "feed/text/wording.h"
#include "places/watch/fault_menu.h"
#include "ui/theme/metrics.h"
#include "places/watch/cluster_map.h"
#include "ui/widgets/controls.h"
#include "view/fold/causes/cause_text.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::watch {

using feed::qs;

namespace {

QString syncText(const view::NodeRow& row) {
    // A log tells what was written, and not how long that took.
    if (row.recent_sync_ns.empty()) return row.synced_lsn > 0 ? ClusterPane::tr("fsync ?") : ClusterPane::tr("no fsync yet");
    return ClusterPane::tr("fsync %1").arg(feed::ageText(row.sync_ns()));
}

double begunPerSecond(const view::View& view, std::int64_t nowHlc) {
    const std::int64_t now = nowHlc / 1'000'000'000;
    double begun = 0;
    for (const auto& second : view.flow(now - 5))
        if (second.second < now) begun += second.begun / 5.0;
    return begun;
}

constexpr std::array traffic_rates{0, 1, 5, 20, 100};

// On the line that joins it with where the links begin, or in words where no line is drawn.
void showCuts(MapNode& node, const std::vector<view::CutLink>& cuts, base::NodeId leader) {
    QStringList apart;
    for (const auto& cut : cuts) {
        const bool sends = cut.from == node.node;
        if (!sends && cut.to != node.node) continue;
        const base::NodeId other = sends ? cut.to : cut.from;
        if (other == leader && !node.coordinator) node.cut = cut.bidirectional ? MapNode::Cut::Both : sends ? MapNode::Cut::NotHeard : MapNode::Cut::Deaf;
        else if (node.node != leader) apart << cutName(qs(cut.from.name()), qs(cut.to.name()), cut.bidirectional);
    }
    node.apart = apart.join(QStringLiteral(", "));
}

}  // namespace

// Of a cut link, that is the end that is not a coordinator.
base::NodeId troubledNode(const view::View& view, const view::Cause& cause) {
    if (cause.kind == view::Cause::Kind::not_known || cause.kind == view::Cause::Kind::heuristic) return {};
    const view::NodeRow* row = view.node(cause.node);
    return !cause.peer.empty() && row && row->coordinator ? cause.peer : cause.node;
}

ClusterPane::ClusterPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("clusterPane"));
    m_head = new widgets::PaneHead(tr("Cluster"), this);
    m_map = new ClusterMap(this);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(m_controls = makeControls());
    outer->addWidget(m_map, 1);
    m_invariants = new feed::ClusterInvariants(context, this);
    m_badge = new feed::InvariantsBadge(context, m_invariants, this);
    m_badge->setShort(true);
    m_head->addRight(m_badge);
    connect(m_badge, &feed::InvariantsBadge::refreshed, this, [this] {
        m_badge->setVisible(m_badge->known());
        tellBroken();
    });
    connect(m_map, &ClusterMap::chosen, context.selection, &feed::Selection::selectNode);
    connect(m_map, &ClusterMap::menuRequested, this, &ClusterPane::showNodeMenu);
    connect(m_map, &ClusterMap::removalRequested, this, [this](quint64 fault) { removeFault(m_context, fault); });
    connect(m_map, &ClusterMap::allFaultsRequested, this, &ClusterPane::showFaultMenu);
    m_faults = new feed::ArmedFaults(context, this);
    connect(m_faults, &feed::ArmedFaults::changed, this, &ClusterPane::refresh);
    connect(context.selection, &feed::Selection::nodeChanged, this, [this] { m_map->setSelected(m_context.selection->node()); });
    connect(context.feed, &feed::Feed::secondPassed, this, &ClusterPane::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, &ClusterPane::refresh);
    connect(context.session, &feed::Session::personChanged, this, &ClusterPane::refresh);
    if (context.traffic) connect(context.traffic, &feed::Traffic::changed, this, &ClusterPane::showControls);
}

QWidget* ClusterPane::makeControls() {
    auto* controls = new widgets::Surface(this);
    auto* row = theme::padded<QHBoxLayout>(controls, {theme::grid::pad, 4, theme::grid::cellPad, 4}, 6);
    QStringList labels;
    for (const int rate : traffic_rates) labels << (rate == 0 ? tr("Off") : tr("%1/s").arg(rate));
    m_traffic = widgets::segments("trafficRate", tr("Traffic"), labels << QString(), controls);  // The last one shows a rate that a command has set.
    connect(m_traffic, &widgets::SegmentedControl::currentChanged, this, [this](int index) {
        if (m_context.traffic && index >= 0 && index < std::ssize(traffic_rates)) m_context.traffic->setRate(traffic_rates.at(static_cast<std::size_t>(index)));
    });
    m_inject = widgets::namedButton("injectFault", tr("Inject fault"), controls, true);
    connect(m_inject, &QPushButton::clicked, this, &ClusterPane::showFaultMenu);
    row->addWidget(new widgets::ElidedLabel(tr("Traffic"), theme::TextRole::Small, widgets::Ink::Text, controls));
    row->addWidget(m_traffic);
    row->addStretch();
    row->addWidget(m_inject);
    return controls;
}

void ClusterPane::showControls() {
    const bool production = m_context.session->environment() == theme::Environment::Production;
    m_controls->setVisible(!production);
    m_inject->setVisible(m_context.session->faultsAllowed());
    feed::allow(m_inject, feed::whyNoOrder(m_context));
    const int rate = m_context.traffic ? m_context.traffic->rate() : 0;
    const auto index = static_cast<int>(std::ranges::find(traffic_rates, rate) - traffic_rates.begin()), other = static_cast<int>(traffic_rates.size());
    const QSignalBlocker quiet(m_traffic);
    m_traffic->setLabel(other, index == other ? tr("%1/s").arg(rate) : QString());
    constexpr int all_rates_from = 384;  // in a narrower pane, the highest rate has no room
    m_traffic->setLabel(other - 1, index == other - 1 || (width() >= all_rates_from && index != other) ? tr("%1/s").arg(traffic_rates.back()) : QString());
    m_traffic->setCurrentIndex(index);
    feed::allow(m_traffic, rate > 0 ? QString() : feed::whyNoOrder(m_context), tr("Sample payments per second that this window generates"));
}

void ClusterPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    showControls();
}

void ClusterPane::showFaultMenu() {
    auto* menu = widgets::popupMenu("faultMenu", this);
    addClusterFaults(*menu, m_context, m_faults->list());
    menu->popup(m_inject->mapToGlobal(m_inject->rect().bottomLeft()));
}

void ClusterPane::showNodeMenu(base::NodeId node, QPoint pos) {
    auto* menu = widgets::popupMenu("nodeMenu", this);
    addNodeActions(*menu, m_context, node, m_faults->list());
    menu->popup(pos);
}

// Whatever place is open.
void ClusterPane::tellBroken() {
    const auto& first = m_invariants->verdict().summary.first;
    if (first.name == m_toldBroken) return;
    m_toldBroken = first.name;
    if (!first.name.empty()) m_context.navigator->say(tr("Invariant violated: %1. %2").arg(feed::invariantName(first.name), feed::localized(first.why)), true);
}

void ClusterPane::showPayment(std::shared_ptr<const view::TimelineModel> payment) {
    m_payment = std::move(payment);
    refresh();
}

void ClusterPane::refresh() {
    if (!isVisible()) return;
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const auto zone = m_context.session->zone();
    const bool past = m_context.feed->isPast(), lost = !past && m_context.feed->outOfTouch(), partly = m_context.feed->partly();
    m_head->setRemark(past || lost ? tr("as of %1").arg(feed::timeText(now, zone, feed::Precision::Seconds)) : QString());
    m_badge->setBesideDamage(view.counters(now).damage > 0);
    m_badge->setOfNow(past);  // it judges what has come to rest since this console connected
    const auto rows = feed::nodesShown(*m_context.feed);
    const auto managers = std::count_if(rows.begin(), rows.end(), [](const view::NodeRow& row) { return row.coordinator; });
    const commit::Declared declared = view.shape() ? commit::declared_of(view.shape()->protocol.name) : commit::Declared{};
    const bool replicates = managers > 1 && declared.replicates;
    const base::NodeId leader = leaderOf(view);
    const auto causes = lost || partly ? std::vector<view::Cause>() : m_context.feed->causes();
    QList<MapNode> nodes;
    for (const auto& row : rows) {
        const QString age = feed::ageText((now - row.since_hlc) / 1'000'000'000 * 1'000'000'000);
        MapNode node;
        node.node = row.node;
        node.id = qs(row.node.name());
        node.name = row.coordinator && row.title.empty() ? tr("Coordinator") : feed::nodeTitle(view, row.node);
        node.coordinator = row.coordinator;
        node.leads = managers > 1 && row.node == leader;
        node.state = lost || partly ? view::NodeState::unknown : row.state;
        if (lost) {
            // As of then it was up or down; now nobody here knows.
            node.first = tr("unknown");
            node.second = row.state == view::NodeState::down ? tr("was down") : row.state == view::NodeState::suspended ? tr("was suspended") : tr("was up");
            if (row.state == view::NodeState::unreachable) node.second = tr("unreachable");
        } else if (partly) {
            node.first = tr("loading");
        } else if (past && row.state == view::NodeState::unknown) {
            node.first = tr("unknown");  // its log tells what it wrote, and not whether it answered
            node.second = row.coordinator ? QString() : feed::counted(row.locks, tr("1 lock held"), tr("%1 locks held"));
        } else if (row.state == view::NodeState::unreachable) {
            node.first = tr("unreachable");
            node.second = tr("seen %1").arg(feed::timeText(row.since_hlc, zone, feed::Precision::Seconds));
        } else if (row.state == view::NodeState::down) {
            node.first = tr("down %1").arg(age);
            node.second = tr("seen %1").arg(feed::timeText(row.last_hlc, zone).chopped(2));
        } else if (row.state == view::NodeState::suspended) {
            node.first = tr("suspended %1").arg(age);
            node.second = feed::counted(row.locks, tr("1 lock held"), tr("%1 locks held"));
        } else {
            if (!row.coordinator) node.first = feed::counted(row.locks, tr("1 lock held"), tr("%1 locks held"));
            else if (replicates) node.first = row.leads_term > 0 ? tr("leader, term %1").arg(row.leads_term) : tr("follower");
            else if (declared.uses_store) node.first = !row.store_problem.empty() ? tr("no etcd") : row.leads_term > 0 ? tr("schedule owner") : tr("ready");
            else if (row.node == rows.front().node) node.first = tr("%1 started/s").arg(std::lround(begunPerSecond(view, now)));
            else node.first = declared.acceptors ? tr("acceptor") : tr("standby");
            const auto cause = std::ranges::find_if(causes, [&](const view::Cause& one) { return one.repaired_hlc == 0 && (one.kind == view::Cause::Kind::damage ? std::ranges::count(view::nodes_of(view, one), row.node) > 0 : troubledNode(view, one) == row.node); });
            node.troubled = cause != causes.end();
            // While payments are stuck, the locks matter more than the votes of those that finished.
            if (!row.coordinator && row.vote_ns != 0 && (causes.empty() || !causes.front().said.empty())) node.first = tr("vote %1").arg(feed::ageText(row.vote_ns));
            node.second = syncText(row);
            if (!row.accounts_problem.empty()) {
                node.accountsFail = true;
                node.first = tr("accounts failing");
                node.second = feed::localized(row.accounts_problem);
            }
        }
        if (row.state != view::NodeState::unknown)
            node.details << tr("Incarnation %1, %2 log records, %3 in doubt").arg(row.incarnation).arg(feed::countText(row.last_lsn), feed::countText(row.in_doubt));
        for (const view::NodeFacts& facts : m_context.feed->hostedNodes()) {
            if (facts.node != row.node || past || lost || facts.unreachable_since_ns != 0) continue;
            node.details << qs(facts.host) << feed::localized(facts.problem) << tr("Disk: %1").arg(feed::localized(rules::disk_text(facts.disk)));
        }
        showCuts(node, view.cuts(), leader);
        if (const int index = m_payment && !row.coordinator ? m_payment->lane_index(row.node) : -1; index >= 0) {
            const view::TimelineLane& lane = m_payment->lanes.at(static_cast<std::size_t>(index));
            node.vote = feed::voteMark(lane.vote, lane.vote_stage, lane.vote_wait);
        }
        nodes << node;
    }
    m_map->setNodes(nodes);
    m_map->setFaults(faultTags(m_context, m_faults->list()));
    showControls();
}

}  // namespace indoubt::console::watch
