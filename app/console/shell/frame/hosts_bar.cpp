// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/hosts_bar.h"

#include <QMessageBox>
#include <QPushButton>

#include "client/api/host_problems.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

HostsBar::HostsBar(const feed::Feed& feed, const feed::Session& session, QWidget* parent)
    : AlertBar(parent), m_feed(feed), m_session(session) {
    setObjectName(QStringLiteral("hostsBar"));
    setButtonsVisible(false);
    auto* details = widgets::secondaryButton(tr("Details"), this);
    details->setObjectName(QStringLiteral("hostsDetails"));
    addRight(details);
    connect(details, &QPushButton::clicked, this, &HostsBar::showAll);
    connect(&feed, &feed::Feed::secondPassed, this, &HostsBar::refresh);
    connect(&feed, &feed::Feed::connectionChanged, this, &HostsBar::refresh);
    hide();
}

void HostsBar::refresh() {
    m_problems.clear();
    if (m_feed.connected() && !m_feed.hosts().empty()) {
        const std::int64_t now = m_feed.liveHlc();
        const auto time = [&](std::int64_t ns) {
            return feed::momentText(ns, now, m_session.zone(), feed::Precision::Seconds).toStdString();
        };
        for (const Text& problem : client::host_problems(m_feed.hosts(), m_feed.hostedNodes(), now, time))
            m_problems << feed::localized(problem);
    }
    if (!m_problems.isEmpty())
        setText(tr("Hosts:"), m_problems.first(), m_problems.size() > 1 ? tr("%1 more").arg(m_problems.size() - 1) : QString(),
                theme::Glyph::Partition);
    setVisible(!m_problems.isEmpty());
}

void HostsBar::showAll() {
    auto* box = new QMessageBox(QMessageBox::NoIcon, tr("Host problems"), {}, QMessageBox::NoButton, window());
    box->setText(m_problems.join(QStringLiteral("\n\n")));
    box->addButton(tr("Close"), QMessageBox::RejectRole);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

}  // namespace indoubt::console::shell
