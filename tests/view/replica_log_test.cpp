// SPDX-License-Identifier: GPL-3.0-or-later
// When a replica's copy of a COMMIT counts towards a majority: only behind an entry of the term in which it was written.
#include "view/fold/tables/replica_log.h"

#include "support/test_main.h"

using namespace indoubt;
using events::InstanceVote;
using events::RecordKind;
using view::ReplicaLog;

namespace {

base::Xid payment(std::uint64_t counter) { return {base::NodeId::of("T"), 1, counter}; }

events::LogEntry commits(std::uint64_t term, std::uint64_t counter) {
    events::LogEntry entry;
    entry.term = term;
    entry.xid = payment(counter);
    entry.outcome = events::Outcome::commit;
    return entry;
}
events::LogEntry nothing(std::uint64_t term) {
    events::LogEntry entry;
    entry.term = term;
    return entry;
}

// Written in `term`, from `index` on.
void write(ReplicaLog& log, std::uint64_t term, std::uint64_t index, std::vector<events::LogEntry> entries) {
    events::Record record;
    record.kind = RecordKind::raft_entries;
    auto says = std::make_shared<events::Agreement>();
    says->ballot = term;
    says->index = index;
    says->entries = std::move(entries);
    record.agreement = std::move(says);
    log.take(record);
}

std::vector<InstanceVote> yes_in(std::initializer_list<std::uint64_t> terms) {
    std::vector<InstanceVote> votes;
    for (const std::uint64_t term : terms) votes.push_back({{}, events::Vote::yes, term});
    return votes;
}

}  // namespace

class ReplicaLogTest : public QObject {
    Q_OBJECT
  private slots:
    void an_entry_counts_in_its_own_term() {
        ReplicaLog log;
        write(log, 1, 1, {nothing(1), commits(1, 7)});
        QVERIFY(log.accepted(payment(7)) == yes_in({1}));
        QVERIFY(log.accepted(payment(8)).empty());
    }
    // Figure 8: S1 leads term 4 and copies its entry of term 2 to a majority; S5 may still replace it.
    void an_older_entry_counts_only_behind_one_of_the_new_term() {
        ReplicaLog log;
        write(log, 4, 1, {nothing(1), commits(2, 7)});
        QVERIFY(log.accepted(payment(7)).empty());
        write(log, 4, 3, {commits(4, 8)});
        QVERIFY(log.accepted(payment(7)) == yes_in({4}));
        QVERIFY(log.accepted(payment(8)) == yes_in({4}));
    }
    void an_entry_that_was_replaced_counts_no_more() {
        ReplicaLog log;
        write(log, 2, 1, {nothing(1), commits(2, 7), commits(2, 9)});
        write(log, 3, 2, {commits(3, 8)});
        QVERIFY(log.accepted(payment(7)).empty());
        QVERIFY(log.accepted(payment(9)).empty());
        QVERIFY(log.accepted(payment(8)) == yes_in({3}));
    }
    void what_a_gap_hides_is_not_known() {
        ReplicaLog log;
        write(log, 1, 1, {commits(1, 7)});
        write(log, 1, 5, {commits(1, 8)});
        QVERIFY(log.accepted(payment(7)).empty());
        QVERIFY(log.accepted(payment(8)) == yes_in({1}));
    }
    void a_snapshot_stands_for_all_before_it() {
        ReplicaLog log;
        write(log, 1, 1, {commits(1, 7), commits(1, 8)});
        events::Record snapshot;
        snapshot.kind = RecordKind::raft_snapshot;
        auto says = std::make_shared<events::Agreement>();
        says->ballot = 1;
        says->index = 2;
        snapshot.agreement = std::move(says);
        log.take(snapshot);
        QVERIFY(log.accepted(payment(7)).empty());
        write(log, 1, 3, {commits(1, 9)});
        QVERIFY(log.accepted(payment(9)) == yes_in({1}));
    }
    void a_long_log_keeps_its_newest_entries() {
        ReplicaLog log;
        for (std::uint64_t i = 1; i <= 5000; ++i) write(log, 1, i, {commits(1, i)});
        QVERIFY(log.accepted(payment(1)).empty());
        for (std::uint64_t i = 4600; i <= 5000; ++i) QVERIFY(log.accepted(payment(i)) == yes_in({1}));
    }
};
INDOUBT_TEST(ReplicaLogTest);
#include "replica_log_test.moc"
