// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of a new payment pays from and to what its fields show, or not at all.
#include <QAbstractItemView>
#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>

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

    void with_real_money_nothing_is_preselected_and_enter_does_not_pay() {
        for (const auto environment : {theme::Environment::Production, theme::Environment::Test}) {
            Dialog d;
            const auto last = d.dialog->accounts();
            d.session->setCluster(environment, QStringLiteral("Rhein"), false);
            d.dialog = std::make_unique<shell::NewPaymentDialog>(d.context(), events::ProtocolChoice{"2pc-pa"}, nullptr, last);
            d.dialog->show();
            d.write("newPayment.amount", "5.00");
            d.write("newPayment.reference", "REAL-1");
            for (const auto& [name, item] : {std::pair{"newPayment.from", 0}, std::pair{"newPayment.to", 1}}) {
                QCOMPARE(d.box(name)->currentText(), QString());
                QVERIFY2(!d.payment() && d.problem().endsWith(QStringLiteral("select an account.")), qPrintable(d.problem()));
                d.box(name)->setCurrentIndex(item);
            }
            QVERIFY2(d.pay()->isEnabled(), qPrintable(d.problem()));
            const QSignalSpy paid(d.pay(), &QPushButton::clicked);
            for (auto* field : d.dialog->findChildren<QLineEdit*>()) QTest::keyClick(field, Qt::Key_Return);
            QVERIFY(paid.isEmpty() && d.dialog->isVisible());
            QVERIFY2(d.problem().contains(QStringLiteral("Ctrl+Enter")), qPrintable(d.problem()));
            QVERIFY(d.dialog->windowTitle().contains(QStringLiteral("Rhein")));
            d.dialog->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(d.dialog.get()));
            QTest::keyClick(d.box("newPayment.to"), Qt::Key_Return, Qt::ControlModifier);
            QCOMPARE(paid.size(), 1);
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
        QVERIFY(d.pay()->isEnabled());  // It is disabled while it pays.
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
        std::pair last{-1, -1};
        for (int i = 0; i < 7; ++i) {
            const QPoint at = d.dialog->focusWidget()->mapTo(d.dialog.get(), QPoint());
            QVERIFY2(std::pair(at.y(), at.x()) > last, qPrintable(d.dialog->focusWidget()->objectName()));
            last = {at.y(), at.x()};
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
