// SPDX-License-Identifier: GPL-3.0-or-later
// The wording that users see for sentences whose stored English is fixed.
#include "events/display_text.h"

#include "events/legacy_notes.h"
#include "events/notes.h"
#include "support/test_main.h"

using namespace indoubt::events;

class DisplayTextTest : public QObject {
    Q_OBJECT
  private slots:
    void a_note_is_shown_in_standard_terms_and_stored_as_before() {
        const OperatorNote note = with_facts({}, {.kind = NoteKind::request, .request = {OrderKind::force_commit, NodeId::of("A")}});
        QCOMPARE(note.action.english(), std::string("ask to force COMMIT at A"));
        QCOMPARE(display_text(note.action), std::string("request approval to force COMMIT at A"));
    }

    void a_message_is_reworded_inside_an_unchanged_one() {
        using indoubt::msg;
        const indoubt::Text text =
            msg("%1; %2", msg("%1; %2", "50%2", msg("credit line %1", "20.00 EUR")), msg("ABORT, %1", msg("deposed")));
        QCOMPARE(display_text(text), std::string("50%2; overdraft limit 20.00 EUR; ABORT, leadership lost"));
    }

    void a_customer_note_without_ids_is_reworded_from_its_facts() {
        OperatorNote note = with_facts({}, {.kind = NoteKind::remark, .informed = {indoubt::base::verbatim("It is late.")}});
        note.reason = indoubt::base::verbatim(note.reason.english());
        QCOMPARE(display_text(as_given(note).reason), std::string("customer informed:\u00a0It is late."));
    }

    void typed_words_are_not_reworded() {
        const OperatorNote note = with_facts({}, {.kind = NoteKind::remark, .comment = indoubt::base::verbatim("told the customer")});
        QCOMPARE(display_text(note.reason), std::string("told the customer"));
    }

    void actions_without_ids_are_reworded_data() {
        QTest::addColumn<QString>("stored");
        QTest::addColumn<QString>("shown");
        const auto row = [](const char* stored, const char* shown) { QTest::newRow(stored) << stored << shown; };
        row("add person Ana Ruiz: act, approve", "add user Ana Ruiz: act, approve");
        row("refused: withdraw parked: RENT", "rejected: cancel scheduled payment: RENT");
        row("start node C although records are lost", "start node C with lost records");
        row("set rule \"Slow\": took>2h within 60 s, payments: *, ways: mail",
            "set alert rule \"Slow\": took>2h within 60 s, payments: *, channels: mail");
        row("start node C", "start node C");
        row("pay filed", "pay filed");
    }
    void actions_without_ids_are_reworded() {
        QFETCH(QString, stored);
        QFETCH(QString, shown);
        OperatorNote note;
        note.action = indoubt::base::verbatim(stored.toStdString());
        infer_facts(note);
        QCOMPARE(note.action.english(), stored.toStdString());
        QCOMPARE(display_text(note.action), shown.toStdString());
    }
};

INDOUBT_TEST(DisplayTextTest);
#include "display_text_test.moc"
