// SPDX-License-Identifier: GPL-3.0-or-later
// A window in which a class follows a lesson on a projector and tries moves of its own. It deletes itself when it is closed.
#pragma once
#include <QWidget>
#include <functional>

#include "lessons/course/comparison.h"
#include "lessons/course/player.h"
#include "ui/widgets/whole_text.h"

class QBoxLayout;
class QMenu;
class QPushButton;
class QSlider;

namespace indoubt::console::teaching {

class Banner;
class Stage;

class LessonWindow : public QWidget {
    Q_OBJECT
  public:
    explicit LessonWindow(lessons::Player player, QWidget* parent = nullptr);

    const lessons::Player& player() const { return m_player; }

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

  private:
    QBoxLayout* makeHeader();
    QWidget* makeLessonPage();
    QBoxLayout* makeFooter();
    void addShortcuts();

    // Changes the player and shows the result.
    void play(const std::function<void()>& change, bool followRun = true);
    void advance();
    void goBack();
    bool openLesson(const std::string& name);
    bool leadsToNextLesson() const;
    bool leadsToPreviousLesson() const;
    bool hasUnsavedMoves() const;
    void askToClose();
    void checkSolution();
    void apply(const simulation::PlannedMove& move);
    void answer(std::size_t choice);
    void refresh(bool followRun);
    void showNavigation();
    void showQuestion();
    void showMoney();

    void fillCompareMenu(QMenu* menu);
    void compareByDefault();
    void showComparison(base::Result<lessons::Comparison> comparison);
    bool closeComparison();  // false: none was open

    void saveLesson();
    void saveScenario();
    void exportHtml();
    void askToSave(const QString& title, const QString& kind, const QString& ending, const std::string& contents,
                   const std::vector<simulation::PlannedMove>& moves);
    void setFullScreen(bool full);

    lessons::Player m_player;
    std::vector<simulation::PlannedMove> m_savedMoves;
    QWidget *m_lessonPage = nullptr, *m_question = nullptr, *m_comparison = nullptr;
    QBoxLayout *m_body = nullptr, *m_texts = nullptr;
    Stage* m_stage = nullptr;
    Banner *m_notice = nullptr, *m_warning = nullptr, *m_protocol = nullptr;
    QSlider* m_slider = nullptr;
    QAction* m_saveLesson = nullptr;
    widgets::WholeText *m_title = nullptr, *m_source = nullptr, *m_caption = nullptr, *m_pageNumber = nullptr, *m_totals = nullptr;
    QPushButton *m_back = nullptr, *m_next = nullptr, *m_undo = nullptr, *m_step = nullptr, *m_return = nullptr;
    QPushButton *m_compare = nullptr, *m_closeComparison = nullptr, *m_check = nullptr, *m_fullScreen = nullptr;
};

}  // namespace indoubt::console::teaching
