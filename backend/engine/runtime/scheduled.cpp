// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/scheduled.h"

#include <algorithm>

#include "base/limits.h"
#include "base/text.h"
#include "engine/runtime/digest.h"
#include "events/pointees.h"
#include "events/series.h"

namespace indoubt::runtime {

using events::RecordKind;
using events::RecordPtr;
using events::Refusal;

namespace {

constexpr std::size_t page_bytes = base::limits::message_bytes_max / 2;
constexpr ScheduledPayments::Key greatest{~std::uint64_t{0}, ~std::uint64_t{0}};

std::int64_t listed_until_ns(const ScheduledPayments::Entry& entry) {
    return events::scheduled_listed_until_ns(entry.due, entry.over->at_ns);
}

// Zero unless the entry is a queued request that waits for a retry or a review and has an explicit expiry.
std::int64_t pending_expiry_ns(const ScheduledPayments::Entry& entry) {
    using Step = ScheduledPayments::Step;
    const bool idle = entry.step == Step::later || (entry.step == Step::rests && entry.in_review());
    return entry.queued() && idle ? entry.scheduled->payment->queued->expires_at_ns : 0;
}

// A held request that has expired sorts before all dates. Its entry is unchanged, so that it stays equal to a replay.
ScheduledPayments::Place expired_place(const ScheduledPayments::Key& key) { return {0, 0, key}; }

}  // namespace

bool ScheduledPayments::Entry::holds_key() const {
    if (waits()) return true;
    if (events::is_end_after_loss(*over)) return false;  // There was no answer, so it may be sent again.
    if (queued()) return true;
    if (stopped_by_rules()) return over->order && over->parking->end == events::ParkedEnd::refused;  // A reviewer's rejection is final.
    const auto& series = scheduled->payment->recurrence;
    return series && !series->is_loan();  // A standing order continues after a failed payment.
}

void ScheduledPayments::leave(const Key& key, const Entry& entry) {
    if (entry.local()) m_local.erase(place(key, entry));
    if (!entry.waits()) {
        m_ended.erase({listed_until_ns(entry), key});
        return;
    }
    --m_waiting;
    if (entry.queued()) --m_queued_waiting;
    m_expiries.erase({pending_expiry_ns(entry), key});
    if (entry.step == Step::begins) --m_under_way;
    if (entry.step == Step::rests) m_ready.erase(place(key, entry));
    if (entry.in_review()) m_ready.erase(expired_place(key));
}

void ScheduledPayments::enter(const Key& key, const Entry& entry) {
    if (entry.local()) m_local.insert(place(key, entry));
    if (!entry.waits()) {
        m_ended.emplace(listed_until_ns(entry), key);
        return;
    }
    ++m_waiting;
    if (entry.queued()) ++m_queued_waiting;
    if (const std::int64_t expiry_ns = pending_expiry_ns(entry); expiry_ns != 0) m_expiries.emplace(expiry_ns, key);
    if (entry.step == Step::begins) ++m_under_way;
    if (entry.step == Step::rests) m_ready.insert(place(key, entry));
}

bool ScheduledPayments::put(const RecordPtr& record, std::uint64_t lsn) {
    if (!record->parking || record->idempotency_key.empty()) return false;
    const Key key = key_digest(record->idempotency_key);
    const auto known = m_entries.find(key);
    if (record->kind == RecordKind::scheduled) {
        const auto due = events::day_of(record->parking->due);
        if (!due || !record->payment) return false;
        if (record->parking->reason == events::ParkingReason::queued && !record->payment->queued) return false;
        if (known != m_entries.end()) leave(key, known->second);
        const Day day = record->parking->reason == events::ParkingReason::review ? *due + events::review_days + 1 : *due;
        enter(key, m_entries.insert_or_assign(key, Entry{record, nullptr, day, lsn, Step::rests}).first->second);
        return true;
    }
    // A replica that has caught up by pages may have the end of this payment and still lack the next one in the series.
    if (record->payment) {
        const auto [over, next] = events::split_series_step(*record);
        return put(over, lsn) && (find(key_digest(next->idempotency_key)) || put(next, lsn));
    }
    if (known == m_entries.end() || !known->second.waits() || known->second.scheduled->low_water != record->low_water) return true;
    leave(key, known->second);
    if (record->parking->end == events::ParkedEnd::started) {  // from now on it is found like any other payment
        m_entries.erase(known);
    } else {
        known->second.over = record;
        known->second.lsn = lsn;
        known->second.step = Step::rests;
        enter(key, known->second);
    }
    forget_old(record->at_ns);
    return true;
}

// The time comes from the records and not from a clock, so that a replay drops the same entries.
void ScheduledPayments::forget_old(std::int64_t now_ns) {
    while (!m_ended.empty() && m_ended.begin()->first < now_ns) {
        const auto old = m_entries.extract(m_ended.begin()->second);
        leave(old.key(), old.mapped());
    }
}

const ScheduledPayments::Entry* ScheduledPayments::find(const Key& key) const {
    const auto found = m_entries.find(key);
    return found == m_entries.end() ? nullptr : &found->second;
}

void ScheduledPayments::set_step(const Key& key, Step step) {
    const auto found = m_entries.find(key);
    if (found == m_entries.end() || !found->second.waits()) return;
    leave(key, found->second);
    found->second.step = step;
    enter(key, found->second);
}

void ScheduledPayments::rest() {
    for (const auto& [key, entry] : m_entries)
        if (entry.waits() && entry.step != Step::rests) set_step(key, Step::rests);
}

void ScheduledPayments::try_again() {
    if (m_ready.size() + m_under_way == m_waiting) return;
    for (const auto& [key, entry] : m_entries)
        if (entry.waits() && entry.step == Step::later) set_step(key, Step::rests);
}

void ScheduledPayments::release_held() {
    for (const auto& [key, entry] : m_entries)
        if (entry.waits() && entry.step == Step::held) set_step(key, Step::rests);
}

const ScheduledPayments::Entry* ScheduledPayments::next(Day today) const {
    if (m_ready.empty() || std::get<Day>(*m_ready.begin()) > today) return nullptr;
    return &m_entries.at(std::get<Key>(*m_ready.begin()));
}

std::vector<ScheduledPayments::Key> ScheduledPayments::held_keys() const {
    std::vector<Key> keys;
    for (const auto& [key, entry] : m_entries)
        if (entry.holds_key()) keys.push_back(key);
    return keys;
}

std::optional<std::int64_t> ScheduledPayments::next_expiry_ns() const {
    return m_expiries.empty() ? std::nullopt : std::optional(m_expiries.begin()->first);
}

void ScheduledPayments::wake_expired(std::int64_t now_ns) {
    while (!m_expiries.empty() && m_expiries.begin()->first <= now_ns) {
        const Key key = m_expiries.begin()->second;  // a copy, because set_step() erases the element
        set_step(key, Step::rests);
        if (const Entry& entry = m_entries.at(key); entry.in_review()) {
            m_expiries.erase({pending_expiry_ns(entry), key});
            m_ready.erase(place(key, entry));
            m_ready.insert(expired_place(key));
        }
    }
}

std::vector<RecordPtr> ScheduledPayments::lose(const events::Record& lost) {
    std::vector<RecordPtr> own;
    if (lost.spans.empty()) return own;  // the record only updates an earlier loss
    for (const auto& [due, number, key] : m_local)
        if (const Entry& entry = m_entries.at(key); entry.waits()) own.push_back(entry.scheduled);
    for (const RecordPtr& scheduled : own) {
        const auto over = events::end_after_loss(*scheduled, lost);
        over->coordinator = over->forced = true;
        put(over, 0);
    }
    return own;
}

ScheduledPayments::Page ScheduledPayments::page(const Key& after, std::uint64_t index) const {
    Page page{{events::LogEntry{}}, greatest};
    std::size_t bytes = 0;
    for (auto at = m_entries.upper_bound(after); at != m_entries.end(); ++at) {
        const Entry& entry = at->second;
        if (entry.local()) continue;
        bytes += events::rough_bytes(*entry.scheduled) + (entry.over ? events::rough_bytes(*entry.over) : 0);
        if (bytes > page_bytes && page.entries.size() > 1) break;
        for (const RecordPtr& record : {entry.scheduled, entry.over}) {
            if (!record) continue;
            page.entries.emplace_back().end = true;
            page.entries.back().record = record;
        }
        page.last = at->first;
        if (std::next(at) == m_entries.end()) page.last = greatest;
    }
    if (page.entries.size() == 1) page.last = greatest;
    events::LogEntry& part = page.entries.front();
    part.end = true;
    part.term = index;
    part.idempotency_key = digest_text(after) + digest_text(page.last);
    return page;
}

bool ScheduledPayments::take(const events::LogEntry& entry) {
    if (entry.record) return put(entry.record, 0);
    constexpr std::size_t digits = 32;
    if (!entry.xid.empty() || entry.idempotency_key.size() != 2 * digits) return false;
    const std::string_view part = entry.idempotency_key;
    const auto after = digest_from(part.substr(0, digits)), last = digest_from(part.substr(digits));
    if (after && last) clear(*after, *last, entry.term);
    return after && last;
}

void ScheduledPayments::clear(const Key& after, const Key& last, std::uint64_t index) {
    for (auto at = m_entries.upper_bound(after); at != m_entries.end() && at->first <= last;) {
        const bool of_the_group = at->second.scheduled->proof_lsn != 0 && at->second.scheduled->proof_lsn <= index;
        if (of_the_group) leave(at->first, at->second);
        at = of_the_group ? m_entries.erase(at) : std::next(at);
    }
}

std::vector<events::LogEntry> ScheduledPayments::local_batch(const std::function<bool(const Key&)>& is_busy) const {
    std::vector<events::LogEntry> batch;
    std::size_t bytes = 0;
    for (const auto& [due, number, key] : m_local) {
        if (is_busy(key)) continue;
        const Entry& entry = m_entries.at(key);
        bytes += events::rough_bytes(*entry.scheduled) + (entry.over ? events::rough_bytes(*entry.over) : 0);
        if (bytes > page_bytes && !batch.empty()) break;
        for (const RecordPtr& record : {entry.scheduled, entry.over})
            if (record) batch.emplace_back().record = record;
    }
    return batch;
}

// The entries keep their numbers, by which their later records refer to them. If the key has been scheduled again since, that entry stays.
std::vector<events::LogEntry> ScheduledPayments::take_batch(const std::vector<events::LogEntry>& batch, std::uint64_t index) {
    std::vector<events::LogEntry> taken;
    for (const events::LogEntry& offered : batch) {
        const Entry* known = find(key_digest(offered.record->idempotency_key));
        if (known && !known->local() && known->scheduled->proof_lsn != index) continue;
        auto record = std::make_shared<events::Record>(*offered.record);
        record->proof_lsn = index;
        record->protocol = {"", false};  // Any replica may start it, so it needs the cluster's protocol.
        if (put(record, 0)) taken.emplace_back().record = std::move(record);
    }
    return taken;
}

std::vector<RecordPtr> ScheduledPayments::records() const {
    std::vector<RecordPtr> list;
    for (const auto& [key, entry] : m_entries) {
        list.push_back(entry.scheduled);
        if (entry.over) list.push_back(entry.over);
    }
    return list;
}

std::uint64_t ScheduledPayments::hash() const {
    base::Hasher hasher;
    for (const auto& [key, entry] : m_entries)
        hasher.add(key.low).add(events::hash_value(*entry.scheduled)).add(entry.over ? events::hash_value(*entry.over) : 0);
    return hasher.add(m_applied).value();
}

bool operator==(const ScheduledPayments& a, const ScheduledPayments& b) {
    return a.m_applied == b.m_applied &&
           std::equal(a.m_entries.begin(), a.m_entries.end(), b.m_entries.begin(), b.m_entries.end(), [](const auto& x, const auto& y) {
               return x.first == y.first && events::same_pointee(x.second.scheduled, y.second.scheduled) &&
                      events::same_pointee(x.second.over, y.second.over);
           });
}

bool passes(Refusal refusal) {
    switch (refusal) {
        case Refusal::insufficient_funds:
        case Refusal::unknown_account:
        case Refusal::wrong_currency:
        case Refusal::over_limit:
        case Refusal::balance_overflow:
        case Refusal::operator_order:
        case Refusal::suspected_duplicate:
        case Refusal::bank_unclear:
        case Refusal::account_closed:
        case Refusal::account_frozen:
        case Refusal::over_ceiling:
        case Refusal::over_day_limit:
        case Refusal::type_not_allowed:
        case Refusal::over_cap:
        case Refusal::beyond_rest:
        case Refusal::declined:
        case Refusal::risk_control:
            return false;
        case Refusal::none:
        case Refusal::lock_timeout:
        case Refusal::wrong_incarnation:
        case Refusal::already_finished:
        case Refusal::asked_to_refuse:
        case Refusal::injected:
        case Refusal::timeout:
        case Refusal::coordinator_restart:
        case Refusal::too_many_waiters:
        case Refusal::not_leader:
        case Refusal::deposed:
        case Refusal::terminated:
        case Refusal::paid_before:
        case Refusal::accounts_error:
        case Refusal::cancelled:  // The service withdraws the payment, unless an earlier attempt has paid it.
            return true;
    }
    return true;
}

}  // namespace indoubt::runtime
