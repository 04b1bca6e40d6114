// SPDX-License-Identifier: GPL-3.0-or-later
// The votes cell after every event of simulated runs, against the messages that were really sent and received.
#include <map>
#include <set>

#include "console/support/protocol_case.h"
#include "places/watch/votes_cell.h"
#include "support/test_main.h"
#include "view/fold/view.h"

using namespace indoubt;

class WatchVotesTest : public QObject {
    Q_OBJECT

    using Mark = console::theme::VoteMark;
    using Vote = events::Vote;

    struct BranchTruth {
        std::set<Vote> cast;
        bool sent = false, arrived = false, acknowledged = false;
        bool recorded = false;

        void record(Vote vote) {
            cast.insert(vote);
            recorded = true;
        }
    };
    struct Truth {
        std::map<base::NodeId, BranchTruth> branches;
        std::set<events::Outcome> decided;

        void add(const events::Event& event) {
            using enum events::MessageKind;
            if (event.kind == events::EventKind::vote) branches[event.node].record(event.note()->vote);
            if (event.kind == events::EventKind::decide) decided.insert(event.note()->outcome);
            if (const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr) {
                if (record->kind == events::RecordKind::refused) branches[event.node].record(Vote::no);
                if (record->kind == events::RecordKind::decision) decided.insert(record->outcome);
            }
            const events::Message* message = event.message();
            if (message == nullptr) return;
            const bool votes = message->kind == vote_yes || message->kind == vote_no || message->kind == vote_read_only;
            BranchTruth& sender = branches[message->from];
            if (votes && event.kind == events::EventKind::send) {
                if (message->kind == vote_no && !sender.cast.contains(Vote::no)) sender.recorded = false;  // it crashed while voting
                sender.sent = sender.sent || !sender.cast.empty();
                sender.cast.insert(message->kind == vote_yes ? Vote::yes : message->kind == vote_no ? Vote::no : Vote::read_only);
            }
            if (event.kind != events::EventKind::receive) return;
            sender.arrived = sender.arrived || votes;
            sender.acknowledged = sender.acknowledged || message->kind == ack;
        }
    };

    // Empty if the word and its tooltip claim nothing untrue. With a full trace, they must also leave nothing out.
    static QString difference(Mark mark, const QString& tooltip, const BranchTruth& truth, bool traced, bool timedOut) {
        const Vote vote = mark == Mark::Yes        ? Vote::yes
                          : mark == Mark::No       ? Vote::no
                          : mark == Mark::ReadOnly ? Vote::read_only
                                                   : Vote::none;
        const bool received = tooltip.endsWith(", received"), missing = tooltip.endsWith(", not arrived"),
                   tooLate = tooltip.endsWith(", not received in time");
        if (vote != Vote::none && !truth.cast.contains(vote)) return "it shows a vote that was not cast";
        if (received && !truth.arrived) return "it shows a vote as received that has not arrived";
        if (missing && truth.arrived) return "it shows a vote as missing that has arrived";
        if ((mark == Mark::Late || mark == Mark::Awaited) && truth.arrived && traced && !timedOut)
            return "it waits for a vote that has arrived";
        if (tooLate && !timedOut) return "it reports a timeout that did not happen";
        const bool visible = traced || truth.recorded;  // Some refusals leave only their message.
        if (truth.sent && visible && vote == Vote::none && mark != Mark::Unknown && !missing && !tooLate)
            return "it denies a vote that was sent";
        if (!traced || tooLate) return {};
        if (truth.arrived && !received) return "it does not show that the vote has arrived";
        return truth.sent && !truth.arrived && !missing ? "it does not show that the vote is missing" : "";
    }

    static QString compareRun(const std::vector<events::Event>& trace, bool traced, std::set<Mark>& seen) {
        view::View view;
        std::map<base::Xid, Truth> truths;
        for (const events::Event& event : trace) {
            if (traced || !events::is_trace(event)) view.fold(event);
            if (event.xid.empty()) continue;
            Truth& truth = truths[event.xid];
            truth.add(event);
            const view::TransactionPtr payment = view.find(event.xid);
            if (!payment) continue;
            for (const view::Branch& branch : payment->branches) {
                const Mark mark = console::watch::voteMarks(view, *payment, {branch.node}, event.hlc).votes.front();
                const QString tooltip = console::watch::votesInWords(view, *payment, "\n")
                                            .split('\n')
                                            .filter(QString::fromStdString(branch.node.name() + ": "))
                                            .value(0);
                const bool showsCommit = console::watch::decisionWord(*payment) == "COMMIT";
                seen.insert(mark);
                QString wrong =
                    difference(mark, tooltip, truth.branches[branch.node], traced, payment->refusal == events::Refusal::timeout);
                const QString acks = console::watch::acknowledgementsText(view, *payment);
                const auto arrived = std::ranges::count_if(payment->branches,
                                                           [&](const view::Branch& one) { return truth.branches[one.node].acknowledged; });
                if (const int shown = acks.section('/', 0, 0).toInt(); shown > arrived || (traced && !acks.isEmpty() && shown < arrived))
                    wrong = "it counts other ACKs than have arrived";
                const bool commits = truth.decided.contains(events::Outcome::commit);
                const bool allRead =
                    std::ranges::all_of(payment->branches, [](const view::Branch& one) { return one.vote == Vote::read_only; });
                if (showsCommit && !commits && !allRead) wrong = "it shows a COMMIT that was not decided";
                if (!showsCommit && branch.phase == view::BranchPhase::committed && branch.heuristic == events::Heuristic::none)
                    wrong = "it lacks the COMMIT that the branch has applied";
                if (wrong.isEmpty()) continue;
                return QStringLiteral("%1 at %2, after '%3' at %4: %5 (%6)")
                    .arg(event.xid.short_text().c_str(), branch.node.name().c_str(), events::title(event).english().c_str(),
                         event.node.name().c_str(), wrong, console::watch::votesInWords(view, *payment, "; "));
            }
        }
        return {};
    }

  private slots:
    void the_cell_agrees_with_the_messages_data() {
        QTest::addColumn<QByteArray>("protocol");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc", "3pc", "3pc-e3pc", "paxos-commit", "raft-2pc"})
            QTest::newRow(protocol) << QByteArray(protocol);
    }
    void the_cell_agrees_with_the_messages() {
        QFETCH(QByteArray, protocol);
        constexpr std::uint64_t seeds = 12;
        std::set<Mark> seen;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const auto trace = tests::random_run(protocol.toStdString(), seed);
            for (const bool traced : {true, false}) {
                const QString wrong = compareRun(trace, traced, seen);
                QVERIFY2(wrong.isEmpty(),
                         qPrintable(QStringLiteral("seed %1, %2: %3").arg(seed).arg(traced ? "traced" : "sampled", wrong)));
            }
        }
        for (const Mark mark : {Mark::Awaited, Mark::Yes, Mark::No, Mark::ReadOnly, Mark::Late, Mark::Unknown, Mark::NotNeeded})
            QVERIFY2(seen.contains(mark), qPrintable("the runs never showed: " + console::theme::voteWord(mark)));
    }
};

INDOUBT_TEST(WatchVotesTest);
#include "watch_votes_test.moc"
