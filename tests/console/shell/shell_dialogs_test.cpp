// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of the dialog frame, in the dialogs of the window.
#include <QDateEdit>
#include <QPushButton>

#include "console/support/desktop.h"
#include "console/support/pictures.h"
#include "console/support/usability.h"
#include "places/xa/attach_dialog.h"
#include "shell/clusters/connect_dialog.h"
#include "shell/clusters/new_cluster_dialog.h"
#include "shell/dialogs/keys_sheet.h"
#include "shell/dialogs/new_payment_dialog.h"
#include "shell/help/preferences_dialog.h"
#include "shell/notifications/notification_list.h"
#include "support/test_main.h"
#include "ui/theme/style.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/questions.h"

using namespace indoubt;
using console::widgets::DialogFrame;

class ShellDialogsTest : public QObject {
    Q_OBJECT

    static QList<QPushButton*> highlighted(const QWidget* dialog) {
        auto buttons = dialog->findChildren<QPushButton*>();
        buttons.removeIf([](const QPushButton* button) {
            return !button->isVisible() || console::theme::buttonKind(button) != console::theme::ButtonKind::Primary;
        });
        return buttons;
    }

    static bool pressCtrlEnter(QWidget* dialog) {
        dialog->activateWindow();
        if (!QTest::qWaitFor([dialog] { return QApplication::activeWindow() == dialog; }, tests::wait_limit_ms)) return false;
        QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
        return true;
    }

  private slots:
    void ctrl_enter_never_stops_a_cluster() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().session->setCluster(console::theme::Environment::Production, QStringLiteral("Rhein"), false);
        console.window().close();
        QVERIFY(tests::appears(console, "closeDialog"));
        auto* dialog = console.find<DialogFrame>("closeDialog");
        tests::keepPicture(dialog->grab().toImage(), "closeDialog");
        QTRY_COMPARE(tests::pageFaults(*dialog).join('\n'), QString());
        QCOMPARE(dialog->windowTitle(), QString("Keep the cluster running? (PRODUCTION Rhein)"));
        auto* keep = console.find<QPushButton>("close.keep");
        keep->disconnect(dialog);  // The test starts no daemon.
        const QSignalSpy kept(keep, &QPushButton::clicked);
        QVERIFY(pressCtrlEnter(dialog));
        QCOMPARE(kept.size(), 1);
        QCOMPARE(highlighted(dialog), QList{keep});
        QVERIFY(console.window().isVisible() && console.window().live());
    }

    void each_dialog_fits_and_highlights_one_button() {
        namespace shell = console::shell;
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {1280, 720});
        QVERIFY(console.untilLive());
        const auto& context = console.context();
        QWidget* window = &console.window();
        shell::showAbout(window);
        for (DialogFrame* dialog : std::initializer_list<DialogFrame*>{
                 console.find<DialogFrame>("about"), new shell::NewPaymentDialog(context, {"2pc-pa"}, window),
                 new shell::NewClusterDialog(context, window), new shell::ConnectDialog(context, {}, window),
                 new shell::PreferencesDialog(context, {}, window), new shell::KeysSheet(window),
                 new shell::NotificationList({"09:15  Ben Roth assigned INV-1 to you."}, window),
                 new console::xa::AttachDialog("test", window)}) {
            const QByteArray name = dialog->objectName().toUtf8();
            dialog->open();
            QVERIFY(QTest::qWaitForWindowExposed(dialog));
            tests::keepPicture(dialog->grab().toImage(), name);
            QVERIFY2(highlighted(dialog) == QList{dialog->highlightedButton()}, name);
            QVERIFY2(dialog->height() <= 688, name + ' ' + QByteArray::number(dialog->height()));
            QVERIFY2(tests::pageFaults(*dialog).isEmpty(), name + ": " + tests::pageFaults(*dialog).join("; ").toUtf8());
            if (auto* day = dialog->findChild<QDateEdit*>()) QCOMPARE(day->text(), day->date().toString(Qt::ISODate));
            dialog->reject();
        }
    }

    void an_input_error_focuses_its_field_and_leaves_the_buttons_in_place() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto* dialog = new console::shell::NewClusterDialog(console.context(), &console.window());
        dialog->open();
        QVERIFY(console.type("newCluster.name", "Rhein") && console.choose("newCluster.environment", "PRODUCTION") &&
                console.type("newCluster.A.name", "Rheinbank"));
        QTest::qWait(0);
        const QRect before = dialog->actButton()->geometry();
        QVERIFY(pressCtrlEnter(dialog) && tests::resultOf(console).contains("name of bank B"));
        QTest::qWait(0);
        tests::keepPicture(dialog->grab().toImage(), "inputError");
        QCOMPARE(dialog->focusWidget()->objectName(), QString("newCluster.B.name"));
        QCOMPARE(dialog->actButton()->geometry(), before);
        for (const auto* glyph : dialog->findChildren<console::widgets::GlyphLabel*>()) QVERIFY(!glyph->isVisible());
        QVERIFY(console.type("newCluster.B.name", "E") && !console.find<QWidget>("job.result"));
    }

    void the_message_line_is_as_wide_as_the_dialog_also_in_a_shortened_payment() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().session->setCluster(console::theme::Environment::Production, QStringLiteral("Rhein"), false);
        console::shell::NewPaymentDialog dialog(console.context(), {"2pc-pa"}, nullptr);
        dialog.open();
        const int whole = dialog.height();
        dialog.shorten(false);
        QTRY_VERIFY(dialog.height() < whole);
        tests::keepPicture(dialog.grab().toImage(), "firstPayment");
        QCOMPARE(dialog.findChild<QWidget*>("newPayment.problem")->width(), dialog.width() - 40);
    }

    void ctrl_enter_closes_a_dialog_that_only_informs() {
        const QPointer dialog = console::widgets::inform(nullptr, "note", "Note", QString("Words"));
        QVERIFY(pressCtrlEnter(dialog));
        QTRY_VERIFY(!dialog);
    }

    void a_double_click_acts_once() {
        console::widgets::DialogFrame dialog({}, {}, "Open a loan", nullptr);
        dialog.setActButton("Preview", false);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        const QSignalSpy acted(&dialog, &console::widgets::DialogFrame::acted);
        QTest::mouseDClick(dialog.windowHandle(), Qt::LeftButton, {}, dialog.actButton()->geometry().center());
        QCOMPARE(acted.size(), 1);
    }

    void an_export_starts_in_a_visible_folder_and_asks_before_it_replaces() {
        using console::widgets::ExportDialog;
        const tests::EmptyHome home;
        QVERIFY(QDir::home().mkpath(".local/share/indoubt"));
        QSettings().setValue("export/folder", home.file(".local/share/indoubt"));
        QCOMPARE(ExportDialog::startFolder(), QDir::homePath());
        QVERIFY(QDir::home().mkdir("Documents") && QFile(home.file("Documents/a.csv")).open(QIODevice::WriteOnly));
        ExportDialog dialog("Export", "a", {{"CSV", "csv"}}, nullptr);
        QCOMPARE(dialog.directory().path(), home.file("Documents"));
        const QSignalSpy chosen(&dialog, &ExportDialog::chosen);
        dialog.open();
        static_cast<QDialog&>(dialog).accept();
        auto* question = dialog.findChild<DialogFrame*>("replaceFile");
        QVERIFY(question && chosen.isEmpty() && pressCtrlEnter(question));
        QCOMPARE(chosen.size(), 1);
    }
};

INDOUBT_TEST(ShellDialogsTest);
#include "shell_dialogs_test.moc"
