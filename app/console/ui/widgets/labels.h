// SPDX-License-Identifier: GPL-3.0-or-later
// Texts: elided, in a role of the type scale, key hint, link.
#pragma once
#include <QLabel>
#include <QPushButton>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

enum class Ink { Text, Muted };

// A QLabel in a role and an ink that follows the theme. Wraps when told (`setWordWrap`). Selectable by mouse on request. Shows its text
// to the letter; marks such as bold words come as a Markup.
class TextLabel : public QLabel {
    Q_OBJECT
  public:
    explicit TextLabel(const QString& text = {}, theme::TextRole role = theme::TextRole::Body, Ink ink = Ink::Text,
                       QWidget* parent = nullptr);
    void setText(const QString& text);
    void setMarkup(const Markup& markup);  // nothing happens where it is shown already: a text that is being read is not laid out anew
    void setInk(Ink ink);
    void setRole(theme::TextRole role);

  protected:
    void changeEvent(QEvent*) override;

  private:
    void recolour();
    Ink m_ink;
    bool m_busy = false;
};

// An empty label with an object name, which wraps its text.
TextLabel* wrappedLabel(const char* name, theme::TextRole role, Ink ink, QWidget* parent);

// One line that shortens itself with an ellipsis and tells the whole in its tool tip and accessible name. Digits tabular.
class ElidedLabel : public QWidget {
    Q_OBJECT
  public:
    explicit ElidedLabel(const QString& text = {}, theme::TextRole role = theme::TextRole::Body, Ink ink = Ink::Text,
                         QWidget* parent = nullptr);
    void setText(const QString& text);
    QString text() const { return m_text; }
    void setAlignment(Qt::Alignment alignment);
    void setElide(Qt::TextElideMode mode);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    void paintEvent(QPaintEvent*) override;
    bool event(QEvent*) override;

  private:
    QString m_text;
    theme::TextRole m_role;
    Ink m_ink;
    Qt::Alignment m_alignment = Qt::AlignLeft | Qt::AlignVCenter;
    Qt::TextElideMode m_mode = Qt::ElideRight;
};

// A key in its little frame: "Ctrl K".
class KeyHint : public QWidget {
    Q_OBJECT
  public:
    explicit KeyHint(const QString& key, QWidget* parent = nullptr);
    QSize sizeHint() const override;
    static QSizeF size(const QString& key);
    static void paint(QPainter& painter, const QRectF& box, const QString& key, const theme::Tokens& tokens);

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    QString m_key;
};

// Any sign as a widget, with its accessible word.
class GlyphLabel : public QWidget {
    Q_OBJECT
  public:
    explicit GlyphLabel(theme::Glyph glyph, int size = 16, QWidget* parent = nullptr);
    void setGlyph(theme::Glyph glyph);
    QSize sizeHint() const override { return {m_size, m_size}; }

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    theme::Glyph m_glyph;
    int m_size;
};

// Buttons of the four kinds; plain QPushButtons, so the style draws them.
QPushButton* primaryButton(const QString& text, QWidget* parent = nullptr);
QPushButton* secondaryButton(const QString& text, QWidget* parent = nullptr, bool compact = false);
QPushButton* linkButton(const QString& text, QWidget* parent = nullptr);   // underlined
QPushButton* quietButton(const QString& text, QWidget* parent = nullptr);  // words only, in pane heads: Zoom, Fit, Export
QPushButton* iconButton(theme::Glyph glyph, const QString& name, QWidget* parent = nullptr);  // 24 x 24, name = accessible + tool tip

// Gives the button its object name and what a click does.
template <class Receiver, class Action>
QPushButton* withAction(QPushButton* button, QAnyStringView name, const Receiver* receiver, Action action) {
    button->setObjectName(name);
    QObject::connect(button, &QPushButton::clicked, receiver, std::move(action));
    return button;
}

}  // namespace indoubt::console::widgets
