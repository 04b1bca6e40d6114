// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of the console itself, and the About box.
#pragma once
#include <QDialog>

#include "feed/stream/place.h"
#include "shell/startup/language.h"

namespace indoubt::console::shell {

class PreferencesDialog : public QDialog {
    Q_OBJECT
  public:
    PreferencesDialog(const feed::Context& context, Language language, QWidget* parent);  // deletes itself
};

void showAbout(QWidget* window);

}  // namespace indoubt::console::shell
