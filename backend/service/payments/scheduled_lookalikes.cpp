// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/scheduled_lookalikes.h"

#include <unordered_set>

namespace indoubt::operators {

void ScheduledLookalikes::refresh(const Hub& hub) {
    const view::View now =
        hub.with_view([this](const view::View& view) { return view.scheduled_version() == m_version ? view::View() : view; });
    if (now.scheduled_version() != 0) {
        m_version = now.scheduled_version();
        m_by_money.clear();
        for (const view::ScheduledRow& row : now.scheduled()) {
            const auto due = events::day_of(row.due());
            if (row.end() == events::ParkedEnd::started || !due) continue;  // a started payment is found like any other
            events::EarlierPayment waits;
            waits.like = events::likeness_of(*row.payment());
            waits.file = row.payment()->refs.file;
            waits.paid = *due;
            waits.scheduled = !row.over;
            waits.held = row.held();
            waits.over = row.over;
            m_by_money[waits.like.money].push_back(std::move(waits));
        }
    }
}

std::vector<events::EarlierPayment> ScheduledLookalikes::remapped_by(const Hub& hub, const events::SourceRow& source) {
    std::lock_guard lock(m_mutex);
    refresh(hub);
    std::vector<events::EarlierPayment> found;
    for (const auto& [money, payments] : m_by_money)
        for (const events::EarlierPayment& one : payments)
            if (one.scheduled && one.like.source.is_remapped_by(source)) found.push_back(one);
    return found;
}

std::vector<events::EarlierPayment> ScheduledLookalikes::like(const Hub& hub, std::span<const events::Likeness> rows) {
    std::lock_guard lock(m_mutex);
    refresh(hub);
    std::vector<events::EarlierPayment> found;
    std::unordered_set<std::string_view> asked;
    for (const events::Likeness& row : rows)
        if (const auto same = m_by_money.find(row.money); same != m_by_money.end() && asked.insert(row.money).second)
            found.insert(found.end(), same->second.begin(), same->second.end());
    return found;
}

}  // namespace indoubt::operators
