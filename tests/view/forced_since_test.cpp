// SPDX-License-Identifier: GPL-3.0-or-later
// The start time of the cause for forced outcomes comes from the records of the listed payments, in any fold and regardless of earlier
// events.
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"
#include "view/script.h"

using namespace indoubt;
using tests::Script;
using view::Cause;

class ForcedSinceTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    static std::vector<Cause> forcedIn(const std::vector<events::Event>& log) {
        const view::View view = tests::fold(log);
        std::vector<Cause> forced = view.causes(view.last_hlc());
        std::erase_if(forced, [](const Cause& cause) { return cause.kind != Cause::Kind::heuristic; });
        return forced;
    }

  private slots:
    // The start time must not change with a restart.
    void it_does_not_begin_with_a_payment_that_is_forgotten() {
        Script s;
        for (const std::uint64_t number : {1, 2}) s.all_yes(s.xid(number), s.payment("INV-" + std::to_string(number)));
        s.crash(s.T);
        s.wait_ns(3 * second);
        s.force(s.xid(1), s.payment("INV-1"), s.A, events::Outcome::commit);
        s.wait_ns(10 * second);
        const std::int64_t before = s.now;
        s.force(s.xid(2), s.payment("INV-2"), s.A, events::Outcome::commit);
        QCOMPARE(forcedIn(s.log).size(), std::size_t{1});
        QVERIFY(forcedIn(s.log).front().since_hlc < before);
        s.forget(s.xid(1), s.A);
        const auto forced = forcedIn(s.log);
        QCOMPARE(forced.size(), std::size_t{1});
        QVERIFY(forced.front().since_hlc >= before);
        // A fold of only the remaining events gives the same time and the same cause id.
        std::vector<events::Event> left = s.log;
        std::erase_if(left, [&](const events::Event& event) { return event.xid == s.xid(1); });
        QCOMPARE(forcedIn(left).front().id(), forced.front().id());
        const view::View view = tests::fold(s.log);
        QVERIFY(view.waits_for(*view.find(s.xid(2)), forced.front().id(), view.last_hlc()));
        QCOMPARE(view.standing(forced.front().id(), view.last_hlc()), view::Standing::lasts);
    }

    // A much later event of the second payment must not move the start time.
    void it_begins_with_the_first_that_is_listed() {
        Script s;
        for (const std::uint64_t number : {1, 2}) s.all_yes(s.xid(number), s.payment("INV-" + std::to_string(number)));
        s.crash(s.T);
        s.wait_ns(3 * second);
        s.force(s.xid(1), s.payment("INV-1"), s.A, events::Outcome::commit);
        const std::int64_t after = s.now;
        s.wait_ns(60 * second);
        s.force(s.xid(2), s.payment("INV-2"), s.A, events::Outcome::commit);
        s.wait_ns(60 * second);
        s.ask(s.xid(2), s.B);
        const auto forced = forcedIn(s.log);
        QCOMPARE(forced.size(), std::size_t{1});
        QCOMPARE(forced.front().payments.size(), std::size_t{2});
        QVERIFY(forced.front().since_hlc <= after);
    }
};

INDOUBT_TEST(ForcedSinceTest);
#include "forced_since_test.moc"
