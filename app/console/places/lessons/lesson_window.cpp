// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/lesson_window.h"

#include <QApplication>
#include <QDir>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QScreen>
#include <QShortcut>
#include <QSlider>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "base/output_file.h"
#include "engine/commit/machine.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "lessons/course/challenge.h"
#include "lessons/course/playback.h"
#include "lessons/figure/html_export.h"
#include "places/lessons/class_link.h"
#include "places/lessons/comparison_view.h"
#include "places/lessons/partition_dialog.h"
#include "places/lessons/projector.h"
#include "places/lessons/question_panel.h"
#include "places/lessons/stage.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::teaching {

namespace {

constexpr QSize frameAllowance(8, 40);  // for the title bar and the border
constexpr int textsHeight = 124;        // is kept free for captions, so that the figure does not jump from page to page

QString moneyText(const base::Amount& amount) { return feed::amountText(amount.minor, amount.currency); }

// The focus would otherwise pass to a neighbour, which the next Enter presses by accident.
void releaseFocus(const QWidget* going, QWidget* to) {
    if (going->isAncestorOf(QApplication::focusWidget())) to->setFocus();
}

}  // namespace

LessonWindow::LessonWindow(lessons::Player player, QWidget* parent) : QWidget(parent, Qt::Window), m_player(std::move(player)) {
    setObjectName(QStringLiteral("lessonWindow"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_player.edit_solution();
    m_savedMoves = m_player.run();

    // At a high zoom the contents scroll. A minimum size would push the window out of full screen.
    auto* contents = new QWidget;
    theme::tight<QVBoxLayout>(this)->addWidget(scrolling(contents, this));
    m_body = theme::padded<QVBoxLayout>(contents, {12, 8, 12, 8}, 6);
    m_body->addLayout(makeHeader());
    m_notice = new Banner("lesson.notice", contents);
    m_body->addWidget(m_notice);
    m_lessonPage = makeLessonPage();
    m_body->addWidget(m_lessonPage, 1);
    addShortcuts();
    resize(QSize(1280, 720).boundedTo(screen()->availableSize() - frameAllowance));
    refresh(true);
    m_stage->setFocus();
}

QBoxLayout* LessonWindow::makeHeader() {
    m_title = projectorLabel("lesson.title", projectorFont(titlePx, true), this);
    m_protocol = new Banner("lesson.simulated", this);
    m_protocol->setWordWrap(false);

    m_compare = projectorButton("lesson.compare", tr("Compare"), this);
    m_compare->setMenu(projectorMenu(m_compare));
    connect(m_compare->menu(), &QMenu::aboutToShow, this, [this] { fillCompareMenu(m_compare->menu()); });
    m_closeComparison = projectorButton("lesson.closeComparison", tr("Close comparison"), this);
    m_closeComparison->hide();
    connect(m_closeComparison, &QPushButton::clicked, this, &LessonWindow::closeComparison);
    auto* save = projectorButton("lesson.save", tr("Save"), this);
    save->setMenu(projectorMenu(save));
    m_saveLesson = save->menu()->addAction(QString(), this, &LessonWindow::saveLesson);
    save->menu()->addAction(tr("Save as a scenario…"), this, &LessonWindow::saveScenario);
    save->menu()->addAction(tr("Export as HTML…"), this, &LessonWindow::exportHtml);
    m_fullScreen = projectorButton("lesson.fullScreen", tr("Full screen"), this);
    connect(m_fullScreen, &QPushButton::clicked, this, [this] { setFullScreen(!isFullScreen()); });

    auto* header = theme::tight<QHBoxLayout>(nullptr, 8);
    header->addWidget(m_title, 1);
    header->addWidget(m_protocol, 0, Qt::AlignVCenter);
    for (QPushButton* button : {m_compare, m_closeComparison, save, m_fullScreen}) header->addWidget(button);
    return header;
}

QWidget* LessonWindow::makeLessonPage() {
    auto* page = new QWidget(this);
    m_stage = new Stage(m_player, page);
    connect(m_stage, &Stage::chosen, this, &LessonWindow::apply);
    connect(m_stage, &Stage::partitionRequested, this, [this] {
        auto* dialog = new PartitionDialog(m_player.stepper().situation(), this);
        connect(dialog, &PartitionDialog::chosen, this, &LessonWindow::apply);
        dialog->open();
    });
    m_warning = new Banner("lesson.warning", page);
    m_caption = projectorLabel("lesson.caption", projectorFont(captionPx, false), page);
    m_texts = theme::tight<QVBoxLayout>(nullptr, 6);
    m_texts->addWidget(m_warning);
    m_texts->addWidget(m_caption);
    m_texts->addStretch();
    m_source = projectorLabel("lesson.source", projectorFont(), page);
    m_source->setInk(widgets::Ink::Muted);
    m_texts->addWidget(m_source);
    auto* reserved = theme::tight<QHBoxLayout>();
    reserved->addLayout(m_texts);
    reserved->addStrut(textsHeight);

    auto* layout = theme::tight<QVBoxLayout>(page, 6);
    layout->addWidget(m_stage, 1);
    layout->addLayout(reserved);
    layout->addLayout(makeFooter());
    return page;
}

QBoxLayout* LessonWindow::makeFooter() {
    auto* footer = theme::tight<QHBoxLayout>(nullptr, 8);
    const auto addButton = [&](const char* name, const QString& text, const std::function<void()>& change) {
        auto* button = projectorButton(name, text, this);
        button->setFixedHeight(32);
        connect(button, &QPushButton::clicked, this, [this, change] { play(change); });
        footer->addWidget(button);
        return button;
    };
    m_back = addButton("lesson.back", tr("Back"), [this] { goBack(); });
    m_next = addButton("lesson.next", tr("Show answer"), [this] { advance(); });
    m_next->setMinimumWidth(m_next->sizeHint().width());
    theme::setButtonKind(m_next, theme::ButtonKind::Primary);
    m_pageNumber = projectorLabel("lesson.page", projectorFont(), this);
    m_pageNumber->setWordWrap(false);
    m_pageNumber->setMinimumWidth(130);
    footer->addWidget(m_pageNumber);
    m_undo = addButton("lesson.undo", tr("Undo"), [this] { m_player.undo(); });
    m_step = addButton("lesson.step", tr("Step"), [this] { m_player.step(); });
    m_return = addButton("lesson.return", tr("Back to the lesson"), [this] { m_player.go_to(m_player.page()); });
    m_check = addButton("lesson.check", tr("Check solution"), [this] { checkSolution(); });
    m_slider = projectorSlider("lesson.slider", this);
    m_slider->setAccessibleName(tr("Position in the run"));
    m_slider->setMinimumWidth(40);
    connect(m_slider, &QSlider::valueChanged, this, [this](int moves) { play([&] { m_player.seek(static_cast<std::size_t>(moves)); }); });
    footer->addWidget(m_slider, 1);
    m_totals = projectorLabel("lesson.totals", projectorFont(), this);
    m_totals->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_totals->setWordWrap(false);
    footer->addWidget(m_totals);
    return footer;
}

// Shortcuts come before the focused widget, so a remote control works whatever was clicked last.
void LessonWindow::addShortcuts() {
    const auto bind = [this](std::initializer_list<QKeySequence> keys, const std::function<void()>& action) {
        for (const QKeySequence& key : keys) connect(new QShortcut(key, this), &QShortcut::activated, this, action);
    };
    const auto inLesson = [this](const std::function<void()>& action) {
        return [this, action] {
            if (!closeComparison()) action();
        };
    };
    const auto pressing = [&](QPushButton* button) { return inLesson([button] { button->click(); }); };
    bind({Qt::Key_PageDown, Qt::Key_Right, Qt::Key_Down, Qt::Key_Space}, pressing(m_next));
    bind({Qt::Key_PageUp, Qt::Key_Left, Qt::Key_Up}, pressing(m_back));
    bind({Qt::Key_S}, pressing(m_step));
    bind({Qt::Key_U, Qt::CTRL | Qt::Key_Z}, pressing(m_undo));
    bind({Qt::Key_L}, pressing(m_return));
    bind({Qt::SHIFT | Qt::Key_Left}, inLesson([this] { m_slider->triggerAction(QSlider::SliderSingleStepSub); }));
    bind({Qt::SHIFT | Qt::Key_Right}, inLesson([this] { m_slider->triggerAction(QSlider::SliderSingleStepAdd); }));
    bind({Qt::Key_N}, inLesson([this] { m_stage->selectNextNode(); }));
    bind({Qt::Key_I}, inLesson([this] { m_stage->toggleInspector(); }));
    bind({Qt::Key_C}, [this] { compareByDefault(); });
    for (int i = 0; i < 9; ++i) bind({Qt::Key_1 + i}, [this, i] { answer(static_cast<std::size_t>(i)); });
    bind({Qt::Key_F5, Qt::SHIFT | Qt::Key_F5}, [this] { setFullScreen(true); });
    bind({Qt::Key_Escape}, [this] {
        if (!closeComparison()) setFullScreen(false);
    });
    bind({Qt::CTRL | Qt::Key_S}, [this] { saveLesson(); });
    bind({Qt::CTRL | Qt::Key_W}, [this] {
        if (hasUnsavedMoves()) return askToClose();
        close();
    });
}

// The main window has application-wide shortcuts for F11 and for zooming. A second shortcut for the same key would disable both.
void LessonWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_F11)
        setFullScreen(!isFullScreen());
    else
        QWidget::keyPressEvent(event);
}

// The window manager can change the state too.
void LessonWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::WindowStateChange) m_fullScreen->setText(isFullScreen() ? tr("Exit full screen") : tr("Full screen"));
    QWidget::changeEvent(event);
}

// The close button of the title bar asks too.
void LessonWindow::closeEvent(QCloseEvent* event) {
    if (!event->spontaneous() || !hasUnsavedMoves()) return;
    event->ignore();
    askToClose();
}

bool LessonWindow::hasUnsavedMoves() const { return m_player.has_own_moves() && m_player.run() != m_savedMoves; }

void LessonWindow::askToClose() {
    widgets::confirm(this, {"closeLessonDialog", tr("Close the lesson?"), tr("Your moves are not saved."), tr("Discard the moves"), true},
                     [this] { close(); });
}

void LessonWindow::setFullScreen(bool full) { setWindowState(windowState().setFlag(Qt::WindowFullScreen, full)); }

void LessonWindow::play(const std::function<void()>& change, bool followRun) {
    m_notice->announce({}, false);
    change();
    const lessons::Lesson& lesson = m_player.lesson();
    const bool showsAnswer = m_player.at_page() && lesson.pages[m_player.page()].question && !m_player.question_open();
    if (showsAnswer && revealToClass && !revealToClass(lesson.name, m_player.page()))
        m_notice->announce(tr("The class does not have this lesson, so the students do not see the answer."), true);
    refresh(followRun);
}

void LessonWindow::apply(const simulation::PlannedMove& move) {
    const auto change = [&] {
        if (const auto applied = m_player.apply(move); !applied) m_notice->announce(feed::errorText(applied.error()), true);
    };
    play(change, move.node.empty());
}

bool LessonWindow::leadsToNextLesson() const {
    return !m_player.has_next() && !m_player.has_own_moves() && !m_player.lesson().next.empty();
}

bool LessonWindow::leadsToPreviousLesson() const { return !m_player.has_own_moves() && !m_player.lesson().previous.empty(); }

void LessonWindow::advance() { leadsToNextLesson() ? openLesson(m_player.lesson().next) : m_player.next(); }

void LessonWindow::goBack() {
    if (!m_player.back() && leadsToPreviousLesson() && openLesson(m_player.lesson().previous))
        m_player.go_to(m_player.lesson().pages.size() - 1);
}

bool LessonWindow::openLesson(const std::string& name) {
    auto lesson = lessons::open_lesson(name, m_player.lesson().language);
    auto player = lesson ? lessons::Player::start(std::move(lesson).value()) : lesson.error();
    if (!player) {
        m_notice->announce(feed::errorText(player.error()), true);
        return false;
    }
    m_player = std::move(player).value();
    m_savedMoves.clear();
    return true;
}

void LessonWindow::checkSolution() {
    m_player.seek(m_player.run().size());
    const std::vector<Text> failures = lessons::grade(m_player);
    m_notice->announce(
        failures.empty() ? tr("Solved. To hand it in, choose Save the solution from the Save menu.") : feed::localized(failures.front()),
        !failures.empty());
}

void LessonWindow::answer(std::size_t choice) {
    if (m_comparison || !m_player.question_open() || choice >= m_player.lesson().pages[m_player.page()].question->answers.size()) return;
    play([&] { m_player.answer(choice); });
}

void LessonWindow::refresh(bool followRun) {
    const lessons::Lesson& lesson = m_player.lesson();
    setWindowTitle(widgets::titleText(feed::qs(lesson.title)));
    m_title->setText(feed::qs(lesson.title));
    m_protocol->announce(tr("SIMULATED: %1").arg(feed::qs(lesson.scenario.setup.protocol.name)), false);
    m_saveLesson->setText(lesson.challenge ? tr("Save the solution…") : tr("Save as a lesson…"));
    m_caption->setText(feed::localized(m_player.caption()));
    const bool opensOrCloses = m_player.at_page() && (m_player.page() == 0 || m_player.page() + 1 == lesson.pages.size());
    const bool recallsTask = lesson.challenge && !m_player.at_page();
    m_source->setText(recallsTask ? feed::qs(lesson.pages.back().say) : feed::localized(msg("Source: %1", lesson.cites)));
    m_source->setVisible(recallsTask || (opensOrCloses && !lesson.cites.empty() && !lesson.pages[m_player.page()].question));
    if (revealToClass && m_player.question_open()) {
        m_source->setText(tr("A class is running, so choosing an answer reveals it to all students."));
        m_source->show();
    }
    showQuestion();
    showMoney();
    showNavigation();
    m_stage->refresh(followRun);
}

void LessonWindow::showNavigation() {
    const std::size_t page = m_player.page(), made = m_player.stepper().history().size();
    m_pageNumber->setText(tr("Page %1 of %2").arg(page + 1).arg(m_player.lesson().pages.size()));
    m_pageNumber->setVisible(m_player.lesson().pages.size() > 1);
    m_next->setText(m_player.question_open() ? (revealToClass ? tr("Show answer to all") : tr("Show answer"))
                    : leadsToNextLesson()    ? tr("Next lesson")
                                             : tr("Next"));
    const auto enable = [this](QPushButton* button, bool enabled) {
        if (!enabled) releaseFocus(button, m_stage);
        button->setEnabled(enabled);
    };
    enable(m_back, page > 0 || !m_player.at_page() || leadsToPreviousLesson());
    enable(m_next, m_player.has_next() || leadsToNextLesson());
    enable(m_undo, made > m_player.fixed_moves());
    enable(m_step, m_player.upcoming_move().has_value());
    const bool isChallenge = m_player.lesson().challenge.has_value();
    enable(m_return, m_player.has_own_moves());
    m_return->setText(isChallenge || m_player.lesson().pages.size() == 1 ? tr("Start again") : tr("Back to the lesson"));
    m_return->setVisible(m_return->isEnabled());
    m_check->setVisible(isChallenge);
    const QSignalBlocker blocker(m_slider);
    m_slider->setMaximum(static_cast<int>(m_player.run().size()));
    m_slider->setValue(static_cast<int>(made));
}

void LessonWindow::showQuestion() {
    if (QWidget* previous = std::exchange(m_question, nullptr)) {
        releaseFocus(previous, m_stage);
        previous->hide();
        previous->deleteLater();  // One of its buttons may be sending a signal.
    }
    if (!m_player.at_page() || !m_player.lesson().pages[m_player.page()].question) return;
    auto* panel = new QuestionPanel(m_player, m_lessonPage);
    connect(panel, &QuestionPanel::answered, this, &LessonWindow::answer);
    m_texts->insertWidget(m_texts->indexOf(m_caption) + 1, panel);
    panel->show();
    m_question = panel;
}

void LessonWindow::showMoney() {
    const simulation::Situation& situation = m_player.stepper().situation();
    QStringList totals, warnings;
    for (const simulation::CurrencyTotal& total : situation.totals) {
        const QString now = moneyText(total.balance), initial = moneyText(total.initial), onHold = moneyText(total.on_hold);
        const bool changed = total.balance != total.initial;
        totals << (changed ? tr("Total %1 (was %2), %3 on hold").arg(now, initial, onHold) : tr("Total %1, %2 on hold").arg(now, onHold));
        if (changed && lessons::all_branches_finished(situation)) warnings << tr("The total has changed from %1 to %2.").arg(initial, now);
    }
    QStringList violated;
    for (const Text& title : lessons::violations_to_show(m_player.stepper())) violated << feed::localized(title);
    if (!violated.isEmpty()) warnings << tr("Violated: %1.").arg(feed::listed(violated));
    m_totals->setText(totals.join(u'\n'));
    m_warning->announce(m_player.question_open() ? QString() : warnings.join(u' '), true);
}

void LessonWindow::fillCompareMenu(QMenu* menu) {
    menu->clear();
    const auto addProtocol = [&](const commit::Protocol& protocol) {
        const std::string name(protocol.name);
        const QString text = tr("With %1 (%2)").arg(feed::localized(base::term(protocol.title)), feed::qs(name));
        menu->addAction(widgets::buttonText(text), this, [this, name] { showComparison(lessons::compare_with_protocol(m_player, name)); });
    };
    const std::string& suggested = m_player.lesson().compare_with;
    if (const auto protocol = commit::find_protocol(suggested)) addProtocol(**protocol);
    menu->addAction(tr("Before and after undo"), this, [this] { showComparison(lessons::compare_with_undone(m_player)); })
        ->setEnabled(!m_player.moves_before_undo().empty());
    if (m_player.lesson().scenario.client) return;
    menu->addSeparator();
    for (const commit::Protocol& protocol : commit::protocols())
        if (protocol.name != suggested && protocol.name != m_player.stepper().plan().setup.protocol.name) addProtocol(protocol);
}

void LessonWindow::compareByDefault() {
    if (closeComparison()) return;
    if (const std::string& suggested = m_player.lesson().compare_with; !suggested.empty())
        showComparison(lessons::compare_with_protocol(m_player, suggested));
    else
        m_compare->showMenu();
}

void LessonWindow::showComparison(base::Result<lessons::Comparison> comparison) {
    m_notice->announce(comparison ? QString() : feed::errorText(comparison.error()), true);
    if (!comparison) return;
    m_comparison = new ComparisonView(std::move(comparison).value(), this);
    m_body->addWidget(m_comparison, 1);
    m_closeComparison->show();
    m_closeComparison->setFocus();
    m_compare->hide();
    m_lessonPage->hide();
}

bool LessonWindow::closeComparison() {
    if (!m_comparison) return false;
    delete std::exchange(m_comparison, nullptr);
    m_lessonPage->show();
    m_stage->setFocus();
    m_closeComparison->hide();
    m_compare->show();
    return true;
}

void LessonWindow::saveLesson() {
    if (!m_player.lesson().challenge)
        return askToSave(tr("Save as a lesson"), tr("Lesson"), QStringLiteral("lesson.textproto"), m_player.lesson_text(),
                         lessons::moves_of(m_player.stepper()));
    askToSave(tr("Save the solution"), tr("Solution"), QStringLiteral("solution.textproto"), m_player.lesson_text(), m_player.run());
}

void LessonWindow::saveScenario() {
    askToSave(tr("Save as a scenario"), tr("Scenario"), QStringLiteral("scenario.textproto"), m_player.stepper().scenario_text(),
              lessons::moves_of(m_player.stepper()));
}

void LessonWindow::exportHtml() {
    const auto html = lessons::lesson_html(m_player.lesson(), feed::messageCatalog().get());
    if (!html) return m_notice->announce(feed::errorText(html.error()), true);
    askToSave(tr("Export the lesson as HTML"), tr("Web page"), QStringLiteral("html"), *html, m_savedMoves);
}

void LessonWindow::askToSave(const QString& title, const QString& kind, const QString& ending, const std::string& contents,
                             const std::vector<simulation::PlannedMove>& moves) {
    auto* dialog = new widgets::ExportDialog(title, feed::exact(m_player.lesson().name), {{kind, ending}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, [this, contents, moves](const QString& path) {
        const auto saved = base::write_output(path.toStdString(), contents, {.interactive = true, .is_public = true});
        if (saved) m_savedMoves = moves;
        const QString name = QDir::toNativeSeparators(path);
        m_notice->announce(saved ? tr("Saved %1").arg(name) : tr("Cannot write %1: %2").arg(name, feed::localized(saved.error().message)),
                           !saved);
    });
    dialog->open();
}

}  // namespace indoubt::console::teaching
