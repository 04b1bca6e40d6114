// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/cluster_status.h"

#include <QDateTime>
#include <algorithm>

#include "alerts/rules/built_in.h"
#include "base/time_zone.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/frame/place_stack.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/causes/reachability.h"

namespace indoubt::console::shell {

using feed::qs;

ClusterStatus::ClusterStatus(const feed::Context& context, const ClusterConnection& cluster, widgets::EnvironmentBand* band,
                             widgets::AlertBar* noContact, widgets::Rail* rail, PlaceStack* places, QObject* parent)
    : QObject(parent),
      m_feed(*context.feed),
      m_session(*context.session),
      m_cluster(cluster),
      m_band(band),
      m_noContact(noContact),
      m_rail(rail),
      m_places(places) {
    connect(context.feed, &feed::Feed::secondPassed, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::counted, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::timeChanged, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::connectionChanged, this, &ClusterStatus::showHealth);
    connect(&cluster, &ClusterConnection::sharingChanged, this, &ClusterStatus::showEnvironment);
    connect(context.session, &feed::Session::personChanged, this, &ClusterStatus::showEnvironment);
    connect(context.session, &feed::Session::clusterChanged, this, &ClusterStatus::showEnvironment);
}

void ClusterStatus::showEnvironment() {
    m_band->setEnvironment(m_session.environment());
    if (!m_cluster.live()) {
        // The environment and the user are unknown until a cluster answers.
        const QString target = m_cluster.options().remote();
        m_band->setUnknown(tr("NOT CONNECTED"));
        m_band->setCluster(target, {});
        m_band->setPerson({}, {});
        const QString title = target.isEmpty() ? tr("no cluster is open") : tr("not connected to %1").arg(target);
        m_band->window()->setWindowTitle(widgets::titleText(title));
        return;
    }
    const auto& info = m_cluster.host()->info();
    QString detail = feed::counted(info.nodes.size(), tr("1 node"), tr("%1 nodes"));
    if (info.shape.protocol.name != "2pc-pa") detail += QStringLiteral(" · ") + qs(info.shape.protocol.name);
    if (!m_session.faultsAllowed()) detail += QStringLiteral(" · ") + tr("fault injection off");
    if (base::business_offset(QDateTime::currentSecsSinceEpoch()) != QDateTime::currentDateTime().offsetFromUtc())
        detail += QStringLiteral(" · ") + tr("dates in %1").arg(qs(info.time_zone));
    if (const rpcs::Sharing& sharing = m_cluster.sharing(); sharing.problem.empty() && !sharing.address.empty())
        detail += QStringLiteral(" · ") + tr("shared at %1").arg(qs(sharing.address));
    m_band->setCluster(m_session.cluster(), detail);
    m_band->setPerson(m_session.person(), m_session.roleWord());
    showHealth();
}

void ClusterStatus::nameWindows() {
    QString tail = QStringLiteral("%1 %2").arg(widgets::EnvironmentBand::environmentWord(m_session.environment()), m_session.cluster());
    if (m_feed.isPast()) tail = tr("%1, as of %2").arg(tail, feed::timeText(m_feed.nowHlc(), m_session.zone(), feed::Precision::Seconds));
    m_band->window()->setWindowTitle(widgets::titleText(tail));
    m_places->setTitleTail(tail);
}

// "all 4 nodes up", or for a time in the past "12:04:31: A down".
QString ClusterStatus::answersText() const {
    const auto nodes = feed::nodesShown(m_feed);
    const bool live = m_cluster.live(), past = m_feed.isPast();
    if (live && m_feed.partly()) return tr("loading");
    if (!live || nodes.empty()) return {};
    if (!past && !m_feed.connected()) return tr("disconnected");
    if (!past && m_feed.behind()) return tr("this view is %1 s behind the cluster").arg(m_feed.lagNs() / 1'000'000'000);
    QStringList silent;
    bool down = true;  // all of them are known to be; otherwise the common fact is that they do not respond
    bool unreachable = true;
    for (const auto node : feed::silentNodes(m_feed)) {
        unreachable = unreachable && view::is_unreachable(m_feed.view(), node);
        silent << qs(node.name());
        down = down && std::ranges::any_of(nodes, [&](const auto& row) { return row.node == node && row.state == view::NodeState::down; });
    }
    const QString names = feed::listed(silent);
    if (!past) {
        if (silent.isEmpty()) return nodes.size() == 1 ? tr("node up") : tr("all %1 nodes up").arg(nodes.size());
        if (unreachable) return tr("%1 unreachable").arg(names);
        if (down) return silent.size() == 1 ? tr("%1 is down").arg(names) : tr("%1 are down").arg(names);
        return silent.size() == 1 ? tr("%1 is not responding").arg(names) : tr("%1 are not responding").arg(names);
    }
    const QString at = feed::timeText(m_feed.nowHlc(), m_session.zone(), feed::Precision::Seconds);
    const bool reported = std::any_of(nodes.begin(), nodes.end(), [](const auto& node) { return node.state != view::NodeState::unknown; });
    if (!reported) return tr("%1: reconstructed from the logs").arg(at);
    if (silent.isEmpty()) return nodes.size() == 1 ? tr("%1: node up").arg(at) : tr("%1: all %2 nodes up").arg(at).arg(nodes.size());
    return (down ? tr("%1: %2 down", "a time, then nodes") : tr("%1: %2 not responding", "a time, then nodes")).arg(at, names);
}

void ClusterStatus::showHealth() {
    const bool current = m_cluster.live() && m_feed.actable() && !m_feed.partly() && !m_feed.behind();
    auto causes = current ? m_feed.newestCauses() : std::vector<view::Cause>();
    std::erase_if(causes, [](const view::Cause& cause) { return cause.over(); });
    const auto worst = std::ranges::max_element(causes, {}, [](const view::Cause& cause) { return rules::severity_of(cause); });
    // Nodes that are up say nothing about a cut link, a slow disk or etcd.
    const bool hidden = worst != causes.end() && feed::silentNodes(m_feed).empty();
    m_band->setNotice(hidden ? feed::headOf(m_feed.newest(), *worst, m_feed.liveHlc(), m_session).title : answersText(), !causes.empty());
    m_rail->setBadge(QStringLiteral("watch"), std::ssize(causes));
    const bool live = m_cluster.live(), attached = live && !m_cluster.closing();
    if (attached) nameWindows();
    const bool lost = attached && m_feed.outOfTouch();
    const auto nodes = feed::nodesShown(m_feed);
    const auto silent = feed::silentNodes(m_feed);
    const auto isKnown = [](const view::NodeRow& node) { return node.state != view::NodeState::unknown; };
    const auto answers = [&](const view::NodeRow& node) {
        return isKnown(node) && !std::binary_search(silent.begin(), silent.end(), node.node);
    };
    const auto all = std::ssize(nodes), up = std::count_if(nodes.begin(), nodes.end(), answers);
    const bool unknown = (lost && !m_feed.isPast()) || m_feed.partly() || std::none_of(nodes.begin(), nodes.end(), isKnown);
    // Without contact the number of running nodes is shown as unknown, not as its last value.
    m_rail->setFooter(!live                         ? QString()
                      : lost || !m_feed.connected() ? tr("offline")
                      : m_feed.isPast()             ? tr("paused")
                      : m_feed.reading()            ? tr("loading")
                                                    : tr("live"),
                      !live || all == 0 ? QString()
                      : unknown         ? tr("? of %1 up").arg(all)
                                        : tr("%1 of %2 up").arg(up).arg(all));
    if (lost) {
        const QString at = feed::timeText(m_feed.liveHlc(), m_session.zone(), feed::Precision::Seconds);
        if (m_feed.rejectedCount())
            m_noContact->setText(tr("The cluster denied access:"), m_feed.connection());
        else
            m_noContact->setText(tr("Connection to the cluster lost."),
                                 m_feed.newest().last_hlc() == 0 ? tr("No data has been loaded yet.")
                                                                 : tr("Showing data as of %1. Actions are disabled.").arg(at),
                                 tr("reconnecting"));
    }
    const bool sharingFails = attached && !lost && !m_cluster.sharing().problem.empty();
    if (sharingFails) m_noContact->setText(tr("Colleagues cannot connect:"), feed::localized(m_cluster.sharing().problem));
    m_noContact->setVisible(lost || sharingFails);
    // The badge counts each payment that needs an operator once, in whichever queue it is.
    m_rail->setBadge(QStringLiteral("desk"),
                     static_cast<qint64>(feed::heldUp(m_feed.causes())) + static_cast<qint64>(m_feed.view().held_for_review()));
}

}  // namespace indoubt::console::shell
