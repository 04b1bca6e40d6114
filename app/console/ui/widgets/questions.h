// SPDX-License-Identifier: GPL-3.0-or-later
// Small questions in the dialog frame. Each dialog opens at once without blocking, and deletes itself. `then` runs after it has closed,
// and only if the user chose the action. GUI thread.
#pragma once
#include <functional>

#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::widgets {

struct Question {
    const char* name = "";  // the dialog's object name
    QString title = {};
    Markup words = {};  // the consequence
    QString action = {};
    bool dangerous = false;               // Enter and Space then do not press the action.
    theme::Environment environment = {};  // With `cluster`, the band of an action that changes a cluster.
    QString cluster = {};
};

struct TextAnswer {
    QString label = {};
    QString text = {};                                    // proposed
    bool password = false;                                // It is hidden, is not trimmed, and may be empty.
    std::function<QString(const QString&)> problem = {};  // Says why an answer is wrong, which keeps the dialog open.
};

DialogFrame* confirm(QWidget* parent, const Question& question, std::function<void()> then);
// The field's object name is that of the dialog with ".text".
DialogFrame* askText(QWidget* parent, const Question& question, const TextAnswer& answer, std::function<void(const QString&)> then);
// Its only button is Close.
DialogFrame* inform(QWidget* parent, const char* name, const QString& title, const Markup& words);

}  // namespace indoubt::console::widgets
