// SPDX-License-Identifier: GPL-3.0-or-later
// How the cluster is at the moment that is shown: band, title, rail. Looking back they tell of then, as the places do, and say so.
#include <algorithm>

#include "feed/stream/nodes_shown.h"
#include "feed/text/cause_words.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "shell/frame/place_stack.h"
#include "shell/main_window.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

using feed::qs;

void MainWindow::nameWindows() {
    const auto& session = m_parts->session;
    const auto& feed = m_parts->feed;
    QString tail = QStringLiteral("%1 %2").arg(widgets::EnvironmentBand::environmentWord(session.environment()), session.cluster());
    if (feed.isPast()) tail = tr("%1, as of %2").arg(tail, feed::timeText(feed.nowHlc(), session.zone(), feed::Precision::Seconds));
    setWindowTitle(widgets::titleText(tail));
    m_places->setTitleTail(tail);
}

// "all 4 nodes answer"; of a moment that is past: "12:04:31: A did not answer".
QString MainWindow::answersText() const {
    const auto& feed = m_parts->feed;
    const auto nodes = feed::nodesShown(feed);
    const bool past = feed.isPast();
    if (m_live && feed.partly()) return tr("still reading");
    if (!m_live || nodes.empty()) return {};
    if (!past && !feed.connected()) return tr("no contact");
    if (!past && feed.behind()) return tr("this view is %1 s behind the cluster").arg(feed.lagNs() / 1'000'000'000);
    QStringList silent;
    for (const auto node : feed::silentNodes(feed)) silent << qs(node.name());
    const QString names = silent.join(QStringLiteral(", "));
    if (!past) {
        if (silent.isEmpty() && m_parts->session.databases()) return tr("every server answers");
        if (silent.isEmpty()) return nodes.size() == 1 ? tr("the node answers") : tr("all %1 nodes answer").arg(nodes.size());
        return silent.size() == 1 ? tr("%1 does not answer").arg(names) : tr("%1 do not answer").arg(names);
    }
    const QString at = feed::timeText(feed.nowHlc(), m_parts->session.zone(), feed::Precision::Seconds);
    const bool reported = std::any_of(nodes.begin(), nodes.end(), [](const auto& node) { return node.state != view::NodeState::unknown; });
    if (!reported) return tr("%1: known from the logs").arg(at);
    if (silent.isEmpty())
        return nodes.size() == 1 ? tr("%1: the node answered").arg(at) : tr("%1: all %2 nodes answered").arg(at).arg(nodes.size());
    return tr("%1: %2 did not answer", "a time, then nodes").arg(at, names);
}

void MainWindow::showHealth() {
    const auto& feed = m_parts->feed;
    m_band->setNotice(answersText());
    if (m_live && !m_closing) nameWindows();
    const bool lost = m_live && !m_closing && feed.outOfTouch();
    const auto nodes = feed::nodesShown(feed);
    const auto silent = feed::silentNodes(feed);
    const auto isKnown = [](const view::NodeRow& node) { return node.state != view::NodeState::unknown; };
    const auto answers = [&](const view::NodeRow& node) {
        return isKnown(node) && !std::binary_search(silent.begin(), silent.end(), node.node);
    };
    const auto all = std::ssize(nodes), up = std::count_if(nodes.begin(), nodes.end(), answers);
    const bool unknown = (lost && !feed.isPast()) || feed.partly() || std::none_of(nodes.begin(), nodes.end(), isKnown);
    // How many are up is not known without contact: no number is better than the last one.
    m_rail->setFooter(!m_live                     ? QString()
                      : lost || !feed.connected() ? tr("no contact")
                      : feed.isPast()             ? tr("paused")
                      : feed.reading()            ? tr("reading")
                                                  : tr("live"),
                      !m_live || all == 0 ? QString()
                      : unknown           ? tr("? of %1").arg(all)
                                          : tr("%1 of %2").arg(up).arg(all));
    if (lost) {
        const QString at = feed::timeText(feed.liveHlc(), m_parts->session.zone(), feed::Precision::Seconds);
        if (feed.rejectedCount())
            m_noContact->setText(tr("The cluster no longer lets you in."), feed::said(feed.connection()));
        else
            m_noContact->setText(tr("No contact with the cluster."),
                                 feed.newest().last_hlc() == 0
                                     ? tr("Nothing has been read yet.")
                                     : tr("As of %1: what has happened since is not known, and nothing here can be acted on.").arg(at),
                                 tr("tries again by itself"));
    }
    m_noContact->setVisible(lost);
    // Whatever needs a person, each payment once, wherever it stands on the Desk.
    m_rail->setBadge(QStringLiteral("desk"), static_cast<qint64>(feed::heldUp(feed.causes())));
}

}  // namespace indoubt::console::shell
