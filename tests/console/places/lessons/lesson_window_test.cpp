// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson window as a trainer uses it: with a remote control and a mouse, on a projector of 1280 x 720.
#include "places/lessons/lesson_window.h"

#include <QApplication>
#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QSlider>
#include <QTemporaryDir>

#include "console/support/menu_click.h"
#include "console/support/painted_text.h"
#include "console/support/pictures.h"
#include "lessons/course/lesson_check.h"
#include "places/lessons/figure_view.h"
#include "shell/startup/language.h"
#include "shell/startup/zoom.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;
using namespace indoubt::console;

class LessonWindowTest : public QObject {
    Q_OBJECT
    using Kind = simulation::PlannedMove::Kind;

    static constexpr const char* crashLesson = R"(
        title: "<b>Crash</b> & wait" compare_with: "3pc"
        scenario {
          participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "200.00" } }
          participants { node: "B" accounts { account: "shop" currency: "EUR" } }
          steps { fault: "crash before send COMMIT at T" }
          steps { pay { reference: "P1" currency: "EUR"
            legs { kind: "debit" node: "A" account: "mara" amount: "120.00" }
            legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
        }
        pages { id: "start" say: "<i>PREPARE</i> is on its way." }
        pages { id: "crash" until: "node:T kind:crash" say: "The coordinator has crashed."
          question { ask: "What may A do now?"
            answers { text: "Abort" why: "T may have logged COMMIT." }
            answers { text: "Wait" correct: true why: "Only T knows the outcome." } } }
        pages { id: "recovery" moves { restart: "T" } until: "end" say: "Both banks commit." })";

    QPointer<teaching::LessonWindow> m_window;

    void open(const base::Result<lessons::Lesson>& lesson) {
        delete m_window;
        if (!lesson) qFatal("%s", lesson.error().message.english().c_str());
        auto player = lessons::Player::start(*lesson);
        if (!player) qFatal("%s", player.error().message.english().c_str());
        m_window = new teaching::LessonWindow(std::move(player).value());
        m_window->resize(1280, 720);
        m_window->show();
        activate();
    }
    void openCrashLesson() { open(lessons::parse_lesson(crashLesson, "crash.lesson.textproto")); }
    void activate() {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window));
        settle();
    }
    static void settle() {
        for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    static void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QWidget* popup = QApplication::activePopupWidget();
        QTest::keyClick(popup ? popup : QApplication::focusWidget(), key, modifiers);
        settle();
    }
    template <class Widget = QPushButton>
    QList<Widget*> visible(const char* name) const {
        auto found = m_window->findChildren<Widget*>(QLatin1String(name));
        found.removeIf([](const Widget* widget) { return !widget->isVisible(); });
        return found;
    }
    static void click(QWidget* widget) {
        QVERIFY(widget);
        QTest::mouseClick(widget, Qt::LeftButton, {}, QPoint(8, widget->height() / 2));
        settle();
    }
    void click(const char* name) { click(visible<QWidget>(name).value(0)); }
    // Of the open menu.
    static void choose(const QString& entry) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        const auto actions = menu->actions();
        const auto found = std::ranges::find_if(actions, [&](const QAction* action) { return action->text().startsWith(entry); });
        QVERIFY2(found != actions.end(), qPrintable(entry));
        tests::clickMenuEntry(menu, *found);
        settle();
    }
    void chooseFrom(const char* button, const QString& entry) {
        visible(button).value(0)->menu()->popup({});  // A click would not return before the menu closes.
        choose(entry);
    }
    teaching::FigureView* figure() const { return visible<teaching::FigureView>("lesson.figure").first(); }
    void clickFigure(lessons::Point at) {
        QTest::mouseClick(figure(), Qt::LeftButton, {}, QPointF(at.x, at.y).toPoint());
        settle();
    }
    void selectLane(const QString& node) {
        const auto lanes = figure()->figure().lanes;
        for (const lessons::LaneBox& lane : lanes)
            if (lane.node.name() == node.toStdString()) clickFigure({20, lane.top + 10});
    }
    QPushButton* moveButton(const char* node, const QString& label) {
        selectLane(QString::fromLatin1(node).trimmed());
        for (QPushButton* button : visible("lesson.move"))
            for (const QWidget* row = button; row; row = row->parentWidget())
                if (row->accessibleName().endsWith(QLatin1String(node)) && row != button && button->text().startsWith(label)) return button;
        return nullptr;
    }
    void saveAs(const QString& path) {
        auto* dialog = m_window->findChild<QFileDialog*>();
        QVERIFY(dialog);
        auto* name = dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        activate();
    }
    const simulation::Stepper& run() const { return m_window->player().stepper(); }
    const simulation::PlannedMove& lastMove() const { return run().history().back().offered.move; }
    std::vector<simulation::PlannedMove> moves() const {
        std::vector<simulation::PlannedMove> made;
        for (const auto& record : run().history()) made.push_back(record.offered.move);
        return made;
    }
    QString textOf(const char* name) const {
        const auto* label = visible<QLabel>(name).value(0);
        return label ? label->accessibleName() : QString();
    }
    QString painted() const {
        QStringList texts;
        for (const auto& text : tests::paintedTexts(*m_window)) texts << text.text;
        return texts.join(u' ').simplified();
    }
    // Text that would be illegible from the back of a room.
    static QStringList illegible(QWidget& window) {
        QStringList problems = tests::spoiltTexts(window) + tests::cutTexts(window);
        for (const auto& text : tests::paintedTexts(window))
            if (text.pixelSize < 18) problems << QStringLiteral("'%1' is %2 px high").arg(text.text).arg(text.pixelSize);
        for (const auto* area : window.findChildren<QScrollArea*>())
            if (area->isVisible() && area->verticalScrollBar()->maximum() + area->horizontalScrollBar()->maximum() > 0)
                problems << QStringLiteral("'%1' scrolls by %2 px").arg(area->objectName()).arg(area->verticalScrollBar()->maximum());
        return problems;
    }
    void picture(const QString& name) { tests::keepPicture(m_window->grab().toImage(), name); }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void cleanup() {
        delete m_window;
        shell::speak(shell::Language::English);
        shell::changeZoom(0);
        QSettings().clear();
    }

    void a_remote_control_runs_every_lesson_legibly_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("language");
        QVERIFY(!lessons::course().empty());
        for (const lessons::Lesson& lesson : lessons::course())
            for (const char* language : {"en", "zh_CN"})
                QTest::addRow("%s-%s", lesson.name.c_str(), language)
                    << QString::fromStdString(lesson.name) << QString::fromLatin1(language);
    }
    void a_remote_control_runs_every_lesson_legibly() {
        QFETCH(QString, name);
        QFETCH(QString, language);
        shell::speak(*shell::languageNamed(language));
        open(lessons::open_lesson(name.toStdString(), language.toStdString()));
        const auto& pages = m_window->player().lesson().pages;
        const auto start = moves();
        QStringList problems;
        const auto inspect = [&](const std::string& what) {
            for (const QString& problem : illegible(*m_window)) problems << QString::fromStdString(what) + QStringLiteral(": ") + problem;
            if (qEnvironmentVariableIsSet("INDOUBT_ALL_PAGES"))
                picture(QStringLiteral("%1-%2-%3").arg(language, name, QString::fromStdString(what)));
        };
        for (std::size_t page = 0; page < pages.size(); ++page) {
            QCOMPARE(m_window->player().page(), page);
            QCOMPARE(textOf("lesson.caption"), QString::fromStdString(pages[page].say));
            inspect(std::to_string(page + 1));
            if (pages[page].question) {
                press(Qt::Key_PageDown);
                inspect(std::to_string(page + 1) + "-answer");
            }
            press(Qt::Key_Tab);
            if (page + 1 < pages.size()) press(Qt::Key_PageDown);
        }
        QCOMPARE(visible("lesson.next").first()->isEnabled(), !m_window->player().lesson().next.empty());
        if (!m_window->player().lesson().compare_with.empty()) {
            press(Qt::Key_C);
            QVERIFY2(!visible<QWidget>("lesson.comparison").isEmpty(), qPrintable(textOf("lesson.notice")));
            inspect("comparison");
            press(Qt::Key_Escape);
        }
        for (std::size_t i = 1; i < pages.size(); ++i) press(Qt::Key_PageUp);
        QCOMPARE(m_window->player().page(), std::size_t{0});
        QVERIFY(moves() == start);
        QCOMPARE(m_window->size(), QSize(1280, 720));
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void six_lanes_fit_with_their_moves() {
        QByteArray text(crashLesson);
        text.truncate(text.indexOf("pages { id: \"crash\""));
        text.replace("scenario {", R"(scenario { protocol: "paxos-commit" faults: 1 participants { node: "C" })");
        open(lessons::parse_lesson(text.toStdString(), "six.lesson.textproto"));
        QCOMPARE(run().situation().nodes.size(), std::size_t{6});
        for (int i = 0; i < 12; ++i) {
            QCOMPARE(illegible(*m_window), QStringList());
            for (int lane = 0; lane < 6; ++lane) {
                press(Qt::Key_N);
                const std::string node = visible("lesson.node").first()->text().section(u' ', -1).toStdString();
                qsizetype reachable = visible("lesson.move").size();
                for (const QPushButton* more : visible("lesson.more")) reachable += more->menu()->actions().size();
                QCOMPARE(reachable, std::ranges::count_if(run().offered(), [&](const auto& one) {
                             const bool listed = one.move.node.empty() || one.move.node.name() == node;
                             return listed && one.move.kind != Kind::drop && one.move.kind != Kind::duplicate;
                         }));
            }
            press(Qt::Key_S);
        }
    }

    void lesson_text_is_shown_literally() {
        openCrashLesson();
        QVERIFY2(painted().contains(QStringLiteral("<b>Crash</b> & wait")), qPrintable(painted()));
        QVERIFY(painted().contains(QStringLiteral("<i>PREPARE</i>")));
    }

    void a_message_is_delivered_duplicated_and_dropped_among_the_moves_of_its_recipient() {
        openCrashLesson();
        const QString prepare = QStringLiteral("PREPARE");
        click(moveButton(" A", prepare));
        QVERIFY(lastMove().kind == Kind::deliver && lastMove().node == base::NodeId::of("A"));
        QVERIFY(!moveButton(" A", prepare));
        QCOMPARE(textOf("lesson.caption"), QString::fromStdString(run().history().back().offered.description.english()));

        selectLane(QStringLiteral("B"));
        click("lesson.messageMenu");
        QCOMPARE(illegible(*QApplication::activePopupWidget()), QStringList());
        choose(QStringLiteral("Duplicate"));
        QVERIFY(lastMove().kind == Kind::duplicate && lastMove().node == base::NodeId::of("B"));
        click("lesson.undo");
        QVERIFY(lastMove().kind == Kind::deliver);

        activate();
        selectLane(QStringLiteral("B"));
        for (int i = 0; i < 30 && QApplication::focusWidget() != visible("lesson.messageMenu").first(); ++i) press(Qt::Key_Tab);
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Down, Qt::Key_Down, Qt::Key_Return}) press(key);
        QVERIFY(lastMove().kind == Kind::drop);
        QVERIFY(!moveButton(" B", prepare));

        click("lesson.return");
        QVERIFY(m_window->player().at_page());
        QVERIFY(visible("lesson.return").isEmpty());
    }

    void a_partition_is_made_and_healed() {
        openCrashLesson();
        click("lesson.partition");
        auto* dialog = m_window->findChild<widgets::DialogFrame*>();
        tests::keepPicture(dialog->grab().toImage(), "lesson-partition");
        QStringList problems = illegible(*dialog);
        problems.removeIf(
            [](const QString& problem) { return problem.startsWith(u"'Ctrl Enter' is"); });  // Only the trainer needs the key.
        QCOMPARE(problems, QStringList());
        const QPushButton* confirm = visible("partition.confirm").first();
        QVERIFY(!confirm->isEnabled());
        for (const char* box : {"partition.T", "partition.A", "partition.B"}) click(box);
        QVERIFY(!confirm->isEnabled());
        click("partition.T");
        click("partition.confirm");
        QVERIFY(run().situation().nodes[0].unreachable == (std::vector{base::NodeId::of("A"), base::NodeId::of("B")}));
        QVERIFY(!moveButton(" A", QStringLiteral("PREPARE")));
        click(moveButton("cluster", QStringLiteral("Heal")));
        QVERIFY(run().situation().nodes[0].unreachable.empty());
    }

    void an_answer_is_hidden_until_it_is_asked_for() {
        openCrashLesson();
        press(Qt::Key_Space);
        const QStringList revealing{QStringLiteral("Correct"), QStringLiteral("Only T knows"), QStringLiteral("blocked"),
                                    QStringLiteral("Restart"), QStringLiteral("Log of T")};
        press(Qt::Key_I);
        QVERIFY(painted().contains(QStringLiteral("What may A do now?")));
        for (const QString& text : revealing) QVERIFY2(!painted().contains(text), qPrintable(text));
        for (const QPushButton* answer : visible("lesson.answer")) QVERIFY(answer->accessibleDescription().isEmpty());
        press(Qt::Key_3);
        QVERIFY(m_window->player().question_open());
        press(Qt::Key_1);
        for (const QString& text : revealing) QVERIFY2(painted().contains(text), qPrintable(text));
        QVERIFY(painted().contains(QStringLiteral("Incorrect: Abort (your answer)")));
        QCOMPARE(textOf("lesson.totals"), QStringLiteral("Total 200.00 EUR, 120.00 EUR on hold"));
    }

    void every_answer_gets_a_verdict() {
        openCrashLesson();
        for (int i = 0; i < 2; ++i) press(Qt::Key_Space);
        QVERIFY(painted().contains(QStringLiteral("Incorrect: Abort")) && painted().contains(QStringLiteral("Correct: Wait")));
        QVERIFY(!painted().contains(QStringLiteral("your answer")));
    }

    void the_partition_dialog_names_the_coordinator_as_its_lane_does() {
        shell::speak(shell::Language::Chinese);
        openCrashLesson();
        click("lesson.partition");
        QCOMPARE(visible<QCheckBox>("partition.T").first()->text(), QStringLiteral("T  协调者"));
    }

    void only_a_wrong_result_gives_a_warning() {
        open(lessons::open_lesson("commit"));
        for (int i = 0; i < 100 && visible("lesson.step").first()->isEnabled(); ++i) {
            press(Qt::Key_S);
            QCOMPARE(textOf("lesson.warning"), QString());
        }
        open(lessons::open_lesson("majority-voting"));
        while (m_window->player().has_next()) {
            press(Qt::Key_PageDown);
            if (m_window->player().question_open()) QCOMPARE(textOf("lesson.warning"), QString());
        }
        QVERIFY(textOf("lesson.warning").startsWith(QStringLiteral("The total has changed from")));
        QVERIFY(textOf("lesson.warning").contains(QStringLiteral("Consistency")));
    }

    void a_remote_continues_own_moves_and_otherwise_leads_to_the_next_lesson() {
        open(lessons::open_lesson("no-vote"));
        while (m_window->player().has_next()) press(Qt::Key_PageDown);
        QCOMPARE(visible("lesson.next").first()->text(), QStringLiteral("Next lesson"));
        press(Qt::Key_PageDown);
        QCOMPARE(textOf("lesson.title"), QStringLiteral("A coordinator crash blocks 2PC"));
        click(moveButton(" B", QStringLiteral("Crash")));
        const std::size_t made = moves().size();
        for (int i = 0; i < 80; ++i) press(Qt::Key_PageDown);
        QCOMPARE(m_window->player().lesson().name, "coordinator-crash");
        QVERIFY(moves().size() > made && moves().at(made - 1).kind == Kind::crash);
    }

    void the_slider_and_the_scroll_bar_move_through_the_run() {
        open(lessons::open_lesson("raft-minority"));
        auto* slider = visible<QSlider>("lesson.slider").first();
        QTest::keyClick(slider, Qt::Key_End);
        settle();
        QVERIFY(moves() == m_window->player().run());
        press(Qt::Key_Left, Qt::ShiftModifier);
        QCOMPARE(moves().size() + 1, m_window->player().run().size());
        QVERIFY(!painted().contains(QStringLiteral("payment BIKE")));
        visible<QScrollBar>("lesson.scrollBar").first()->triggerAction(QScrollBar::SliderToMinimum);
        QVERIFY(painted().contains(QStringLiteral("payment BIKE")));
    }

    void a_node_and_a_message_are_inspected_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "zh_CN"}) QTest::newRow(language) << QString::fromLatin1(language);
    }
    void a_node_and_a_message_are_inspected() {
        QFETCH(QString, language);
        shell::speak(*shell::languageNamed(language));
        open(lessons::open_lesson("raft-minority", language.toStdString()));
        while (m_window->player().page() < 3) press(Qt::Key_PageDown);
        const lessons::MessageLine line = *std::ranges::max_element(figure()->figure().messages, {}, &lessons::MessageLine::send);
        clickFigure({(line.from.x + line.to.x) / 2, (line.from.y + line.to.y) / 2});
        QVERIFY2(textOf("inspector.heading").contains(QStringLiteral("RAFT-APPEND")), qPrintable(textOf("inspector.heading")));
        press(Qt::Key_Left, Qt::ShiftModifier);
        press(Qt::Key_Right, Qt::ShiftModifier);
        selectLane(QStringLiteral("T2"));
        QCOMPARE(visible<QLabel>("inspector.entry").size(), 10);
        QVERIFY(visible<QLabel>("inspector.record").last()->accessibleName().contains(QStringLiteral("COMMIT")));
        QCOMPARE(visible<QScrollArea>("lesson.inspector").first()->horizontalScrollBar()->maximum(), 0);
        if (qEnvironmentVariableIsSet("INDOUBT_ALL_PAGES")) picture(language + QStringLiteral("-inspector"));
        press(Qt::Key_I);
        QVERIFY(visible<QWidget>("lesson.inspector").isEmpty());
    }

    void a_challenge_is_checked_and_its_solution_saved() {
        const QTemporaryDir folder;
        open(lessons::open_lesson("block-2pc"));
        click("lesson.check");
        QVERIFY(textOf("lesson.notice").startsWith(QStringLiteral("The goal is not reached")));
        QVERIFY(m_window->player().run().empty());
        for (int i = 0; i < 6; ++i) press(Qt::Key_S);
        click(moveButton(" T", QStringLiteral("Crash")));
        click("lesson.check");
        QVERIFY2(textOf("lesson.notice").startsWith(QStringLiteral("Solved")), qPrintable(textOf("lesson.notice")));
        QCOMPARE(illegible(*m_window), QStringList());
        QCOMPARE(m_window->player().run().size(), 7U);
        QVERIFY(painted().contains(QStringLiteral("one crash blocks")));
        chooseFrom("lesson.save", QStringLiteral("Save the solution"));
        saveAs(folder.filePath(QStringLiteral("mine")));
        const auto check =
            lessons::check_lesson(lessons::open_lesson(folder.filePath(QStringLiteral("mine.solution.textproto")).toStdString()).value());
        QVERIFY(check->graded && check->failures.empty());
        press(Qt::Key_W, Qt::ControlModifier);
        QVERIFY(!m_window);
    }

    void closing_asks_before_it_discards_moves() {
        openCrashLesson();
        click(moveButton(" T", QStringLiteral("Crash")));
        for (const char* button : {"dialog.safe", "dialog.act"}) {
            QVERIFY(m_window && m_window->player().has_own_moves());
            activate();
            press(Qt::Key_W, Qt::ControlModifier);
            QVERIFY(m_window->findChild<widgets::DialogFrame*>());
            click(button);
        }
        QVERIFY(!m_window);
    }

    void page_up_returns_to_the_end_of_the_previous_lesson() {
        open(lessons::open_lesson("no-vote"));
        press(Qt::Key_PageUp);
        QCOMPARE(m_window->player().lesson().name, "commit");
        QCOMPARE(m_window->player().page() + 1, m_window->player().lesson().pages.size());
    }

    void the_footer_fits_with_own_moves_and_a_changed_total() {
        open(lessons::open_lesson("3pc-splits"));
        while (m_window->player().page() < 3) press(Qt::Key_PageDown);
        click(moveButton(" C", QStringLiteral("Crash")));
        QVERIFY(textOf("lesson.totals").contains(QStringLiteral("(was")));
        QCOMPARE(illegible(*m_window), QStringList());

        open(lessons::open_lesson("lose-money-in-3pc"));
        for (int i = 0; i < 10; ++i) press(Qt::Key_S);
        for (const char* button : {"lesson.partition", "partition.B", "partition.confirm"}) click(button);
        activate();
        while (m_window->player().upcoming_move()) press(Qt::Key_S);
        click("lesson.check");
        QVERIFY2(textOf("lesson.notice").startsWith(QStringLiteral("Solved")), qPrintable(textOf("lesson.notice")));
        QVERIFY(textOf("lesson.totals").contains(QStringLiteral("(was")));
        QCOMPARE(illegible(*m_window), QStringList());
    }

    void a_saved_run_opens_again_data() {
        QTest::addColumn<QString>("kind");
        QTest::newRow("lesson") << "lesson";
        QTest::newRow("scenario") << "scenario";
    }
    void a_saved_run_opens_again() {
        QFETCH(QString, kind);
        const QTemporaryDir folder;
        openCrashLesson();
        click(moveButton(" A", QStringLiteral("PREPARE")));
        click(moveButton(" B", QStringLiteral("Crash")));
        const auto made = moves();
        chooseFrom("lesson.save", QStringLiteral("Save as a ") + kind);
        saveAs(folder.filePath(QStringLiteral("mine")));
        const QString path = folder.filePath(QStringLiteral("mine.%1.textproto").arg(kind));
        QCOMPARE(textOf("lesson.notice"), QStringLiteral("Saved ") + path);
        open(lessons::open_lesson(path.toStdString()));
        for (int i = 0; i < 5 && moves().size() < made.size(); ++i) press(Qt::Key_PageDown);
        QVERIFY(moves() == made);
    }

    void an_export_is_in_the_language_of_the_console() {
        const QTemporaryDir folder;
        shell::speak(shell::Language::Chinese);
        openCrashLesson();
        chooseFrom("lesson.save", teaching::LessonWindow::tr("Export as HTML…"));
        saveAs(folder.filePath(QStringLiteral("homework")));
        QFile file(folder.filePath(QStringLiteral("homework.html")));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString html = QString::fromUtf8(file.readAll());
        QVERIFY(html.contains(QStringLiteral("What may A do now?")) && html.contains(QStringLiteral("阻塞")));
    }

    void a_failed_save_names_the_cause() {
        const QTemporaryDir folder;
        openCrashLesson();
        press(Qt::Key_S, Qt::ControlModifier);
        saveAs(folder.filePath(QStringLiteral("missing/mine")));
        QVERIFY2(textOf("lesson.notice").endsWith(QStringLiteral("No such file or directory")), qPrintable(textOf("lesson.notice")));
    }

    void two_runs_are_compared() {
        openCrashLesson();
        for (int i = 0; i < 4; ++i) press(Qt::Key_PageDown);
        for (int i = 0; i < 8; ++i) press(Qt::Key_U);
        const auto made = moves();
        chooseFrom("lesson.compare", QStringLiteral("Before and after undo"));
        QCOMPARE(textOf("comparison.title"), QStringLiteral("Before undo"));
        QCOMPARE(visible<QWidget>("lesson.figure").size(), 2);
        QVERIFY(painted().contains(QStringLiteral("80.00")) && textOf("comparison.summary").startsWith(QStringLiteral("Time in doubt")));
        QCOMPARE(illegible(*m_window), QStringList());
        click("lesson.closeComparison");

        activate();
        press(Qt::Key_C);
        QVERIFY(visible<QLabel>("comparison.title").last()->text().contains(QStringLiteral("three-phase"), Qt::CaseInsensitive));
        press(Qt::Key_PageDown);
        QCOMPARE(visible<QWidget>("lesson.figure").size(), 1);
        QVERIFY(moves() == made);
    }

    void zooming_keeps_full_screen() {
        openCrashLesson();
        QWidget other;
        other.showFullScreen();
        activate();
        press(Qt::Key_F5);
        for (const int direction : {1, 1, -1, 0, -1}) {
            shell::changeZoom(direction);
            settle();
            for (const QWidget* window : {&other, static_cast<QWidget*>(m_window)}) {
                QVERIFY(window->isFullScreen());
                QCOMPARE(window->size(), window->screen()->size());
            }
        }
        activate();
        press(Qt::Key_Escape);
        QVERIFY(!m_window->isFullScreen());
        QCOMPARE(visible("lesson.fullScreen").first()->text(), QStringLiteral("Full screen"));
        press(Qt::Key_F11);
        QVERIFY(m_window->isFullScreen());
        QCOMPARE(visible("lesson.fullScreen").first()->text(), QStringLiteral("Exit full screen"));
    }

    // The pictures are saved only if INDOUBT_SHOTS names a directory.
    void pictures_for_the_manual() {
        open(lessons::open_lesson("coordinator-crash"));
        for (int i = 0; i < 20 && !m_window->player().question_open(); ++i) press(Qt::Key_PageDown);
        press(Qt::Key_PageDown);
        picture(QStringLiteral("lesson-1280x720"));

        open(lessons::open_lesson("raft-minority"));
        while (m_window->player().page() < 3) press(Qt::Key_PageDown);
        selectLane(QStringLiteral("T2"));
        press(Qt::Key_I);
        picture(QStringLiteral("inspector-1280x720"));

        open(lessons::open_lesson("commit"));
        int frame = 0;
        const auto keepFrame = [&] { picture(QStringLiteral("stepper-%1").arg(frame++, 2, 10, QLatin1Char('0'))); };
        const auto film = [&](QPushButton* button) {
            QVERIFY(button);
            button->setFocus(Qt::TabFocusReason);
            keepFrame();
            press(Qt::Key_Return);
        };
        const auto filmMove = [&](const char* node, const char* label) { film(moveButton(node, QLatin1String(label))); };
        filmMove("cluster", "Submit");
        for (const char* bank : {" B", " A"})
            for (const char* label : {"PREPARE", "Check", "Write"}) filmMove(bank, label);
        for (const char* label : {"YES", "YES", "Write", "Crash"}) filmMove(" T", label);
        film(visible("lesson.undo").first());
        for (const char* bank : {" A", " B"})
            for (const char* label : {"COMMIT", "Write"}) filmMove(bank, label);
        keepFrame();
    }
};

INDOUBT_TEST(LessonWindowTest);
#include "lesson_window_test.moc"
