// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Keyboard use: typing after a button press triggers no other button, and each action on a payment has a command in the palette.
#include <QPushButton>

#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::console;

class ShellTypingTest : public QObject {
    Q_OBJECT

    // Sends the keys one by one to the widget that has the focus.
    static void typeOn(const QString& words) {
        for (const QChar letter : words)
            if (auto* focus = QApplication::focusWidget()) QTest::keyClicks(focus, QString(letter));
    }
    template <class T>
    T* focused(const char* name) {
        auto* widget = m_console->find<T>(QLatin1String(name));
        if (!widget) return nullptr;
        m_console->window().activateWindow();
        widget->setFocus();
        return QTest::qWaitFor([&] { return widget->hasFocus(); }, tests::wait_limit_ms) ? widget : nullptr;
    }
    bool run(const char* command) { return m_console->context().commands->run(QLatin1String(command)); }
    view::TransactionPtr payment() { return m_console->feed().newest().find(m_xid); }

  private slots:
    void initTestCase() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive());
        QVERIFY(m_console->client().add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = m_console->client().submit(tests::story_payment("INV-7"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        m_xid = paid->xid;
        QTRY_VERIFY_WITH_TIMEOUT(payment() && payment()->long_in_doubt(m_console->feed().liveHlc()), 20'000);
        m_console->context().selection->selectPayment(m_xid);
    }
    void cleanupTestCase() { m_console.reset(); }

    void typing_after_a_claim_does_not_release_it() {
        m_console->go(2);
        auto* claim = focused<QPushButton>("claim");
        QVERIFY(claim);
        QTRY_VERIFY(claim->isEnabled());
        QTest::keyClick(claim, Qt::Key_Space);
        typeOn(QStringLiteral("the customer is on the phone"));
        QTRY_COMPARE(claim->text(), QStringLiteral("Release..."));
        typeOn(QStringLiteral("and waits for an answer"));
        QVERIFY(!m_console->find<QWidget>(QStringLiteral("handOverDialog")));
        QCOMPARE(payment()->claimed_by, m_console->context().session->actor());
        QCOMPARE(m_console->context().selection->xid(), m_xid);
    }

    // The dialog returns the focus to the button that opened it.
    void typing_after_a_release_does_not_claim_it_again() {
        m_console->go(2);
        auto* claim = m_console->find<QPushButton>(QStringLiteral("claim"));
        QTRY_COMPARE(claim->text(), QStringLiteral("Release..."));
        QVERIFY(m_console->press(QStringLiteral("claim")));
        QVERIFY(m_console->press(QStringLiteral("handOverConfirm")));
        QTRY_VERIFY(payment()->claimed_by.empty());
        QTRY_COMPARE(claim->text(), QStringLiteral("Claim"));
        m_console->window().activateWindow();
        QTRY_VERIFY(QApplication::focusWidget() && QApplication::focusWidget()->window() == &m_console->window());
        typeOn(QStringLiteral("somebody else goes on"));
        QTest::mouseClick(claim, Qt::LeftButton);
        QTRY_COMPARE(claim->text(), QStringLiteral("Release..."));
        QVERIFY(!claim->hasFocus());
        typeOn(QStringLiteral("no it is mine"));
        QVERIFY(!m_console->find<QWidget>(QStringLiteral("handOverDialog")));
    }

    void a_note_with_a_reminder_is_written_from_the_palette() {
        m_console->go(3);
        QVERIFY(run("payment.note"));
        auto* confirm = m_console->find<QPushButton>(QStringLiteral("noteConfirm"));
        QVERIFY(confirm && m_console->type(QStringLiteral("noteWords"), QStringLiteral("the bank calls back")));
        QVERIFY(confirm->isEnabled());
        QVERIFY(m_console->type(QStringLiteral("lookAgain"), QStringLiteral("soon")));
        QVERIFY(!confirm->isEnabled());
        QVERIFY(m_console->type(QStringLiteral("lookAgain"), QStringLiteral("in 10 min")));
        QVERIFY(confirm->isEnabled());
        QTest::keyClick(confirm, Qt::Key_Space);
        QTRY_VERIFY(payment()->look_again_ns > m_console->feed().liveHlc());
    }

    void the_palette_records_that_the_current_user_informed_the_customer() {
        QVERIFY(run("person.ben"));
        QCOMPARE(m_console->context().session->person(), QStringLiteral("Ben Roth"));
        QVERIFY(!run("person.ben"));  // the current user
        QVERIFY(run("payment.informed"));
        const auto reported = [&] {
            const auto order = payment()->order;
            return order && order->actor == "Ben Roth" && !order->facts.informed.empty();
        };
        QTRY_VERIFY(reported());
        QTRY_VERIFY(m_console->text(QStringLiteral("customerInformed")).contains(QStringLiteral("Ben Roth gave the customer")));
        QVERIFY(run("person.ana"));
    }

    void typing_after_removing_a_fault_presses_no_other_button() {
        QVERIFY(run("open.watch") && m_console->client().clear_faults(std::nullopt, "test").ok());
        QTRY_COMPARE(m_console->faultTags().size(), 0);
        for (const char* rule : {"cut A and B", "cut A and C"}) QVERIFY(m_console->client().add_fault(rule, "test").ok());
        QTRY_COMPARE(m_console->faultTags().size(), 2);
        auto* tag = m_console->window().findChildren<console::widgets::FaultTag*>().last();
        tag->setFocus();
        QTest::keyClick(tag, Qt::Key_Space);
        QTRY_COMPARE(m_console->faultTags().size(), 1);
        QCOMPARE(m_console->window().focusWidget(), m_console->find<QWidget>("clusterMap"));
    }

  private:
    std::unique_ptr<tests::ConsoleUnderTest> m_console;
    base::Xid m_xid;
};

INDOUBT_TEST(ShellTypingTest);
#include "shell_typing_test.moc"
#include "ui/widgets/chip.h"
