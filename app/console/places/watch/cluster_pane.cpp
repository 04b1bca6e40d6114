// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/cluster_pane.h"

#include <QMenu>
#include <QVBoxLayout>
#include <algorithm>
#include <chrono>
#include <cmath>

#include "alerts/rules/findings.h"
#include "client/api/operator_client.h"
#include "engine/commit/declared.h"
#include "feed/invariants/invariants_badge.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/localized.h"
#include "feed/session/steady.h"
#include "feed/text/wording.h"
#include "places/watch/fault_menu.h"
#include "places/watch/map_payment.h"
#include "ui/theme/metrics.h"
#include "places/watch/cluster_map.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::watch {

using feed::qs;
using feed::steadyNs;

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

// Where the links to the participants begin: the elected leader, the first acceptor that is there, else the coordinator, there or not.
base::NodeId leaderOf(const view::View& view, const commit::Declared& declared) {
    base::NodeId up;
    for (const auto& row : view.nodes()) {
        if (!row.coordinator) continue;
        if (row.leads_term > 0) return row.node;
        if (up.empty() && (declared.acceptors || declared.uses_store) && row.state != view::NodeState::down) up = row.node;
    }
    return up.empty() && view.shape() ? view.shape()->coordinator : up;
}

// The node at which an operator should look. Of a cut link, that is the end that is not a coordinator.
base::NodeId troubledNode(const view::View& view, const view::Cause& cause) {
    if (cause.kind == view::Cause::Kind::not_known || cause.kind == view::Cause::Kind::heuristic) return {};
    const view::NodeRow* row = view.node(cause.node);
    return !cause.peer.empty() && row && row->coordinator ? cause.peer : cause.node;
}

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

void fillNodeMenu(QMenu* menu, const feed::Context& context, base::NodeId node) {
    const QString id = qs(node.name());
    menu->setToolTipsVisible(true);
    for (const auto& command : context.commands->list()) {
        if (!command.id.startsWith(QLatin1String("node.")) || !command.id.endsWith(u'.' + id)) continue;
        auto* action = menu->addAction(theme::glyphIcon(command.glyph), widgets::buttonText(command.text));
        const QString why = command.whyNot ? command.whyNot() : QString();
        action->setEnabled(why.isEmpty());
        action->setToolTip(why);
        QObject::connect(action, &QAction::triggered, context.commands, [commands = context.commands, name = command.id] { commands->run(name); });
    }
}

ClusterPane::ClusterPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("clusterPane"));
    m_head = new widgets::PaneHead(tr("Cluster"), this);
    m_head->setToolTip(tr("Links show messages per second. Nodes show the time until their vote arrives, and their median fsync."));
    m_map = new ClusterMap(this);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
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
    connect(m_map, &ClusterMap::menuRequested, this, [this](base::NodeId node, QPoint pos) {
        QMenu menu(this);
        fillNodeMenu(&menu, m_context, node);
        const view::View& view = m_context.feed->newest();
        if (view.shape()) addFaultEntries(menu, m_context, node, leaderOf(view, commit::declared_of(view.shape()->protocol.name)));
        menu.exec(pos);
    });
    connect(context.selection, &feed::Selection::nodeChanged, this, [this] { m_map->setSelected(m_context.selection->node()); });
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        ask();
        refresh();
    });
    connect(context.feed, &feed::Feed::timeChanged, this, &ClusterPane::refresh);
}

// Whatever place is open.
void ClusterPane::tellBroken() {
    const auto& first = m_invariants->verdict().summary.first;
    if (first.name == m_toldBroken) return;
    m_toldBroken = first.name;
    if (!first.name.empty()) m_context.navigator->say(tr("Invariant violated: %1. %2").arg(feed::invariantName(first.name), feed::localized(first.why)), true);
}

void ClusterPane::ask() {
    if (m_asking || !isVisible() || !m_context.executor->hasClient()) return;
    m_asking = true;
    m_context.executor->run(this, {}, [](client::OperatorClient& c) { return c.info(); }, [this](const base::Result<client::ClusterInfo>& info) {
        m_asking = false;
        if (!info.ok()) return;
        const std::int64_t at = steadyNs();
        const double seconds = static_cast<double>(at - m_askedAtNs) / 1e9;
        const bool recent = m_askedAtNs != 0 && seconds < 3;  // since this was last in front much may have happened: that is no rate of now
        // Each node counts what it sends; what the coordinator sends is shared out by who answers how much.
        double participants = 0, coordinator = 0;
        for (const auto& node : info->nodes) {
            auto& counted = m_counted[node.node];
            // A restart begins again at zero: no rate until the next answer.
            const bool known = recent ? node.messages >= counted.messages : m_askedAtNs != 0 && node.messages == counted.messages;
            counted.rate = known ? static_cast<double>(node.messages - counted.messages) / seconds : -1;
            counted.messages = node.messages;
            (node.coordinator ? coordinator : participants) += std::max(counted.rate, 0.0);
        }
        if (participants > 0)
            for (const auto& node : info->nodes)
                if (auto& counted = m_counted[node.node]; !node.coordinator && counted.rate > 0) counted.rate += coordinator * counted.rate / participants;
        m_askedAtNs = at;
        refresh();
    });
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
    const base::NodeId leader = leaderOf(view, declared);
    const bool coordinatorDown = view.node(leader) && view.node(leader)->state == view::NodeState::down;
    const auto causes = lost || partly ? std::vector<view::Cause>() : m_context.feed->causes();
    QList<MapNode> nodes;
    for (const auto& row : rows) {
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
            node.first = node.word = tr("unreachable");
            node.age = feed::ageText((now - row.since_hlc) / 1'000'000'000 * 1'000'000'000);
            node.second = tr("seen %1").arg(feed::timeText(row.since_hlc, zone, feed::Precision::Seconds));
        } else if (row.state == view::NodeState::down) {
            node.word = tr("down");
            node.age = feed::ageText((now - row.since_hlc) / 1'000'000'000 * 1'000'000'000);
            node.first = tr("down %1").arg(node.age);
            node.second = tr("seen %1").arg(feed::timeText(row.last_hlc, zone).chopped(2));
        } else if (row.state == view::NodeState::suspended) {
            node.word = tr("suspended");
            node.age = feed::ageText((now - row.since_hlc) / 1'000'000'000 * 1'000'000'000);
            node.first = tr("suspended %1").arg(node.age);
            node.second = feed::counted(row.locks, tr("1 lock held"), tr("%1 locks held"));
        } else {
            if (!row.coordinator) node.first = feed::counted(row.locks, tr("1 lock held"), tr("%1 locks held"));
            else if (replicates) node.first = row.leads_term > 0 ? tr("leader, term %1").arg(row.leads_term) : tr("follower");
            else if (declared.uses_store) node.first = !row.store_problem.empty() ? tr("no etcd") : row.leads_term > 0 ? tr("schedule owner") : tr("ready");
            else if (row.node == rows.front().node) node.first = tr("%1 started/s").arg(std::lround(begunPerSecond(view, now)));
            else node.first = declared.acceptors ? tr("acceptor") : tr("standby");
            const auto cause = std::ranges::find_if(causes, [&](const view::Cause& one) { return one.repaired_hlc == 0 && troubledNode(view, one) == row.node; });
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
        if (!row.coordinator && row.state != view::NodeState::unreachable) {
            const auto counted = m_counted.find(row.node);
            if (counted != m_counted.end() && counted->second.rate >= 0 && m_context.feed->actable()) {
                const double rate = counted->second.rate;
                const QString text = rate > 0 && rate < 9.95 ? QString::number(rate, 'f', 1) : feed::countText(static_cast<std::uint64_t>(std::lround(rate)));
                node.link = !coordinatorDown ? text : rate > 0 ? tr("%1 queries/s").arg(text) : QString();
            }
        }
        for (const view::NodeFacts& facts : m_context.feed->hostedNodes()) {
            if (facts.node != row.node || past || lost || facts.unreachable_since_ns != 0) continue;
            node.disk = tr("Disk: %1").arg(feed::localized(rules::disk_text(facts.disk)));
            node.problem = feed::localized(facts.problem);
        }
        showCuts(node, view.cuts(), leader);
        if (m_payment) showPaymentAt(node, *m_payment);
        nodes << node;
    }
    m_map->setNodes(nodes);
}

}  // namespace indoubt::console::watch
