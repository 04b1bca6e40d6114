// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/act_parts.h"

#include "events/legacy_notes.h"
#include "support/test_main.h"

using namespace indoubt;

class ActPartsTest : public QObject {
    Q_OBJECT

  private slots:
    void a_typed_reason_is_not_taken_for_the_programs_own_words() {
        const auto written = [](const std::string& reason) {
            return operators::note_of({.reason = reason}, "force ROLLBACK").value().reason;
        };
        for (const std::string reason : {"approved by Ben: the customer waits", "  Approved  by Ben",
                                         "taken over from ana: she is at lunch", "approved by Ben:\u00a0the customer waits"}) {
            QCOMPARE(written(reason), "typed: " + reason);
            QVERIFY(!events::legacy_names_user(written(reason)));
        }
        for (const std::string reason : {"", "the customer waits", "Ben approved it by phone"}) QCOMPARE(written(reason), reason);
    }
};

INDOUBT_TEST(ActPartsTest);
#include "act_parts_test.moc"
