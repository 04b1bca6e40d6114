// SPDX-License-Identifier: GPL-3.0-or-later
// Cards and rows of a side pane:  the cause card, the counted row ("in doubt > 2 s  312"), the empty state.
#pragma once
#include <QAbstractButton>

#include "ui/theme/glyphs.h"
#include "ui/widgets/fwd.h"

class QPushButton;
class QVBoxLayout;

namespace indoubt::console::widgets {

struct CauseText {
    theme::Glyph glyph = theme::Glyph::Crash;
    QString title;      // "T down since 12:04:31"
    QString age;        // "41 s", ticks once a second
    QString size;       // "312 payments, 41,200.00 EUR on hold"
    QString due;        // "first due 12:15, in 10 min"
    QString detail;     // "287 undetermined, 25 safe after one step"
    QString bestStep;   // "Best next step: bring T back." bold
    QString remark;     // " Nothing needs forcing."
    bool spare = false; // the remark may go where there is no room for it
    QString longestAge = {}; // "59 min": it has its room from the beginning, and the title does not wrap later
};

// One cause. Selectable (space, click); its safe buttons are added by the pane.
class CauseCard : public QWidget {
    Q_OBJECT
  public:
    explicit CauseCard(QWidget* parent = nullptr);
    void setText(const CauseText& text);
    QPushButton* addAction(const QString& label, bool primary = false);
    void clearActions();
    QPushButton* addAside(theme::Glyph glyph, const QString& name);  // under the sign, where it takes no room; once
    QList<QPushButton*> actions() const;  // from the left
    void setSelected(bool selected);
    void setTight(bool tight);  // leaves out what it can spare

  signals:
    void chosen();

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void keyPressEvent(QKeyEvent*) override;

  private:
    void showBest();
    CauseText m_text;
    bool m_tight = false;
    GlyphLabel* m_glyph;
    TextLabel* m_title;
    ElidedLabel* m_age;
    TextLabel *m_size, *m_due, *m_detail, *m_best;
    QLayout* m_actions;
    QPushButton* m_aside = nullptr;
    bool m_selected = false;
};

// A queue or counter: sign, words, number at the right; 24 px; checkable (exclusive through a QButtonGroup if wanted).
class CountRow : public QAbstractButton {
    Q_OBJECT
  public:
    CountRow(theme::Glyph glyph, const QString& words, QWidget* parent = nullptr);
    void setCount(qint64 count, bool all = true);  // words and number turn to text colour and 600 when above 0; not all counted: "?" for 0
    void setValue(const QString& text, bool strong = false);
    void setGlyph(theme::Glyph glyph);
    void setDivider(bool divider) { m_divider = divider; update(); }
    void setCompact(bool compact);               // as wide as its words, the number right behind them: several share a line
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    theme::Glyph m_glyph;
    QString m_value;
    bool m_strong = false;
    bool m_divider = true;
    bool m_compact = false;
};

// "Nothing is stuck." + what helps. Centred or at the top left as in Watch.
class EmptyState : public QWidget {
    Q_OBJECT
  public:
    explicit EmptyState(QWidget* parent = nullptr);
    void setText(const QString& title, const QString& words = {}, theme::Glyph glyph = theme::Glyph::None);
    QPushButton* setAction(const QString& label);  // one secondary button; empty removes it
    void centre();
    // Over an empty list: as wide as that, whatever its width becomes.
    void followParent(int margin, int height);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    int m_margin = 0;
    GlyphLabel* m_glyph;
    TextLabel *m_title, *m_words;
    QPushButton* m_button;
    QVBoxLayout* m_outer;
};

}  // namespace indoubt::console::widgets
