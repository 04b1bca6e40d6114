// SPDX-License-Identifier: GPL-3.0-or-later
// The language of the console: English, which stands in the sources, or Simplified Chinese from resources/i18n. GUI thread.
#pragma once
#include <QString>
#include <optional>

namespace indoubt::console::shell {

enum class Language { System, English, Chinese };

QString nameOf(Language language);                           // "system", "en", "zh_CN": settings and --language
std::optional<Language> languageNamed(const QString& name);
Language rememberedLanguage();
void rememberLanguage(Language language);

// What System stands for: the first of the system's languages that the console speaks, else English. Never System.
Language resolved(Language language);
// From now on texts are made in that language, those of Qt's own dialogs too where the system has them. What is on the screen stays
// as it was made: MainWindow::speak builds its parts anew.
void speak(Language language);
Language spokenLanguage();  // never System

}  // namespace indoubt::console::shell
