// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/story_card.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QShowEvent>
#include <QVBoxLayout>

#include "shell/help/glossary.h"
#include "shell/tour/story.h"
#include "ui/theme/metrics.h"
#include "ui/theme/strokes.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::shell {

namespace {

constexpr int card_width = 352;
using widgets::Ink;
using widgets::TextLabel;

class Progress : public QWidget {
  public:
    Progress(int step, QWidget* parent) : QWidget(parent), m_step(step) { setFixedHeight(4); }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const auto& tokens = theme::tokensOf(this);
        const qreal w = (width() - 4.0 * (storySteps - 1)) / storySteps;
        for (int i = 0; i < storySteps; ++i) painter.fillRect(QRectF(i * (w + 4), 0, w, 4), i < m_step ? tokens.accent : tokens.track);
    }

  private:
    int m_step;
};

class AccentCard : public QWidget {
  public:
    using QWidget::QWidget;

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const auto& tokens = theme::tokensOf(this);
        theme::paint::box(painter, rect(), tokens.surface, tokens.accent, theme::grid::cardRadius, 1.5);
    }
};

// One line of the legend: how a mark of the diagram looks.
class Mark : public QWidget {
  public:
    enum class Kind { Hollow, Solid, Band };
    Mark(Kind kind, QWidget* parent) : QWidget(parent), m_kind(kind) { setFixedSize(28, 24); }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const auto& tokens = theme::tokensOf(this);
        if (m_kind == Kind::Band) theme::drawInDoubtBand(painter, tokens, 0, 26, 12);
        else theme::drawForcedWrite(painter, tokens, 8, 12, m_kind == Kind::Solid);
    }

  private:
    Kind m_kind;
};

TextLabel* label(const QString& text, theme::TextRole role, Ink ink, QWidget* parent) {
    auto* made = new TextLabel(text, role, ink, parent);
    made->setWordWrap(true);
    return made;
}

QWidget* line(QWidget* left, QWidget* right, QWidget* parent, int gap = 12) {
    auto* box = new QWidget(parent);
    auto* layout = theme::tight<QHBoxLayout>(box, gap);
    layout->addWidget(left, 0, Qt::AlignTop);
    layout->addWidget(right, 1);
    return box;
}

}  // namespace

StoryCard::StoryCard(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("storyCard"));
    setFixedWidth(card_width);
    new GlossaryTips(this);
    m_layout = theme::padded<QVBoxLayout>(this, {1, 0, 0, 0}, 0);
    rebuild();
}

void StoryCard::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const auto& tokens = theme::tokensOf(this);
    painter.fillRect(rect(), tokens.panel);
    painter.fillRect(QRect(0, 0, 1, height()), tokens.border);
}

void StoryCard::setStep(int step) {
    if (step == m_step) return;
    m_step = step;
    m_sinceStep.start();
    m_busy = false;
    m_busyWords.clear();
    rebuild();
}

void StoryCard::setBusy(bool busy, const QString& words) {
    if (busy == m_busy && words == m_busyWords) return;
    m_busy = busy;
    m_busyWords = words;
    rebuild();
}

void StoryCard::setRemark(const QString& words) {
    if (words == m_remark) return;
    m_remark = words;
    rebuild();
}

void StoryCard::setAnswer(int answer) {
    m_answer = answer;
    rebuild();
}

void StoryCard::rebuild() {
    m_default = nullptr;
    m_content = new QWidget(this);
    auto* outer = theme::padded<QVBoxLayout>(m_content, {0, 0, 0, 12}, 0);

    auto* head = new QWidget(m_content);
    auto* headLayout = theme::padded<QVBoxLayout>(head, {16, 14, 16, 14}, 10);
    auto* names = new QHBoxLayout;
    names->addWidget(new TextLabel(tr("Tour"), theme::TextRole::Name, Ink::Text, head));
    names->addStretch();
    names->addWidget(new TextLabel(m_step > storySteps ? tr("done") : tr("%1 of %2").arg(m_step).arg(storySteps), theme::TextRole::Body, Ink::Muted, head));
    headLayout->addLayout(names);
    headLayout->addWidget(new Progress(m_step, head));
    outer->addWidget(head);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, true, m_content));

    if (m_step == 1) {
        auto* purpose = label(tr("Indoubt runs payments between banks as distributed transactions, and helps you find and resolve "
                                 "the ones that get stuck."),
                              theme::TextRole::Body, Ink::Text, m_content);
        purpose->setObjectName(QStringLiteral("story.purpose"));
        purpose->setContentsMargins(16, 12, 16, 4);
        outer->addWidget(purpose);
    }
    outer->addWidget(currentStep());
    if (m_step > storySteps) outer->addWidget(doors());
    if (m_step == 2) {
        auto* hint = label(tr("Point at a term, such as PREPARE, to see what it means."), theme::TextRole::Small, Ink::Muted, m_content);
        hint->setContentsMargins(16, 0, 16, 0);
        outer->addWidget(hint);
    }
    outer->addStretch();
    auto* foot = theme::padded<QHBoxLayout>(nullptr, {16, 4, 16, 4}, 8);
    auto* skip = widgets::withAction(widgets::linkButton(tr("Skip the tour"), m_content), "story.skip", this, &StoryCard::skipped);
    foot->addWidget(skip);
    if (m_step > storySteps) skip->hide();
    foot->addStretch();
    foot->addWidget(new TextLabel(tr("no real money is used"), theme::TextRole::Small, Ink::Muted, m_content));
    outer->addLayout(foot);

    while (auto* item = m_layout->takeAt(0)) delete item;
    auto* scroll = new QScrollArea(this);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->viewport()->setAutoFillBackground(false);
    m_content->setAutoFillBackground(false);
    scroll->setWidget(m_content);
    m_content->show();
    m_layout->addWidget(scroll);
    scroll->show();
    focusDefault();  // before the old buttons go, or the focus would leave the card
    for (auto* old : findChildren<QScrollArea*>(QString(), Qt::FindDirectChildrenOnly)) {
        if (old == scroll) continue;
        old->hide();
        old->deleteLater();
    }
}

void StoryCard::showEvent(QShowEvent* event) {
    if (!event->spontaneous()) focusDefault();
}

// While a step is running, the card itself holds the focus, so that a further Enter does nothing.
void StoryCard::focusDefault() {
    if (!isVisible()) return;
    const bool choosing = m_step == 4 && m_answer != storyRightAnswer;  // the focus ring shows which answer Enter gives
    if (m_default && m_default->isEnabled()) m_default->setFocus(choosing ? Qt::TabFocusReason : Qt::OtherFocusReason);
    else setFocus();
}

QWidget* StoryCard::currentStep() {
    const auto step = storyStep(m_step);
    auto* frame = new QWidget(m_content);
    auto* texts = new AccentCard(frame);
    theme::padded<QVBoxLayout>(frame, {10, 8, 10, 10}, 0)->addWidget(texts);
    auto* column = theme::padded<QVBoxLayout>(texts, {12, 12, 12, 12}, 8);
    auto* title = label(step.title, theme::TextRole::Name, Ink::Text, texts);
    title->setObjectName(QStringLiteral("story.title"));
    column->addWidget(title);
    column->addWidget(label(step.words, theme::TextRole::Body, Ink::Text, texts));
    if ((m_step == 1 || m_step == 3) && !m_remark.isEmpty()) column->addWidget(label(m_remark, theme::TextRole::Small, Ink::Muted, texts));
    if (m_step == 2) column->addWidget(legend());
    if (m_step == 4) column->addWidget(answers());
    if (!m_busyWords.isEmpty()) {
        auto* status = label(m_busyWords, theme::TextRole::Small, Ink::Muted, texts);
        status->setObjectName(QStringLiteral("story.words"));
        column->addWidget(status);
    }
    auto* buttons = theme::tight<QHBoxLayout>(nullptr, 8);
    if (m_step != 4 || m_answer == storyRightAnswer) {
        m_default = widgets::withAction(widgets::primaryButton(step.button, texts), "story.act", this, &StoryCard::acted);
        m_default->setEnabled(!m_busy);
        buttons->addWidget(m_default);
    }
    buttons->addWidget(new widgets::KeyHint(tr("Enter"), texts), 0, Qt::AlignVCenter);
    buttons->addStretch();
    if (m_step == 2) buttons->addWidget(widgets::withAction(widgets::secondaryButton(tr("Replay slowly"), texts), "story.again", this, &StoryCard::showAgain));
    column->addLayout(buttons);
    return frame;
}

QWidget* StoryCard::legend() {
    auto* box = new QWidget(m_content);
    auto* column = theme::padded<QVBoxLayout>(box, {0, 2, 0, 4}, 6);
    for (const auto& [kind, words] : {std::pair{Mark::Kind::Hollow, tr("Hollow bar: log write in progress")}, {Mark::Kind::Solid, tr("Solid bar: on disk, survives a crash")}, {Mark::Kind::Band, tr("In doubt: voted YES, waiting for the decision")}})
        column->addWidget(line(new Mark(kind, box), label(words, theme::TextRole::Small, Ink::Text, box), box, 6));
    return box;
}

void StoryCard::setCustomerWords(const QString& words, bool decided) {
    m_customerWords = words;
    m_decided = decided;
}

QWidget* StoryCard::answers() {
    auto* box = new QWidget(m_content);
    auto* column = theme::tight<QVBoxLayout>(box, 6);
    const auto texts = storyAnswers(m_customerWords);
    for (int i = 0; i < texts.size(); ++i) {
        // A sentence is read whole: it wraps inside its button.
        auto* button = widgets::withAction(widgets::secondaryButton({}, box), QStringLiteral("story.answer%1").arg(i), this, [this, i] { emit answered(i); });
        button->setAccessibleName(texts[i]);
        auto* words = label(texts[i], theme::TextRole::Body, Ink::Text, button);
        words->setAttribute(Qt::WA_TransparentForMouseEvents);
        constexpr int words_width = 260;
        words->setFixedWidth(words_width);
        words->setFixedHeight(words->heightForWidth(words_width));
        words->move(12, 6);
        button->setFixedHeight(words->height() + 12);
        button->setMinimumWidth(words_width + 24);
        button->setEnabled(m_answer != storyRightAnswer || i == storyRightAnswer);  // the right one stays readable
        if (i == m_answer + 1) m_default = button;  // after a wrong answer, Enter tries the next one
        column->addWidget(button);
        if (i != m_answer) continue;
        auto* verdict = label(storyVerdict(m_answer, m_decided), theme::TextRole::Body, Ink::Text, box);
        verdict->setObjectName(QStringLiteral("story.verdict"));
        column->addWidget(line(new widgets::GlyphLabel(m_answer == storyRightAnswer ? theme::Glyph::Check : theme::Glyph::Undetermined, 16, box), verdict, box, 8));
    }
    return box;
}

QWidget* StoryCard::doors() {
    auto* box = new QWidget(m_content);
    auto* column = theme::padded<QVBoxLayout>(box, {16, 12, 16, 8}, 8);
    auto* head = new TextLabel(tr("NEXT STEPS"), theme::TextRole::Caps, Ink::Muted, box);
    column->addWidget(head);
    const struct {
        QString title, words, id;
    } doors[] = {{tr("Operators: monitor live traffic"), tr("Watch payments and inject a fault"), QStringLiteral("traffic")},
                 {tr("Support: resolve a stuck payment"), tr("Practise recovery after a coordinator crash"), QStringLiteral("settle")},
                 {tr("Trainers: open the lessons"), tr("Step through commit protocols in the Lab"), QStringLiteral("lesson")},
                 {tr("Create your own cluster..."), tr("Your banks, accounts and colleagues"), QStringLiteral("cluster")}};
    for (const auto& door : doors) {
        auto* button = widgets::secondaryButton(door.title, box);
        button->setToolTip(door.words);
        button->setObjectName(QStringLiteral("story.door.") + door.id);
        // The step before has just moved what was under the pointer: a second click was not meant for a door.
        connect(button, &QPushButton::clicked, this, [this, id = door.id] {
            if (!m_sinceStep.isValid() || m_sinceStep.elapsed() > QApplication::doubleClickInterval()) emit doorChosen(id);
        });
        column->addWidget(button);
    }
    column->addWidget(label(tr("After the tour, Watch has these under Next steps."), theme::TextRole::Small, Ink::Muted, box));
    return box;
}

}  // namespace indoubt::console::shell
