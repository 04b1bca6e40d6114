// SPDX-License-Identifier: GPL-3.0-or-later
// What the customer is told where something was forced: of the payment as a whole, never of the one booking that was put right.
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "feed/text/customer_words.h"
#include "view/advice/evidence.h"
#include "support/test_main.h"
#include "view/fold/view.h"

namespace indoubt::tests {

using console::feed::customerWords;
using events::Outcome;
using Order = DeskCase::Order;

class DeskCustomerTest : public QObject {
    Q_OBJECT

    struct Read {
        void more(DeskCase& from) {
            for (const auto& event : from.takeEvents()) view.fold(event);
            payment = view.find(from.xid());
        }
        QString words() const { return customerWords(view, *payment); }
        view::View view;
        view::TransactionPtr payment;
    };

  private slots:
    // A's damage is made good while C, down, has not booked: nobody may hear that it went through.
    void a_corrected_booking_is_not_yet_a_payment_that_went_through() {
        const QString corrected = QStringLiteral("We posted part of this payment incorrectly and have corrected it. ");
        auto made = decidedNotTold();
        made->order("A", Order::ForceRollback);
        made->fault("C", "crash before receive COMMIT at C");
        made->restart("T");
        made->passMs(3000);
        made->order("A", Order::Compensate);
        Read read;
        read.more(*made);
        QVERIFY(read.payment->open() && !read.payment->damage_open());
        QCOMPARE(read.words(), corrected + QStringLiteral("Your payment is confirmed, but its posting is delayed. Please do not pay again."));
        made->restart("C");
        made->passMs(3000);
        read.more(*made);
        QCOMPARE(read.words(), corrected + QStringLiteral("Your payment was successful."));
    }

    // The payee's bank was forced, T aborts, that damage is made good; the payer's bank has heard nothing and keeps the amount.
    void nobody_is_told_to_pay_again_while_the_amount_is_on_hold() {
        auto made = undetermined();
        made->order("B", Order::ForceCommit);
        made->fault("A", "crash before receive ABORT at A");
        made->restart("T");
        made->passMs(3000);
        made->order("B", Order::Compensate);
        Read read;
        read.more(*made);
        QVERIFY(read.payment->damage && !read.payment->damage_open() && read.payment->open());
        QCOMPARE(read.payment->held_minor(), 12000);
        const QString words = read.words();
        QVERIFY2(words.contains(QStringLiteral("have corrected it")) && words.contains(QStringLiteral("still reserved")), qPrintable(words));
        QVERIFY2(words.contains(QStringLiteral("do not pay again until we confirm")) && !words.contains(QStringLiteral("may pay again")), qPrintable(words));
    }

    // PREPARE never reached the payer's bank: it has nothing on hold, and nobody may hear that it has.
    void no_amount_is_said_to_be_reserved_that_is_not() {
        auto made = std::make_unique<DeskCase>();
        made->fault("T", "drop PREPARE from T to A");
        made->pay("INV-2042");
        made->passMs(500);
        Read read;
        read.more(*made);
        QVERIFY(read.payment->open());
        QCOMPARE(read.payment->held_minor(), 0);
        QVERIFY2(read.words().contains(QStringLiteral("No amount is reserved")), qPrintable(read.words()));

        made->fault("A", "crash before receive PREPARE at A");
        made->pay("INV-2043");
        made->passMs(500);
        read.more(*made);
        QVERIFY(read.payment->open());
        QVERIFY2(read.words().contains(QStringLiteral("The amount may be reserved")), qPrintable(read.words()));
    }

    // A's refusal proves the ABORT though T never heard it: the payment does not count, whatever B was forced to.
    void an_abort_that_only_a_refusal_proves_is_no_payment_that_counts() {
        auto made = std::make_unique<DeskCase>();
        made->fault("T", "drop PREPARE from T to A");
        made->fault("T", "crash after receive YES at T");
        made->pay("INV-2042");
        made->passMs(3000);
        made->order("A", Order::Refuse);
        made->order("B", Order::ForceCommit);
        Read read;
        read.more(*made);
        QCOMPARE(read.payment->decision, Outcome::none);
        QCOMPARE(advice::forced_against(read.view, *read.payment).proved, Outcome::abort);
        QVERIFY2(read.words().contains(QStringLiteral("was not carried out: please do not pay again")) && !read.words().contains(QStringLiteral("is valid")), qPrintable(read.words()));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskCustomerTest;
INDOUBT_TEST(DeskCustomerTest);
#include "desk_customer_test.moc"
