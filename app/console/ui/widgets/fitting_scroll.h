// SPDX-License-Identifier: GPL-3.0-or-later
// A scroll area that is as high as its content, within limits, so that a long text scrolls and never pushes away what follows it.
// GUI thread.
#pragma once
#include <QScrollArea>

namespace indoubt::console::widgets {

class FittingScroll : public QScrollArea {
  public:
    // A layout that lacks room may shrink it to `least`. It never grows beyond `most`.
    FittingScroll(QWidget* content, int least, int most, QWidget* parent);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    bool event(QEvent* event) override;

  private:
    int m_least, m_most, m_wanted = 0;
};

}  // namespace indoubt::console::widgets
