// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/trace_keeper.h"

#include <algorithm>

namespace indoubt::operators {

std::vector<events::Event> merged(std::vector<events::Event> older, std::vector<events::Event> newer) {
    std::map<events::Position, events::Event> all;
    for (auto* list : {&older, &newer})
        for (auto& event : *list) all.insert_or_assign(events::position(event), std::move(event));
    std::vector<events::Event> events;
    events.reserve(all.size());
    for (auto& [position, event] : all) events.push_back(std::move(event));
    return events;
}

// Payments that only a fault touched leave half of the places to the others.
void TraceKeeper::watch(const base::Xid& xid, bool important) {
    if (m_watched.size() >= storage::JournalFile::traces_max / (important ? 1 : 2) && !m_watched.contains(xid)) return;
    Watched& watched = m_watched[xid];
    watched.important = watched.important || important;
}

std::vector<storage::JournalFile::Trace> TraceKeeper::take(Hub& hub, const storage::JournalFile& file, bool last) {
    constexpr std::int64_t interval_ns = 5'000'000'000;
    constexpr std::ptrdiff_t events_max = 500;
    const std::size_t traces_max = last ? 100 : 20;
    const std::int64_t now = hub.watermark();
    const view::View view = hub.snapshot();
    for (const view::Cause& cause : view.causes(std::max(now, view.last_hlc())))
        for (const base::Xid& xid : cause.payments) watch(xid, true);
    std::vector<std::pair<std::int64_t, view::TransactionPtr>> due;  // with the time of the last save
    std::erase_if(m_watched, [&](const auto& entry) {
        const auto& [xid, watched] = entry;
        const view::TransactionPtr payment = view.find(xid);
        if (!payment) return true;
        if (watched.saved_change_hlc == payment->changed_hlc()) return !payment->open() && !payment->forced_open();
        if (last || !payment->open() || now - watched.saved_hlc > interval_ns) due.emplace_back(watched.saved_hlc, payment);
        return false;
    });
    std::ranges::stable_sort(due, {}, [](const auto& one) { return one.first; });
    due.resize(std::min(due.size(), traces_max));
    std::vector<storage::JournalFile::Trace> traces;
    if (due.empty()) return traces;
    const History history = hub.history();  // a copy, so that the searches do not delay the hub
    for (const auto& [saved_hlc, payment] : due) {
        Watched& watched = m_watched.at(payment->xid);
        watched = {watched.important, now, payment->changed_hlc()};
        auto events = merged(history.of(payment->xid), file.trace_of(payment->xid));
        // A long wait fills its middle with repeated inquiries.
        if (std::ssize(events) > events_max) events.erase(events.begin() + events_max / 2, events.end() - events_max / 2);
        traces.push_back({payment->xid, watched.important, std::move(events)});
    }
    return traces;
}

}  // namespace indoubt::operators
