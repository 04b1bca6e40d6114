// SPDX-License-Identifier: GPL-3.0-or-later
// One alert per cause, 36 px, under the band; and the short notice at the foot of a pane.
#pragma once
#include <QWidget>

#include "ui/theme/glyphs.h"

class QPushButton;
class QTimer;

namespace indoubt::console::widgets {

class TextLabel;

class AlertBar : public QWidget {
    Q_OBJECT
  public:
    explicit AlertBar(QWidget* parent = nullptr);
    // "Coordinator T does not answer (41 s)." bold, "312 payments wait ..." after it, remark muted at the right.
    void setText(const QString& strong, const QString& words, const QString& remark = {}, theme::Glyph glyph = theme::Glyph::Blocked);
    // Nothing is wrong: the bar keeps its room, or what stands below it moves away under the hand.
    void setCalm(const QString& words, theme::Glyph glyph = theme::Glyph::Check);
    bool isCalm() const { return m_calm; }
    theme::Glyph glyph() const { return m_glyph; }
    // They are about another alert from now on: who presses Enter again has not read it.
    void leaveButtons();
    // For what no button can settle: it goes when it is over.
    void setButtonsVisible(bool visible);
    // Stands at the right end, whatever the bar says.
    void addRight(QWidget* control);
    QString text() const { return m_strong + u' ' + m_words; }
    QSize sizeHint() const override;

  signals:
    void acknowledged();
    void opened();

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    enum class Level { Calm, Warning, Critical };
    void paintFrame(QPainter& painter, Level level) const;
    void paintWords(QPainter& painter, QRect room) const;
    int wordsEnd() const;  // where the controls begin
    const QString& strongText() const { return m_strong; }

  private:
    void makeRoom();
    int calmRoom() const;  // for the words, beside the control
    theme::Glyph m_glyph = theme::Glyph::Blocked;
    QString m_strong, m_words;
    bool m_calm = false, m_buttons = true;
    TextLabel* m_remark;
    QPushButton *m_acknowledge, *m_open;
    QWidget* m_control = nullptr;
};

// Says what was done, inside `host` at its foot, for six seconds, longer what is longer to read, or until dismissed; never cut short;
// announces itself to assistive technology.
// One at a time: a newer one takes its place. An action link (Undo, Show) is optional.
class Notice : public QWidget {
    Q_OBJECT
  public:
    explicit Notice(QWidget* host);
    void say(const QString& text, theme::Glyph glyph = theme::Glyph::Check, const QString& action = {});
    // The same until somebody dismisses it; a line for each that `text` has.
    void keep(const QString& text, theme::Glyph glyph, const QString& action = {});
    void standOver(Notice* other);  // both can be read
    QString text() const { return m_text; }

  signals:
    void actionTriggered();
    void dismissed();  // by hand

  protected:
    void paintEvent(QPaintEvent*) override;
    void hideEvent(QHideEvent*) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void put(const QString& text, theme::Glyph glyph, const QString& action);
    void place();
    Notice* m_under = nullptr;
    QString m_text;
    theme::Glyph m_glyph = theme::Glyph::Check;
    QPushButton *m_action, *m_close;
    QTimer* m_timer;
};

}  // namespace indoubt::console::widgets
