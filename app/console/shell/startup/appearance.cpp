// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/appearance.h"

#include <QApplication>
#include <QSettings>

namespace indoubt::console::shell {

namespace {

theme::ThemeChoice rememberedTheme() {
    const QString name = QSettings().value(QStringLiteral("view/theme")).toString();
    return name == QLatin1String("light")  ? theme::ThemeChoice::Light
           : name == QLatin1String("dark") ? theme::ThemeChoice::Dark
                                           : theme::ThemeChoice::System;
}

}  // namespace

void applyTheme(const Options& options) { theme::Theme::install(*qApp, options.themeGiven ? options.theme : rememberedTheme()); }

void chooseTheme(theme::ThemeChoice choice) {
    theme::Theme::installed()->setChoice(choice);
    QSettings().setValue(QStringLiteral("view/theme"), nameOf(choice));
}

}  // namespace indoubt::console::shell
