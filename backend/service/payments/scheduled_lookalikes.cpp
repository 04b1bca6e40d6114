// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/scheduled_lookalikes.h"

#include <set>
#include <unordered_set>

namespace indoubt::operators {

void ScheduledLookalikes::refresh(const Hub& hub) {
    const view::View now =
        hub.with_view([this](const view::View& view) { return view.scheduled_version() == m_version ? view::View() : view; });
    if (now.scheduled_version() != 0) {
        m_version = now.scheduled_version();
        m_payments.clear();
        m_by_key.clear();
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
            m_by_key[waits.like.money].push_back(m_payments.size());
            for (const std::string* key : events::correction_keys(waits.like).all())
                if (waits.scheduled && !key->empty()) m_by_key[*key].push_back(m_payments.size());
            m_payments.push_back(std::move(waits));
        }
    }
}

std::vector<events::EarlierPayment> ScheduledLookalikes::remapped_by(const Hub& hub, const events::SourceRow& source) {
    std::lock_guard lock(m_mutex);
    refresh(hub);
    std::vector<events::EarlierPayment> found;
    for (const events::EarlierPayment& one : m_payments)
        if (one.scheduled && one.like.source.is_remapped_by(source)) found.push_back(one);
    return found;
}

std::vector<events::EarlierPayment> ScheduledLookalikes::like(const Hub& hub, std::span<const events::Likeness> rows) {
    std::lock_guard lock(m_mutex);
    refresh(hub);
    if (m_payments.empty()) return {};
    std::unordered_set<std::string_view> asked;
    std::set<std::size_t> places;
    const auto look_up = [&](const std::string& key) {
        if (const auto same = m_by_key.find(key); same != m_by_key.end() && asked.insert(same->first).second)
            places.insert(same->second.begin(), same->second.end());
    };
    for (const events::Likeness& row : rows) {
        look_up(row.money);
        for (const std::string* key : events::correction_keys(row).all()) look_up(*key);
    }
    std::vector<events::EarlierPayment> found;
    found.reserve(places.size());
    for (const std::size_t place : places) found.push_back(m_payments[place]);
    return found;
}

}  // namespace indoubt::operators
