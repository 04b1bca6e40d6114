// SPDX-License-Identifier: GPL-3.0-or-later
// Shows user input in full. It wraps even inside a long word, such as a link. GUI thread.
#pragma once
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

class WholeText : public TextLabel {
    Q_OBJECT
  public:
    WholeText(theme::TextRole role, Ink ink, QWidget* parent);
    void setText(const QString& typed);
};

}  // namespace indoubt::console::widgets
