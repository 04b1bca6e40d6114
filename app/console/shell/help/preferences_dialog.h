// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of the console itself, and the About box.
#pragma once
#include "feed/stream/place.h"
#include "shell/startup/language.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::shell {

class PreferencesDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    PreferencesDialog(const feed::Context& context, Language language, QWidget* parent);  // deletes itself
};

void showAbout(QWidget* window);

}  // namespace indoubt::console::shell
