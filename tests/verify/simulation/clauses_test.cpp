// SPDX-License-Identifier: GPL-3.0-or-later
// Most invariants demand several things. For each of them: a good life with one lie in its trace, which must be found out, in the words
// of that very clause. The broken machines of tests/checks show that real misbehaviour leaves such traces.
#include <functional>
#include <map>
#include <set>

#include "events/compensation.h"
#include "verify/simulation/seed.h"
#include "support/test_main.h"

using namespace indoubt;
using events::Event;
using events::EventKind;
using events::MessageKind;
using events::RecordKind;

namespace {

using Trace = std::vector<Event>;

struct Lie {
    const char* name;
    const char* protocol;
    const char* invariant;
    const char* words;                       // in the reason
    std::function<bool(Trace&)> tell;        // false: this life has no occasion for it
};

// ---- editing ----
events::Record* own_record(Event& event) {
    if (!event.record()) return nullptr;
    auto copy = std::make_shared<events::Record>(*event.record());
    events::Record* raw = copy.get();
    event.payload = events::RecordPtr(std::move(copy));
    return raw;
}
events::Note* own_note(Event& event) {
    if (!event.note()) return nullptr;
    auto copy = std::make_shared<events::Note>(*event.note());
    events::Note* raw = copy.get();
    event.payload = std::shared_ptr<const events::Note>(std::move(copy));
    return raw;
}
events::Message* own_message(Event& event) {
    if (!event.message()) return nullptr;
    auto copy = std::make_shared<events::Message>(*event.message());
    events::Message* raw = copy.get();
    event.payload = std::shared_ptr<const events::Message>(std::move(copy));
    return raw;
}
events::Agreement* own_agreement(events::AgreementPtr& agreement) {
    auto copy = std::make_shared<events::Agreement>(*agreement);
    events::Agreement* raw = copy.get();
    agreement = std::move(copy);
    return raw;
}

bool appends(const Event& event, RecordKind kind) { return event.kind == EventKind::append && event.record() && event.record()->kind == kind; }

bool compensates(const Event& event) { return event.kind == EventKind::append && event.record() && events::compensates(*event.record()); }

// These records were never written.
std::function<bool(Trace&)> without(std::function<bool(const Event&)> which) {
    return [which = std::move(which)](Trace& trace) {
        bool any = false;
        for (Event& event : trace) {
            if ((event.kind != EventKind::append && event.kind != EventKind::durable) || !event.record() || !which(event)) continue;
            own_record(event)->kind = RecordKind::order;
            any = true;
        }
        return any;
    };
}
std::function<bool(Trace&)> without(RecordKind kind) {
    return without([=](const Event& event) { return event.record()->kind == kind; });
}
std::function<bool(Trace&)> without(RecordKind kind, bool coordinator) {
    return without([=](const Event& event) { return event.record()->kind == kind && event.record()->coordinator == coordinator; });
}

// The first event that fits, changed.
std::function<bool(Trace&)> first(std::function<bool(const Event&)> which, std::function<void(Event&)> change) {
    return [which = std::move(which), change = std::move(change)](Trace& trace) {
        const auto at = std::find_if(trace.begin(), trace.end(), which);
        if (at == trace.end()) return false;
        change(*at);
        return true;
    };
}

bool sends(const Event& event, MessageKind kind) { return event.kind == EventKind::send && event.message() && event.message()->kind == kind; }

const std::vector<Lie>& lies() {
    static const std::vector<Lie> list = {
        // 2
        {"a manager says one thing and then the other", "2pc-pa", "Stability", "and then",
         [](Trace& trace) {
             const auto decides = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return e.kind == EventKind::decide; });
             const auto answer = std::find_if(decides, trace.end(), [&](const Event& e) { return e.kind == EventKind::answer && e.xid == decides->xid && e.incarnation == decides->incarnation; });
             if (decides == trace.end() || answer == trace.end()) return false;
             answer->kind = EventKind::decide;
             answer->payload = decides->payload;
             own_note(*answer)->outcome = decides->note()->outcome == events::Outcome::commit ? events::Outcome::abort : events::Outcome::commit;
             return true;
         }},
        // 6
        {"PREPARE before the collecting record", "2pc-pc", "Log before send", "before a durable BEGIN", without(RecordKind::begin)},
        {"ACK before the outcome", "2pc-pa", "Log before send", "sends ACK", without(RecordKind::decision, false)},
        {"1b before the promise", "paxos-commit", "Log before send", "before a durable promise", without([](const Event& e) { return e.record()->kind == RecordKind::promised || e.record()->kind == RecordKind::accepted; })},
        {"2b before the acceptor's state", "paxos-commit", "Log before send", "the durable state of the acceptor", without(RecordKind::accepted)},
        {"2b to every participant before the acceptor's state", "paxos-commit-fast", "Log before send", "the durable state of the acceptor", without(RecordKind::accepted)},
        {"PRE-COMMIT before its record", "3pc", "Log before send", "before a durable PRE-COMMITTED", without(RecordKind::pre_committed, true)},
        {"the ACK of PRE-COMMIT before its record", "3pc", "Log before send", "PRE-COMMITTED of the branch", without(RecordKind::pre_committed, false)},
        {"a Raft vote before it is durable", "raft-2pc", "Log before send", "sends its Raft vote",
         [](Trace& trace) {  // many lives need no election
             const auto granted = [](const Event& e) { return sends(e, MessageKind::raft_vote) && e.message()->agreement && e.message()->agreement->granted; };
             const bool any = std::any_of(trace.begin(), trace.end(), granted);
             if (!any) return false;
             for (Event& event : trace)  // the term is kept, the vote in it is not
                 if (event.record() && event.record()->kind == RecordKind::raft_term) own_record(event)->node = {};
             return true;
         }},
        {"entries acknowledged before they are durable", "raft-2pc", "Log before send", "acknowledges entry", without(RecordKind::raft_entries)},
        {"the client hears it first", "2pc-pa", "Log before send", "receives COMMIT before",
         [](Trace& trace) {
             const auto answer = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return e.kind == EventKind::answer && e.note() && e.note()->outcome == events::Outcome::commit; });
             if (answer == trace.end()) return false;
             const auto submit = std::find_if(trace.begin(), trace.end(), [&](const Event& e) { return e.kind == EventKind::submit && e.xid == answer->xid; });
             if (submit == trace.end()) return false;
             Event early = *answer;
             trace.erase(answer);
             early.hlc = submit->hlc;
             early.seq = submit->seq + 1;
             trace.insert(submit + 1, early);
             return true;
         }},
        // 9
        {"prepared without a lock", "2pc-pa", "Locks", "without its locks", first([](const Event& e) { return e.kind == EventKind::lock && e.note()->leg == events::LegKind::debit; }, [](Event& e) { e.kind = EventKind::note; })},
        {"prepared with less on hold than it debits", "2pc-pa", "Locks", "without its locks", first([](const Event& e) { return e.kind == EventKind::lock && e.note()->leg == events::LegKind::debit; }, [](Event& e) { --own_note(e)->amount.minor; })},
        {"holds of more than is there", "2pc-pa", "Locks", "on hold for", first([](const Event& e) { return e.kind == EventKind::lock && e.note()->leg == events::LegKind::debit; }, [](Event& e) { own_note(e)->balance_minor = e.note()->amount.minor - 1; })},
        {"a lock given to two", "2pc-pa", "Locks", "already granted",
         [](Trace& trace) {
             const auto alone = [&](const Event& lock) {
                 return std::any_of(trace.begin(), trace.end(), [&](const Event& e) {
                     if (e.node != lock.node || !appends(e, RecordKind::account)) return false;
                     const auto& lines = e.record()->accounts;
                     return std::any_of(lines.begin(), lines.end(), [&](const auto& line) { return line.alone && line.name() == lock.note()->account; });
                 });
             };
             const auto lock = std::find_if(trace.begin(), trace.end(), [&](const Event& e) { return e.kind == EventKind::lock && e.note()->leg == events::LegKind::debit && alone(e); });
             if (lock == trace.end()) return false;
             const auto other = std::find_if(lock, trace.end(), [&](const Event& e) { return e.kind == EventKind::lock && e.node == lock->node && e.xid != lock->xid; });
             const auto unlock = std::find_if(lock, trace.end(), [&](const Event& e) { return (e.kind == EventKind::unlock && e.xid == lock->xid) || e.kind == EventKind::crash; });
             if (other == trace.end() || other >= unlock) return false;
             events::Note* note = own_note(*other);
             note->account = lock->note()->account;
             note->leg = events::LegKind::debit;
             return true;
         }},
        // 10
        {"one key pays twice", "2pc-pa", "Exactly once", "is booked twice",
         [](Trace& trace) {
             std::string key;
             for (Event& event : trace) {
                 if (event.kind != EventKind::submit || !event.note() || !event.note()->payment) continue;
                 events::Note* note = own_note(event);
                 events::Payment payment = *note->payment;
                 if (key.empty()) key = payment.idempotency_key;
                 payment.idempotency_key = key;
                 note->payment = std::make_shared<const events::Payment>(std::move(payment));
             }
             return !key.empty();
         }},
        {"the key of a forced commit pays again", "2pc-pa", "Exactly once", "is booked twice",
         [](Trace& trace) {
             // Only one of the two payments has the decision COMMIT, so a count of decisions would find nothing.
             std::set<base::Xid> committed, forced;
             for (const Event& e : trace) {
                 if (appends(e, RecordKind::decision) && e.record()->outcome == events::Outcome::commit) committed.insert(e.xid);
                 if (appends(e, RecordKind::heuristic) && e.record()->outcome == events::Outcome::commit) forced.insert(e.xid);
             }
             std::erase_if(forced, [&](const base::Xid& xid) { return committed.contains(xid); });
             if (forced.empty() || committed.empty()) return false;
             for (Event& event : trace) {
                 if (event.kind != EventKind::submit || (event.xid != *forced.begin() && event.xid != *committed.begin())) continue;
                 events::Note* note = own_note(event);
                 events::Payment payment = *note->payment;
                 payment.idempotency_key = "shared";
                 note->payment = std::make_shared<const events::Payment>(std::move(payment));
             }
             return true;
         }},
        {"a restart recovers another balance", "2pc-pa", "Exactly once", "but its postings add up to",
         [](Trace& trace) {
             for (auto at = trace.rbegin(); at != trace.rend(); ++at)
                 if (at->kind == EventKind::balance && at->incarnation > 1 && !at->record()->accounts.empty()) {
                     ++own_record(*at)->accounts.front().posted_minor;
                     return true;
                 }
             return false;
         }},
        // 11
        {"more on hold than there is", "2pc-pa", "Conservation", "exceed its balance", first([](const Event& e) { return e.kind == EventKind::lock; }, [](Event& e) { own_note(e)->held_minor = e.note()->balance_minor + 1; })},
        {"legs that do not sum to zero", "2pc-pa", "Conservation", "the legs of",
         first([](const Event& e) { return e.kind == EventKind::submit && e.note() && e.note()->payment && e.note()->payment->legs.front().moves_money(); },
               [](Event& e) {
                   events::Note* note = own_note(e);
                   events::Payment payment = *note->payment;
                   ++payment.legs.front().amount.minor;
                   note->payment = std::make_shared<const events::Payment>(std::move(payment));
               })},
        // 13
        {"LastElected does not increase", "3pc-e3pc", "Quorum 3PC", "LastElected does not increase",
         [](Trace& trace) {
             std::set<std::pair<base::Xid, base::NodeId>> stood;
             for (Event& event : trace) {
                 if (!event.record() || event.record()->coordinator || !event.record()->agreement) continue;
                 if (!appends(event, RecordKind::pre_committed) && !appends(event, RecordKind::pre_aborted) && !appends(event, RecordKind::elected)) continue;
                 if (stood.insert({event.xid, event.node}).second || !appends(event, RecordKind::elected)) continue;
                 own_agreement(own_record(event)->agreement)->ballot = 0;
                 return true;
             }
             return false;
         }},
        {"LastAttempt passes LastElected", "3pc-e3pc", "Quorum 3PC", "LastAttempt exceeds",
         first([](const Event& e) { return appends(e, RecordKind::pre_committed) && !e.record()->coordinator && e.record()->agreement; },
               [](Event& e) {
                   events::Agreement* counters = own_agreement(own_record(e)->agreement);
                   counters->attempt = counters->ballot + 1;
               })},
        {"an attempt with two directions", "3pc-e3pc", "Quorum 3PC", "towards both commit and abort",
         first([](const Event& e) { return appends(e, RecordKind::pre_committed) && !e.record()->coordinator && e.record()->agreement; }, [](Event& e) { own_record(e)->kind = RecordKind::pre_aborted; })},
        {"from pre-committed to pre-aborted", "3pc-quorum", "Quorum 3PC", "switches between pre-committed",
         [](Trace& trace) {
             const auto stand = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return appends(e, RecordKind::pre_committed) && !e.record()->coordinator; });
             if (stand == trace.end()) return false;
             const auto decision = std::find_if(stand, trace.end(), [&](const Event& e) { return appends(e, RecordKind::decision) && e.node == stand->node && e.xid == stand->xid && !e.record()->coordinator; });
             if (decision == trace.end()) return false;
             own_record(*decision)->kind = RecordKind::pre_aborted;
             return true;
         }},
        {"an abort by termination without its quorum", "3pc-quorum", "Quorum 3PC", "without a pre-aborted quorum",
         [](Trace& trace) {
             bool any = false;
             for (Event& event : trace)
                 if (appends(event, RecordKind::pre_aborted)) any = true;
             return any && without(RecordKind::pre_aborted, false)(trace);
         }},
        // 14
        {"two values in one ballot", "paxos-commit", "Paxos", "two values are proposed",
         [](Trace& trace) {
             const Event* proposed = nullptr;
             for (Event& event : trace) {
                 if (!sends(event, MessageKind::phase_2a) || !event.message()->agreement || event.message()->agreement->votes.empty()) continue;
                 if (!proposed) {
                     proposed = &event;
                     continue;
                 }
                 if (event.xid != proposed->xid || event.message()->agreement->ballot != proposed->message()->agreement->ballot) continue;
                 events::InstanceVote& vote = own_agreement(own_message(event)->agreement)->votes.front();
                 vote.vote = vote.vote == events::Vote::yes || vote.vote == events::Vote::read_only ? events::Vote::no : events::Vote::yes;
                 return true;
             }
             return false;
         }},
        {"ballot 0 of another", "paxos-commit", "Paxos", "which is reserved for", first([](const Event& e) { return sends(e, MessageKind::phase_2a); }, [](Event& e) { own_agreement(own_message(e)->agreement)->ballot = 0; })},
        {"committed without a choice", "paxos-commit", "Paxos", "has not chosen prepared", without(RecordKind::accepted)},
        {"aborted though all chose prepared", "paxos-commit", "Paxos", "every instance has chosen prepared",
         first([](const Event& e) { return e.kind == EventKind::decide && e.note() && e.note()->outcome == events::Outcome::commit; }, [](Event& e) { own_note(e)->outcome = events::Outcome::abort; })},
        // 15
        {"a leader replaces an entry of its own", "raft-2pc", "Raft", "leader append-only",
         [](Trace& trace) {
             std::map<base::NodeId, std::uint64_t> leads;
             for (Event& event : trace) {
                 if (event.kind == EventKind::elect && event.note()) leads[event.node] = event.note()->count;
                 if (!appends(event, RecordKind::raft_entries) || !event.record()->agreement || event.record()->agreement->index < 2) continue;
                 if (leads[event.node] != event.record()->agreement->ballot) continue;
                 --own_agreement(own_record(event)->agreement)->index;
                 return true;
             }
             return false;
         }},
        {"the same entry reads differently", "raft-2pc", "Raft", "log matching",
         [](Trace& trace) {
             for (auto at = trace.rbegin(); at != trace.rend(); ++at) {
                 if (!appends(*at, RecordKind::raft_entries) || !at->record()->agreement || at->record()->agreement->entries.empty()) continue;
                 events::LogEntry& entry = own_agreement(own_record(*at)->agreement)->entries.front();
                 entry.xid.counter += 1'000'000;
                 return true;
             }
             return false;
         }},
        {"a leader without what was committed", "raft-2pc", "Raft", "leader completeness",
         [](Trace& trace) {
             // Of the next leader only what it wrote last before: were all its entries gone, payments of before would seem to lack their majority.
             std::map<base::NodeId, const events::Record*> last;
             const events::Record* lost = nullptr;
             std::uint64_t term = 0;
             for (const Event& event : trace) {
                 if (event.xid.empty() && appends(event, RecordKind::raft_entries)) last[event.node] = event.record();
                 if (event.kind != EventKind::elect || !event.note() || event.note()->outcome != events::Outcome::none) continue;
                 if (term != 0 && event.note()->count > term) lost = last[event.node];
                 term = std::max(term, event.note()->count);
             }
             return lost && without([lost](const Event& e) { return e.record() == lost; })(trace);
         }},
        {"a manager speaks that does not lead", "raft-2pc", "Raft", "although it is not the leader",
         [](Trace& trace) {
             for (auto at = trace.begin(); at != trace.end(); ++at) {
                 if (at->kind != EventKind::elect || !at->note() || at->note()->outcome != events::Outcome::none) continue;
                 if (std::none_of(at, trace.end(), [&](const Event& e) { return e.node == at->node && sends(e, MessageKind::prepare); })) continue;
                 at->kind = EventKind::note;  // nobody has elected it
                 return true;
             }
             return false;
         }},
        {"a committed entry is replaced", "raft-2pc", "Raft", "state machine safety",
         [](Trace& trace) {
             for (auto at = trace.rbegin(); at != trace.rend(); ++at) {
                 if (!appends(*at, RecordKind::raft_entries) || !at->record()->agreement) continue;
                 events::Agreement* says = own_agreement(own_record(*at)->agreement);
                 if (says->index < 3 || says->entries.empty()) continue;
                 says->index = 1;
                 for (auto& entry : says->entries) entry.term = says->ballot + 7;
                 return true;
             }
             return false;
         }},
        // 17
        {"damage of another amount", "2pc-pa", "Heuristic accounting", "amount at stake", first([](const Event& e) { return e.kind == EventKind::damage; }, [](Event& e) { ++own_note(e)->amount.minor; })},
        {"damage without a heuristic", "2pc-pa", "Heuristic accounting", "no forced outcome contradicts",
         [](Trace& trace) {
             if (std::none_of(trace.begin(), trace.end(), [](const Event& e) { return appends(e, RecordKind::damage); })) return false;
             for (Event& event : trace)
                 if (event.kind == EventKind::heuristic) event.kind = EventKind::note;
             return without(RecordKind::heuristic)(trace);
         }},
        {"damage compensated twice", "2pc-pa", "Heuristic accounting", "is compensated twice",
         [](Trace& trace) {
             const auto made = std::find_if(trace.begin(), trace.end(), compensates);
             if (made == trace.end()) return false;
             for (auto at = made; at != trace.begin(); --at)  // the order to do it becomes the deed
                 if (appends(*at, RecordKind::order) && at->node == made->node && at->xid == made->xid) {
                     at->payload = made->payload;
                     return true;
                 }
             return false;
         }},
        {"compensated without damage", "2pc-pa", "Heuristic accounting", "without heuristic damage",
         [](Trace& trace) {
             const auto told = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return e.kind == EventKind::submit && e.note() && e.note()->payment; });
             const auto decided = std::find_if(told, trace.end(), [&](const Event& e) { return e.xid == told->xid && appends(e, RecordKind::decision) && !e.record()->coordinator; });
             if (decided == trace.end()) return false;
             events::Record* record = own_record(*decided);
             record->order = std::make_shared<const events::OperatorNote>();
             record->payment = told->note()->payment;
             record->heuristic = events::Heuristic::commit;
             return true;
         }},
        {"a compensation that nobody ordered", "2pc-pa", "Heuristic accounting", "without an operator action",
         [](Trace& trace) {
             const auto made = std::find_if(trace.begin(), trace.end(), compensates);
             if (made == trace.end()) return false;
             for (auto at = made; at != trace.begin(); --at) {
                 if (at->node != made->node || at->xid != made->xid) continue;
                 if (appends(*at, RecordKind::damage)) return true;
                 if (at->kind == EventKind::order) at->kind = EventKind::note;
             }
             return false;
         }},
        {"a heuristic that nobody ordered", "2pc-pa", "Heuristic accounting", "has a forced outcome at",
         [](Trace& trace) {
             const auto forced = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return e.kind == EventKind::heuristic; });
             if (forced == trace.end()) return false;
             for (Event& event : trace)
                 if (event.kind == EventKind::order && event.xid == forced->xid) event.kind = EventKind::note;
             return true;
         }},
        // 20
        {"a parked payment begins before its day", "2pc-pa", "Parked payments", "before its execution date",
         [](Trace& trace) {
             std::set<std::string> begun;
             for (const Event& event : trace)
                 if (event.kind == EventKind::submit && event.note() && event.note()->payment) begun.insert(event.note()->payment->idempotency_key);
             bool any = false;
             for (Event& event : trace) {
                 if (!appends(event, RecordKind::scheduled) || !begun.contains(event.record()->idempotency_key)) continue;
                 auto later = std::make_shared<events::Parking>(*event.record()->parking);
                 later->due = "2010-01-09";
                 own_record(event)->parking = std::move(later);
                 any = true;
             }
             return any;
         }},
        {"a parked payment is said to be paid, and is not", "2pc-pa", "Parked payments", "never committed",
         [](Trace& trace) {
             const auto aborted = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return appends(e, RecordKind::decision) && e.record()->outcome == events::Outcome::abort; });
             const auto over = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return appends(e, RecordKind::scheduled_over) && e.record()->parking->end == events::ParkedEnd::started; });
             if (aborted == trace.end() || over == trace.end()) return false;
             auto other = std::make_shared<events::Parking>(*over->record()->parking);
             other->xid = aborted->xid;
             own_record(*over)->parking = std::move(other);
             return true;
         }},
        {"a parked payment is given up for lack of funds on its day", "2pc-pa", "Parked payments", "before the end of its execution date",
         [](Trace& trace) {
             const auto over = std::find_if(trace.begin(), trace.end(), [](const Event& e) { return appends(e, RecordKind::scheduled_over) && e.record()->parking->end == events::ParkedEnd::refused; });
             if (over == trace.end()) return false;
             own_record(*over)->refusal = events::Refusal::insufficient_funds;
             return true;
         }},
        {"a parked payment is forgotten", "raft-2pc", "Parked payments", "is still scheduled", without(RecordKind::scheduled_over)},
    };
    return list;
}

}  // namespace

class ClausesTest : public QObject {
    Q_OBJECT
  private slots:
    void every_clause_finds_out_its_lie_data() {
        QTest::addColumn<int>("index");
        for (std::size_t i = 0; i < lies().size(); ++i) QTest::newRow(lies()[i].name) << static_cast<int>(i);
    }
    void every_clause_finds_out_its_lie() {
        QFETCH(int, index);
        const Lie& lie = lies()[static_cast<std::size_t>(index)];
        QString said;
        int told = 0;
        for (std::uint64_t seed = 1; seed <= 600 && told < 40; ++seed) {
            simulation::SeedOptions options;
            options.protocol = lie.protocol;
            options.keep_trace = true;
            std::vector<base::NodeId> managers;
            options.at_end = [&](simulation::World& world) { managers = world.managers(); };
            auto report = simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            if (!lie.tell(report.trace)) continue;
            ++told;
            checks::CheckContext context;
            context.managers = managers;
            context.healed_hlc = simulation::epoch_ns + 4'500'000'000;
            for (const auto& one : checks::check_all(report.trace, context)) {
                if (one.name != lie.invariant || one.holds) continue;
                said = QString::fromStdString(one.why);
                QVERIFY(one.checked > 0);
                if (said.contains(QLatin1String(lie.words))) return;
            }
        }
        QFAIL(qPrintable(QString("told %1 times and not found out; last heard: %2").arg(told).arg(said)));
    }
};
INDOUBT_TEST(ClausesTest);
#include "clauses_test.moc"
