// SPDX-License-Identifier: GPL-3.0-or-later
// The decoder infers the facts of older notes without changing their bytes, and never parses a note that has facts of its own.
#include "events/at_server.h"
#include "events/notes.h"
#include "indoubt/v1/event.pb.h"
#include "support/test_main.h"
#include "wire/codec_parts.h"

using namespace indoubt;

class NoteCodecTest : public QObject {
    Q_OBJECT
  private slots:
    void an_older_note_gets_its_facts_and_keeps_its_bytes() {
        v1::OperatorNote older;
        older.set_actor("ana");
        older.set_reason("approved by ben:\u00a0it waits");
        older.set_action("force ROLLBACK");
        const auto note = wire::decode_part<events::OperatorNote>(older.SerializeAsString());
        QVERIFY(note.ok());
        QCOMPARE(note->facts.approved_by, std::string("ben"));
        QCOMPARE(note->facts.comment, std::string("it waits"));
        QCOMPARE(wire::encode_part(*note), older.SerializeAsString());
    }

    void text_that_imitates_a_sentence_stays_text() {
        const std::string imitation = "approved by ben:\u00a0it waits";
        const auto forced =
            events::with_facts({"ana", "", "", "force ROLLBACK", ""}, {.kind = events::NoteKind::action, .comment = imitation});
        const auto note = wire::decode_part<events::OperatorNote>(wire::encode_part(forced));
        QVERIFY(note.ok());
        QCOMPARE(note->facts.approved_by, std::string());
        QCOMPARE(note->facts.comment, imitation);

        const std::string name = "ana:\u00a0ben";
        const auto release = events::with_facts({}, {.kind = events::NoteKind::release, .previous_owner = name});
        QCOMPARE(events::as_given(wire::decode_part<events::OperatorNote>(wire::encode_part(release)).value()).actor, name);
    }

    void other_clients_read_the_facts_by_the_schema() {
        v1::OperatorNote message;
        QVERIFY(message.ParseFromString(wire::encode_part(events::note_of(events::Alert{"slow", 17, true, "9 were slow", "bank:A"}))));
        QCOMPARE(message.facts().kind(), v1::NOTE_KIND_ALERT);
        QCOMPARE(message.facts().alert().rule(), std::string("slow"));
        QCOMPARE(message.facts().alert().since_ns(), std::int64_t{17});
        QCOMPARE(message.facts().alert().filter(), std::string("bank:A"));
    }

    void a_kind_of_a_newer_version_is_accepted() {
        v1::OperatorNote newer;
        newer.set_action("claim");
        newer.mutable_facts()->set_kind(static_cast<v1::NoteKind>(15));
        QCOMPARE(static_cast<int>(wire::decode_part<events::OperatorNote>(newer.SerializeAsString()).value().facts.kind), 15);
    }

    void an_older_server_report_gets_its_fields_and_keeps_its_bytes() {
        v1::Event older;
        older.set_node("A");
        older.set_kind(v1::EVENT_KIND_NOTE);
        older.mutable_note()->set_text(
            "asked the server: 1 table is locked, nobody waits for it\nbranch\tshop\tana\nage\t0\nlocked\torders\t2");
        const auto event = wire::decode_event(older.SerializeAsString());
        QVERIFY(event.ok() && event->note()->at_server);
        events::AtServer shop;
        shop.database = "shop";
        shop.owner = "ana";
        shop.age_ms = 0;
        shop.tables = {{"orders", 2}};
        QVERIFY(event->note()->at_server->branches == std::vector{shop});
        QCOMPARE(wire::encode_event(*event), older.SerializeAsString());
    }
};

INDOUBT_TEST(NoteCodecTest);
#include "note_codec_test.moc"
