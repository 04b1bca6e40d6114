// SPDX-License-Identifier: GPL-3.0-or-later
// A cause has a sentence, which the command line also prints (view/fold/causes/cause_text.h), and a short title on the console's card. The
// two must agree.
#include <algorithm>
#include <map>

#include "console/places/timeline/timeline_scenes.h"
#include "feed/text/cause_words.h"
#include "feed/text/wording.h"
#include "service/hub/folded.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/fold/causes/cause_text.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

using view::Cause;

// A phrase of the title, and the phrase that the sentence must then contain.
struct SameThing {
    Cause cause;
    const char *title, *sentence;
};

Cause causeOf(Cause::Kind kind, const char* node = "B") {
    Cause cause;
    cause.kind = kind;
    cause.node = base::NodeId::of(node);
    cause.since_hlc = 1'700'000'000'000'000'000;
    return cause;
}

}  // namespace

class FeedCauseWordsTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t a_second = 1'000'000'000;

    // The card of the only cause.
    static feed::CauseWords cardOf(const std::vector<events::Event>& log, std::int64_t now) {
        tests::Surroundings all;
        const view::View view = tests::fold(log);
        const auto causes = view.causes(now);
        feed::CauseWords none;
        none.title = QStringLiteral("%1 causes").arg(causes.size());
        return causes.size() == 1 ? feed::wordsOf(view, causes.front(), now, *all.session) : none;
    }
    static QString clockAt(std::int64_t hlc) { return feed::timeText(hlc, feed::Zone::Local, feed::Precision::Seconds); }
    // The state that is sent to a console that connects now.
    static std::vector<events::Event> deliveredLate(const std::vector<events::Event>& log) {
        operators::Folded folded;
        for (const auto& event : log) folded.fold(events::Event(event));
        return folded.restate();
    }
    static void didNotStart(tests::Script& s, base::NodeId node) {
        events::Note note;
        note.text = "it did not start: its disk is full";
        note.topic = events::NoteTopic::start_failed;
        s.note(events::EventKind::crash, node, {}, note);
    }
    // The payment is decided, and B has not received the decision for three seconds.
    static void missB(tests::Script& s, std::uint64_t number) {
        const auto payment = s.payment("INV-" + std::to_string(number));
        s.all_yes(s.xid(number), payment);
        s.decide_commit(s.xid(number));
        for (const auto node : {s.A, s.C})
            s.take_commit(s.xid(number), payment, node, s.send_decision(s.xid(number), node, events::MessageKind::commit));
        s.wait_ns(3 * a_second);
    }
    static void reachB(tests::Script& s, std::uint64_t number) {
        s.take_commit(s.xid(number), s.payment("INV-" + std::to_string(number)), s.B,
                      s.send_decision(s.xid(number), s.B, events::MessageKind::commit, true));
        s.end(s.xid(number));
    }
    static void claim(tests::Script& s, std::uint64_t number, const char* actor) {
        auto order = std::make_shared<events::OperatorNote>();
        order->actor = actor;
        order->action = "claim";
        *order = tests::typed(*order);
        events::Record record;
        record.kind = events::RecordKind::order;
        record.xid = s.xid(number);
        record.order = std::move(order);
        s.append(s.A, std::move(record));
        s.sync(s.A);
    }

  private slots:
    // A console that connects late, or shows the distant past, must not date a cause by the first payment that it received.
    void a_late_console_does_not_claim_to_know_when_a_cause_began() {
        tests::Script s;
        const std::int64_t began = s.now;
        for (std::uint64_t number = 1; number <= 5; ++number) {
            missB(s, number);
            reachB(s, number);
        }
        const std::int64_t last = s.now;
        missB(s, 6);
        QCOMPARE(cardOf(s.log, s.now).title, QStringLiteral("B slow since ") + clockAt(began));
        std::vector<events::Event> late = deliveredLate(s.log);
        const auto card = cardOf(late, s.now);
        QCOMPARE(card.title, QStringLiteral("Not delivered to B since %1 or earlier").arg(clockAt(last)));
        QVERIFY2(card.age.endsWith(u'+'), qPrintable(card.age));

        // The next cause begins while the console is connected.
        s.log.clear();
        reachB(s, 6);
        s.wait_ns(60 * a_second);
        const std::int64_t again = s.now;
        missB(s, 7);
        late.insert(late.end(), s.log.begin(), s.log.end());
        QCOMPARE(cardOf(late, s.now).title, QStringLiteral("Not delivered to B since ") + clockAt(again));
    }

    void failed_restarts_do_not_reset_the_start_of_an_outage() {
        tests::Script s;
        const std::int64_t began = s.now;
        s.crash(s.C);
        for (int i = 0; i < 300; ++i) {  // more than the service retains for late subscribers
            s.wait_ns(a_second);
            didNotStart(s, s.C);
        }
        QCOMPARE(cardOf(s.log, s.now).title, QStringLiteral("C down since ") + clockAt(began));
        QCOMPARE(cardOf(deliveredLate(s.log), s.now).title, QStringLiteral("C down since ") + clockAt(began));
    }

    // A restart of the cluster must not give the cause a new start time.
    void an_outage_from_before_the_cluster_started_has_no_known_start() {
        tests::Script s;
        std::erase_if(s.log, [&](const events::Event& event) { return event.node == s.C; });
        didNotStart(s, s.C);
        QCOMPARE(cardOf(s.log, s.now).title, QStringLiteral("C down since %1 or earlier").arg(clockAt(s.now)));
    }

    // The cause is not dated by its oldest payment in doubt, or its age would decrease as payments are resolved.
    void lost_records_are_dated_by_their_detection() {
        tests::Script s;
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.sync(s.T);
        s.crash(s.T);
        s.wait_ns(600 * a_second);
        s.restart(s.T);
        events::Record lost;
        lost.kind = events::RecordKind::lost;
        lost.spans = {{1, 1}};
        s.append(s.T, lost);
        s.sync(s.T);
        s.wait_ns(40 * a_second);
        const auto card = cardOf(s.log, s.now);
        QCOMPARE(card.title, QStringLiteral("Log records lost at T"));
        QCOMPARE(card.age, feed::ageText(40 * a_second));
    }

    // A snapshot has no timestamps. If the log cannot supply them, its records are replayed with only their order.
    void events_without_a_time_are_not_dated_1970() {
        tests::Script s;
        s.all_yes(s.xid(1), s.payment("INV-1"));
        for (const auto node : {s.A, s.B, s.C}) s.force(s.xid(1), s.payment("INV-1"), node, events::Outcome::commit);
        s.decide_commit(s.xid(1));
        std::int64_t place = 0;
        for (auto& event : s.log) event.hlc = event.at_ns = ++place;
        const auto card = cardOf(s.log, s.now);
        QCOMPARE(card.title, QStringLiteral("Forced outcomes since an unknown time"));
        QCOMPARE(card.age, QStringLiteral("?"));
    }

    // Claims by other users must not reduce the number of undetermined payments.
    void payments_claimed_by_others_count_as_undetermined() {
        tests::Script s;
        for (const std::uint64_t number : {1, 2, 3}) s.all_yes(s.xid(number), s.payment("INV-" + std::to_string(number)));
        s.crash(s.T);
        s.wait_ns(3 * a_second);
        QCOMPARE(cardOf(s.log, s.now).remark, QStringLiteral("Until then, 3 payments stay stuck."));
        for (const std::uint64_t number : {1, 2}) claim(s, number, "Ben Roth");
        QCOMPARE(cardOf(s.log, s.now).remark, QStringLiteral("Until then, 3 payments stay stuck. Other users have claimed 2 of them."));
        QCOMPARE(cardOf(s.log, s.now).detail, QStringLiteral("1 with an unknown outcome, 2 claimed"));
        claim(s, 3, "Cara Lind");
        QCOMPARE(cardOf(s.log, s.now).remark, QStringLiteral("Until then, 3 payments stay stuck. Other users have claimed 3 of them."));
    }

    // The counter "in doubt > 2 s" can exceed the total of the causes, because it includes payments that were just decided.
    void a_number_that_counts_more_than_the_causes_says_so() {
        tests::Script s;
        const std::int64_t second = 1'000'000'000;
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.wait_ns(3 * second);
        const view::View view = tests::fold(s.log);
        QCOMPARE(view.counters(s.now).stuck, 1U);
        s.decide_commit(s.xid(1));
        const view::View later = tests::fold(s.log);
        QCOMPARE(console::feed::heldUp(later.causes(s.now)), std::size_t(0));
        QCOMPARE(later.counters(s.now).stuck, 1U);
    }

    void title_and_sentence_of_each_kind_agree() {
        using Kind = Cause::Kind;
        tests::Script s;
        s.begin(s.xid(1), s.payment("INV-1"));  // not decided
        const view::View view = tests::fold(s.log);
        tests::Surroundings all;

        Cause late = causeOf(Kind::no_answer), delivered_late = causeOf(Kind::not_delivered), cut = causeOf(Kind::cut_link),
              rule = causeOf(Kind::rule);
        late.late = delivered_late.late = true;
        cut.peer = base::NodeId::of("C");
        Cause bidirectional = cut;
        bidirectional.bidirectional = true;
        Cause slow = causeOf(Kind::not_known, "T");
        slow.said = "payments take 912 ms, usually 11 ms";
        rule.rule = "Slow banks";
        rule.said = "7 payments took longer than 10 s";
        Cause lost_vote = causeOf(Kind::not_delivered), missed_vote = causeOf(Kind::not_delivered, "T");
        lost_vote.payments = missed_vote.payments = {s.xid(1)};
        std::vector<SameThing> list{
            {causeOf(Kind::node_down), "B down", "is down"},
            {causeOf(Kind::node_suspended), "B suspended", "is suspended"},
            {causeOf(Kind::node_unreachable), "B unreachable", "is unreachable"},
            {causeOf(Kind::no_answer), "B not responding", "is up but not responding"},
            {causeOf(Kind::external_accounts), "B accounts failing", "the external accounts of %1 do not confirm outcomes"},
            {late, "B slow", "is responding slowly"},
            {causeOf(Kind::held_message), "Message held", "a message to %1 is held back"},
            {cut, "Link B → C cut", "the link from B to C is cut"},
            {bidirectional, "Link B - C cut", "the link between B and C is cut"},
            {causeOf(Kind::lock_wait), "for a lock", "waiting for locks"},
            {causeOf(Kind::not_delivered), "Not delivered to B", "a decision has not reached %1"},
            {delivered_late, "B slow", "is responding slowly"},
            {lost_vote, "Votes from B lost", "a vote from %1 was lost"},
            {missed_vote, "Votes not received by T", "a vote has not reached %1"},
            {causeOf(Kind::heuristic), "Forced outcomes", "outcomes were forced"},
            {causeOf(Kind::damage), "Heuristic damage", "contradicts the decision"},
            {causeOf(Kind::lost_records), "Log records lost at B", "%1 has lost its records"},
            {causeOf(Kind::not_known), "Unknown cause", "unknown cause"},
            {slow, "Payments slow", "slow node not identified: payments take 912 ms"},
            {rule, "Slow banks", "Slow banks: 7 payments"}};
        // Causes that are repaired but still have waiting payments, and causes that have ended.
        for (auto [kind, title, sentence] : {std::tuple{Kind::node_down, "B up again", "%1 is up again"},
                                             {Kind::node_suspended, "B up again", "%1 has resumed"},
                                             {Kind::node_unreachable, "B reachable again", "%1 is reachable again"},
                                             {Kind::cut_link, "Link B - C restored", "the link between B and C is restored"}}) {
            Cause repaired = kind == Kind::cut_link ? cut : causeOf(kind);
            repaired.repaired_hlc = repaired.since_hlc + 1;
            Cause over = repaired;
            repaired.payments = {s.xid(1)};
            list.push_back({repaired, title, sentence});
            list.push_back({over, "No payments waiting for B", "no more payments are waiting for %1"});
            over.in_time = true;
            list.push_back({over, "B responsive again", "%1 is responding normally again"});
        }
        std::map<Kind, int> seen;
        for (const auto& [cause, title, sentence] : list) {
            ++seen[cause.kind];
            const auto words = feed::headOf(view, cause, cause.since_hlc + 5'000'000'000, *all.session);
            const QString whole = QString::fromStdString(view::text(view, cause));
            const QString name = cause.node == s.T ? QStringLiteral("Coordinator T") : QString::fromStdString(view.node(cause.node)->title);
            QVERIFY2(words.title.contains(QString::fromUtf8(title)), qPrintable(words.title));
            QVERIFY2(whole.contains(QString::fromUtf8(sentence).replace(QStringLiteral("%1"), name)), qPrintable(whole));
            // The card uses the same sentence as the command line.
            QVERIFY2(words.sentence.startsWith(whole, Qt::CaseInsensitive), qPrintable(words.sentence + u'\n' + whole));
        }
        for (int kind = 0; kind <= static_cast<int>(Kind::rule); ++kind)
            QVERIFY2(seen.contains(static_cast<Kind>(kind)), view::word(static_cast<Kind>(kind)).data());
    }

    // T is down, and COMMIT was forced at A. T may deliver ABORT, which would be heuristic damage, so the card must warn.
    void the_card_of_a_down_coordinator_warns_about_forced_outcomes() {
        const auto remark = [](bool forced) {
            tests::Script s;
            const auto pay = s.payment("INV-1");
            s.all_yes(s.xid(1), pay);
            s.crash(s.T);
            if (forced) s.force(s.xid(1), pay, s.A, events::Outcome::commit);
            s.wait_ns(10'000'000'000);
            const view::View view = tests::fold(s.log);
            for (const Cause& cause : view.causes(s.now))
                if (cause.kind == Cause::Kind::node_down) return feed::wordsOf(view, cause, s.now, *tests::Surroundings().session).remark;
            return QString();
        };
        QVERIFY2(!remark(false).contains(QStringLiteral("heuristic damage")), qPrintable(remark(false)));
        QCOMPARE(remark(true), QStringLiteral("1 payment has a forced outcome and risks heuristic damage."));
    }

    // The link's card must not say "nothing waits" while another card says that payments also wait for that link.
    void a_link_that_is_a_secondary_cause_shows_its_waiting_payments() {
        tests::Script s;
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        s.note(events::EventKind::fault_on, s.T, {}, rule);
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.decide_commit(s.xid(1));
        s.wait_ns(3'000'000'000);
        s.ask(s.xid(1), s.A);
        const auto size = [&s] {
            const view::View view = tests::fold(s.log);
            for (const Cause& cause : view.causes(s.now))
                if (cause.kind == Cause::Kind::cut_link) return feed::headOf(view, cause, s.now, *tests::Surroundings().session).size;
            return QString();
        };
        QVERIFY2(size().startsWith(QStringLiteral("1 payment")), qPrintable(size()));
        s.crash(s.T);
        s.wait_ns(3'000'000'000);
        QCOMPARE(size(), QStringLiteral("affected payments are listed under other causes"));
    }

    // Every COMMIT to A is dropped, and A was down. "Try again now" cannot succeed while the fault is active.
    void a_delay_is_resolved_only_when_a_later_payment_is_in_time() {
        tests::Script s;
        Cause over = causeOf(Cause::Kind::no_answer);
        over.repaired_hlc = over.since_hlc + 1;
        const auto words = [&] { return feed::wordsOf(tests::fold(s.log), over, s.now, *tests::Surroundings().session); };
        QVERIFY2(words().best.contains(QStringLiteral("may persist")) && words().glyph != theme::Glyph::Check, qPrintable(words().best));
        events::Note rule;
        rule.text = "delay 12s YES from B to T always";
        rule.count = 7;
        s.note(events::EventKind::fault_on, s.T, {}, rule);
        QCOMPARE(words().best, QStringLiteral("Next step: remove the fault."));
        QCOMPARE(words().steps.value(0).command, QStringLiteral("fault.clear"));
        over.in_time = true;
        QCOMPARE(words().best, QStringLiteral("No action needed."));
    }

    void a_cause_with_a_fault_behind_it_is_not_called_unknown() {
        tests::Script s;
        events::Note rule;
        rule.text = "drop PREPARE always";
        rule.count = 7;
        s.note(events::EventKind::fault_on, s.T, {}, rule);
        s.begin(s.xid(1), s.payment("INV-1"));
        s.wait_ns(3 * a_second);
        const QString title = cardOf(s.log, s.now).title;
        QVERIFY2(title.startsWith(QStringLiteral("Injected fault since")), qPrintable(title));
    }

    void retrying_a_restarted_node_does_not_help_while_a_fault_is_active() {
        tests::Script s;
        const auto pay = s.payment("INV-1");
        events::Note rule;
        rule.text = "drop COMMIT to A always";
        rule.count = 7;
        s.note(events::EventKind::fault_on, s.T, {}, rule);
        s.all_yes(s.xid(1), pay);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.B, s.C}) s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.wait_ns(3'000'000'000);
        const auto words = [&s] {
            const view::View view = tests::fold(s.log);
            for (const Cause& cause : view.causes(s.now))
                if (cause.kind == Cause::Kind::node_down) return feed::wordsOf(view, cause, s.now, *tests::Surroundings().session);
            return feed::CauseWords();
        };
        const auto offers = [](const feed::CauseWords& said, const char* command) {
            return std::any_of(said.steps.begin(), said.steps.end(),
                               [&](const auto& step) { return step.command == QLatin1String(command); });
        };
        s.crash(s.A);
        s.wait_ns(1'000'000'000);
        const auto down = words();
        QCOMPARE(down.best, QStringLiteral("Next step: remove the fault, then restart A."));
        QVERIFY2(down.remark.contains(QStringLiteral("Active fault")), qPrintable(down.remark));
        QVERIFY(offers(down, "node.restart.A") && offers(down, "fault.clear"));
        s.restart(s.A);
        s.wait_ns(1'000'000'000);
        const auto back = words();
        QVERIFY2(back.title.startsWith(QStringLiteral("A up again")), qPrintable(back.title));
        QCOMPARE(back.best, QStringLiteral("Next step: remove the fault."));
        QVERIFY2(back.remark.startsWith(QStringLiteral("Active fault")), qPrintable(back.remark));
        QVERIFY(offers(back, "fault.clear") && !offers(back, "cause.retry"));
        s.note(events::EventKind::fault_off, s.T, {}, rule);
        s.wait_ns(100'000'000);
        QVERIFY(offers(words(), "cause.retry"));
    }
};

INDOUBT_TEST(FeedCauseWordsTest);
#include "feed_cause_words_test.moc"
