// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// What the console and the command line say about a payment comes from the fold and the advisor. Both are queried at many points of random
// runs, and compared with what the checkers know from the whole trace, including its future.
#include "base/duration_text.h"
#include "support/test_main.h"
#include "verify/checks/cost.h"
#include "verify/simulation/family_batch.h"
#include "verify/simulation/truth.h"
#include "view/advice/customer.h"
#include "view/advice/evidence.h"
#include "view/advice/remedy.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/decision_record.h"
#include "view/fold/view.h"
#include "view/queries/waited.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;

namespace {

using base::NodeId;
using checks::Story;
using checks::Written;
using events::Event;
using events::EventKind;
using events::Outcome;
using events::Vote;
using tests::Findings;
using tests::Truth;

constexpr std::size_t moments = 100;      // per run
constexpr std::size_t drawn_of_life = 6;  // payments whose timelines are read, too

struct Life {
    std::vector<Event> events;
    std::string problem;
};

Life live(const std::string& protocol, std::uint64_t seed, int lost_disks) {
    simulation::SeedOptions options;
    options.protocol = protocol;
    options.keep_trace = true;
    options.lost_disks = lost_disks;
    auto report = simulation::run_seed(seed, options);
    return {std::move(report.trace), report.failure()};
}

class Reader {
  public:
    Reader(const Truth& truth, Findings& findings, std::string life) : m_truth(truth), m_findings(findings), m_life(std::move(life)) {}

    void read(const view::View& view, std::int64_t hlc) {
        m_hlc = hlc;
        for (std::size_t i = 0; i < view.size(); ++i) {
            m_tx = &view.at(i);
            m_story = m_truth.trace.story(m_tx->xid);
            if (!m_story) continue;
            bool doubt = false;
            for (const view::Branch& branch : m_tx->branches)
                if (branch.enrolled) doubt = branch_is_so(branch) || doubt;
            if (!m_tx->open()) check(!doubt, "over, and a branch is in doubt", std::string(view::word(m_tx->state)));
            decision_is_so();
            advice_is_so(view);
            customer_is_so(view);
        }
    }

    // Compares a payment's diagram, in the console and in a terminal, with the counts of `simulate`.
    void read_timelines(const view::View& view) {
        for (std::size_t i = 0; i < view.size(); i += std::max<std::size_t>(view.size() / drawn_of_life, 1)) {
            m_tx = &view.at(i);
            m_story = m_truth.trace.story(m_tx->xid);
            if (!m_story || m_tx->open()) continue;
            std::vector<Event> events;
            for (checks::Index k = 0; k < m_truth.trace.size(); ++k)
                if (const Event& event = m_truth.trace[k];
                    event.xid == m_tx->xid || (event.xid.empty() && event.kind != EventKind::balance))
                    events.push_back(event);
            const auto model = view::make_timeline(m_tx->xid, std::move(events));
            const checks::Cost cost = checks::cost_of(m_truth.trace, *m_story);
            check(model.age_ns == m_tx->age_ns(view.last_hlc()), "the timeline takes another time",
                  base::short_duration_text(model.age_ns));
            // The diagram of a Raft group also counts elections, and that of etcd-2pc leaves etcd out.
            if (const auto& rules = checks::rules_of(m_story->protocol); !rules.replicates && !rules.uses_store) {
                check(model.cost.messages + model.cost.extra_messages == cost.messages, "messages",
                      std::to_string(model.cost.messages) + " and " + std::to_string(model.cost.extra_messages) + " more, counted " +
                          std::to_string(cost.messages));
                check(model.cost.forced_writes + model.cost.extra_forced == cost.forced_writes, "forced writes",
                      std::to_string(model.cost.forced_writes) + " and " + std::to_string(model.cost.extra_forced) + " more, counted " +
                          std::to_string(cost.forced_writes));
            }
            for (const auto& mark : model.marks)
                if (mark.kind == view::MarkKind::decide) decided_so(model.events[static_cast<std::size_t>(mark.event)], mark.label);
        }
    }

    // A blocked payment shows the same duration beside its state and in the lane of the branch that has waited longest.
    void read_blocked(const view::View& view, std::size_t events) {
        for (std::size_t i = 0; i < view.size(); ++i) {
            m_tx = &view.at(i);
            if (m_tx->state != view::PaymentState::blocked) continue;
            std::vector<Event> own;
            for (checks::Index k = 0; k < events; ++k)
                if (const Event& event = m_truth.trace[k];
                    event.xid == m_tx->xid || (event.xid.empty() && event.kind != EventKind::balance))
                    own.push_back(event);
            view::TimelineOptions now;
            now.now_hlc = m_hlc = view.last_hlc();
            std::int64_t longest = 0;
            bool down = false;  // a branch whose node is down has a different band
            for (const auto& band : view::make_timeline(m_tx->xid, std::move(own), now).bands) {
                if (band.kind == view::BandKind::blocked && band.end < 0) longest = std::max(longest, m_hlc - band.from_hlc);
                down = down || (band.kind == view::BandKind::down && band.lane > 0);
            }
            const std::int64_t said = m_hlc - view::stands_since(*m_tx);
            check(down || std::abs(longest - said) < 1'000'000, "blocked for two lengths",  // a lane begins at an event that it shows
                  base::short_duration_text(longest) + " in its lane, " + base::short_duration_text(said) + " beside its state");
            return;  // only one payment, because a diagram is slow to build
        }
    }

    void read_end(const view::View& view) {
        for (std::size_t i = 0; i < view.size(); ++i) {
            m_tx = &view.at(i);
            m_story = m_truth.trace.story(m_tx->xid);
            if (!m_story || m_tx->open()) continue;
            const std::int64_t took = m_tx->age_ns(view.last_hlc()), doubt = m_truth.last_doubt(*m_story) - m_tx->begun_hlc;
            check(took >= doubt, "it took less than a branch was in doubt", std::to_string(took) + " < " + std::to_string(doubt));
        }
    }

  private:
    void check(bool good, const std::string& kind, const std::string& says) {
        if (!good) m_findings.add(kind, m_life + ", " + m_tx->xid.short_text() + " at " + std::to_string(m_hlc) + ": " + says);
    }

    void decided_so(const Event& decide, const std::string& label) {
        const bool written = std::any_of(m_story->decisions.begin(), m_story->decisions.end(), [&](const Written& w) {
            return w.node == decide.node && w.record->coordinator && w.record->outcome == Outcome::commit && w.durable != checks::never &&
                   m_truth.trace[w.append].incarnation == decide.incarnation;
        });
        if (label == "decides COMMIT")
            check(written || Truth::end_of(*m_story) != Outcome::abort, "a COMMIT that never was", label);
        else if (label == "COMMIT stored in etcd")
            check(Truth::end_of(*m_story) == Outcome::commit, "a stored COMMIT that never was", label);
        else if (label.find("COMMIT") != std::string::npos)
            check(!written, "a COMMIT that was", label);
    }

    bool branch_is_so(const view::Branch& branch) {
        const std::string name = branch.node.name();
        const bool doubt = m_truth.in_doubt(*m_story, branch.node, m_hlc);
        check(branch.in_doubt() == doubt, "in doubt", name + " is " + std::string(branch.state()));
        // After a disk loss, the fold cannot know whether the log ended before that three-phase commit record.
        if (branch.in_doubt() && doubt && m_truth.trace.gone().empty())
            check(branch.state() == m_truth.stand(*m_story, branch.node, m_hlc), "where it stands",
                  name + " is " + std::string(branch.state()));
        const bool yes = std::any_of(m_story->prepared.begin(), m_story->prepared.end(), [&](const Written& w) {
            return w.node == branch.node && w.durable != checks::never && m_truth.trace[w.durable].hlc <= m_hlc;
        });
        if (branch.vote == Vote::yes) check(yes, "YES that is not on disk", name);
        if (branch.vote == Vote::no) check(m_truth.said_no(*m_story, branch.node, m_hlc), "NO that nobody said", name);
        if (m_tx->reason.starts_with(name + " voted NO"))
            check(branch.vote == Vote::no, "aborted for a NO of one who said otherwise",
                  m_tx->reason + ", and says " + std::string(events::word(branch.vote)) + ", " + std::string(branch.state()));
        return doubt;
    }

    void decision_is_so() {
        if (m_tx->decision == Outcome::none || !m_tx->decision_durable) return;
        const Outcome end = Truth::end_of(*m_story);
        if (m_tx->decision == Outcome::abort)
            check(end != Outcome::commit, "ABORT of what commits", m_tx->reason);
        else if (end != Outcome::none)
            check(m_truth.committed(*m_story, m_hlc), "COMMIT that is on no disk", "decided at " + m_tx->decided_at.name());
    }

    void advice_is_so(const view::View& view) {
        const auto advice = advice::advise(view, *m_tx);
        const Outcome end = Truth::end_of(*m_story);
        const std::string ground = std::to_string(static_cast<int>(advice.ground)) + " at " + advice.node.name();
        if (advice.verdict == commit::Verdict::safe_to_commit) check(end != Outcome::abort, "safe to commit, and it aborts", ground);
        if (advice.verdict == commit::Verdict::safe_to_roll_back)
            check(end != Outcome::commit, "safe to roll back, and it commits", ground);
        if (advice.lsn > 0 && !advice.to_tell.empty() &&
            (advice.verdict == commit::Verdict::safe_to_commit || advice.verdict == commit::Verdict::safe_to_roll_back))
            check(view::decision_record(*m_tx).has_value(), "a record is named, and an order to deliver it would be refused", ground);
        if (advice.verdict == commit::Verdict::settled)
            for (const view::Branch& branch : m_tx->branches)
                check(!m_truth.in_doubt(*m_story, branch.node, m_hlc), "settled, and a branch is in doubt",
                      branch.node.name() + ", " + ground);
    }

    // The nodes that debit the payer, or that debit any account if no leg names the payer's.
    std::vector<NodeId> payers_banks() const {
        std::vector<NodeId> of_payer, all;
        if (m_tx->payment)
            for (const events::Leg& leg : m_tx->payment->legs) {
                if (leg.kind != events::LegKind::debit || !leg.moves_money()) continue;
                all.push_back(leg.node);
                if (leg.account == m_tx->payment->debtor.account) of_payer.push_back(leg.node);
            }
        return of_payer.empty() ? all : of_payer;
    }

    // The outcome that every updating branch was forced to and has forgotten by now; none otherwise.
    Outcome kept_by_all() const {
        std::set<Outcome> kept;
        for (const events::Enrolled& branch : m_story->enrolled) {
            if (!branch.updater) continue;
            const bool forgotten = std::ranges::any_of(m_story->events, [&](checks::Index i) {
                const Event& event = m_truth.trace[i];
                return event.node == branch.node && event.kind == EventKind::forget && event.hlc <= m_hlc;
            });
            const Written* forced = m_story->heuristic_at(branch.node);
            kept.insert(forced && forgotten ? forced->record->outcome : Outcome::none);
        }
        return kept.size() == 1 ? *kept.begin() : Outcome::none;
    }

    // A committed authorisation keeps the amount reserved until the payer's bank commits a follow-up.
    bool is_unused_authorisation(Outcome end, NodeId bank) const {
        if (m_tx->payment->type != "card-authorise" || end != Outcome::commit) return false;
        return std::ranges::none_of(m_truth.trace.stories(), [&](const Story& other) {
            return other.payment && other.payment->follows == m_tx->payment->idempotency_key && m_truth.committed(other, m_hlc) &&
                   m_truth.any(other.decisions, bank, m_hlc);
        });
    }

    // Customers act on this advice immediately: one who is told that they may pay again will do so.
    void customer_is_so(const view::View& view) {
        std::string words;
        for (const std::string& sentence : advice::customer_words(view, *m_tx)) words += (words.empty() ? "" : " ") + sentence;
        const auto says = [&](std::string_view part) { return words.find(part) != std::string::npos; };
        const Outcome kept = kept_by_all(), end = kept == Outcome::none ? Truth::end_of(*m_story) : kept;
        check(!words.empty(), "nothing to tell the customer", std::string(view::word(m_tx->state)));
        check(!says("ou may pay again") || end != Outcome::commit, "they may pay again, and this one commits", words);
        const bool moves = !payers_banks().empty();  // a payment that only checks accounts logs no COMMIT
        check(!says("payment was successful") || !moves || kept == Outcome::commit || m_truth.committed(*m_story, m_hlc),
              "it went through, and nobody has committed", words);
        if (moves && says("Another attempt, for")) {
            bool paid = false;
            for (const Story& other : m_truth.trace.stories()) {
                if (&other == m_story || !other.payment || paid) continue;
                const bool related = other.payment->idempotency_key == m_tx->payment->idempotency_key ||
                                     other.payment->refs.reference == m_tx->payment->refs.reference;
                paid = related && m_truth.committed(other, m_hlc);
            }
            check(paid, "another attempt went through, and none has committed", words);
        }
        check(!says("payment is confirmed") || end != Outcome::abort, "it is going through, and aborts", words);
        check(!(says("was not carried out") || says("will not be carried out")) || end != Outcome::commit,
              "it was not carried out, and commits", words);
        for (const NodeId bank : payers_banks()) {
            const bool held = m_truth.in_doubt(*m_story, bank, m_hlc);
            check(!held || !(says("ou may pay again") || says("o amount is reserved") || says("is released")),
                  "their money is still on hold", words);
            const bool over = m_truth.any(m_story->decisions, bank, m_hlc) || m_truth.any(m_story->heuristics, bank, m_hlc);
            const bool reserved = !over || held || is_unused_authorisation(end, bank);
            check(reserved || payers_banks().size() > 1 || !says("he amount is reserved"), "their money is on hold no more", words);
        }
    }

    const Truth& m_truth;
    Findings& m_findings;
    std::string m_life;
    const view::Transaction* m_tx = nullptr;
    const Story* m_story = nullptr;
    std::int64_t m_hlc = 0;
};

void read(const Life& life, const std::string& name, Findings& findings) {
    const Truth truth(life.events);
    const checks::Trace& trace = truth.trace;
    Reader reader(truth, findings, name);
    view::View view;
    const std::size_t step = std::max<std::size_t>(trace.size() / moments, 1);
    std::size_t next = step, read = 0;
    for (checks::Index i = 0; i < trace.size(); ++i) {
        view.fold(trace[i]);
        if (i < next || (i + 1 < trace.size() && trace[i + 1].hlc == trace[i].hlc)) continue;
        reader.read(view, trace[i].hlc);
        if (++read % 10 == 0) reader.read_blocked(view, i + 1);
        next = i + step;
    }
    reader.read(view, trace[trace.size() - 1].hlc);
    reader.read_end(view);
    reader.read_timelines(view);
}

// Checks every event of a payment with a forced branch. A step that is called safe, and that the outcome then follows, causes no damage.
// Neither does a step that is recommended while the decision is unknown.
int read_forced(const Life& life, const std::string& name, Findings& findings) {
    const Truth truth(life.events);
    view::View view;
    int fences = 0;
    for (checks::Index i = 0; i < truth.trace.size(); ++i) {
        view.fold(truth.trace[i]);
        const auto payment = view.find(truth.trace[i].xid);
        if (!payment || payment->heuristic == events::Heuristic::none || !payment->open()) continue;
        const auto advice = advice::advise(view, *payment);
        const auto made_wrong = [&](Outcome end) {
            const auto wrong = end == Outcome::commit ? events::Heuristic::rollback : events::Heuristic::commit;
            return std::any_of(payment->branches.begin(), payment->branches.end(),
                               [&](const view::Branch& branch) { return branch.heuristic == wrong; });
        };
        const Outcome came = Truth::end_of(*truth.trace.story(payment->xid));
        if (advice.verdict == commit::Verdict::undetermined && came != Outcome::none && made_wrong(came))
            if (const std::string next = advice::next_command(view, *payment, advice); !next.empty())
                findings.add("a next step is named, and the end that it brought was damage", name + ", " + next);
        const bool step = advice.toward != Outcome::none || advice.ground == commit::Ground::quorum_in_reach;
        if (!step || came == Outcome::none || (advice.toward != Outcome::none && advice.toward != came)) continue;
        ++fences;
        if (made_wrong(came) && advice.verdict == commit::Verdict::safe_once_fenced)
            findings.add("safe after one step, and that was damage", name + ", " + payment->xid.short_text());
    }
    return fences;
}

}  // namespace

class WordsAndChecksTest : public QObject {
    Q_OBJECT

    static void read_lives(std::uint64_t seeds, int lost_disks) {
        QFETCH(QByteArray, protocol);
        Findings findings;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const Life life = live(protocol.toStdString(), seed, lost_disks);
            QVERIFY2(lost_disks > 0 || life.problem.empty(), life.problem.c_str());  // no protocol guarantees anything after a disk loss
            read(life, "seed " + std::to_string(seed), findings);
        }
        QVERIFY2(findings.text().empty(), findings.text().c_str());
    }

  private slots:
    void no_report_contradicts_the_checkers_data() { tests::family_rows(true); }
    void no_report_contradicts_the_checkers() { read_lives(40, 0); }
    void no_step_is_called_safe_that_turns_a_forced_outcome_into_damage_data() { tests::family_rows(true); }
    void no_step_is_called_safe_that_turns_a_forced_outcome_into_damage() {
        QFETCH(QByteArray, protocol);
        Findings findings;
        int fences = 0;
        for (std::uint64_t seed = 1; seed <= 60; ++seed)
            fences += read_forced(live(protocol.toStdString(), seed, 0), "seed " + std::to_string(seed), findings);
        QVERIFY2(findings.text().empty(), findings.text().c_str());
        QVERIFY(fences > 0);
    }
    // The result of the lesson on majority votes: one branch commits and another aborts, although none was forced.
    void a_mixed_outcome_is_never_called_resolved() {
        int apart = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const Life life = live("x-majority-2pc", seed, 0);
            const Truth truth(life.events);
            view::View view;
            for (checks::Index i = 0; i < truth.trace.size(); ++i) view.fold(truth.trace[i]);
            for (std::size_t i = 0; i < view.size(); ++i) {
                const view::Transaction& tx = view.at(i);
                if (!tx.contradictory()) continue;
                ++apart;
                const auto advice = advice::advise(view, tx);
                QVERIFY(advice.verdict != commit::Verdict::settled && advice.ground == commit::Ground::ended_apart);
                QVERIFY(!view::wrong_if(tx, Outcome::commit).empty() || !view::wrong_if(tx, Outcome::abort).empty());
            }
        }
        QVERIFY(apart > 0);
    }
    void no_report_contradicts_the_checkers_after_lost_disks_data() { tests::family_rows(true); }
    void no_report_contradicts_the_checkers_after_lost_disks() { read_lives(15, 1); }
};
INDOUBT_TEST(WordsAndChecksTest);
#include "words_and_checks_test.moc"
