// SPDX-License-Identifier: GPL-3.0-or-later
// Filtering payments by what they wait for: cause:ID, or a prefix of the id.
#include "events/notes.h"
#include "support/test_main.h"
#include "view/filter/filter.h"
#include "view/queries/waited.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::int64_t second = 1'000'000'000;

events::Note cut(const std::string& text) {
    events::Note note;
    note.text = text;
    note.count = 7;
    return note;
}

// Two payments wait for B, whose messages do not arrive. The third is unrelated: it waits for the vote of C, which is silent.
struct Waiting : Script {
    Waiting() {
        note(EventKind::fault_on, T, {}, cut("cut B to T"));
        for (std::uint64_t i = 1; i <= 3; ++i) {
            const auto pay = payment("INV-" + std::to_string(i));
            begin(xid(i), pay);
            prepare_all(xid(i), pay);
            vote_yes(xid(i), pay, A);
            if (i == 3) vote_yes(xid(i), pay, B);
            if (i < 3) vote_yes(xid(i), pay, C);
        }
        wait_ns(5 * second);
    }
    QString found(const std::string& filter) const { return found(filter, fold(log)); }
    QString found(const std::string& text, const view::View& view) const {
        const auto filter = view::Filter::parse(text);
        if (!filter) return QString::fromStdString(filter.error().message);
        view::FilterContext context;
        context.view = &view;
        context.now_hlc = now;
        QString numbers;
        for (std::uint64_t i = 1; i <= 3; ++i)
            if (filter->matches(*view.find(xid(i)), context)) numbers += QString::number(i);
        return numbers;
    }
};

}  // namespace

class CauseFilterTest : public QObject {
    Q_OBJECT
  private slots:
    void it_finds_what_the_cause_counts() {
        const Waiting s;
        const view::View view = fold(s.log);
        const auto causes = view.causes(s.now);
        QVERIFY(!causes.empty());
        for (const auto& cause : causes) {
            QString counted;
            for (std::uint64_t i = 1; i <= 3; ++i)
                if (std::find(cause.payments.begin(), cause.payments.end(), s.xid(i)) != cause.payments.end())
                    counted += QString::number(i);
            QCOMPARE(s.found("cause:" + cause.id(), view), counted);
            QCOMPARE(s.found("cause:" + cause.place(), view), counted);
            QCOMPARE(s.found("cause:" + cause.place() + ".1700000000000000001", view), QString());  // an earlier cause at the same place
        }
        QCOMPARE(s.found("cause:cut-link.B.T"), QStringLiteral("12"));
        QCOMPARE(s.found("cause:CUT-LINK"), QStringLiteral("12"));
        QCOMPARE(s.found("cause:cut-link.B.T,no-answer"), QStringLiteral("123"));
        QCOMPARE(s.found("cause:node-down"), QString());
    }

    void an_unknown_cause_is_an_error() {
        const Waiting s;
        for (const char* wrong : {"cut", "no-answer.Aamount>5", "cut-link.B.T.1700000000000000001.amount>5"})
            QVERIFY2(s.found(std::string("cause:") + wrong).contains(QStringLiteral("unknown cause \"%1\"").arg(QLatin1String(wrong))),
                     wrong);
    }

    // `alerts --json` shows the kind beside the id, whose prefix is different.
    void a_cause_is_found_by_its_kind_too() {
        for (const bool commits : {true, false}) {
            Script s;
            const auto pay = s.payment("INV-1");
            s.all_yes(s.xid(1), pay);
            if (commits)
                s.decide_commit(s.xid(1));
            else
                s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "no vote from B within 10000 ms");
            for (const auto node : {s.A, s.C}) {
                const auto sent = s.send_decision(s.xid(1), node, commits ? MessageKind::commit : MessageKind::abort);
                if (commits)
                    s.take_commit(s.xid(1), pay, node, sent);
                else
                    s.take_abort(s.xid(1), pay, node, sent);
            }
            s.wait_ns(5 * second);
            const view::View view = fold(s.log);
            const auto causes = view.causes(s.now);
            QCOMPARE(causes.size(), std::size_t{1});
            QCOMPARE(causes[0].kind, view::Cause::Kind::not_delivered);
            const auto& tx = *view.find(s.xid(1));
            const std::string since = std::to_string(causes[0].since_hlc);
            for (const std::string& named : {std::string("not-delivered"), std::string("not-delivered.B"), "Not-Delivered.B." + since})
                QVERIFY2(view.waits_for(tx, named, s.now), named.c_str());
            QVERIFY(!view.waits_for(tx, "not-delivered.T", s.now));
        }
    }

    void a_rule_is_found_by_its_own_filter() {
        Waiting s;
        events::Record record;
        record.kind = RecordKind::order;
        record.order = std::make_shared<const events::OperatorNote>(
            events::note_of(events::Alert{"many refusals", s.now, true, "it rings", "ref:INV-1 or ref:INV-2"}));
        s.append(s.T, std::move(record));
        s.sync(s.T);
        const view::View view = fold(s.log);
        for (const char* written : {"cause:rule", "cause:\"rule.many refusals\""}) {
            const QString said = s.found(written, view);
            QVERIFY2(said.contains(QStringLiteral("the rule's own filter")), qPrintable(said));
        }
        const std::string typed = "is:open cause:rule.ma";
        const auto completion = view::complete_filter(typed, typed.size(), &view);
        QCOMPARE(completion.candidates.size(), std::size_t{1});
        QCOMPARE(completion.candidates[0].description, std::string("many refusals: it rings"));
        QCOMPARE(s.found(typed.substr(0, completion.from) + completion.candidates[0].text, view), QStringLiteral("12"));
    }

    void it_finds_nothing_once_the_cause_has_ended() {
        Waiting s;
        for (std::uint64_t i = 1; i <= 2; ++i) {
            const auto pay = s.payment("INV-" + std::to_string(i));
            s.decide_abort(s.xid(i), pay, events::Refusal::timeout, "no vote from B within 10000 ms");
            for (const auto node : {s.A, s.C}) s.take_abort(s.xid(i), pay, node, s.send_decision(s.xid(i), node, MessageKind::abort));
        }
        QCOMPARE(s.found("cause:cut-link.B.T"), QString());
    }

    // It is found by its id and its end time, even long afterwards and if the payments are only in the logs.
    void an_ended_cause_finds_the_payments_that_waited_for_it() {
        Script s;
        const auto pay = [&](std::uint64_t number, std::int64_t wait_ns) {
            const auto payment = s.payment("INV-" + std::to_string(number));
            s.begin(s.xid(number), payment);
            s.prepare_all(s.xid(number), payment);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(number), payment, node);
            s.wait_ns(wait_ns);
            s.vote_yes(s.xid(number), payment, s.B);
            s.decide_commit(s.xid(number));
            s.all_committed(s.xid(number), payment, false);
        };
        pay(1, 3 * second);  // slow, but finished by the time B stalls
        s.suspend(s.B);
        const std::int64_t since = s.now;
        pay(2, 3 * second);
        s.resume(s.B);
        const std::int64_t until = s.now;
        pay(3, 3 * second);
        pay(4, 0);
        view::Cause cause;
        cause.kind = view::Cause::Kind::node_suspended;
        cause.node = s.B;
        cause.since_hlc = since;
        const view::View view = fold(s.log);
        const auto found = [&](const std::string& text) {
            const auto filter = view::Filter::parse(text);
            if (!filter) return QString::fromStdString(filter.error().message);
            view::FilterContext context;
            context.now_hlc = s.now + 3600 * second;
            QString numbers;
            for (std::uint64_t i = 1; i <= 4; ++i)
                if (filter->matches(*view.find(s.xid(i)), context)) numbers += QString::number(i);
            return numbers;
        };
        const auto ended = [&](std::int64_t until_hlc) { return "cause:" + cause.id() + "." + std::to_string(until_hlc); };
        QCOMPARE(found(ended(until)), QStringLiteral("2"));
        QCOMPARE(found(ended(s.now)), QStringLiteral("23"));
        cause.node = base::NodeId::of("D");
        QCOMPARE(found(ended(s.now)), QString());
        cause.kind = view::Cause::Kind::lock_wait;  // a lock wait leaves no trace in a finished payment
        QVERIFY(found(ended(s.now)).contains(QStringLiteral("unknown cause")));
    }

    void completion_offers_the_current_causes() {
        const Waiting s;
        Script later = s;
        later.sync(later.A);  // a view takes the time from its newest event
        const view::View view = fold(later.log);
        const auto completion = view::complete_filter("cause:", 6, &view);
        const auto link = std::find_if(completion.candidates.begin(), completion.candidates.end(),
                                       [](const auto& one) { return one.text == "cut-link.B.T"; });
        QVERIFY(link != completion.candidates.end());
        QCOMPARE(link->description, std::string("the link from B to T is cut: T receives no messages from B"));
    }

    // Under presumed abort an ABORT is not acknowledged, and a branch that missed it holds the funds until it inquires.
    void an_undelivered_decision_is_counted_for_either_outcome() {
        for (const bool commits : {true, false}) {
            Script s;
            const auto pay = s.payment("INV-1");
            s.all_yes(s.xid(1), pay);
            if (commits)
                s.decide_commit(s.xid(1));
            else
                s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "no vote from B within 10000 ms");
            QCOMPARE(fold(s.log).counters(s.now).not_delivered, 0u);
            s.wait_ns(3 * second);
            QCOMPARE(fold(s.log).counters(s.now).not_delivered, 1u);
            for (const auto node : {s.A, s.B, s.C}) {
                const auto sent = s.send_decision(s.xid(1), node, commits ? MessageKind::commit : MessageKind::abort);
                if (commits)
                    s.take_commit(s.xid(1), pay, node, sent);
                else
                    s.take_abort(s.xid(1), pay, node, sent);
            }
            QCOMPARE(fold(s.log).counters(s.now).not_delivered, 0u);
        }
    }

    // B never voted and T has timed out, so the broken link from T to B delays nothing. A has not received the ABORT.
    void a_link_to_a_branch_that_needs_no_message_is_not_blamed() {
        Script s;
        s.note(EventKind::fault_on, s.T, {}, cut("cut T to B"));
        const auto pay = s.payment("INV-1");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        s.vote_yes(s.xid(1), pay, s.A);
        s.wait_ns(10 * second);
        s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "no vote from B, C within 10000 ms");
        s.wait_ns(5 * second);
        const view::View view = fold(s.log);
        for (const auto& cause : view.causes(s.now))
            QCOMPARE(cause.payments.size(), std::size_t{cause.kind == view::Cause::Kind::cut_link ? 0u : 1u});
        QVERIFY(view.waits_for(*view.find(s.xid(1)), "no-answer.A", s.now));
    }
};

INDOUBT_TEST(CauseFilterTest);
#include "cause_filter_test.moc"
