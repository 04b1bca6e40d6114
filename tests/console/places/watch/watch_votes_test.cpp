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

    using Glyph = console::theme::Glyph;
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

    enum class Frame : std::uint8_t { noVote, solid, broken, absent };
    static std::pair<Vote, Frame> meaning(Glyph sign) {
        static const std::map<Glyph, std::pair<Vote, Frame>> signs{{Glyph::VoteYes, {Vote::yes, Frame::solid}},
                                                                   {Glyph::VoteNo, {Vote::no, Frame::solid}},
                                                                   {Glyph::VoteReadOnly, {Vote::read_only, Frame::solid}},
                                                                   {Glyph::VoteYesMissing, {Vote::yes, Frame::broken}},
                                                                   {Glyph::VoteNoMissing, {Vote::no, Frame::broken}},
                                                                   {Glyph::VoteReadOnlyMissing, {Vote::read_only, Frame::broken}},
                                                                   {Glyph::VoteYesCast, {Vote::yes, Frame::absent}},
                                                                   {Glyph::VoteNoCast, {Vote::no, Frame::absent}},
                                                                   {Glyph::VoteReadOnlyCast, {Vote::read_only, Frame::absent}}};
        return signs.contains(sign) ? signs.at(sign) : std::pair(Vote::none, Frame::noVote);
    }

    // Empty if the cell claims nothing untrue. With a full trace, it must also leave nothing out.
    static QString difference(const console::widgets::Votes& cell, const BranchTruth& truth, bool traced) {
        const auto [vote, frame] = meaning(cell.votes.front());
        if (vote != Vote::none && !truth.cast.contains(vote)) return "it shows a vote that was not cast";
        if (frame == Frame::solid && !truth.arrived) return "it shows a vote as received that has not arrived";
        if (frame == Frame::broken && truth.arrived) return "it shows a vote as missing that has arrived";
        if (!cell.acknowledged.isEmpty() && !truth.acknowledged) return "it shows an ACK that has not arrived";
        const bool visible = traced || truth.recorded;  // Some refusals leave only their message.
        if (truth.sent && visible && vote == Vote::none && cell.votes.front() != Glyph::VoteUnknown)
            return "it denies a vote that was sent";
        if (!traced) return {};
        if (truth.arrived && frame != Frame::solid) return "it does not show that the vote has arrived";
        if (truth.sent && !truth.arrived && frame != Frame::broken) return "it does not show that the vote is missing";
        return truth.acknowledged && cell.acknowledged.isEmpty() ? "it lacks an ACK" : "";
    }

    static QString compareRun(const std::vector<events::Event>& trace, bool traced, std::set<Glyph>& seen) {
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
                const auto cell = console::watch::voteSigns(view, *payment, {branch.node});
                seen.insert({cell.votes.front(), cell.decision});
                QString wrong = difference(cell, truth.branches[branch.node], traced);
                const bool commits = truth.decided.contains(events::Outcome::commit);
                const bool allRead =
                    std::ranges::all_of(payment->branches, [](const view::Branch& one) { return one.vote == Vote::read_only; });
                if (cell.decision == Glyph::Committed && !commits && !allRead) wrong = "it shows a COMMIT that was not decided";
                if (cell.decision != Glyph::Committed && branch.phase == view::BranchPhase::committed &&
                    branch.heuristic == events::Heuristic::none)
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
        std::set<Glyph> seen;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const auto trace = tests::random_run(protocol.toStdString(), seed);
            for (const bool traced : {true, false}) {
                const QString wrong = compareRun(trace, traced, seen);
                QVERIFY2(wrong.isEmpty(),
                         qPrintable(QStringLiteral("seed %1, %2: %3").arg(seed).arg(traced ? "traced" : "sampled", wrong)));
            }
        }
        for (const Glyph sign : {Glyph::VotePending, Glyph::VoteYes, Glyph::VoteNo, Glyph::VoteReadOnly, Glyph::VoteYesMissing,
                                 Glyph::VoteYesCast, Glyph::VoteUnknown, Glyph::VoteNotCast, Glyph::Committed, Glyph::Aborted})
            QVERIFY2(seen.contains(sign), qPrintable("the runs never showed: " + console::theme::glyphWord(sign)));
    }
};

INDOUBT_TEST(WatchVotesTest);
#include "watch_votes_test.moc"
