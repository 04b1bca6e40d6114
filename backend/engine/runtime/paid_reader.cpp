// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/paid_reader.h"

#include <algorithm>
#include <map>

#include "engine/runtime/digest.h"
#include "events/compensation.h"

namespace indoubt::runtime {

namespace {

using events::Outcome;
using events::Record;
using events::RecordKind;
using ports::Paid;

constexpr std::int64_t second_ns = 1'000'000'000;

class Reader {
  public:
    explicit Reader(const CoreConfig& config)
        : m_shape(config.shape),
          m_keeps_all_keys(config.keeps_all_keys()),
          m_uses_store(m_shape && commit::declared_of(m_shape->protocol.name).uses_store) {}

    void read(const events::Event& event, std::vector<Paid>& found) {
        const Record* record = event.record();
        if (record == nullptr) return;
        const std::int64_t at_s = (record->at_ns != 0 ? record->at_ns : event.at_ns) / second_ns;
        if (record->agreement) replica(*record, at_s, found);
        if (record->coordinator)
            coordinator(*record, at_s, found);
        else if (!record->xid.empty())
            branch(*record, at_s, found);
    }

  private:
    // The decision record has the key, and the preceding BEGIN has the payment.
    void coordinator(const Record& record, std::int64_t at_s, std::vector<Paid>& found) {
        if (record.kind == RecordKind::begin && record.payment) m_begun[record.xid] = payment_digest(*record.payment);
        if (m_uses_store && record.parking) schedule(record, at_s, found);
        if (record.kind != RecordKind::decision) return;
        const auto begun = m_begun.find(record.xid);
        if (record.outcome == Outcome::commit && !record.idempotency_key.empty())
            found.push_back(
                {key_digest(record.idempotency_key), record.xid, at_s, begun == m_begun.end() ? base::Digest128{} : begun->second});
        if (begun != m_begun.end()) m_begun.erase(begun);
    }

    // With etcd-2pc, only the replicated end of a scheduled payment tells the other coordinators that its key is paid. The payment is
    // unknown if the entry arrived in a batch or a snapshot.
    void schedule(const Record& record, std::int64_t at_s, std::vector<Paid>& found) {
        const base::Digest128 key = key_digest(record.idempotency_key);
        if (record.kind == RecordKind::scheduled && record.payment) m_scheduled[key] = payment_digest(*record.payment);
        if (record.kind != RecordKind::scheduled_over) return;
        const auto entry = m_scheduled.extract(key);
        if (record.proof_lsn != 0 && record.parking->end == events::ParkedEnd::started)
            found.push_back({key, record.parking->xid, at_s, entry ? entry.mapped() : base::Digest128{}});
    }

    // In a replicated decision log, only two sources are certain to be committed: snapshots, and keys that another replica has sent.
    static void replica(const Record& record, std::int64_t at_s, std::vector<Paid>& found) {
        const auto& entries = record.agreement->entries;
        if (record.kind == RecordKind::raft_snapshot) {
            for (std::size_t i = 0; i < std::min<std::size_t>(record.agreement->committed, entries.size()); ++i)
                if (!entries[i].idempotency_key.empty())
                    found.push_back(
                        {key_digest(entries[i].idempotency_key), entries[i].xid, at_s, {entries[i].payment_high, entries[i].payment_low}});
        } else if (record.kind == RecordKind::keys) {
            for (const auto& entry : entries)
                if (const auto key = digest_from(entry.idempotency_key))
                    found.push_back({*key, entry.xid, static_cast<std::int64_t>(entry.term), {entry.payment_high, entry.payment_low}});
        }
    }

    // As in Core::unguard, a finished branch keeps its key if it committed, by decision or heuristically, and the commit was not reversed.
    // With a single manager, it keeps the key only if the commit did not come from its coordinator.
    void branch(const Record& record, std::int64_t at_s, std::vector<Paid>& found) {
        if (record.kind == RecordKind::prepared) {
            if (record.payment && !record.payment->idempotency_key.empty())
                m_branches[record.xid] = {
                    {key_digest(record.payment->idempotency_key), record.xid, 0, prepared_digest(record)}, false, false};
            return;
        }
        const auto at = m_branches.find(record.xid);
        if (at == m_branches.end()) {
            if (m_keeps_all_keys && events::books_again(record) && !record.payment->idempotency_key.empty())
                found.push_back({key_digest(record.payment->idempotency_key), record.xid, at_s, {}});
            return;
        }
        Branch& branch = at->second;
        const bool decides = record.kind == RecordKind::decision,
                   taken_back = events::compensates(record) && record.outcome == Outcome::abort;
        if (record.kind == RecordKind::heuristic) branch.forced = true;
        if ((decides || record.kind == RecordKind::heuristic || record.kind == RecordKind::damage) && record.outcome == Outcome::commit &&
            branch.paid.ended_s == 0)
            branch.paid.ended_s = at_s;
        if (alone(record)) branch.paid_alone = record.outcome == Outcome::commit;
        const bool over = record.kind == RecordKind::forget || (decides && (!branch.forced || events::compensates(record)));
        if (!over) return;
        if (branch.paid.ended_s != 0 && !taken_back && (m_keeps_all_keys || branch.paid_alone)) found.push_back(branch.paid);
        m_branches.erase(at);
    }

    struct Branch {
        Paid paid;  // ended_s = 0: it has not committed
        bool forced = false, paid_alone = false;
    };
    // As Core::ends_alone.
    bool alone(const Record& record) const {
        if (record.kind == RecordKind::heuristic || events::compensates(record)) return true;
        return record.kind == RecordKind::decision && !record.node.empty() && !m_shape->manages(record.node);
    }

    const std::shared_ptr<const events::ClusterShape> m_shape;
    const bool m_keeps_all_keys, m_uses_store;
    std::map<base::Digest128, base::Digest128> m_scheduled;  // The digest of each waiting payment, by its key.
    std::unordered_map<Xid, base::Digest128, base::IdHash> m_begun;
    std::unordered_map<Xid, Branch, base::IdHash> m_branches;
};

}  // namespace

ports::PaidReader read_paid(const CoreConfig& config) {
    return
        [reader = std::make_shared<Reader>(config)](const events::Event& event, std::vector<Paid>& found) { reader->read(event, found); };
}

}  // namespace indoubt::runtime
