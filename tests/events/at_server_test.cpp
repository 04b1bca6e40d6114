// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/at_server.h"

#include "events/event.h"
#include "events/legacy_notes.h"
#include "support/test_main.h"

using namespace indoubt::events;

class AtServerTest : public QObject {
    Q_OBJECT
  private slots:
    void the_text_of_an_older_report_is_read() {
        AtServer shop;
        shop.database = "shop";
        shop.owner = "an\towner";
        shop.age_ms = 54'321;
        shop.dead_rows_of = 12;
        shop.tables = {{"orders", 2}, {"\"odd\nname\"", {}}};
        shop.waiters = {{"4123", "ana", "UPDATE orders\n\tSET note = '\\n'", 5'000}, {"4124", "ben", "SELECT 1", {}}};
        shop.more_wait = 3;
        shop.connected = {"ana with payroll from 10.0.0.7"};
        shop.missing = {"GRANT SELECT ON orders would show more"};
        shop.commit = "COMMIT PREPARED 'a\\b';";
        shop.rollback = "ROLLBACK PREPARED 'a\\b';";
        AtServer nothing;
        nothing.keeps_undo = true;
        nothing.looked = false;
        const std::vector<AtServer> all{shop, nothing};
        const char* const stored =
            "asked the server: 2 locked tables, 2 waiting sessions\nbranch\tshop\tan\\towner\nage\t54321\nvacuum\t12\nlocked\torders\t2\n"
            "locked\t\"odd\\nname\"\nwaits\t4123\tana\t5000\tUPDATE orders\\n\\tSET note = '\\\\n'\nwaits\t4124\tben\t\tSELECT 1\nmore\t3\n"
            "connected\tana with payroll from 10.0.0.7\nmissing\tGRANT SELECT ON orders would show more\n"
            "commit\tCOMMIT PREPARED 'a\\\\b';\nrollback\tROLLBACK PREPARED 'a\\\\b';\nbranch\t\t\nundo\nunknown";
        QVERIFY(legacy_server_report(stored)->branches == all);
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
        QCOMPARE(text({silent}).english(), std::string("asked the server: waiting sessions are not reported"));
    }

    // There may be hundreds, and an event is kept in memory.
    void many_sessions_are_only_counted() {
        AtServer shop;
        for (int i = 0; i < 300; ++i) shop.waiters.push_back({std::to_string(i), "ana", "SELECT 1", i});
        const std::string evidence = text({shop});
        QCOMPARE(evidence, std::string("asked the server: 300 waiting sessions"));
        const auto known = report_of({shop}).branches;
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
        QVERIFY(without_ages({before}) == without_ages({after}));
        after.waiters.clear();
        QVERIFY(without_ages({before}) != without_ages({after}));
    }
};

INDOUBT_TEST(AtServerTest);
#include "at_server_test.moc"
