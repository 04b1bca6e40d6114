// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/refusals.h"

#include <algorithm>
#include <bit>
#include <chrono>

#include "events/legacy_notes.h"
#include "events/notes.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {

namespace {

constexpr std::int64_t lately_ns = 3'600'000'000'000;
constexpr std::uint64_t all_up_to = 100, written_most = 1000;
constexpr std::size_t users_counted_max = 1000, bulk_actions_counted_max = 1000;
constexpr std::chrono::seconds bulk_action_idle{1};  // without a further refusal, after which a bulk action counts as ended
constexpr int waits_doubled_most = 6;                // about a minute

// A rejected value may not be valid UTF-8.
Text as_text(const Text& given, std::size_t most) { return base::valid_utf8(given.english()) ? cut_to(given, most) : Text(); }

// The action's idempotency key, which groups the entries of a bulk action (view/audit/bulk_actions.h). It is prefixed so that a retry with
// the same key does not take the rejection for a completed action.
std::string rejection_key(const std::string& given) {
    const std::string key = "refused/" + given;
    return !given.empty() && key.size() <= base::limits::text_bytes_max && base::valid_utf8(key) ? key : std::string();
}

// The key prefix shared by all parts of a bulk action; empty for a single action.
std::string press_of(const events::OperatorNote& note, const Xid& xid) {
    const std::string end = "/" + xid.text();
    const bool one_of_many = !xid.empty() && note.idempotency_key.ends_with(end);
    return one_of_many ? note.idempotency_key.substr(0, note.idempotency_key.size() - end.size()) : std::string();
}

}  // namespace

std::uint64_t Refusals::Lately::add_one(std::int64_t now_ns) {
    if (now_ns - since_ns > lately_ns) *this = {now_ns, 0};
    return ++count;
}

bool Refusals::more_fits() { return m_written.add_one(m_host.now_ns()) <= written_most; }

std::uint64_t Refusals::number_of(const std::string& actor) {
    const std::lock_guard lock(m_mutex);
    const std::int64_t now = m_host.now_ns();
    if (m_lately.size() >= users_counted_max)
        std::erase_if(m_lately, [&](const auto& one) { return now - one.second.since_ns > lately_ns; });
    // Once the table is full, all new names share one counter.
    const std::uint64_t count =
        m_lately[m_lately.size() < users_counted_max || m_lately.contains(actor) ? actor : std::string()].add_one(now);
    if (count > all_up_to && !std::has_single_bit(count)) return 0;
    return more_fits() ? count : 0;
}

void Refusals::write(const Attempt& attempt, const std::string& actor, bool owner, const Text& why) {
    events::OperatorNote note;
    note.actor = as_text(base::verbatim(actor), base::limits::text_bytes_max).english();
    if (note.actor.empty()) note.actor = "somebody";
    note.owner = owner;
    const std::uint64_t count = number_of(note.actor);
    const Xid xid = attempt.xid;
    note.idempotency_key = rejection_key(attempt.idempotency_key);
    const std::string press = press_of(note, xid);
    if (count == 0 && press.empty()) return;
    note = events::with_facts(std::move(note), {.kind = events::NoteKind::rejection,
                                                .comment = as_text(why, base::limits::reason_bytes_max),
                                                .rejection = {.action = as_text(attempt.name, base::limits::text_bytes_max)}});
    note.facts.target = attempt.target;
    const auto add_number = [&note](std::uint64_t number, bool bulk) {
        note.facts.rejection.number = number;
        note.facts.rejection.bulk = bulk;
        note = events::with_facts(note, note.facts);
    };
    if (press.empty()) {
        if (count > all_up_to) add_number(count, false);
        return put(xid, std::move(note));
    }
    std::unique_lock lock(m_mutex);
    const auto now = m_host.clock().now();
    if (m_bulk_actions.size() >= bulk_actions_counted_max)
        std::erase_if(m_bulk_actions, [&](const auto& one) { return !one.second.last && now - one.second.at > bulk_action_idle; });
    BulkAction& its = m_bulk_actions[press];
    its.at = now;
    ++its.count;
    // A message that begins like such a number gets the true one, because a reader of the audit log would believe it.
    if (count == 0 || count > all_up_to || events::legacy_facts(note).rejection.bulk) add_number(its.count, true);
    if (count != 0) {
        its.last.reset();
        lock.unlock();
        return put(xid, std::move(note));
    }
    its.last = {xid, std::move(note)};
    m_ends.wake(bulk_action_idle);
}

void Refusals::put(const Xid& xid, events::OperatorNote note) {
    m_writer.run([this, xid, note = std::move(note)]() mutable { write_down(xid, std::move(note)); });
}

void Refusals::write_ends() {
    const std::lock_guard lock(m_mutex);
    for (auto& [key, action] : m_bulk_actions) {
        if (!action.last) continue;
        const auto idle = bulk_action_idle * (1 << std::min(action.ends, waits_doubled_most));
        if (!m_ends.stopping() && m_host.clock().now() - action.at < idle) {
            m_ends.wake(bulk_action_idle);
            continue;
        }
        ++action.ends;
        if (more_fits()) put(action.last->first, std::move(action.last->second));
        action.last.reset();
    }
}

void Refusals::stop() {
    m_ends.stop();
    write_ends();
    m_writer.stop();
}

void Refusals::write_down(const Xid& xid, events::OperatorNote note) {
    // A note on an unknown XID would be its first event and would create a payment.
    const bool known = !xid.empty() && (m_host.hub().find(xid) || past_transaction(m_host, xid, false).transaction);
    if (const auto node = writer_of(m_host, nullptr))
        static_cast<void>(m_host.remark(*node, known ? xid : Xid(), std::make_shared<events::OperatorNote>(std::move(note)),
                                        [](const runtime::OutAnswer&) {}));
}

}  // namespace indoubt::operators
