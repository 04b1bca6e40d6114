// SPDX-License-Identifier: GPL-3.0-or-later
// What a trainer uses in the Lab of a whole console: the course, lesson files, the explorer's presets and the sandbox's protocol.
#include <QComboBox>
#include <QFileDialog>
#include <QPushButton>
#include <QScopeGuard>
#include <QSpinBox>

#include "client/api/running.h"
#include "console/support/painted_text.h"
#include "console/support/pictures.h"
#include "console/support/story_support.h"
#include "feed/text/wording.h"
#include "lessons/course/topics.h"
#include "places/lab/explore_page.h"
#include "places/lab/lab_place.h"
#include "places/lessons/lesson_window.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;

class LabTeachingTest : public QObject {
    Q_OBJECT
    using Console = tests::ConsoleUnderTest;
    using LessonWindow = console::teaching::LessonWindow;

    static LessonWindow* lessonWindow() {
        for (auto* top : QApplication::topLevelWidgets())
            if (auto* window = qobject_cast<LessonWindow*>(top); window && window->isVisible()) return window;
        return nullptr;
    }
    static void openFile(Console& ui, const QString& path) {
        QVERIFY(ui.press(QStringLiteral("lessons.file")));
        QFileDialog* dialog = nullptr;
        QTRY_VERIFY((dialog = ui.find<QFileDialog>(QStringLiteral("lessonFileDialog"))));
        dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
        static_cast<QDialog*>(dialog)->accept();
    }
    static void write(const QString& path, const QByteArray& text) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    static void chooseProtocol(Console& ui, const char* protocol) {
        QVERIFY(ui.chooseOnMap("injectFault", "sandbox.protocol"));
        QComboBox* choice = nullptr;
        QTRY_VERIFY((choice = ui.find<QComboBox>(QStringLiteral("sandbox.choice"))));
        QCOMPARE(choice->findData(QStringLiteral("x-majority-2pc")), -1);
        const int index = choice->findData(QLatin1String(protocol));
        QVERIFY(index >= 0);
        choice->setCurrentIndex(index);
    }
    static void confirmRestart(Console& ui, const char* expected, std::size_t nodes) {
        const QSignalSpy live(&ui.window(), &console::shell::MainWindow::becameLive);
        ui.find<console::widgets::DialogFrame>(QStringLiteral("sandboxDialog"))->actButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(live.size(), 1, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(ui.feed().newest().shape() && ui.feed().newest().shape()->protocol.name == expected, 15'000);
        QTRY_COMPARE_WITH_TIMEOUT(ui.feed().newest().nodes().size(), nodes, 15'000);
        QTRY_VERIFY_WITH_TIMEOUT(ui.feed().newest().account_count() >= 5, 15'000);
    }
    static QStringList references(Console& ui) {
        QStringList all;
        const auto& view = ui.feed().newest();
        for (std::size_t i = 0; i < view.size(); ++i)
            if (const auto& t = view.at(i); t.state == view::PaymentState::committed)
                all << console::feed::referenceText(t) + u' ' + QString::fromStdString(t.protocol.name);
        return all;
    }

  private slots:
    void the_lab_opens_on_the_course_and_enter_opens_a_lesson_in_the_language_of_the_console() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        const auto english = qScopeGuard([&] { ui.window().speak(console::shell::Language::English); });
        for (const std::string language : {"en", "zh_CN"}) {
            ui.context().navigator->open(QStringLiteral("lab"));
            const auto course = lessons::course(language);
            const auto topics = lessons::by_topic(course);
            QTableView* list = nullptr;
            QTRY_VERIFY((list = ui.find<QTableView>(QStringLiteral("lessons.list"))));
            QVERIFY(course.size() > 2);
            QCOMPARE(list->model()->rowCount(), static_cast<int>(course.size() + topics.size()));
            QCOMPARE(list->model()->index(2, 1).data().toString().toStdString(), course[1].title);
            QCOMPARE(list->model()->index(list->currentIndex().row(), 1).data().toString().toStdString(), course[0].title);
            list->setCurrentIndex(list->model()->index(2, 0));
            QTest::keyClick(list, Qt::Key_Return);
            QTRY_VERIFY(lessonWindow());
            QCOMPARE(lessonWindow()->player().lesson().name, course[1].name);
            QCOMPARE(lessonWindow()->player().lesson().language, language);
            ui.window().speak(console::shell::Language::Chinese);
            QVERIFY2(lessonWindow(), "a lesson stays open when the Lab is rebuilt");
            lessonWindow()->close();
        }
    }

    void a_topic_shows_its_minutes_and_opens_its_first_lesson() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        ui.window().resize(1280, 720);
        ui.context().navigator->run(QStringLiteral("open.lab.lessons"));
        QTableView* list = nullptr;
        QTRY_VERIFY((list = ui.find<QTableView>(QStringLiteral("lessons.list"))));
        QVERIFY(ui.text(QStringLiteral("lessons.path")).startsWith(QStringLiteral("Start with lesson 1")));
        const auto cell = [list](int row, int column) { return list->model()->index(row, column).data().toString(); };
        QCOMPARE(QStringList({cell(6, 1), cell(6, 4), cell(7, 0)}), QStringList({"Timeouts and recovery", "31", "18"}));
        QTRY_COMPARE(tests::cutTexts(ui.window()), QStringList());
        QTest::qWait(200);
        tests::keepPicture(ui.window().grab().toImage(), "lab-lessons");
        list->setCurrentIndex(list->model()->index(6, 0));
        QVERIFY(ui.press(QStringLiteral("lessons.open")));
        QTRY_VERIFY(lessonWindow());
        QCOMPARE(lessonWindow()->player().lesson().name, "vote-timeout");
        tests::keepPicture(lessonWindow()->grab().toImage(), "lab-lesson");
        lessonWindow()->close();
    }

    void a_scenario_file_opens_and_a_wrong_one_names_its_line_and_column() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        ui.context().navigator->run(QStringLiteral("open.lab.lessons"));
        const QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("mine.scenario.textproto"));
        const QByteArray scenario = R"(name: "Mine"
participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "200.00" } }
participants { node: "B" accounts { account: "shop" currency: "EUR" } }
steps { pay { reference: "P1" currency: "EUR"
  legs { kind: "debit" node: "A" account: "mara" amount: "120.00" }
  legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
)";
        write(path, scenario + "colour: 3\n");
        openFile(ui, path);
        const auto problem = [&] { return ui.text(QStringLiteral("lessons.problem")); };
        QTRY_VERIFY2(problem().contains(QRegularExpression(QStringLiteral("mine.scenario.textproto:7:\\d+"))), qPrintable(problem()));
        QVERIFY(!lessonWindow());
        write(path, scenario);
        openFile(ui, path);
        QTRY_VERIFY2(lessonWindow(), qPrintable(problem()));
        QCOMPARE(lessonWindow()->player().lesson().title, "Mine");
        QVERIFY(!ui.find<QLabel>(QStringLiteral("lessons.problem")));
    }

    void a_blank_stepper_opens_and_the_course_is_exported() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        ui.context().navigator->run(QStringLiteral("open.lab.lessons"));
        QTRY_VERIFY(ui.press(QStringLiteral("lessons.blank")));
        auto* dialog = ui.find<console::widgets::DialogFrame>(QStringLiteral("blankStepperDialog"));
        QVERIFY(dialog);
        auto* protocol = dialog->findChild<QComboBox*>();
        protocol->setCurrentIndex(protocol->findData(QStringLiteral("paxos-commit")));
        dialog->findChild<QSpinBox*>(QStringLiteral("blank.participants"))->setValue(4);
        tests::keepPicture(dialog->grab().toImage(), "lab-blank");
        dialog->actButton()->click();
        QTRY_VERIFY(lessonWindow());
        QCOMPARE(lessonWindow()->player().stepper().situation().nodes.size(), std::size_t{3 + 4});
        lessonWindow()->close();

        const QTemporaryDir folder;
        QVERIFY(ui.press(QStringLiteral("lessons.export")));
        auto* files = ui.window().findChild<QFileDialog*>();
        QVERIFY(files);
        files->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(folder.filePath(QStringLiteral("course")));
        static_cast<QDialog*>(files)->accept();
        QTRY_VERIFY_WITH_TIMEOUT(ui.text(QStringLiteral("lessons.problem")).startsWith(QStringLiteral("Saved")), 60'000);
        QFile site(folder.filePath(QStringLiteral("course.html")));
        QVERIFY(site.open(QIODevice::ReadOnly));
        QCOMPARE(site.readAll().count("<article"), static_cast<qsizetype>(lessons::course().size() + 1));
    }

    void each_preset_gives_its_stated_result_data() {
        QTest::addColumn<QString>("finding");  // the type of the first one; empty: there is none
        QTest::addColumn<bool>("wrongBalance");
        QTest::newRow("2pc-blocks") << "blocked" << false;
        QTest::newRow("3pc-survives") << "" << false;
        QTest::newRow("3pc-splits") << "violation" << true;
        QTest::newRow("quorum-3pc") << "blocked" << false;
        QTest::newRow("paxos-commit") << "" << false;
        QTest::newRow("majority-voting") << "violation" << true;
        QTest::newRow("unfenced-backup") << "violation" << true;
    }
    void each_preset_gives_its_stated_result() {
        QFETCH(QString, finding);
        QFETCH(bool, wrongBalance);
        Console ui(false);
        QVERIFY(ui.untilLive());
        ui.context().navigator->open(QStringLiteral("lab"));
        ui.window().findChild<console::lab::LabPlace*>()->openPage(console::lab::LabPlace::Explore);
        QVERIFY(!ui.find<QComboBox>(QStringLiteral("explore.choice")));
        auto* preset = ui.find<QAbstractButton>(QStringLiteral("explore.preset.") + QTest::currentDataTag());
        QVERIFY(preset);
        preset->click();
        QVERIFY(ui.press(QStringLiteral("explore.start")));
        QTRY_VERIFY_WITH_TIMEOUT(!ui.window().findChild<console::lab::ExplorePage*>()->running(), 120'000);
        const QString verdict = ui.text(QStringLiteral("explore.verdict"));
        QVERIFY2(verdict.startsWith(wrongBalance ? u"Violated" : u"No violations. The search is complete"), qPrintable(verdict));
        QCOMPARE(ui.rows(QStringLiteral("explore.findings")).value(0).section(QStringLiteral(" | "), 0, 0), finding);
        // The explorer finds no short trace to the blocked states of quorum 3PC, so there is nothing to open.
        if (!finding.isEmpty() && std::string_view(QTest::currentDataTag()) != "quorum-3pc") {
            QVERIFY(ui.press(QStringLiteral("explore.replay")));
            QTRY_VERIFY2_WITH_TIMEOUT(lessonWindow(), qPrintable(ui.said()), 15'000);
            for (int page = 0; page < 40; ++page) QTest::keyClick(lessonWindow(), Qt::Key_PageDown);
            const auto total = lessonWindow()->player().stepper().situation().totals.at(0);
            QCOMPARE(total.balance.minor != total.initial.minor, wrongBalance);
            for (const auto& node : lessonWindow()->player().stepper().situation().nodes) {
                for (const auto& account : node.accounts) QVERIFY(account.holder == "Mara" || account.holder == "Velo Atelier");
                for (const auto& payment : node.payments) QCOMPARE(payment.reference, std::string("P1"));
            }
        }
        QVERIFY(ui.press(QStringLiteral("explore.showSettings")));
        ui.find<QSpinBox>(QStringLiteral("explore.crashes"))->stepUp();
        QVERIFY2(!preset->isChecked(), "the settings are no longer those of the preset");
    }

    void a_saga_preset_opens_its_counterexample_data() {
        QTest::addColumn<QString>("invariant");
        QTest::newRow("saga") << "";
        QTest::newRow("saga-timeout") << "Saga result";
        QTest::newRow("saga-refusals") << "Saga result";
        QTest::newRow("saga-outbox") << "Saga end";
    }
    void a_saga_preset_opens_its_counterexample() {
        QFETCH(QString, invariant);
        Console ui(false);
        QVERIFY(ui.untilLive());
        ui.context().navigator->open(QStringLiteral("lab"));
        ui.window().findChild<console::lab::LabPlace*>()->openPage(console::lab::LabPlace::Explore);
        ui.find<QAbstractButton>(QStringLiteral("explore.preset.") + QTest::currentDataTag())->click();
        QVERIFY(ui.press(QStringLiteral("explore.start")));
        QTRY_VERIFY(
            ui.text(QStringLiteral("explore.verdict")).startsWith(invariant.isEmpty() ? "No violations. The" : "Violated: " + invariant));
        if (invariant.isEmpty()) return;
        QVERIFY(ui.press(QStringLiteral("explore.replay")));
        QTRY_VERIFY(lessonWindow());
        for (int page = 0; page < 80; ++page) QTest::keyClick(lessonWindow(), Qt::Key_PageDown);
        QVERIFY(lessonWindow()->findChild<QLabel*>("lesson.warning")->text().contains(invariant));
    }

    void the_sandbox_restarts_with_another_protocol_and_keeps_the_data_of_each() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        QVERIFY(ui.pay(QStringLiteral("FIRST")));
        QTRY_COMPARE(references(ui), QStringList{"FIRST 2pc-pa"});
        for (const char* protocol : {"paxos-commit", "raft-2pc"}) {
            chooseProtocol(ui, protocol);
            QVERIFY(ui.text(QStringLiteral("sandbox.consequences")).contains(QStringLiteral("new demo accounts")));
            confirmRestart(ui, protocol, 6);
            const auto leader = [](const view::NodeRow& node) { return node.leads_term > 0; };
            if (std::string_view(protocol) == "raft-2pc")
                QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(ui.feed().newest().nodes(), leader), 15'000);
            QVERIFY(ui.pay(QStringLiteral("OTHER")));
            QTRY_COMPARE_WITH_TIMEOUT(references(ui), QStringList{QStringLiteral("OTHER ") + protocol}, 15'000);
        }
        chooseProtocol(ui, "2pc-pa");
        QVERIFY(ui.text(QStringLiteral("sandbox.consequences")).contains(QStringLiteral("continues with the data")));
        confirmRestart(ui, "2pc-pa", 4);
        QTRY_COMPARE(references(ui), QStringList{"FIRST 2pc-pa"});
        QVERIFY(!ui.context().commands->find(QStringLiteral("node.crash.T2")));
    }

    void a_sandbox_that_cannot_start_leaves_the_current_one_running() {
        Console ui(false);
        QVERIFY(ui.untilLive());
        write(ui.window().host()->dataDirectory() + QStringLiteral("/protocols"), "a file where the directory belongs");
        chooseProtocol(ui, "3pc");
        confirmRestart(ui, "2pc-pa", 4);
        QVERIFY2(ui.said().contains(QStringLiteral("protocols")), qPrintable(ui.said()));
    }

    void only_the_sandbox_of_this_console_can_be_restarted() {
        const auto whyNot = [](const console::feed::Context& context, const char* command) {
            return context.commands->find(QLatin1String(command))->whyNot();
        };
        console::shell::Options options;
        {
            Console owner(false);
            QVERIFY(owner.untilLive());
            const auto running = client::running();
            QCOMPARE(running.size(), std::size_t{1});
            options.connectTarget = QString::fromStdString(running[0].connection.target);
            options.tokenFile = QString::fromStdString(running[0].connection.token_file);
            console::shell::MainWindow guest(options);
            QTRY_VERIFY_WITH_TIMEOUT(guest.live(), 15'000);
            QVERIFY(whyNot(guest.context(), "sandbox.protocol").contains(QStringLiteral("did not start the cluster")));
        }
        options = {};
        options.environment = QStringLiteral("production");
        Console production(options);
        QTRY_VERIFY_WITH_TIMEOUT(production.window().live(), 15'000);
        QCOMPARE(whyNot(production.context(), "sandbox.protocol"), QStringLiteral("available only in the sandbox"));
        QCOMPARE(whyNot(production.context(), "open.lab.lessons"), QStringLiteral("this cluster does not allow faults"));
    }
};

INDOUBT_TEST(LabTeachingTest);
#include "lab_teaching_test.moc"
