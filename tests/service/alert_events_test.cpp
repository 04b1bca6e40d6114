// SPDX-License-Identifier: GPL-3.0-or-later
// An alert is logged like an operator action. Every fold knows it, whether it saw the alert fire or received the state later.
#include "events/legacy_notes.h"
#include "events/notes.h"
#include "service/hub/folded.h"
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"

using namespace indoubt;

class AlertEventsTest : public QObject {
    Q_OBJECT
    std::uint64_t m_lsn = 0;

    events::Event delivered(const events::Alert& alert, bool on_disk = true) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->order = std::make_shared<const events::OperatorNote>(events::note_of(alert));
        events::Event event;
        event.node = base::NodeId::of("T");
        event.incarnation = 1;
        event.seq = event.lsn = ++m_lsn;
        event.hlc = event.at_ns = static_cast<std::int64_t>(m_lsn) * 1000;
        event.kind = events::EventKind::append;
        event.durable = !on_disk;
        event.payload = events::RecordPtr(std::move(record));
        return event;
    }
    static const view::Cause* rule(const std::vector<view::Cause>& causes, const std::string& name) {
        for (const auto& cause : causes)
            if (cause.kind == view::Cause::Kind::rule && cause.rule == name) return &cause;
        return nullptr;
    }

  private slots:
    void what_is_written_is_read_back() {
        for (const char* filter : {"", "party:\"a; it counts b\"", "account:471108 not state:aborted"})
            for (const bool firing : {true, false}) {
                const events::Alert alert{"many refusals", 17, firing, "25 % of 40 payments were refused within 5 min", filter};
                QCOMPARE(events::legacy_facts(events::note_of(alert)).alert, alert);
            }
        QVERIFY(!events::alert_of({"ana", "the customer called", "", "note", "17", 0}));
        QVERIFY(!events::alert_of({"ana", "", "", "alert", "17", 0}));
    }

    void an_alert_is_a_cause_until_it_resolves() {
        view::View view;
        view.fold(delivered({"slow", 5, true, "9 % took longer", "party:mara"}));
        view.fold(delivered({"many refusals", 7, true, "25 % were refused", ""}));
        const auto causes = view.causes(view.last_hlc());
        const auto* slow = rule(causes, "slow");
        QVERIFY(slow && rule(causes, "many refusals"));
        QCOMPARE(slow->id(), std::string("rule.slow.5"));
        QCOMPARE(view::text(view, *slow), std::string("slow: 9 % took longer"));
        QCOMPARE(slow->filter, std::string("party:mara"));
        view.fold(delivered({"slow", 5, true, "9 % took longer", "party:mara"}));  // repeated after a restart
        QCOMPARE(rule(view.causes(view.last_hlc()), "slow")->id(), std::string("rule.slow.5"));
        view.fold(delivered({"slow", 5, false, "all is well", ""}));
        QVERIFY(!rule(view.causes(view.last_hlc()), "slow") && rule(view.causes(view.last_hlc()), "many refusals"));
    }

    // A disk stalled, so the alert was also sent to another node. When the disk resumes, its records are stale.
    void late_records_of_a_slow_disk_are_ignored() {
        view::View view;
        const events::Alert first{"slow", 5, true, "9 % took longer", ""}, second{"slow", 9, true, "12 % took longer", ""};
        view.fold(delivered(first));
        view.fold(delivered({"slow", 5, false, "all is well", ""}));
        view.fold(delivered(first));
        QVERIFY(!rule(view.causes(view.last_hlc()), "slow"));
        view.fold(delivered(second));
        view.fold(delivered(first));
        view.fold(delivered({"slow", 5, false, "all is well", ""}));
        QCOMPARE(rule(view.causes(view.last_hlc()), "slow")->id(), std::string("rule.slow.9"));
    }

    // The hub and the history's keyframes deliver a state instead of old events.
    void a_redelivered_state_includes_the_alert() {
        operators::Folded folded;
        folded.fold(delivered({"slow", 5, true, "9 % took longer", "party:mara"}));
        folded.fold(delivered({"over", 6, true, "25 % were refused", ""}));
        folded.fold(delivered({"over", 6, false, "all is well", ""}));
        view::View late;
        for (const auto& event : folded.restate()) late.fold(event);
        const auto causes = late.causes(late.last_hlc());
        QVERIFY(rule(causes, "slow") && !rule(causes, "over"));
        QCOMPARE(rule(causes, "slow")->id(), std::string("rule.slow.5"));
    }
};

INDOUBT_TEST(AlertEventsTest);
#include "alert_events_test.moc"
