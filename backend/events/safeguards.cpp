// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/safeguards.h"

#include <algorithm>

#include "events/skipped_records.h"

namespace indoubt::events {

std::shared_ptr<Record> safeguard_record(Safeguard safeguard) {
    auto record = std::make_shared<Record>();
    record->kind = RecordKind::counters;
    record->forced = true;
    record->safeguard = std::make_shared<const Safeguard>(std::move(safeguard));
    return record;
}

void Safeguards::add(const Record& record, std::uint64_t lsn) {
    const bool schedules = record.kind == RecordKind::scheduled || record.kind == RecordKind::scheduled_over;
    const bool changes =
        schedules ? record.forced && record.proof_lsn == 0 : record.kind == RecordKind::account || record.kind == RecordKind::account_set;
    if (!changes && (schedules || !record.safeguard)) return;
    ++m_version;
    if (changes || record.safeguard->kind == Safeguard::Kind::last_change) {
        m_changed_lsn = std::max(m_changed_lsn, changes ? lsn : record.safeguard->lsn);
        return;
    }
    if (is_cancellation(record)) return m_cancelled.add(record.safeguard);
    if (record.safeguard->at_ns == 0) return;  // This is a part of a copy, whose last record follows.
    SafeguardPtr& newest = m_newest[{record.safeguard->kind, record.safeguard->name}];
    if (!newest || record.kind == RecordKind::lost || record.safeguard->at_ns > newest->at_ns) newest = record.safeguard;
}

const Safeguard* Safeguards::find(Safeguard::Kind kind, const std::string& name) const {
    const auto found = m_newest.find({kind, name});
    return found == m_newest.end() ? nullptr : found->second.get();
}

Safeguard::State Safeguards::loss_state() const {
    const Safeguard* loss = find(Safeguard::Kind::loss);
    return loss ? loss->state : Safeguard::State::settled;
}

const Safeguard* Safeguards::unacknowledged_loss() const {
    for (const char* name : {"", skipped_records_name}) {
        const Safeguard *loss = find(Safeguard::Kind::loss, name), *seen = find(Safeguard::Kind::loss_seen, name);
        if (loss && loss->unattended && (!seen || seen->found_ns != loss->found_ns)) return loss;
    }
    return nullptr;
}

std::int64_t Safeguards::accepted_ns() const {
    std::int64_t latest = 0;
    for (const auto& [key, safeguard] : m_newest)
        if (key.first != Safeguard::Kind::clock) latest = std::max(latest, safeguard->accepted_ns);
    return latest;
}

std::vector<RecordPtr> Safeguards::records() const {
    std::vector<RecordPtr> list;
    list.reserve(m_newest.size() + 1);
    for (const auto& [key, safeguard] : m_newest) list.push_back(safeguard_record(*safeguard));
    for (const SafeguardPtr& batch : m_cancelled.batches()) list.push_back(safeguard_record(*batch));
    if (m_changed_lsn != 0) list.push_back(safeguard_record({.kind = Safeguard::Kind::last_change, .lsn = m_changed_lsn}));
    return list;
}

Hold hold_of(const Record& scheduled, const Safeguard* loss, const Safeguard* restore, const ClusterShape& shape, Day today) {
    using enum Safeguard::State;
    const Safeguard* mark = scheduled.safeguard.get();
    if (restore) {
        const bool is_marked = mark && mark->kind == Safeguard::Kind::restore && mark->since_ns == restore->since_ns;
        if (is_marked ? mark->state == open : scheduled.at_ns <= restore->since_ns) {
            const auto is_external = [&shape](const Leg& leg) { return shape.has_external_accounts(leg.node); };
            const Day original_ran_until = restore->state == open ? today : day_of_ns(restore->accepted_ns);
            if (std::ranges::any_of(scheduled.payment->legs, is_external) && day_of(scheduled.parking->due) <= original_ran_until)
                return Hold::store;
            if (restore->state == open) return Hold::restore;
        }
    }
    return loss && loss->state == open && mark && mark->kind == Safeguard::Kind::loss ? Hold::loss : Hold::none;
}

}  // namespace indoubt::events
