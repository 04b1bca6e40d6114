// SPDX-License-Identifier: GPL-3.0-or-later
// The table of admission: every origin meets every stage, and every wait meets every change. The cases are generated from the table and
// from the enumerations, so a new stage or wait fails here until it has its case.
#include <algorithm>
#include <future>
#include <ranges>

#include "base/reason_code.h"
#include "service/admission_world.h"
#include "service/payments/stages.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

using base::NodeId;
using operators::Awaited;
using operators::Origin;
using tests::AdmissionWorld;
using enum operators::Origin;

const NodeId bank_a = NodeId::of("A"), bank_b = NodeId::of("B");
const std::string future_day = "2023-11-20";

template <class Enum>
auto all_of_enum() {
    return std::views::iota(0, int{std::to_underlying(Enum::count)}) | std::views::transform([](int value) { return Enum(value); });
}

bool is_cleared(const events::PaymentPtr& payment) { return payment && std::ranges::count_if(payment->legs, events::keeps_position) == 2; }

void force_key(AdmissionWorld& world) {
    view::Transaction forced;
    forced.xid = {NodeId::of("T"), 1, 50};
    forced.payment = std::make_shared<const events::Payment>(world.payment);
    world.host.hub().forced_keys().add(forced);
    world.host.hub().forced_keys().set_has_history();
}

void cancel_earlier_payment(AdmissionWorld& world) {
    world.payment.execution_date = future_day;
    for (const auto end : {events::ParkedEnd::none, events::ParkedEnd::withdrawn}) {
        auto record = std::make_shared<events::Record>();
        record->kind = end == events::ParkedEnd::none ? events::RecordKind::scheduled : events::RecordKind::scheduled_over;
        record->idempotency_key = world.key();
        record->low_water = 1;
        record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", future_day, end, {}});
        // Another amount keeps the comparison of file rows out of this.
        if (end == events::ParkedEnd::none) record->payment = tests::transfer(world.key(), "A", "A-1", "B", "B-1", 41);
        world.host.append(NodeId::of("T"), std::move(record));
    }
}

// Something that only this stage notices, and the origins that the manual exempts from it.
struct StageCase {
    std::set<Origin> exempt;
    std::function<void(AdmissionWorld&)> prepare;
    std::function<bool(AdmissionWorld&, const events::PaymentPtr& started)> was_noticed = [](AdmissionWorld&, const auto& started) {
        return !started;
    };
    std::set<Origin> unobservable = {};  // The stage applies, but has nothing to notice.
};

std::map<std::string_view, StageCase> stage_cases() {
    const std::set made_by_service{service, expiry, correction, due};
    const auto but = [](std::set<Origin> some) {
        return all_of_enum<Origin>() | std::views::filter([&](Origin one) { return !some.contains(one); }) | std::ranges::to<std::set>();
    };
    const auto has_waited = [](Awaited what) { return [what](AdmissionWorld& world, const auto&) { return world.has_waited_for(what); }; };
    return {
        {"validate", {made_by_service, [](AdmissionWorld& world) { world.payment.execution_date = "31.12."; }}},
        {"recovery", {{correction}, [](AdmissionWorld& world) { world.host.restore_as_copy(); }}},
        {"earlier keys", {but({user, queue, application}), cancel_earlier_payment}},
        {"duplicates",
         {but({file_row}),
          [](AdmissionWorld& world) {
              world.host.paid_earlier = {
                  {{NodeId::of("T"), 1, 7}, events::likeness_of(world.payment), "earlier.csv", world.host.today(), true}};
          }}},
        {"expand",
         {but({user, queue, application, expiry}), [](AdmissionWorld& world) { world.payment.legs.clear(); },
          [](AdmissionWorld&, const auto& started) { return started && !started->legs.empty(); }}},
        {"accounts",
         {{due},
          [](AdmissionWorld& world) {
              events::AccountLine line{"B-2", "Velo", world.payment.amount.currency, 0, -1, "OTHRDEFF"};
              (void)world.host.open_accounts(bank_b, {line}, {}, [](const auto&) {});
              world.payment.legs = tests::transfer("key", "A", "A-1", "B", "B-2", 40)->legs;
              world.payment.creditor.account = "B-2";
              world.users.restore(
                  {{},
                   {},
                   {{std::make_shared<const rpcs::Application>(rpcs::Application{"shop", rpcs::Application::Role::pay, {{bank_a, "A-1"}}}),
                     "hash"}}});
          },
          [](AdmissionWorld&, const auto& started) { return started && started->legs[1].bank == "OTHRDEFF"; },
          {expiry}}},
        {"grant",
         {but({application, due}),
          [](AdmissionWorld& world) {
              world.payment.legs = tests::transfer("key", "A", "A-1", "B", "B-1", 40)->legs;  // Expand would notice it first.
              world.remove_grant();
          }}},
        // A queued request is only stored now, and needs its banks when it is due.
        {"availability",
         {{},
          [](AdmissionWorld& world) { world.host.drain({bank_b}); },
          [](AdmissionWorld&, const auto& started) { return !started; },
          {queue}}},
        {"overload", {{due}, [](AdmissionWorld& world) { world.overloaded = true; }, has_waited(Awaited::overload)}},
        {"bank", {made_by_service, [](AdmissionWorld& world) { world.payment.creditor.bic = "OTHRDEFF"; }}},
        {"clearing",
         {{},
          [](AdmissionWorld& world) { world.host.name_agent(); },
          [](AdmissionWorld&, const auto& started) { return is_cleared(started); }}},
        {"key",
         {{},
          force_key,
          [](AdmissionWorld& world, const auto&) {
              return world.has_waited_for(Awaited::key) || (world.verdict() && world.verdict()->forced != runtime::ForcedOutcomes::unknown);
          }}},
        {"schedule",
         {made_by_service,
          [](AdmissionWorld& world) {
              events::AccountLine line{"A-2", "Mara", world.payment.amount.currency, 100, 39};
              (void)world.host.open_accounts(bank_a, {line}, {}, [](const auto&) {});
              world.payment.execution_date = future_day;
              world.payment.debtor.account = "A-2";
              if (!world.payment.legs.empty()) world.payment.legs[0].account = "A-2";
          }}},
        // Block lists never stop the release of reserved money, nor settlement.
        {"limits",
         {{},
          [](AdmissionWorld& world) {
              INDOUBT_CHECK(world.admission->risk().load("block mules B-1\n", {}, {"ana", msg("test"), {}, {}, {}}).ok(),
                            "the rules are valid");
          },
          [](AdmissionWorld&, const auto& started) {
              return !started || (started->assessment && started->assessment->verdict == events::RiskVerdict::reject);
          },
          {expiry, correction}}},
        {"start",
         {{due}, [](AdmissionWorld&) {}, [](AdmissionWorld& world, const auto&) { return world.host.started(world.key()) != nullptr; }}},
    };
}

// Makes the payment wait for this, if one of its origin can. The result ends what must last until then.
std::function<void()> provoke(Awaited what, AdmissionWorld& world) {
    const auto use_type = [&](const char* type) {
        if (world.origin != user && world.origin != queue && world.origin != application) return;
        world.payment.legs.clear();
        world.payment.type = type;
    };
    const auto occupy = [](operators::FetchQueue& busy) {
        const auto done = std::make_shared<std::promise<void>>();
        busy.run([future = done->get_future().share()] { future.wait(); });
        return [done, is_set = false]() mutable {
            if (!std::exchange(is_set, true)) done->set_value();
        };
    };
    if (what != Awaited::clearing_accounts) world.warm_up();
    switch (what) {
        case Awaited::earlier_key:
            if (world.origin == user || world.origin == queue) world.payment.idempotency_key = "import-" + std::string(32, 'a');
            break;
        case Awaited::expansion:
            use_type("transfer");
            force_key(world);
            break;
        case Awaited::earlier_rows: {
            if (world.origin != file_row) break;
            operators::PaymentRequest earlier{*tests::transfer("earlier", "A", "A-1", "B", "B-1", 1)};
            earlier.payment.refs.file = "wages.csv";
            world.session->submit(std::move(earlier), [](const auto&) {});
            return occupy(world.admission->risk().queue());
        }
        case Awaited::bank:
            world.host.drain({bank_b});
            break;
        case Awaited::overload:
            world.overloaded = true;
            break;
        case Awaited::account_bank:
            world.host.named_earlier = {"OTHRDEFF"};
            world.payment.creditor.bic = "OTHRDEFF";
            break;
        case Awaited::key:
            force_key(world);
            break;
        case Awaited::risk_history:
            return occupy(world.admission->risk().queue());
        case Awaited::daily_total:
            world.grant({1000, world.payment.amount.currency});
            break;
        case Awaited::openings:
            if (world.origin == expiry) break;  // It needs its own types.
            INDOUBT_CHECK(
                world.admission->types().load("transfer  debit payer amount; fee payer.bank/fees 10%; credit payee rest\n", {}).ok(),
                "the type is valid");
            use_type("transfer");
            break;
        case Awaited::duplicates:
        case Awaited::clearing_accounts:
        case Awaited::count:
            break;
    }
    return [] {};
}

}  // namespace

class AdmissionStagesTest : public QObject {
    Q_OBJECT

    // Calls `check` for every origin and wait, after `change` has been made at the beginning of that wait.
    static void during_every_wait(const std::function<void(AdmissionWorld&)>& change,
                                  const std::function<bool(AdmissionWorld&, Awaited)>& check, bool stops = false) {
        for (const Awaited what : all_of_enum<Awaited>()) {
            int origins = 0;
            for (const Origin origin : all_of_enum<Origin>()) {
                AdmissionWorld world(origin);
                const auto end_cause = provoke(what, world);
                std::atomic<bool> changed = false;
                world.on_wait = [&](Awaited now) {
                    if (now != what) return;
                    change(world);
                    changed = true;
                };
                world.submit();
                AdmissionWorld::await([&] { return changed || world.final_answers() > 0; });
                std::jthread stopper;
                if (stops && changed) {
                    QCOMPARE(world.final_answers(), std::size_t{0});
                    stopper = std::jthread([&world] { world.admission->stop(); });
                    AdmissionWorld::await([&] { return !world.host.screening().has_listener(); });  // That is the first step of stop().
                }
                world.host.blocks_workers = false;
                world.host.blocks_workers.notify_all();
                end_cause();
                stopper = {};
                const bool holds = !changed || check(world, what);
                world.admission->stop();
                origins += changed;
                const QString where = QString("wait %1, origin %2").arg(std::to_underlying(what)).arg(std::to_underlying(origin));
                QVERIFY2(holds, qPrintable(where));
                QVERIFY2(world.final_answers() == 1, qPrintable(where));
            }
            QVERIFY2(origins > 0, qPrintable(QString("no payment had the wait %1").arg(std::to_underlying(what))));
        }
    }

  private slots:
    void every_origin_meets_every_stage() {
        const auto cases = stage_cases();
        QCOMPARE(cases.size(), operators::stages.size());
        for (const operators::AdmissionStage& stage : operators::stages) {
            const StageCase& one = cases.at(stage.name);
            std::map<Origin, std::future<bool>> noticed;  // They run at once, because loading rules on a fake host takes three seconds.
            for (const Origin origin : all_of_enum<Origin>())
                noticed[origin] = std::async(std::launch::async, [&one, origin] {
                    AdmissionWorld world(origin);
                    one.prepare(world);
                    world.submit();
                    return one.was_noticed(world, world.outcome());
                });
            for (const Origin origin : all_of_enum<Origin>()) {
                const QString where =
                    QString("stage %1, origin %2").arg(QString::fromStdString(std::string(stage.name))).arg(std::to_underlying(origin));
                QVERIFY2(stage.applies_to(origin) == !one.exempt.contains(origin), qPrintable(where));
                QVERIFY2(noticed[origin].get() == (stage.applies_to(origin) && !one.unobservable.contains(origin)), qPrintable(where));
            }
        }
    }

    void every_origin_starts_if_nothing_is_wrong() {
        for (const Origin origin : all_of_enum<Origin>()) {
            AdmissionWorld world(origin);
            world.submit();
            const events::PaymentPtr started = world.outcome();
            QVERIFY2(started && started->legs.size() == 2, qPrintable(QString::number(std::to_underlying(origin))));
        }
    }

    void a_grant_that_is_removed_during_any_wait_stops_the_payment() {
        during_every_wait(&AdmissionWorld::remove_grant, [](AdmissionWorld& world, Awaited) {
            world.end_drain();
            return !world.outcome() == (world.origin == application || world.origin == due);
        });
    }

    void a_bank_that_is_drained_during_any_wait_holds_the_payment() {
        const auto drain = [](AdmissionWorld& world) { world.host.drain({bank_a}); };
        during_every_wait(drain, [](AdmissionWorld& world, Awaited what) {
            if (what == Awaited::earlier_rows) {  // The earlier row is held, and this one stays behind it.
                AdmissionWorld::await([&] { return world.admission->bank_gate().has("earlier"); });
                world.host.drain({});
                if (world.host.started(world.key())) return false;
                world.host.advance(std::chrono::milliseconds(20));
                return world.outcome() && world.host.started("earlier");
            }
            if (world.origin == queue) return world.outcome() != nullptr;
            if (world.outcome()) return false;
            if (world.origin == due) return world.verdict()->postponed && !world.verdict()->grant_lost;
            world.host.advance(std::chrono::milliseconds(20));
            if (!world.is_held()) return false;
            world.end_drain();
            return world.outcome() != nullptr;
        });
    }

    void an_agent_that_is_named_during_any_wait_clears_the_payment() {
        during_every_wait([](AdmissionWorld& world) { world.host.name_agent(); },
                          [](AdmissionWorld& world, Awaited) {
                              world.end_drain();
                              return is_cleared(world.outcome());
                          });
    }

    void stopping_during_any_wait_answers_exactly_once() {
        during_every_wait([](AdmissionWorld& world) { world.host.blocks_workers = true; },
                          [](AdmissionWorld& world, Awaited) { return world.final_answers() == 1; }, true);
    }

    void a_stopped_queue_answers_exactly_once_that_nothing_was_sent() {
        for (const Awaited what : all_of_enum<Awaited>())
            for (const Origin origin : all_of_enum<Origin>()) {
                if (origin == due || what == Awaited::earlier_rows || what == Awaited::risk_history)
                    continue;  // These need a running queue.
                AdmissionWorld world(origin);
                provoke(what, world);
                world.admission->stop();
                world.submit();
                QCOMPARE(world.final_answers(), std::size_t{1});
                QCOMPARE(world.last_answer().unsent, world.host.started(world.key()) == nullptr);
            }
    }

    void a_wait_keeps_its_first_deadline() {
        AdmissionWorld world(user);
        world.warm_up();
        world.overloaded = true;
        world.on_wait = [&](Awaited what) {
            if (what != Awaited::overload) return;
            world.host.clock().sleep_for(operators::BankGate::hold_time_max);
            world.host.drain({bank_b});
        };
        world.submit();
        QVERIFY(!world.outcome());
        world.host.advance();
        QCOMPARE(world.last_answer().reason, base::ReasonCode::bank_unavailable);
    }
};

INDOUBT_TEST(AdmissionStagesTest);
#include "admission_stages_test.moc"
