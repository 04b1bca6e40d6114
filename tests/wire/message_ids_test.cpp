// SPDX-License-Identifier: GPL-3.0-or-later
// Message ids travel beside the English text. They never change its meaning, its hash or the bytes of an older record.
#include "base/prng.h"
#include "events/at_server.h"
#include "events/notes.h"
#include "indoubt/v1/event.pb.h"
#include "support/test_main.h"
#include "wire/codec_parts.h"

using namespace indoubt;

namespace {

// A language in which the translated messages stand in brackets.
class BracketCatalog : public base::Catalog {
  public:
    std::optional<std::string> pattern(base::MessageId id, std::string_view) const override {
        if (id == base::message_id("no vote from %1 within %2")) return "[%2|%1]";
        if (id == base::message_id("approved by %1")) return "[%1 approves]";
        if (id == base::message_id("%1:\u00a0%2")) return "%1 %2";
        if (id == base::message_id("restart node %1")) return "[%1 restarts]";
        return std::nullopt;
    }
};

std::string in_brackets(const Text& text) { return base::render(text, BracketCatalog()); }

Text late_vote() { return msg("no vote from %1 within %2", "B", "5 s"); }

v1::Record refusal_with_ids(const std::string& ids) {
    v1::Record record;
    record.set_kind(v1::RECORD_KIND_REFUSED);
    record.set_text(late_vote().english());
    record.set_text_ids(ids);
    return record;
}

}  // namespace

class MessageIdsTest : public QObject {
    Q_OBJECT
  private slots:
    void every_text_keeps_its_ids() {
        const Text text = late_vote();
        events::Payment payment;
        payment.remark = text;
        events::NoteFacts facts{.kind = events::NoteKind::action, .comment = text, .informed = {base::verbatim("typed"), text}};
        facts.expiry.changed = facts.rejection.action = facts.alert.text = text;
        facts.evidence = {{text}};
        events::ServerReport report;
        report.branches.emplace_back().missing = {text};
        auto note = std::make_shared<events::Note>();
        note->text = text;
        note->payment = std::make_shared<const events::Payment>(payment);
        note->order =
            std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", text, "", text, "", 0, text, false, 0, facts});
        note->at_server = std::make_shared<const events::ServerReport>(report);
        events::Event event;
        event.node = base::NodeId::of("T");
        event.payload = std::shared_ptr<const events::Note>(note);

        const auto decoded = wire::decode_event(wire::encode_event(event));
        QVERIFY(decoded.ok());
        const events::Note& read = *decoded->note();
        const events::OperatorNote& order = *read.order;
        for (const Text& one : {read.text, read.payment->remark, read.at_server->branches.at(0).missing.at(0), order.reason, order.action,
                                order.evidence, order.facts.comment, order.facts.informed.at(1), order.facts.expiry.changed,
                                order.facts.rejection.action, order.facts.alert.text, order.facts.evidence.at(0).text})
            QCOMPARE(in_brackets(one), std::string("[5 s|B]"));
        QVERIFY(order.facts.informed.at(0).ids().empty());

        events::Message message;
        message.text = text;
        QCOMPARE(wire::decode_part<events::Message>(wire::encode_part(message)).value().text.ids(), text.ids());
    }

    void other_clients_read_the_ids_by_the_schema() {
        events::Record record;
        record.kind = events::RecordKind::refused;
        record.text = late_vote();
        QCOMPARE(wire::encode_part(record), refusal_with_ids(late_vote().ids()).SerializeAsString());
    }

    void ids_change_neither_equality_nor_the_hash() {
        const auto with = wire::decode_part<events::Record>(refusal_with_ids(late_vote().ids()).SerializeAsString());
        const auto without = wire::decode_part<events::Record>(refusal_with_ids("").SerializeAsString());
        QVERIFY(with.ok() && without.ok());
        QCOMPARE(in_brackets(with->text), std::string("[5 s|B]"));
        QCOMPARE(in_brackets(without->text), std::string("no vote from B within 5 s"));
        QVERIFY(*with == *without);
        QCOMPARE(events::hash_value(*with), events::hash_value(*without));
    }

    void damaged_ids_leave_the_record_readable() {
        base::Prng random(7);
        for (int round = 0; round < 2000; ++round) {
            std::string ids = late_vote().ids();
            ids[random.below(ids.size())] = static_cast<char>(random.next());
            ids.resize(random.below(2 * ids.size()), static_cast<char>(random.next()));
            const auto record = wire::decode_part<events::Record>(refusal_with_ids(ids).SerializeAsString());
            QVERIFY(record.ok());
            QCOMPARE(record->text.english(), late_vote().english());
            QVERIFY(!in_brackets(record->text).empty());
        }
    }

    void ids_that_are_too_long_or_of_another_type_are_dropped() {
        const std::string as_a_number = "\xc8\x01\x05";  // field 25, varint
        for (const std::string& bytes :
             {refusal_with_ids(std::string(4097, 'x')).SerializeAsString(), refusal_with_ids("").SerializeAsString() + as_a_number}) {
            const auto record = wire::decode_part<events::Record>(bytes);
            QVERIFY(record.ok());
            QCOMPARE(wire::encode_part(*record), refusal_with_ids("").SerializeAsString());
        }
    }

    void an_older_note_gets_ids_and_keeps_its_bytes() {
        v1::OperatorNote older;
        older.set_reason("approved by ben:\u00a0it waits");
        older.set_action("restart node B");
        const auto note = wire::decode_part<events::OperatorNote>(older.SerializeAsString());
        QVERIFY(note.ok());
        QCOMPARE(in_brackets(note->reason), std::string("[ben approves] it waits"));
        QCOMPARE(in_brackets(note->action), std::string("[B restarts]"));
        QCOMPARE(wire::encode_part(*note), older.SerializeAsString());
    }

    void a_note_without_facts_keeps_its_own_ids() {
        const std::string bytes = wire::encode_part(events::OperatorNote{"T", late_vote(), "", base::verbatim("abort"), ""});
        const auto note = wire::decode_part<events::OperatorNote>(bytes);
        QVERIFY(note.ok());
        QCOMPARE(in_brackets(note->reason), std::string("[5 s|B]"));
        QCOMPARE(wire::encode_part(*note), bytes);
    }
};

INDOUBT_TEST(MessageIdsTest);
#include "message_ids_test.moc"
