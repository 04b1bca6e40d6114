// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/at_server.h"

#include "events/event.h"
#include "events/legacy_notes.h"
#include "support/test_main.h"

using namespace indoubt::events;

class AtServerTest : public QObject {
    Q_OBJECT
  private slots:
    void a_server_report_survives_a_round_trip() {
        AtServer shop;
        shop.database = "shop";
        shop.owner = "an\towner";
        shop.age_ms = 54'321;
        shop.dead_rows_of = 12;
        shop.tables = {{"orders", 2}, {"\"odd\nname\"", {}}};
        shop.waiters = {{"4123", "ana", "UPDATE orders\n\tSET note = '\\n'", 5'000}, {"4124", "ben", "SELECT 1", {}}};
        shop.connected = {"ana with payroll from 10.0.0.7"};
        shop.missing = {"GRANT SELECT ON orders would show more"};
        shop.commit = "COMMIT PREPARED 'a\\b';";
        shop.rollback = "ROLLBACK PREPARED 'a\\b';";
        AtServer nothing;
        nothing.keeps_undo = true;
        nothing.looked = false;
        const std::vector<AtServer> all{shop, nothing};
        QVERIFY(legacy_server_report(text(all))->branches == all);
        QVERIFY(!legacy_server_report("a remark of somebody"));
    }

    void its_event_has_a_one_line_summary() {
        AtServer shop;
        shop.database = "shop";
        shop.tables = {{"orders", 2}};
        auto note = std::make_shared<Note>();
        note->text = text({shop});
        Event event;
        event.kind = EventKind::note;
        event.payload = std::shared_ptr<const Note>(note);
        QCOMPARE(QString::fromStdString(title(event)), QStringLiteral("note asked the server: 1 locked table, no waiting sessions"));
    }

    void what_could_not_be_inspected_is_not_reported_as_free() {
        AtServer silent;
        silent.looked = false;
        QVERIFY(text({silent}).starts_with("asked the server: waiting sessions are not reported\n"));
    }

    // There may be hundreds, and an event is kept in memory.
    void many_sessions_are_only_counted() {
        AtServer shop;
        for (int i = 0; i < 300; ++i) shop.waiters.push_back({std::to_string(i), "ana", "SELECT 1", i});
        const std::string evidence = text({shop});
        QVERIFY(evidence.starts_with("asked the server: 300 waiting sessions\n"));
        const auto known = report_of({shop}).branches;
        QVERIFY(legacy_server_report(evidence)->branches == known);
        QCOMPARE(known.front().waiters.size() + known.front().more_wait, std::size_t{300});
        QVERIFY(known.front().waiters.size() <= 20);
        QCOMPARE(text(known), evidence);
    }

    void time_alone_changes_nothing() {
        AtServer before;
        before.age_ms = 1;
        before.dead_rows_of = 1;
        before.waiters = {{"1", "ana", "SELECT 1", 1}};
        AtServer after = before;
        after.age_ms = 2;
        after.dead_rows_of = 2;
        after.waiters.front().waits_ms = 2;
        QCOMPARE(without_ages({before}), without_ages({after}));
        after.waiters.clear();
        QVERIFY(without_ages({before}) != without_ages({after}));
    }
};

INDOUBT_TEST(AtServerTest);
#include "at_server_test.moc"
