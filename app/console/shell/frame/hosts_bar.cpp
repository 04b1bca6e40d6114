// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/hosts_bar.h"

#include "alerts/rules/findings.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::shell {

HostsBar::HostsBar(const feed::Feed& feed, const feed::Session& session, QWidget* parent)
    : AlertBar(parent), m_feed(feed), m_session(session) {
    setObjectName(QStringLiteral("hostsBar"));
    setButtonsVisible(false);
    addRight(widgets::withAction(widgets::secondaryButton(tr("Details"), this), "hostsDetails", this, &HostsBar::showAll));
    connect(&feed, &feed::Feed::secondPassed, this, &HostsBar::refresh);
    connect(&feed, &feed::Feed::connectionChanged, this, &HostsBar::refresh);
    hide();
}

void HostsBar::refresh() {
    m_problems.clear();
    if (m_feed.connected() && !m_feed.hosts().empty()) {
        const std::int64_t now = m_feed.liveHlc();
        for (const rules::Finding& finding : rules::findings_of_hosts(m_feed.hosts(), m_feed.hostedNodes(), now)) {
            const QString text = feed::localized(finding.text);
            const QString since = feed::momentText(finding.since_ns, now, m_session.zone(), feed::Precision::Seconds);
            m_problems << (finding.since_ns == 0 ? text : tr("%1 (since %2)").arg(text, since));
        }
    }
    if (!m_problems.isEmpty())
        setText(tr("Hosts:"), m_problems.first(), m_problems.size() > 1 ? tr("%1 more").arg(m_problems.size() - 1) : QString(),
                theme::Glyph::Partition);
    setVisible(!m_problems.isEmpty());
}

void HostsBar::showAll() {
    auto* dialog = widgets::inform(window(), "hostsDialog", tr("Host problems"), {});
    for (const QString& problem : std::as_const(m_problems)) dialog->addWords(problem)->show();
    dialog->fitHeight();
}

}  // namespace indoubt::console::shell
