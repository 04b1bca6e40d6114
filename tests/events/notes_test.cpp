// SPDX-License-Identifier: GPL-3.0-or-later
// Typed facts, the sentences that are rendered from them, and the reader of notes that have only sentences.
#include "events/notes.h"

#include <algorithm>
#include <iterator>

#include "base/prng.h"
#include "events/legacy_notes.h"
#include "support/test_main.h"

using namespace indoubt::events;

namespace {

OperatorNote written_by_ana(const NoteFacts& facts, const char* action = "force ROLLBACK") {
    return with_facts({"ana", "", "CASE-7", action, "key"}, facts);
}

// Inferred facts compare equal to absent ones, so the mark is removed before they are compared.
NoteFacts read_back(const OperatorNote& note) {
    NoteFacts facts = legacy_facts(note);
    facts.inferred = false;
    return facts;
}

NoteFacts random_facts(NoteKind kind, indoubt::base::Prng& random) {
    const auto words = [&random](std::uint64_t least = 0) {
        constexpr const char* pieces[] = {"a", " ", ": ", "; it counts ", "李雷", "refused: ", " at ", "\n", "7", "(x)"};
        std::string text;
        for (std::uint64_t count = least + random.below(5); count > 0; --count) text += pieces[random.below(std::size(pieces))];
        return text;
    };
    const auto maybe = [&random] { return random.chance(500); };
    const auto time = static_cast<std::int64_t>(random.next());
    NoteFacts facts{.kind = kind};
    if (kind == NoteKind::expiry) {
        facts.expiry = {time, words()};
    } else if (kind == NoteKind::alert) {
        facts.alert = {words(1), time, maybe(), words(), words()};
    } else if (kind == NoteKind::remark && maybe()) {
        for (std::uint64_t count = 1 + random.below(3); count > 0; --count) facts.informed.push_back(words(1));
    } else {
        facts.comment = words();
    }
    if ((kind == NoteKind::action || kind == NoteKind::request) && maybe()) facts.informed = {words(1)};
    if (kind == NoteKind::request || kind == NoteKind::approval || kind == NoteKind::decline || kind == NoteKind::expiry) {
        using Kind = EvidenceFact::Kind;
        const NodeId node = NodeId::of("B12");
        const EvidenceFact all[] = {{"COMMIT decided"},
                                    {"B12 prepared"},
                                    {"B12 forced COMMIT", Kind::forced_commit, node},
                                    {"B12 forced ROLLBACK", Kind::forced_rollback, node},
                                    {"B12 forgotten", Kind::forgotten, node},
                                    {"B12 down after start 13", Kind::down, node, 13},
                                    {"B12 suspended", Kind::suspended, node}};
        std::copy_if(std::begin(all), std::end(all), std::back_inserter(facts.evidence), [&](const EvidenceFact&) { return maybe(); });
    }
    if (kind == NoteKind::action) facts.approved_by = words();
    if (kind == NoteKind::claim || kind == NoteKind::release) facts.previous_owner = words(kind == NoteKind::release ? 1 : 0);
    if (kind == NoteKind::request)
        facts.request = {maybe() ? OrderKind::force_commit : OrderKind::force_rollback, maybe() ? NodeId::of("B12") : NodeId()};
    if (kind == NoteKind::rejection) {
        const std::uint64_t number = maybe() ? 0 : 1 + random.below(9000);
        facts.rejection = {words(1), number, number != 0 && maybe()};
    }
    return facts;
}

}  // namespace

class NotesTest : public QObject {
    Q_OBJECT
  private slots:
    void the_facts_of_every_kind_are_read_back_from_their_sentences() {
        indoubt::base::Prng random(39);
        for (int round = 0; round < 300; ++round)
            for (int kind = 1; kind <= static_cast<int>(NoteKind::alert); ++kind) {
                const NoteFacts facts = random_facts(static_cast<NoteKind>(kind), random);
                const OperatorNote note = written_by_ana(facts);
                const std::string shown = note.action + " by " + note.actor + ": " + note.reason;
                QVERIFY2(read_back(note) == facts, shown.c_str());
                QVERIFY2(read_back(as_given(note)) == facts, shown.c_str());
                QVERIFY2(facts_match_sentences(note), shown.c_str());
            }
    }

    void the_sentences_are_those_that_released_versions_parse() {
        const auto check = [](const NoteFacts& facts, const char* expected) {
            const OperatorNote note = written_by_ana(facts);
            QCOMPARE(note.actor + "|" + note.action + "|" + note.reason + "|" + note.idempotency_key + "|" + note.evidence,
                     std::string(expected));
            QVERIFY2(read_back(note) == facts, expected);
        };
        check({.kind = NoteKind::action, .comment = "it waits"}, "ana|force ROLLBACK|it waits|key|");
        check({.kind = NoteKind::action, .comment = "it waits", .approved_by = "ben", .informed = {"we call back"}},
              "ana|force ROLLBACK|approved by ben:\u00a0it waits / customer was told: we call back|key|");
        check({.kind = NoteKind::remark, .comment = "she called"}, "ana|note|she called|key|");
        check({.kind = NoteKind::remark, .informed = {"It is late.", "Do not pay again."}},
              "ana|note|told the customer:\u00a0It is late.\u00a0Do not pay again.|key|");
        check({.kind = NoteKind::claim}, "ana|claim||key|");
        check({.kind = NoteKind::claim, .previous_owner = "ben"}, "ana|claim|taken over from ben|key|");
        check({.kind = NoteKind::claim, .comment = "lunch", .previous_owner = "ben"}, "ana|claim|taken over from ben:\u00a0lunch|key|");
        check({.kind = NoteKind::release, .comment = "my shift ends", .previous_owner = "ana"},
              "|claim|released by ana:\u00a0my shift ends|key|");
        check({.kind = NoteKind::request, .comment = "it waits", .request = {OrderKind::force_rollback, NodeId::of("A")}},
              "ana|ask to force ROLLBACK at A|it waits|key|");
        check({.kind = NoteKind::request, .request = {OrderKind::force_commit, {}}}, "ana|ask to force COMMIT||key|");
        check({.kind = NoteKind::approval, .evidence = {{"A prepared"}, {"B prepared"}}}, "ana|approve||key|A prepared, B prepared");
        check({.kind = NoteKind::decline, .comment = "T is back"}, "ana|decline|T is back|key|");
        check({.kind = NoteKind::withdrawal}, "ana|decline||key|withdrawn");
        check({.kind = NoteKind::expiry, .expiry = {17, "T came back"}}, "the cluster|request lapsed|T came back|17|");
        check({.kind = NoteKind::rejection, .comment = "no", .rejection = {"approve"}}, "ana|refused: approve|no|key|");
        check({.kind = NoteKind::rejection, .comment = "no", .rejection = {"abort", 128, false}},
              "ana|refused: abort|number 128 within an hour, of which not all are written down: no|key|");
        check({.kind = NoteKind::rejection, .comment = "no", .rejection = {"abort", 300, true}},
              "ana|refused: abort|number 300 of one order for many payments, of which not all are written down: no|key|");
        check({.kind = NoteKind::alert, .alert = {"slow", 17, true, "9 were slow", "bank:A"}},
              "rule slow|alert|9 were slow; it counts\u00a0bank:A|17|");
        check({.kind = NoteKind::alert, .alert = {"slow", 17, false, "none is slow", ""}}, "rule slow|alert is over|none is slow|17|");
    }

    void a_release_and_a_withdrawal_are_shown_as_they_were_given() {
        const OperatorNote release = as_given(written_by_ana({.kind = NoteKind::release, .comment = "lunch", .previous_owner = "ana"}));
        QCOMPARE(release.actor + "|" + release.action + "|" + release.reason, std::string("ana|release claim|lunch"));
        const auto withdrawal = std::make_shared<const OperatorNote>(written_by_ana({.kind = NoteKind::withdrawal}));
        QCOMPARE(as_given(withdrawal)->action, std::string("withdraw request"));
        const auto decline = std::make_shared<const OperatorNote>(written_by_ana({.kind = NoteKind::decline}));
        QCOMPARE(as_given(decline), decline);
        QVERIFY(!as_given(std::shared_ptr<const OperatorNote>()));
    }

    void other_sentences_are_plain_actions() {
        for (const char* action :
             {"force COMMIT", "ask to abort", "ask to force COMMIT at", "ask to force COMMIT at nowhere at all", "alert", ""})
            QVERIFY2(read_back({"ana", "why", "", action, "17"}) == (NoteFacts{.kind = NoteKind::action, .comment = "why"}), action);
    }

    // The decoder limits the length of a name, so a client would reject the whole page of the audit log that contains it.
    void a_long_typed_reason_is_not_read_as_a_name() {
        const std::string words(141, 'x');
        const NoteFacts forced = read_back({"ana", "approved by " + words, "", "force ROLLBACK", ""});
        QCOMPARE(forced.approved_by, std::string());
        QCOMPARE(forced.comment, "approved by " + words);
        QCOMPARE(read_back({"ana", "taken over from " + words, "", "claim", ""}).previous_owner, std::string());
        QVERIFY(legacy_names_user("approved by " + words));  // a new request with it is still marked as typed
    }
    void a_request_cannot_name_an_approver_or_a_previous_owner() {
        for (const auto action : {OrderKind::force_commit, OrderKind::abort, OrderKind::claim, OrderKind::release_claim, OrderKind::note})
            for (const std::string reason : {"approved by ben:\u00a0it waits", "taken over from ben", "released by ben:\u00a0lunch"}) {
                const NoteFacts facts = facts_of_request(action, reason);
                QCOMPARE(facts.comment, reason);
                QCOMPARE(facts.approved_by + facts.previous_owner, std::string());
            }
    }

    void the_reason_of_a_request_is_stored_as_it_was_sent() {
        for (const auto action : {OrderKind::force_commit, OrderKind::note})
            for (const std::string reason :
                 {"told the customer", "told the customer:\u00a0", "told the customer:\u00a0\u00a0a\u00a0", "told the customer: typed",
                  " / customer was told: ", "a / customer was told: b / customer was told: c"})
                QCOMPARE(written_by_ana(facts_of_request(action, reason)).reason, reason);
    }

    void an_unconfirmed_outcome_is_rendered_and_read_back() {
        const NoteFacts facts{.kind = NoteKind::action, .comment = "the shop (ana) says so", .unconfirmed_at = NodeId::of("orders")};
        const OperatorNote note = written_by_ana(facts);
        QCOMPARE(note.reason.english(), std::string("the shop (ana) says so (orders does not remember how it ended)"));
        QVERIFY(read_back(note) == facts);
        for (const char* plain : {"", "paid (cash)", " does not remember how it ended)"})
            QVERIFY(facts_of_request(OrderKind::force_commit, plain).unconfirmed_at.empty());
    }

    void facts_that_contradict_the_sentences_are_detected() {
        OperatorNote note = written_by_ana({.kind = NoteKind::action, .comment = "it waits", .approved_by = "ben"});
        note.facts.approved_by = "cem";
        QVERIFY(!facts_match_sentences(note));
    }

    void the_chain_of_older_orders_keeps_its_hashes() {
        OperatorNote note{"ana", "why", "", "abort", "key", 7};
        const auto hash = [&note] {
            Record record;
            record.order = std::make_shared<const OperatorNote>(note);
            return hash_value(record);
        };
        constexpr std::uint64_t released = 15155525548581370576u;
        QCOMPARE(hash(), released);
        note = with_facts(note, legacy_facts(note));
        QCOMPARE(hash(), released);
        note.evidence = "A prepared";
        QVERIFY(hash() != released);
    }
};

INDOUBT_TEST(NotesTest);
#include "notes_test.moc"
