// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/acknowledgements.h"

#include "client/api/operator_client.h"
#include "feed/text/cause_words.h"
#include "feed/text/wording.h"

namespace indoubt::console::watch {

Acknowledgements::Acknowledgements(const feed::Context& context, QWidget* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &feed::Feed::secondPassed, this, [this] { m_poller.poll(); });
    connect(context.session, &feed::Session::clusterChanged, this, [this] {
        m_poller.restart();
        m_list = {};
    });
}

void Acknowledgements::refresh() {
    if (!m_context.executor->hasClient() || !m_context.feed->connected()) return;
    if (m_context.feed->newestCauses().empty()) return m_list.acknowledgements.clear();
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.rules().list(); },
        m_poller.call([this](const base::Result<client::RuleList>& answer) {
            if (!answer.ok() || answer->acknowledgements == m_list.acknowledgements) return;
            m_list = *answer;
            emit changed();
        }));
}

void Acknowledgements::add(const view::Cause& cause) {
    if (!m_context.executor->hasClient()) return m_local.add(m_context.feed->newest(), cause);
    m_pending.insert(cause.place());
    const QString title = feed::headOf(m_context.feed->newest(), cause, m_context.feed->liveHlc(), *m_context.session).title;
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("acknowledge an alert"),
        [place = cause.place(), by](client::OperatorClient& c) { return c.rules().acknowledge(place, by); },
        [this, cause, title](const base::Result<rules::Acknowledgement>& answer) {
            m_pending.erase(cause.place());
            m_poller.restart();  // A list that was requested before this change lacks it.
            if (answer.ok()) {
                m_list.acknowledgements.push_back(*answer);
                m_context.navigator->say(tr("Acknowledged: %1.").arg(title));
            } else if (answer.error().code == base::ErrorCode::permission_denied) {
                m_local.add(m_context.feed->newest(), cause);
                m_context.navigator->say(tr("The alert is hidden only in this console. %1").arg(feed::errorText(answer.error())));
            } else {
                m_context.navigator->say(tr("Cannot acknowledge the alert. %1").arg(feed::errorText(answer.error())), true);
            }
            emit changed();
        });
}

bool Acknowledgements::has(const view::Cause& cause) {
    return m_pending.contains(cause.place()) || m_list.acknowledgement_of(cause) != nullptr || m_local.has(m_context.feed->newest(), cause);
}

QStringList Acknowledgements::names() const {
    QStringList names;
    for (const view::Cause& cause : m_context.feed->newestCauses())
        if (const auto* one = m_list.acknowledgement_of(cause); one && !cause.over()) names << feed::qs(one->actor);
    names.removeDuplicates();
    return names;
}

}  // namespace indoubt::console::watch
