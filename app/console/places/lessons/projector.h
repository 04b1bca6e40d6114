// SPDX-License-Identifier: GPL-3.0-or-later
// The console's controls with text that is large enough for a projector. They have no tool tips, because those are small.
#pragma once
#include <QFont>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSlider>

#include "ui/widgets/whole_text.h"

namespace indoubt::console::teaching {

inline constexpr int captionPx = 20, titlePx = 22;

QFont projectorFont(bool bold = false);
QFont projectorFont(int pixels, bool bold);

// `name` is the object name. All texts are shown literally.
QPushButton* projectorButton(const char* name, const QString& text, QWidget* parent);
widgets::WholeText* projectorLabel(const char* name, const QFont& font, QWidget* parent);  // wraps
QMenu* projectorMenu(QWidget* parent);
QSlider* projectorSlider(const char* name, QWidget* parent);
// Gives `contents` all its room, and scrolls only if that is too little.
QScrollArea* scrolling(QWidget* contents, QWidget* parent);

// A message on a tinted background. It is hidden while it has no text.
class Banner : public widgets::WholeText {
  public:
    Banner(const char* name, QWidget* parent);
    void announce(const QString& message, bool warning);

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    bool m_warning = false;
};

}  // namespace indoubt::console::teaching
