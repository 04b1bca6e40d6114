// SPDX-License-Identifier: GPL-3.0-or-later
// The driver's use of the index of paid keys (engine/ports/paid.h): lookups, and moving keys from the core to the index.
#include "base/overloaded.h"
#include "engine/runtime/digest.h"
#include "engine/runtime/driver.h"

namespace indoubt::runtime {

bool Driver::submit(Submit&& submit) {
    if ((events::is_stored_first(*submit.payment) || !submit.payment->execution_date.empty()) && !tell_day()) return false;
    if (submit.paid || !m_paid_lookup.must_ask(m_core.keys(), submit.payment->idempotency_key)) return step(submit, {});
    m_paid_lookup.ask(std::move(submit));
    return true;
}

bool Driver::deliver(events::Envelope&& envelope, bool faults) {
    const events::Message& message = *envelope.message;
    const bool guarded = message.kind == events::MessageKind::prepare && message.payment;
    if (!guarded || message.payment->idempotency_key.empty() || !m_paid_lookup.must_ask(m_core.keys(), message.payment->idempotency_key))
        return receive(std::move(envelope), faults, std::nullopt);
    m_paid_lookup.ask(WaitingPrepare{std::move(envelope), faults});
    return true;
}

bool Driver::answered(const ports::PaidAnswer& answer) {
    if (auto snapshot = m_paid_lookup.take_page(answer, m_core.scheduled())) return send(*snapshot, std::get<OutSend>(snapshot->body));
    if (m_paid_lookup.take_scan(answer)) return true;
    auto waited = m_paid_lookup.take(answer);
    if (!waited) return true;
    return std::visit(base::Overloaded{
                          [&](WaitingPrepare& prepare) { return receive(std::move(prepare.envelope), prepare.faults, waited->paid); },
                          [&](Submit& submit) {
                              submit.paid = waited->paid;
                              return step(submit, {});
                          },
                          [&](KeyQuery& query) { return query.answer(m_core.use_of(key_digest(query.key), waited->paid)), true; },
                      },
                      waited->input);
}

void Driver::query_key(KeyQuery&& query) {
    if (m_paid_lookup.must_ask(m_core.keys(), query.key)) return m_paid_lookup.ask(std::move(query));
    query.answer(m_core.use_of(key_digest(query.key), std::nullopt));
}

void Driver::scan_keys(KeyScan&& scan) {
    if (scan.after) return m_paid_lookup.ask_scan(std::move(scan));
    scan.answer(m_core.keys_in_memory());
}

void Driver::hand_over(bool all) {
    if (!m_core.started()) return;  // inputs that are queued in the core need its key table unchanged
    KeyTable& keys = m_core.keys();
    if (keys.has_older() && m_ports.log.knows_all()) {
        m_paid_lookup.note(keys);
        // The index has read these keys from the log, except those whose records were unreadable, so it is given all of them.
        for (const ports::Paid& paid : keys.sorted()) keys.put(paid.key, {paid.xid, paid.ended_s, paid.payment});
        keys.drop_older();
    }
    const std::size_t most = m_core.config().paid_list_keys;
    while (keys.to_hand_over() > 0 && (all || (keys.to_hand_over() >= most && m_lists_under_way < ports::paid_lists_under_way))) {
        ++m_lists_under_way;
        m_ports.log.keep(std::make_shared<const std::vector<ports::Paid>>(keys.hand_over(most)));
    }
}

void Driver::drop(const Kept& kept) {
    m_paid_lookup.note(m_core.keys());
    m_core.keys().drop(*kept.list);
    --m_lists_under_way;
    hand_over(false);
}

void Driver::take_snapshot() {
    hand_over(true);
    m_snapshot_lsn = m_core.next_lsn() - 1;
    m_ports.log.snapshot(m_snapshot_lsn, m_core.snapshot());
}

}  // namespace indoubt::runtime
