// SPDX-License-Identifier: GPL-3.0-or-later
// Old events folded away: the state stays, what follows can be travelled through, and a gap counts what is gone.
#include "view/store/history.h"

#include "support/test_main.h"
#include "view/picture.h"
#include "view/script.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;
using namespace indoubt::tests;
using view::History;
using view::View;

namespace {

// Thirty payments; the tenth stays in doubt, for its coordinator's COMMIT never reaches A.
std::vector<Event> morning(base::Xid& stuck) {
    Script s;
    for (std::uint64_t i = 1; i <= 30; ++i) {
        const auto pay = s.payment("INV-" + std::to_string(i), 1000);
        if (i != 10) {
            s.commit(s.xid(i), pay);
            continue;
        }
        stuck = s.xid(i);
        s.begin(stuck, pay);
        s.prepare_all(stuck, pay);
        for (auto node : {s.A, s.B, s.C}) s.vote_yes(stuck, pay, node);
        s.crash(s.T);
        s.restart(s.T);
    }
    return s.log;
}

std::size_t gaps(const History& history, std::uint64_t* counted = nullptr) {
    std::size_t found = 0;
    history.events().scan(0, history.size(), [&](std::size_t, view::RowId id, const view::EventRow& row) {
        if (row.kind != EventKind::gap) return true;
        ++found;
        if (counted) *counted = history.events().event(id).note()->count;
        return true;
    });
    return found;
}

}  // namespace

class HistoryTest : public QObject {
    Q_OBJECT
  private slots:
    void what_is_folded_away_leaves_the_state_and_every_later_cut_as_it_was() {
        base::Xid stuck;
        History whole(64, 8);
        for (const auto& event : morning(stuck)) QVERIFY(whole.append(event));
        const std::size_t cut = whole.size() * 2 / 3;
        History rest = whole.after(cut);
        QCOMPARE(picture(rest.now()), picture(whole.now()));
        QVERIFY(rest.size() < whole.size());
        for (std::size_t behind = 0; behind <= whole.size() - cut; behind += 7)
            QCOMPARE(picture(rest.at(rest.first_cut() + behind)), picture(whole.at(cut + behind)));
        QCOMPARE(picture(rest.at(0)), picture(whole.at(cut)));  // there is no earlier state
    }

    void a_gap_counts_what_is_gone_and_there_is_one_however_often_it_is_folded() {
        base::Xid stuck;
        History whole(64, 8);
        for (const auto& event : morning(stuck)) whole.append(event);
        History once = whole.after(whole.size() / 2);
        std::uint64_t counted = 0;
        QCOMPARE(gaps(once, &counted), std::size_t{1});
        QCOMPARE(counted, once.folded_away());
        QCOMPARE(once.folded_away() + once.size(), whole.size() + 1);
        QCOMPARE(once.now().gaps(), std::uint64_t{0});  // nothing is missing from the state
        History twice = once.after(once.size() - 20);
        QCOMPARE(gaps(twice, &counted), std::size_t{1});
        QCOMPARE(twice.folded_away() + twice.size(), whole.size() + 1);
        QCOMPARE(picture(twice.now()), picture(whole.now()));
    }

    void an_open_payment_and_the_lives_of_nodes_stay_to_be_looked_at() {
        base::Xid stuck;
        History whole(64, 8);
        for (const auto& event : morning(stuck)) whole.append(event);
        const History rest = whole.after(whole.size() - 10);
        QCOMPARE(rest.events().rows_of(stuck).size(), whole.events().rows_of(stuck).size());
        QCOMPARE(rest.events().node_rows().size(), whole.events().node_rows().size() + 1);  // and the gap
        QVERIFY(rest.events().rows_of({base::NodeId::of("T"), 1, 3}).empty());
    }

    void a_payment_that_stays_open_keeps_a_few_of_its_tries_and_their_number() {
        constexpr int tries = 400;
        Script s;
        const auto pay = s.payment("INV-1", 1000);
        s.all_yes(s.xid(1), pay);
        const std::size_t before = s.log.size();
        for (int i = 0; i < tries; ++i) s.ask(s.xid(1), s.A);
        History whole(64, 8);
        for (const auto& event : s.log) whole.append(event);
        History rest = whole.after(whole.size() - 3);
        QCOMPARE(picture(rest.now()), picture(whole.now()));
        QVERIFY2(rest.size() < before + 40, qPrintable(QString::number(rest.size())));
        QCOMPARE(rest.folded_away(), whole.folded_away() + whole.size() - (rest.size() - gaps(rest)));
        // However often that is done, and whoever draws it counts them all.
        for (int i = 0; i < 3; ++i) rest = rest.after(rest.size() - 1);
        std::vector<Event> retained;
        for (const auto id : rest.events().rows_of(s.xid(1))) retained.push_back(rest.events().event(id));
        const auto model = view::make_timeline(s.xid(1), retained);
        QCOMPARE(model.messages.back().label, "asks T #" + std::to_string(tries));
    }

    void what_is_told_again_is_looked_at_and_not_counted_twice() {
        base::Xid stuck;
        History whole(64, 8);
        const auto log = morning(stuck);
        for (const auto& event : log) whole.append(event);
        History rest = whole.after(whole.size() / 2);
        const auto before = picture(rest.now());
        const std::size_t first = rest.first_cut();
        std::size_t told = 0;
        for (const auto& event : log)
            if (event.xid == base::Xid{base::NodeId::of("T"), 1, 3}) told += rest.append(event, true) ? 1 : 0;
        QVERIFY(told > 10);
        QCOMPARE(picture(rest.now()), before);
        QCOMPARE(rest.first_cut(), first + told);
        QCOMPARE(rest.events().rows_of({base::NodeId::of("T"), 1, 3}).size(), told);
        QCOMPARE(picture(rest.at(rest.first_cut())), picture(whole.at(whole.size() / 2)));
    }

    // As after a restart of the daemon: what is told first are the balances of today.
    void a_payment_from_before_the_state_is_found_and_moves_no_money_again() {
        Script s;
        const auto pay = s.payment("INV-OLD", 1000);
        const auto old = s.xid(1);
        s.commit(old, pay);
        History yesterday;
        for (const auto& event : s.log) yesterday.append(event);
        const auto was = yesterday.now().find(old);
        std::vector<Event> its;
        for (const auto id : yesterday.events().rows_of(old)) its.push_back(yesterday.events().event(id));

        std::vector<Event> state;
        for (const auto& row : yesterday.now().accounts()) {
            auto line = std::make_shared<events::Record>();
            line->kind = RecordKind::account;
            line->accounts = {{row.account, row.holder, row.currency, row.posted_minor, row.limit_minor, "", row.alone}};
            Event balance;
            balance.node = row.node;
            balance.incarnation = 2;
            balance.hlc = s.now;
            balance.kind = EventKind::balance;
            balance.payload = events::RecordPtr(line);
            state.push_back(balance);
        }
        s.log.clear();
        const auto today = s.xid(2);
        s.commit(today, s.payment("INV-NEW", 500));
        History history(state, s.log);
        QVERIFY(!history.now().find(old));
        const auto before = picture(history.now());
        const std::size_t cut = history.size() / 2;
        const auto halfway = picture(history.at(cut));

        history.tell(old, its);
        QCOMPARE(picture(history.now()), before);
        QCOMPARE(picture(history.at(cut + its.size())), halfway);
        QVERIFY(history.at(cut + its.size()).find(old) != nullptr);
        const auto found = history.now().find(old);
        QVERIFY(found && found->payment);
        QVERIFY(found->state == was->state && found->ended == was->ended && found->decision_on_disk == was->decision_on_disk);
        QCOMPARE(found->branches.size(), was->branches.size());
        for (std::size_t i = 0; i < found->branches.size(); ++i) QCOMPARE(found->branches[i].state(), was->branches[i].state());
        QCOMPARE(history.events().rows_of(old).size(), its.size());
        QCOMPARE(history.now().size(), std::size_t{1});  // of lists it is no part

        // Old events are folded away around it, and it stays.
        History rest = history.after(history.size() - 5);
        QVERIFY(rest.now().find(old) != nullptr);
        QCOMPARE(picture(rest.now()), before);
    }

    void what_was_asked_for_first_and_is_delivered_by_the_stream_then_counts() {
        Script s;
        s.commit(s.xid(1), s.payment("INV-1", 1000));
        History wanted, asked;
        for (const auto& event : s.log) wanted.append(event);
        std::vector<Event> its;
        for (const auto& event : s.log)
            if (event.xid == s.xid(1)) its.push_back(event);
        for (const auto& event : s.log)
            if (event.xid.empty() && event.hlc < its.front().hlc) asked.append(event);
        asked.tell(s.xid(1), its);
        QCOMPARE(asked.now().size(), std::size_t{0});
        for (const auto& event : s.log) asked.append(event);
        QCOMPARE(picture(asked.now()), picture(wanted.now()));
        QCOMPARE(asked.size(), wanted.size());
    }

    void a_note_on_a_payment_that_is_gone_makes_no_open_one() {
        Script s;
        View view;
        for (const auto& event : s.log) view.fold(event);
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::order;
        record->xid = s.xid(7);
        Event note;
        note.node = s.T;
        note.incarnation = 1;
        note.seq = 9000;
        note.lsn = 900;
        note.hlc = s.now;
        note.kind = EventKind::append;
        note.xid = record->xid;
        note.payload = events::RecordPtr(record);
        view.fold(note);
        QCOMPARE(view.size(), std::size_t{0});
        QCOMPARE(view.counters(s.now).open, 0u);
    }
};

INDOUBT_TEST(HistoryTest);
#include "history_test.moc"
