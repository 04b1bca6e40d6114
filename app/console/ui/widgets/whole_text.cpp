// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/whole_text.h"

namespace indoubt::console::widgets {

namespace {

constexpr int longestWord = 24;  // characters after which a line may break

QString breakable(const QString& typed) {
    QString text;
    int word = 0;
    for (const QChar sign : typed) {
        word = sign.isSpace() ? 0 : word + 1;
        if (word > longestWord && !sign.isLowSurrogate() && !sign.isMark()) {
            text += QChar(0x200B);  // zero-width space
            word = 1;
        }
        text += sign;
    }
    return text;
}

}  // namespace

WholeText::WholeText(theme::TextRole role, Ink ink, QWidget* parent) : TextLabel({}, role, ink, parent) { setWordWrap(true); }

void WholeText::setText(const QString& typed) {
    TextLabel::setText(breakable(typed));
    setAccessibleName(typed);
}

}  // namespace indoubt::console::widgets
