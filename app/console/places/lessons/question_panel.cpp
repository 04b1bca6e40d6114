// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/question_panel.h"

#include <QGridLayout>
#include <QPainter>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

// A button whose text wraps.
class AnswerButton : public QPushButton {
  public:
    AnswerButton(const QString& text, const QString& why, bool correct, QWidget* parent) : QPushButton(parent), m_correct(correct) {
        setObjectName(QStringLiteral("lesson.answer"));
        setAccessibleName(text);
        setAccessibleDescription(why);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        auto* layout = theme::padded<QVBoxLayout>(this, {10, 4, 10, 4}, 0);
        const auto addLine = [&](const char* name, const QString& words, bool bold) {
            auto* label = projectorLabel(name, projectorFont(bold), this);
            label->setText(words);
            label->setAttribute(Qt::WA_TransparentForMouseEvents);
            layout->addWidget(label);
        };
        addLine("lesson.answerText", text, correct);
        if (!why.isEmpty()) addLine("lesson.answerWhy", why, false);
        layout->addStretch();
    }

  protected:
    void paintEvent(QPaintEvent* event) override {
        QPushButton::paintEvent(event);
        if (!m_correct) return;
        QPainter painter(this);
        theme::paint::box(painter, rect(), {}, theme::tokensOf(this).committed, theme::grid::radius + 1.5, 3);
    }

  private:
    bool m_correct;
};

}  // namespace

QuestionPanel::QuestionPanel(const lessons::Player& player, QWidget* parent) : QWidget(parent) {
    const lessons::Question& question = *player.lesson().pages[player.page()].question;
    const bool revealed = !player.question_open();
    const int count = static_cast<int>(question.answers.size());
    const int columns = count <= 4 ? count : 3;
    auto* grid = theme::tight<QGridLayout>(this, 6);
    auto* ask = projectorLabel("lesson.question", projectorFont(captionPx, true), this);
    ask->setText(feed::qs(question.ask));
    grid->addWidget(ask, 0, 0, 1, columns);
    for (int i = 0; i < count; ++i) {
        const auto choice = static_cast<std::size_t>(i);
        const lessons::Answer& answer = question.answers[choice];
        QString text = feed::qs(answer.text);
        if (revealed) text = answer.correct ? tr("Correct: %1").arg(text) : tr("Incorrect: %1").arg(text);
        if (revealed && player.chosen_answer() == choice) text = tr("%1 (your answer)").arg(text);
        auto* button = new AnswerButton(QStringLiteral("%1  %2").arg(i + 1).arg(text), revealed ? feed::qs(answer.why) : QString(),
                                        revealed && answer.correct, this);
        connect(button, &QPushButton::clicked, this, [this, choice] { emit answered(choice); });
        grid->addWidget(button, 1 + i / columns, i % columns);
        grid->setColumnStretch(i % columns, 1);
    }
}

}  // namespace indoubt::console::teaching
