// SPDX-License-Identifier: GPL-3.0-or-later
// A rule on a long past: every record is read once, and no more of them once nobody waits.
#include "service/alerts/rule_trial.h"

#include <algorithm>
#include <thread>

#include "base/process_memory.h"
#include "service/endless_logs.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

struct Tried {
    base::Result<operators::RuleTrial> trial;
    std::uint64_t records = 0;  // read for it; the keyframes read them, too, on a thread of their own
    std::size_t memory = 0;     // the most that the process used meanwhile, in bytes
};

Tried try_on(std::uint64_t payments, std::uint64_t give_up_after = 0) {
    tests::EndlessLogs host(payments);
    std::atomic<bool> gone = false;
    std::uint64_t records = 0;
    std::size_t memory = 0;
    const auto here = std::this_thread::get_id();
    host.was_read = [&](std::size_t count) {
        if (std::this_thread::get_id() != here) return;
        records += count;
        if (count > 1) memory = std::max(memory, base::memory_use().used());
        if (give_up_after != 0 && records >= give_up_after) gone = true;
    };
    rules::Rule rule;
    rule.name = "many";
    rule.when = "count>1000";
    rule.within_s = 30;
    const operators::Keyframes keyframes(host, {});
    auto trial = operators::try_rule(
        host, keyframes, rules::valid(rule).value(), {}, [](double) {}, gone);
    return {std::move(trial), records, memory};
}

}  // namespace

class RuleTrialTest : public QObject {
    Q_OBJECT
  private slots:
    void twice_as_many_payments_are_twice_as_many_records() {
        constexpr std::uint64_t payments = 5'000;
        const Tried one = try_on(payments), two = try_on(2 * payments);
        QVERIFY2(one.trial.ok() && two.trial.ok(), one.trial ? "" : one.trial.error().message.c_str());
        QCOMPARE(one.trial->payments, payments);
        QCOMPARE(two.trial->payments, 2 * payments);
        QCOMPARE(two.trial->count, std::uint64_t{1});
        QVERIFY2(two.records < 2 * one.records + one.records / 10, qPrintable(QString("%1 and %2").arg(one.records).arg(two.records)));
    }
    void memory_does_not_grow_with_the_number_of_payments() {
        const Tried few = try_on(8'000), many = try_on(24'000);
        QVERIFY(few.trial.ok() && many.trial.ok());
        QCOMPARE(many.trial->payments, std::uint64_t{24'000});
        qInfo("%zu MB with 8,000 payments, %zu MB with 24,000", few.memory / 1'000'000, many.memory / 1'000'000);
        QVERIFY(many.memory < few.memory + 30'000'000);
    }
    void it_ends_soon_when_nobody_waits() {
        constexpr std::uint64_t read_by_then = 50'000;
        const Tried tried = try_on(20'000, read_by_then);
        QVERIFY(!tried.trial && tried.trial.error().code == base::ErrorCode::aborted);
        QVERIFY2(tried.records < read_by_then + 20'000, qPrintable(QString::number(tried.records)));
    }
};

INDOUBT_TEST(RuleTrialTest);
#include "rule_trial_test.moc"
