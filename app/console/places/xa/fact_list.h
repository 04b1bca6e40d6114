// SPDX-License-Identifier: GPL-3.0-or-later
// A column of headings, sentences and labelled facts. Its lines are updated in place, so a refresh keeps the focus and the scroll position.
#pragma once
#include <QList>
#include <QWidget>

#include "ui/theme/glyphs.h"

class QScrollArea;
class QVBoxLayout;

namespace indoubt::console::xa {

struct Line {
    enum class Kind : std::uint8_t { Heading, Title, Sentence, Remark, Fact, Code };
    Kind kind = Kind::Sentence;
    QString text = {};
    QString label = {};  // before the text of a Fact or Code, and after that of a Title
    theme::Glyph glyph = theme::Glyph::None;
    QString copied = {};  // of Code: the exact text that its button copies
    bool operator==(const Line&) const = default;

    static Line heading(const QString& text) { return {Kind::Heading, text.toUpper()}; }
    static Line title(theme::Glyph glyph, const QString& text, const QString& tail = {}) { return {Kind::Title, text, tail, glyph}; }
    static Line sentence(const QString& text, theme::Glyph glyph = theme::Glyph::None) { return {Kind::Sentence, text, {}, glyph}; }
    static Line remark(const QString& text) { return {Kind::Remark, text}; }
    static Line fact(const QString& label, const QString& text) { return {Kind::Fact, text, label}; }
    static Line code(const QString& label, const std::string& exact);
};

class FactList : public QWidget {
    Q_OBJECT
  public:
    FactList(const char* name, QWidget* parent);
    void setLines(const QList<Line>& lines);
    const QList<Line>& lines() const { return m_lines; }
    void setWarning(bool warning) { m_warning = warning; }  // on the background of an alert
    QScrollArea* scrolled(const QString& accessibleName);   // a new scroll area that holds this list

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    class Row;
    QVBoxLayout* m_layout;
    QList<Line> m_lines;
    QList<Row*> m_rows;
    bool m_warning = false;
};

}  // namespace indoubt::console::xa
