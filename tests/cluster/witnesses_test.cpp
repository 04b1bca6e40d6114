// SPDX-License-Identifier: GPL-3.0-or-later
// Cuts a bank's log at every record of a random history, and compares the witnesses' verdict with what the cut has removed.
#include "cluster/repair/witnesses.h"

#include <algorithm>
#include <map>
#include <random>
#include <vector>

#include "cluster/repair/lost_records.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using events::RecordKind;

namespace {

const NodeId bank_a = NodeId::of("A"), bank_c = NodeId::of("C"), first_coordinator = NodeId::of("T"), second_coordinator = NodeId::of("T2");

// Payments between A and C, all of which commit. A second passes between two records.
class VotingHistory {
  public:
    // Runs that many payments, of which up to `at_once` overlap in a random way.
    void pay(NodeId coordinator, int count, std::size_t at_once) {
        std::vector<std::pair<base::Xid, int>> open;
        while (count > 0 || !open.empty()) {
            for (; count > 0 && open.size() < at_once; --count) open.emplace_back(base::Xid{coordinator, 1, ++m_counter}, 0);
            const auto next = open.begin() + static_cast<std::ptrdiff_t>(m_dice() % open.size());
            if (!take_step(next->first, next->second++)) open.erase(next);
        }
    }
    const ports::Recovered& log(NodeId node) const { return m_logs.at(node); }
    ports::Recovered prefix(NodeId node, std::size_t records) const {
        ports::Recovered cut = log(node);
        cut.tail.resize(records);
        cut.last_lsn = records;
        cut.last_hlc = cut.tail.back()->hlc;
        return cut;
    }
    cluster::Witnesses heard(const std::vector<NodeId>& writers) const {
        cluster::Witnesses witnesses;
        for (const NodeId writer : writers) witnesses.hear(writer, log(writer));
        return witnesses;
    }

  private:
    bool take_step(const base::Xid& xid, int step) {
        const NodeId first = xid.counter % 2 == 0 ? bank_a : bank_c, second = first == bank_a ? bank_c : bank_a;
        const std::vector<std::pair<NodeId, RecordKind>> steps{
            {xid.coordinator, RecordKind::begin},    {first, RecordKind::prepared}, {second, RecordKind::prepared},
            {xid.coordinator, RecordKind::decision}, {first, RecordKind::decision}, {second, RecordKind::decision},
            {xid.coordinator, RecordKind::end}};
        const auto [node, kind] = steps.at(static_cast<std::size_t>(step));
        auto record = std::make_shared<events::Record>();
        record->kind = kind;
        record->xid = xid;
        record->coordinator = node == xid.coordinator;
        record->low_water = 1;
        if (kind == RecordKind::decision) record->outcome = events::Outcome::commit;
        if (kind != RecordKind::end) record->enrolled = {{bank_a, true, 1}, {bank_c, true, 1}};
        ports::Recovered& own = m_logs[node];
        auto event = std::make_shared<events::Event>();
        event->node = node;
        event->incarnation = 1;
        event->lsn = ++own.last_lsn;
        event->hlc = own.last_hlc = m_hlc += 1'000'000'000;
        event->payload = events::RecordPtr(std::move(record));
        own.tail.push_back(std::move(event));
        return kind != RecordKind::end;
    }

    std::mt19937 m_dice{114};
    std::map<NodeId, ports::Recovered> m_logs;
    std::uint64_t m_counter = 0;
    std::int64_t m_hlc = 0;
};

}  // namespace

class WitnessesTest : public QObject {
    Q_OBJECT
  private slots:
    void an_older_log_does_not_evict_newer_evidence() {
        VotingHistory history;
        history.pay(second_coordinator, 300, 1);
        const auto previous = history.log(bank_c);
        history.pay(first_coordinator, 1, 1);
        std::vector writers{bank_a, first_coordinator, second_coordinator};
        std::ranges::sort(writers);
        do {
            const cluster::Witnesses witnesses = history.heard(writers);
            QVERIFY(!witnesses.missed(bank_c, previous, 1).empty());
            QVERIFY(witnesses.missed(bank_c, history.log(bank_c), 1).empty());
        } while (std::ranges::next_permutation(writers).found);
    }

    // Every record of C is a vote for a committed payment, or a booking that its coordinator has relied on.
    void every_cut_is_found_also_among_hundreds_of_open_payments() {
        for (const std::size_t at_once : {1, 7, 300}) {
            VotingHistory history;
            history.pay(first_coordinator, 300, at_once);
            const cluster::Witnesses witnesses = history.heard({first_coordinator});
            const std::size_t all = history.log(bank_c).tail.size();
            for (std::size_t kept = 1; kept <= all; ++kept)
                QCOMPARE(witnesses.missed(bank_c, history.prefix(bank_c, kept), 1).empty(), kept == all);
        }
    }

    void another_bank_alone_proves_every_lost_vote() {
        VotingHistory history;
        history.pay(first_coordinator, 200, 3);
        const cluster::Witnesses witnesses = history.heard({bank_a});
        const auto& records = history.log(bank_c).tail;
        const auto is_vote = [](const auto& event) { return event->record()->kind == RecordKind::prepared; };
        const std::uint64_t last_vote = (*std::find_if(records.rbegin(), records.rend(), is_vote))->lsn;
        for (std::size_t kept = 1; kept <= records.size(); ++kept)
            QCOMPARE(witnesses.missed(bank_c, history.prefix(bank_c, kept), 1).empty(), kept >= last_vote);
    }

    void the_evidence_does_not_grow_with_the_payments() {
        VotingHistory history;
        history.pay(first_coordinator, 2000, 1);
        QVERIFY(history.heard({bank_a, first_coordinator}).votes_kept(bank_c) <= 3);
        QVERIFY(history.heard({bank_a}).votes_kept(bank_c) <= 10);  // those of the last minute
    }

    void a_copied_log_is_compared_with_the_records_before_a_snapshot() {
        VotingHistory history;
        history.pay(first_coordinator, 3, 1);
        const ports::Recovered& whole = history.log(first_coordinator);
        const cluster::LogRecords records{whole.last_lsn, [&whole](std::uint64_t lsn, std::size_t most) {
                                              std::vector<events::Event> page;
                                              for (; lsn <= whole.last_lsn && page.size() < most; ++lsn)
                                                  page.push_back(*whole.tail[lsn - 1]);
                                              return base::Result<std::vector<events::Event>>(std::move(page));
                                          }};
        const std::string path;
        const cluster::LogShape shape;
        storage::OpenedLog coordinator, bank;
        coordinator.recovered.snapshot_lsn = coordinator.recovered.last_lsn = whole.last_lsn;
        bank.remembered = bank.relocated = true;
        for (const std::size_t kept : {4, 6}) {
            bank.recovered = history.prefix(bank_c, kept);
            const cluster::FoundLog copy{bank_c, path, bank, shape, {}};
            cluster::LossEvidence evidence;
            evidence.hear({first_coordinator, path, coordinator, shape, records});
            QVERIFY(evidence.what_is_missing(copy, 0, true).empty());
            evidence.hear_since_end_of(copy, {{first_coordinator, records}});
            QCOMPARE(evidence.what_is_missing(copy, 0, true).empty(), kept == 6);
        }
    }
};

INDOUBT_TEST(WitnessesTest);
#include "witnesses_test.moc"
