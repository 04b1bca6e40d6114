// SPDX-License-Identifier: GPL-3.0-or-later
// Banks change their accounts during faults, and no vote violates the limits that applied at that time. The same runs are then checked with
// one falsified record each, as a ledger that ignores the rule would leave them.
#include <functional>

#include "support/test_main.h"
#include "verify/simulation/seed.h"

using namespace indoubt;
using events::AccountLine;
using events::AccountState;
using events::Event;
using events::EventKind;
using events::RecordKind;

namespace {

using Trace = std::vector<Event>;
const std::string bounds = "Account bounds";

const checks::CheckResult& result_of(const std::vector<checks::CheckResult>& results) {
    return *std::find_if(results.begin(), results.end(), [](const auto& one) { return one.name == bounds; });
}

bool sets_account(const Event& event) {
    return event.kind == EventKind::append && event.record() && event.record()->kind == RecordKind::account_set &&
           !event.record()->accounts.empty();
}

// Alters a record that sets an account, if an event that matches `then` follows before the account is set again.
bool set_otherwise(Trace& trace, const std::function<void(AccountLine&)>& otherwise,
                   const std::function<bool(const Event&, const std::string&)>& then) {
    for (auto set = trace.begin(); set != trace.end(); ++set) {
        if (!sets_account(*set)) continue;
        const std::string account = set->record()->text;
        for (auto later = set + 1; later != trace.end(); ++later) {
            if (later->node != set->node) continue;
            if (later->kind == EventKind::crash || (sets_account(*later) && later->record()->text == account)) break;
            if (!then(*later, account)) continue;
            auto record = std::make_shared<events::Record>(*set->record());
            otherwise(record->accounts.front());
            set->payload = events::RecordPtr(std::move(record));
            return true;
        }
    }
    return false;
}

bool locks(const Event& event, const std::string& account, bool takes) {
    return event.kind == EventKind::lock && event.note()->account == account &&
           (takes ? events::takes(event.note()->leg) : events::gives(event.note()->leg));
}

}  // namespace

class AccountBoundsTest : public QObject {
    Q_OBJECT
  private slots:
    void accounts_keep_their_limits_through_crashes() {
        std::uint64_t exercised = 0;
        simulation::Coverage coverage;
        for (const char* protocol : {"2pc-pa", "paxos-commit", "3pc-e3pc"})
            for (std::uint64_t seed = 1; seed <= 120; ++seed) {
                simulation::SeedOptions options;
                options.protocol = protocol;
                const auto report = simulation::run_seed(seed, options);
                QVERIFY2(report.good(), report.failure().c_str());
                exercised += result_of(report.checks).checked;
                coverage.merge(report.coverage);
            }
        QVERIFY2(exercised > 500, std::to_string(exercised).c_str());
        for (const char* change : {"account bounded", "account frozen", "account reopened", "account closing", "account closed"})
            QVERIFY2(coverage.faults[change] > 0, change);
    }

    void a_ledger_that_ignores_a_limit_is_detected_data() {
        QTest::addColumn<QString>("words");
        for (const char* words :
             {"is frozen", "below its minimum balance", "exceed its maximum balance", "exceeds its daily limit", "not empty", "is closing"})
            QTest::newRow(words) << QString(words);
    }
    void a_ledger_that_ignores_a_limit_is_detected() {
        QFETCH(QString, words);
        const auto debited = [](const Event& event, const std::string& account) { return locks(event, account, true); };
        const auto lie = [&](Trace& trace) {
            if (words == "is frozen")
                return set_otherwise(
                    trace, [](AccountLine& line) { line.state = AccountState::frozen; }, debited);
            if (words == "below its minimum balance")
                return set_otherwise(
                    trace, [](AccountLine& line) { line.floor_minor = 1'000'000'000; }, debited);
            if (words == "exceed its maximum balance")
                return set_otherwise(
                    trace, [](AccountLine& line) { line.ceiling_minor = 1; },
                    [](const Event& event, const std::string& account) { return locks(event, account, false); });
            if (words == "is closing")
                return set_otherwise(
                    trace, [](AccountLine& line) { line.state = AccountState::closing; },
                    [](const Event& event, const std::string& account) { return locks(event, account, false); });
            if (words == "not empty")
                return set_otherwise(
                    trace, [](AccountLine& line) { line.state = AccountState::closed; }, debited);
            return set_otherwise(
                trace, [](AccountLine& line) { line.day_limit_minor = 1; },
                [](const Event& event, const std::string& account) {
                    if (event.kind != EventKind::append || event.record()->kind != RecordKind::prepared || event.record()->text.empty())
                        return false;
                    const auto& legs = event.record()->payment->legs;
                    return std::any_of(legs.begin(), legs.end(),
                                       [&](const events::Leg& leg) { return events::takes(leg.kind) && leg.name() == account; });
                });
        };
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            simulation::SeedOptions options;
            options.keep_trace = true;
            Trace trace = simulation::run_seed(seed, options).trace;
            if (!lie(trace)) continue;
            const auto results = checks::check_all(trace, {});
            const auto& found = result_of(results);
            QVERIFY2(!found.holds && found.why.find(words.toStdString()) != std::string::npos, found.why.c_str());
            return;
        }
        QFAIL("no life has an occasion for it");
    }
};

INDOUBT_TEST(AccountBoundsTest);
#include "account_bounds_test.moc"
