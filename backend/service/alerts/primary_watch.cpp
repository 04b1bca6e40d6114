// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/primary_watch.h"

#include <algorithm>

#include "alerts/rules/book.h"
#include "net/security/files.h"

namespace indoubt::operators {

PrimaryWatch::PrimaryWatch(Host& host)
    : m_host(host), m_notifier(host.clock()), m_task(host.clock(), "primary-watch", std::chrono::seconds(1), [this] { run(); }) {
    m_task.start();
}

PrimaryWatch::~PrimaryWatch() { m_task.stop(); }

void PrimaryWatch::run() {
    const auto hosts = m_host.hosts();
    rules::Findings found = rules::findings_of_hosts(hosts, {}, m_host.now_ns());
    // Of several standbys, the first one reports.
    const auto first = std::ranges::find_if(hosts, [](const HostFacts& one) { return one.gateway && (one.reachable || one.serving); });
    const bool reports = first != hosts.end() && first->serving;
    std::erase_if(found, [&](const rules::Finding& one) { return !reports || one.rule != rules::checks::no_primary; });
    for (auto& change : m_alerts.update(found, {}, m_host.clock().now(), m_host.now_ns())) {
        notify(change.alert);
        m_unlogged.push_back(std::move(change.alert));
    }
    if (!m_unlogged.empty()) log_alerts();
}

// The settings are those that this gateway last received.
void PrimaryWatch::notify(const events::Alert& alert) {
    const auto text = security::read_private_file(m_host.data_file(rules::book_file), rules::book_bytes_max, security::Holds::settings);
    auto book = text ? rules::read_book(*text) : text.error();
    if (book) m_notifier.use(book->channels);
    if (alert.firing) m_notified.clear();
    if (alert.firing && book) {
        std::erase_if(book->silences, [now = m_host.now_ns()](const rules::Silence& silence) { return silence.until_ns <= now; });
        if (!rules::last_silence(book->silences, alert.rule)) m_notified = rules::configured_channels(book->channels);
    }
    m_notifier.dispatch({alert, m_host.facts().shape.name, false, rules::Severity::critical, std::string(rules::checks::no_primary)},
                        m_notified);
}

void PrimaryWatch::log_alerts() {
    for (const NodeFacts& node : m_host.nodes())
        while (node.state == "up" && !m_unlogged.empty() &&
               m_host.remark(node.node, {}, std::make_shared<const events::OperatorNote>(events::note_of(m_unlogged.front())),
                             [](const auto&) {}))
            m_unlogged.pop_front();
}

}  // namespace indoubt::operators
