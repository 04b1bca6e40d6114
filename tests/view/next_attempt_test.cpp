// SPDX-License-Identifier: GPL-3.0-or-later
// What may pay a payment again after its attempt has been rolled back.
#include "support/test_main.h"
#include "view/advice/cancellation.h"
#include "view/advice/whole_outcome.h"
#include "view/script.h"

using namespace indoubt;

class NextAttemptTest : public QObject {
    Q_OBJECT
  private slots:
    void a_standing_order_counts_as_scheduled_before_its_record_is_known_to_be_on_disk() {
        for (const bool recurs : {false, true}) {
            tests::Script script;
            auto payment = std::make_shared<events::Payment>(*script.payment("RENT"));
            payment->idempotency_key = "rent";
            if (recurs) payment->recurrence = std::make_shared<const events::Recurrence>();
            script.all_yes(script.xid(1), payment);
            script.crash(script.T);
            const view::View view = tests::fold(script.log);
            view::WholeOutcome rollback;
            advice::add_next_attempt(view, *view.find(script.xid(1)), false, rollback);
            QCOMPARE(rollback.next_attempt, recurs ? view::NextAttempt::scheduled : view::NextAttempt::on_request);
        }
    }
};

INDOUBT_TEST(NextAttemptTest);
#include "next_attempt_test.moc"
