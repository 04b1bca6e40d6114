// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/armed_faults.h"

#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"

namespace indoubt::console::feed {

ArmedFaults::ArmedFaults(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::arrived, this, &ArmedFaults::compare);
    connect(context.feed, &Feed::secondPassed, this, [this] { m_poller.poll(); });
}

std::vector<view::FaultRow> ArmedFaults::list() const {
    std::vector<view::FaultRow> armed = m_context.feed->newest().faults();
    std::erase_if(armed, [this](const view::FaultRow& row) { return !row.active || m_spent.contains({row.id, row.since_hlc}); });
    return armed;
}

void ArmedFaults::compare() {
    std::vector<std::uint64_t> ids;
    for (const view::FaultRow& row : list()) ids.push_back(row.id);
    if (std::exchange(m_announced, ids) != ids) emit changed();
}

void ArmedFaults::ask() {
    const std::vector<view::FaultRow> armed = list();
    if (armed.empty() || !m_context.executor->hasClient()) return;
    const auto take = [this, armed](const base::Result<std::vector<client::Fault>>& faults) {
        if (!faults) return;
        for (const view::FaultRow& row : armed)
            if (const auto fault = std::ranges::find(*faults, row.id, &client::Fault::id);
                fault != faults->end() && !fault->active && fault->held == 0)
                m_spent.emplace(row.id, row.since_hlc);
        compare();
    };
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client.faults(); }, m_poller.call(take));
}

}  // namespace indoubt::console::feed
