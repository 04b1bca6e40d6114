// SPDX-License-Identifier: GPL-3.0-or-later
// Topics of notes and findings in a manager's log: newer versions send them as fields, and the decoder infers them for older ones.
#include "events/notes.h"
#include "support/test_main.h"
#include "wire/codec_parts.h"

using namespace indoubt;
using events::NoteTopic;

class NoteTopicTest : public QObject {
    Q_OBJECT

    static events::Note decoded(const char* text, NoteTopic topic) {
        auto note = std::make_shared<events::Note>();
        note->text = text;
        note->topic = topic;
        events::Event event;
        event.node = base::NodeId::of("A");
        event.kind = events::EventKind::note;
        event.payload = std::shared_ptr<const events::Note>(std::move(note));
        return *wire::decode_event(wire::encode_event(event)).value().note();
    }

  private slots:
    void a_topic_does_not_depend_on_the_text() {
        QCOMPARE(decoded("in other words", NoteTopic::start_failed).topic, NoteTopic::start_failed);
        QCOMPARE(decoded("it did not start", NoteTopic::folded).topic, NoteTopic::folded);
    }

    void the_texts_of_older_versions_get_their_topics() {
        const std::pair<const char*, NoteTopic> released[] = {
            {"it did not start: the disk is full", NoteTopic::start_failed},
            {"fault: crash before force COMMIT at T", NoteTopic::injected_crash},
            {"12 events were left out: this viewer fell behind; the state is told anew", NoteTopic::state_resent},
            {"older events are folded into the state here", NoteTopic::folded},
            {"of trying again: COMMIT", NoteTopic::retries},
            {"this event cannot be read: event.kind is missing", NoteTopic::unreadable},
            {"payments before: 0 0 1 1 0 0", NoteTopic::flow_summary},
            {"it is 2026-12-24", NoteTopic::day_began},
            {"applied", NoteTopic::applied},
            {"not known from here on: whether this node was up, and which faults there were", NoteTopic::unrecorded},
            {"the cluster stops", NoteTopic::shutdown},
            {"decided", NoteTopic::none},
            {"it is over", NoteTopic::none},
        };
        for (const auto& [text, topic] : released) QVERIFY2(decoded(text, NoteTopic::none).topic == topic, text);
    }

    void the_detail_follows_the_first_colon() {
        QCOMPARE(std::string(decoded("it did not start: node A: no room", NoteTopic::none).detail()), std::string("node A: no room"));
        QVERIFY(decoded("applied", NoteTopic::none).detail().empty());
    }

    void an_older_note_gets_the_finding_that_it_reports() {
        using events::Outcome;
        const std::pair<const char*, events::ManagerLog> released[] = {
            {"its manager decided to commit: /srv/tm/a: b.log", {Outcome::commit, "/srv/tm/a: b.log"}},
            {"its manager decided to roll back: /srv/tm", {Outcome::abort, "/srv/tm"}},
            {"its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: /srv/tm",
             {Outcome::none, "/srv/tm"}},
            {"its manager's log cannot be read whole: /srv/tm", {}},
        };
        for (const auto& [reason, finding] : released) {
            events::OperatorNote note;
            note.actor = "narayana";
            note.reason = reason;
            QVERIFY2(wire::decode_part<events::OperatorNote>(wire::encode_part(note))->facts.manager_log == finding, reason);
        }
    }

    void a_finding_that_contradicts_its_sentence_is_noticed() {
        auto note = events::with_facts({}, {.kind = events::NoteKind::action,
                                            .comment = "its manager decided to commit: /srv/tm",
                                            .manager_log = {events::Outcome::commit, "/srv/tm"}});
        QVERIFY(events::facts_match_sentences(note));
        note.facts.manager_log.decision = events::Outcome::abort;
        QVERIFY(!events::facts_match_sentences(note));
    }
};

INDOUBT_TEST(NoteTopicTest);
#include "note_topic_test.moc"
