// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/hand_over.h"

#include "events/order.h"
#include "events/withdrawal.h"
#include "support/test_main.h"

using namespace indoubt::events;

class HandOverTest : public QObject {
    Q_OBJECT
  private slots:
    // Programs that know no releases take the actor of the last claim for whoever works on a payment.
    void a_release_is_the_claim_of_nobody_to_those_who_know_no_releases_data() {
        QTest::addColumn<QString>("actor");
        QTest::addColumn<QString>("reason");
        QTest::newRow("with words") << "ana"
                                    << "my shift ends: see ticket 7";
        QTest::newRow("without") << "ana"
                                 << "";
        QTest::newRow("a name with a colon") << "bank: ana"
                                             << "lunch";
        QTest::newRow("in Chinese") << "李雷"
                                    << "换班：请继续";
    }
    void a_release_is_the_claim_of_nobody_to_those_who_know_no_releases() {
        QFETCH(QString, actor);
        QFETCH(QString, reason);
        OperatorNote given{actor.toStdString(), reason.toStdString(), "CASE-7", "release claim", "key", 4711};
        const OperatorNote written = release_as_written(given);
        QCOMPARE(written.action, std::string("claim"));
        QCOMPARE(written.actor, std::string());
        QVERIFY(written.reason.starts_with("released by " + given.actor));
        QVERIFY(as_given(written) == given);
        QCOMPARE(std::string(word(OrderKind::release_claim)), given.action);
    }
    // The log has one word for both.
    void who_takes_a_request_back_does_not_decline_it() {
        OperatorNote note{"ana", "", "", "decline", "key", 0};
        note.evidence = "T down, A prepared";
        QCOMPARE(as_given(note).action, std::string("decline"));
        note.evidence = withdrawal_mark;
        QCOMPARE(as_given(note).action, std::string("withdraw request"));
        QCOMPARE(as_given(std::make_shared<const OperatorNote>(note))->action, std::string("withdraw request"));
    }
    void all_other_notes_are_read_as_they_are_written() {
        for (const char* action : {"claim", "note", "abort"}) {
            const auto note = std::make_shared<const OperatorNote>(OperatorNote{"ben", "released by ana", "", action, "key", 0});
            QCOMPARE(as_given(note), note);
        }
        QVERIFY(!as_given(std::shared_ptr<const OperatorNote>()));
    }
    void a_take_over_says_from_whom() {
        const std::string reason = text(TakeOver{"ana", "she is at lunch"});
        QVERIFY(reason.starts_with("taken over from ana"));
        QCOMPARE(take_over_of(reason).from, std::string("ana"));
        QCOMPARE(take_over_of(reason).why, std::string("she is at lunch"));
        QCOMPARE(take_over_of(text(TakeOver{"ana", ""})).from, std::string("ana"));
        QCOMPARE(text(TakeOver{"", "mine"}), std::string("mine"));
        QCOMPARE(take_over_of("mine").from, std::string());
    }
};

INDOUBT_TEST(HandOverTest);
#include "hand_over_test.moc"
