// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of a new payment pays from and to what its fields show, or not at all.
#include <QAbstractItemView>
#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>
#include <set>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "shell/dialogs/new_payment_dialog.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

namespace indoubt::tests {

using namespace console;

namespace {

struct Dialog : Surroundings {
    Dialog() {
        made.pay("INV-1");
        show(Trace{made.takeEvents(), made.xid(), 0});
        dialog = std::make_unique<shell::NewPaymentDialog>(context(), events::ProtocolChoice{"2pc-pa"}, nullptr);
        dialog->show();
        dialog->activateWindow();
        write("newPayment.amount", "5.00");
        write("newPayment.reference", "WRONG-1");
    }
    void write(const char* name, const char* text) { dialog->findChild<QLineEdit*>(QLatin1String(name))->setText(QLatin1String(text)); }
    QComboBox* box(const char* name) const { return dialog->findChild<QComboBox*>(QLatin1String(name)); }
    QPushButton* pay() const { return dialog->findChild<QPushButton*>(QStringLiteral("newPayment.pay")); }
    QString problem() const { return dialog->findChild<QLabel*>(QStringLiteral("newPayment.problem"))->text(); }
    std::shared_ptr<events::Payment> payment() const { return pay()->property("payment").value<std::shared_ptr<events::Payment>>(); }
    void typeAccount(QComboBox* box, const QString& text) {
        box->lineEdit()->setFocus();
        box->lineEdit()->selectAll();
        QTest::keyClicks(box->lineEdit(), text);
    }
    DeskCase made;
    std::unique_ptr<shell::NewPaymentDialog> dialog;
};

}  // namespace

class ShellPaymentDialogTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    // "Three branches in doubt" are seen only with three banks.
    void while_a_fault_waits_for_it_three_banks_are_proposed() {
        for (const bool paidBefore : {false, true}) {
            DeskCase made;
            made.pay("INV-1");
            auto events = made.takeEvents();
            events::Event fault;
            auto note = std::make_shared<events::Note>();
            note->count = 1;
            note->text = "crash after force COMMIT at T";
            fault.node = base::NodeId::of("T");
            fault.incarnation = events.back().incarnation;
            fault.seq = 1'000'000;
            fault.hlc = fault.at_ns = events.back().hlc + 1;
            fault.kind = events::EventKind::fault_on;
            fault.payload = std::shared_ptr<const events::Note>(std::move(note));
            events.push_back(std::move(fault));
            Surroundings all;
            all.show(Trace{std::move(events), made.xid(), 0});
            const auto accounts = all.feed->newest().accounts();
            shell::NewPaymentDialog::Accounts last;
            if (paidBefore) last = {std::pair{accounts.front().node, accounts.front().account}, std::pair{accounts.front().node, accounts.front().account}};
            shell::NewPaymentDialog dialog(all.context(), events::ProtocolChoice{"2pc-pa"}, nullptr, last);
            dialog.findChild<QLineEdit*>(QStringLiteral("newPayment.amount"))->setText(QStringLiteral("50"));
            dialog.findChild<QLineEdit*>(QStringLiteral("newPayment.reference"))->setText(QStringLiteral("LESSON-1"));
            const auto payment = dialog.findChild<QPushButton*>(QStringLiteral("newPayment.pay"))->property("payment").value<std::shared_ptr<events::Payment>>();
            QVERIFY2(payment, qPrintable(dialog.findChild<QLabel*>(QStringLiteral("newPayment.problem"))->text()));
            std::set<std::string> banks;
            for (const auto& leg : payment->legs) banks.insert(leg.node.name());
            QCOMPARE(banks.size(), std::size_t(3));
        }
    }

    void the_accounts_of_the_last_payment_are_offered_first() {
        Dialog d;
        auto* from = d.box("newPayment.from");
        from->setCurrentIndex(1);
        d.box("newPayment.to")->setCurrentIndex(0);
        const auto last = d.dialog->accounts();
        const QString payer = from->currentText(), payee = d.box("newPayment.to")->currentText();
        d.dialog = std::make_unique<shell::NewPaymentDialog>(d.context(), events::ProtocolChoice{"2pc-pa"}, nullptr, last);
        QCOMPARE(d.box("newPayment.from")->currentText(), payer);
        QCOMPARE(d.box("newPayment.to")->currentText(), payee);
    }

    void words_that_are_no_account_pay_nothing() {
        Dialog d;
        QVERIFY(d.pay()->isEnabled());
        for (const char* name : {"newPayment.from", "newPayment.to"}) {
            auto* box = d.box(name);
            const int before = box->currentIndex();
            d.typeAccount(box, QStringLiteral("nobody of this name"));
            QVERIFY(!d.pay()->isEnabled());
            QTest::keyClick(box->lineEdit(), Qt::Key_Return);
            QVERIFY2(d.dialog->isVisible() && !d.pay()->isEnabled(), "it stays unfinished");
            QVERIFY2(d.problem().contains(QStringLiteral("nobody of this name")), qPrintable(d.problem()));
            box->setEditText(box->itemText(before));
            QVERIFY(d.pay()->isEnabled());
        }
    }

    void nobody_takes_the_fee_of_what_he_pays_and_enter_in_an_account_pays_nothing() {
        Dialog d;
        d.write("newPayment.fee", "0.50");
        auto* fee = d.box("newPayment.feeTo");
        fee->setCurrentIndex(d.box("newPayment.from")->currentIndex() + 1);  // "no fee" is first
        QVERIFY2(!d.pay()->isEnabled() && d.problem().contains(QStringLiteral("fee")), qPrintable(d.problem()));
        fee->setCurrentIndex(d.box("newPayment.to")->currentIndex() + 1);
        QVERIFY2(d.pay()->isEnabled(), qPrintable(d.problem()));
        fee->setFocus();
        QTest::keyClick(fee, Qt::Key_Return);
        QCOMPARE(d.pay()->text(), QStringLiteral("Pay"));
        QVERIFY(d.dialog->isVisible());
        QCOMPARE(d.dialog->focusWidget(), d.dialog->findChild<QLineEdit*>(QStringLiteral("newPayment.reference")));
    }

    void an_amount_is_taken_as_the_person_writes_it_and_never_guessed() {
        Dialog d;
        d.write("newPayment.amount", "1.250,50");
        QVERIFY2(d.payment(), qPrintable(d.problem()));
        QCOMPARE(d.payment()->amount.minor, std::int64_t(125'050));
        d.write("newPayment.amount", "1.250");
        QVERIFY(!d.pay()->isEnabled());
        QVERIFY2(d.problem().contains(QStringLiteral("write 1250 or 1.25")), qPrintable(d.problem()));
    }

    void tab_goes_from_field_to_field_as_they_stand() {
        Dialog d;
        d.box("newPayment.from")->setFocus();
        int last = -1;
        for (int i = 0; i < 7; ++i) {
            const int y = d.dialog->focusWidget()->mapTo(d.dialog.get(), QPoint()).y();
            QVERIFY2(y > last, qPrintable(d.dialog->focusWidget()->objectName()));
            last = y;
            QTest::keyClick(d.dialog->focusWidget(), Qt::Key_Tab);
        }
    }

    void a_click_into_the_words_shows_every_account() {
        Dialog d;
        auto* from = d.box("newPayment.from");
        QTest::mouseClick(from->lineEdit(), Qt::LeftButton);
        auto* list = from->completer()->popup();
        QTRY_VERIFY(list->isVisible());
        QCOMPARE(list->model()->rowCount(), from->count());
    }

    void the_only_account_that_holds_the_words_is_filled_in_and_paid_from() {
        Dialog d;
        auto* from = d.box("newPayment.from");
        const int wanted = d.box("newPayment.to")->currentIndex() == 0 ? 1 : 0;
        const QString text = from->itemText(wanted);
        const QString part = text.chopped(2);
        int holders = 0;
        for (int i = 0; i < from->count(); ++i) holders += from->itemText(i).contains(part);
        QCOMPARE(holders, 1);
        d.typeAccount(from, part);
        QVERIFY2(!d.payment(), "never another than the one shown");
        emit from->lineEdit()->editingFinished();
        QCOMPARE(from->currentText(), text);
        QCOMPARE(from->currentIndex(), wanted);
        QVERIFY2(!d.problem().contains(QStringLiteral("no account matches")), qPrintable(d.problem()));
    }

    void an_account_is_offered_and_meant_in_whatever_spelling() {
        Dialog d;
        auto* from = d.box("newPayment.from");
        const int wanted = d.box("newPayment.to")->currentIndex() == 0 ? 1 : 0;
        const QString text = from->itemText(wanted), typed = text.chopped(2).toUpper().replace(u'E', QStringLiteral("e\u0301"));  // an accent too many, as a Mac writes it
        QVERIFY(typed.size() > text.size() - 2);
        from->completer()->setCompletionPrefix(typed);
        QCOMPARE(from->completer()->completionCount(), 1);
        QCOMPARE(from->completer()->currentCompletion(), text);
        from->setEditText(typed);
        emit from->lineEdit()->editingFinished();
        QCOMPARE(from->currentText(), text);
        QCOMPARE(from->currentIndex(), wanted);
    }
};

}  // namespace indoubt::tests

using indoubt::tests::ShellPaymentDialogTest;
INDOUBT_TEST(ShellPaymentDialogTest);
#include "shell_payment_dialog_test.moc"
