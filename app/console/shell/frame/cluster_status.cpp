// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/cluster_status.h"

#include <QDateTime>
#include <algorithm>

#include "base/time_zone.h"
#include "feed/actions/traffic.h"
#include "feed/queries/armed_faults.h"
#include "feed/queries/request_reader.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/frame/place_stack.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/causes/cause_order.h"

namespace indoubt::console::shell {

using feed::qs;

ClusterStatus::ClusterStatus(const feed::Context& context, const ClusterConnection& cluster, widgets::EnvironmentBand* band,
                             widgets::AlertBar* noContact, widgets::Rail* rail, PlaceStack* places, QObject* parent)
    : QObject(parent),
      m_context(context),
      m_feed(*context.feed),
      m_session(*context.session),
      m_cluster(cluster),
      m_band(band),
      m_noContact(noContact),
      m_rail(rail),
      m_places(places),
      m_requests(places->findChild<feed::RequestReader*>()),
      m_faults(new feed::ArmedFaults(context, this)) {
    connect(m_faults, &feed::ArmedFaults::changed, this, &ClusterStatus::showActivity);
    connect(context.feed, &feed::Feed::secondPassed, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::counted, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::timeChanged, this, &ClusterStatus::showHealth);
    connect(context.feed, &feed::Feed::connectionChanged, this, &ClusterStatus::showHealth);
    connect(context.traffic, &feed::Traffic::changed, this, &ClusterStatus::showActivity);
    connect(places, &PlaceStack::currentChangedTo, this, &ClusterStatus::showActivity);
    connect(band, &widgets::EnvironmentBand::liveRequested, context.feed, &feed::Feed::setLive);
    connect(band, &widgets::EnvironmentBand::pauseToggled, context.feed, &feed::Feed::togglePause);
    connect(band, &widgets::EnvironmentBand::activityClicked, this, [this] { m_context.navigator->open(QStringLiteral("watch")); });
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
        m_band->setPerson({});
        m_band->setTime({});
        m_band->setActivity({});
        const QString title = target.isEmpty() ? tr("no cluster is open") : tr("not connected to %1").arg(target);
        m_band->window()->setWindowTitle(widgets::titleText(title));
        return;
    }
    const auto& info = m_cluster.host()->info();
    QStringList details;
    if (info.restored) details << tr("restored copy");
    if (info.shape.protocol.name != "2pc-pa") details << qs(info.shape.protocol.name);
    if (!m_session.faultsAllowed()) details << tr("fault injection off");
    if (base::business_offset(QDateTime::currentSecsSinceEpoch()) != QDateTime::currentDateTime().offsetFromUtc())
        details << tr("dates in %1").arg(qs(info.time_zone));
    if (const rpcs::Sharing& sharing = m_cluster.sharing(); sharing.problem.empty() && !sharing.address.empty())
        details << tr("shared at %1").arg(qs(sharing.address));
    m_band->setCluster(m_session.cluster(), details.join(QStringLiteral(" · ")));
    m_band->setPerson(m_session.person());
    showHealth();
}

void ClusterStatus::nameWindows() {
    QString tail = QStringLiteral("%1 %2").arg(widgets::EnvironmentBand::environmentWord(m_session.environment()), m_session.cluster());
    if (m_feed.isPast()) tail = tr("%1, as of %2").arg(tail, feed::timeText(m_feed.nowHlc(), m_session.zone(), feed::Precision::Seconds));
    m_band->window()->setWindowTitle(widgets::titleText(tail));
    m_places->setTitleTail(tail);
}

void ClusterStatus::showTime() {
    if (!m_cluster.live()) return m_band->setTime({});
    if (m_feed.isPast()) return m_band->setTime({tr("Back to live"), {}, theme::Glyph::StepLast, !m_feed.plays()});
    if (!m_feed.connected()) return m_band->setTime({tr("Disconnected"), {}, theme::Glyph::Undetermined});
    if (m_feed.reading()) return m_band->setTime({tr("Loading"), {}, theme::Glyph::Clock});
    if (m_feed.behind())
        return m_band->setTime(
            {tr("%1 s behind").arg(m_feed.lagNs() / 1'000'000'000), tr("This view is behind the cluster."), theme::Glyph::Clock});
    const std::string& trace = m_cluster.host()->info().trace;
    QStringList facts{trace == "all" ? tr("full tracing") : trace == "off" ? tr("tracing off") : tr("traces sampled")};
    if (const auto gaps = m_feed.newest().gaps()) facts << feed::counted(gaps, tr("1 event missing"), tr("%1 events missing"));
    if (m_feed.indexing())
        facts << tr("history loaded up to %1")
                     .arg(feed::momentText(m_feed.span().indexed_hlc, m_feed.nowHlc(), m_session.zone(), feed::Precision::Minutes));
    m_band->setTime({tr("Live"), feed::listed(facts)});
}

// The summary of Watch's banner, for the other places. Empty: nothing is wrong.
QString ClusterStatus::summary(const std::vector<view::Cause>& worstFirst) const {
    const rpcs::RequestHealth* requests = m_feed.isPast() ? nullptr : m_requests->requests();
    if (requests != nullptr && requests->level != rpcs::RequestLevel::normal) {
        const QString share = tr("%1 of requests failed").arg(feed::failedShare(*requests));
        const auto cause = std::ranges::find_if_not(worstFirst, view::reports_failed_requests);
        return cause == worstFirst.end()
                   ? share
                   : share + QStringLiteral(" · ") + feed::headOf(m_feed.view(), *cause, m_feed.nowHlc(), m_session).title;
    }
    if (worstFirst.empty()) return {};
    const QString title = feed::headOf(m_feed.view(), worstFirst.front(), m_feed.nowHlc(), m_session).title;
    return worstFirst.size() == 1 ? title : tr("%1, and %2 more").arg(title).arg(worstFirst.size() - 1);
}

// Watch shows all of this itself. Problems are those of the time shown.
void ClusterStatus::showActivity() {
    widgets::EnvironmentBand::Activity activity;
    if (!m_cluster.live() || m_places->current() == QLatin1String("watch")) return m_band->setActivity(activity);
    if (const int rate = m_context.traffic->rate()) activity.traffic = tr("Traffic %1/s").arg(rate);
    if (const std::size_t armed = m_feed.actable() ? m_faults->list().size() : 0)
        activity.faults = feed::counted(armed, tr("1 fault"), tr("%1 faults"));
    if (!m_feed.partly() && (m_feed.isPast() || (m_feed.actable() && !m_feed.behind()))) {
        auto causes = m_feed.isPast() ? m_feed.causes() : m_feed.newestCauses();
        std::erase_if(causes, [](const view::Cause& cause) { return cause.over(); });
        activity.problem = summary(causes);
        constexpr std::size_t listed_most = 8;
        QStringList titles;
        for (std::size_t i = 0; i < std::min(causes.size(), listed_most); ++i)
            titles << feed::headOf(m_feed.view(), causes[i], m_feed.nowHlc(), m_session).title;
        activity.allProblems = titles.join(u'\n');
    }
    m_band->setActivity(activity);
}

void ClusterStatus::showHealth() {
    const bool current = m_cluster.live() && m_feed.actable() && !m_feed.partly() && !m_feed.behind();
    const auto causes = current ? m_feed.newestCauses() : std::vector<view::Cause>();
    m_rail->setBadge(QStringLiteral("watch"), std::ranges::count_if(causes, [](const view::Cause& cause) { return !cause.over(); }));
    showTime();
    showActivity();
    const bool attached = m_cluster.live() && !m_cluster.closing();
    if (attached) nameWindows();
    const bool lost = attached && m_feed.outOfTouch();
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
