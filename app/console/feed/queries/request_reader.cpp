// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/request_reader.h"

#include <algorithm>

#include "client/api/call.h"

namespace indoubt::console::feed {

QString failedShare(const rpcs::RequestHealth& requests) {
    if (requests.answered < rpcs::RequestHealth::requests_min)
        return RequestReader::tr("%1 of %2").arg(requests.failed).arg(requests.answered);
    const std::uint64_t percent = requests.failed * 100 / requests.answered;
    return percent == 0 && requests.failed > 0 ? QStringLiteral("<1%") : QStringLiteral("%1%").arg(percent);
}

RequestReader::RequestReader(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::secondPassed, this, [this] { m_poller.poll(); });
}

const rpcs::RequestHealth* RequestReader::requests() const {
    return m_requests && !m_poller.stale() && m_context.feed->connected() ? &*m_requests : nullptr;
}

void RequestReader::ask() {
    if (!m_context.executor->hasClient() || !m_context.feed->connected()) return;
    const auto take = [this](const base::Result<rpcs::RequestHealth>& answer) {
        const bool quiet = answer && m_requests &&
                           answer->answered + answer->connections_refused + m_requests->answered + m_requests->connections_refused == 0;
        m_requests = answer ? std::optional(*answer) : std::nullopt;
        m_asked = true;
        if (!quiet) emit changed();
    };
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::call(client, rpcs::RequestHealthQuery{}); }, m_poller.call(take));
}

}  // namespace indoubt::console::feed
