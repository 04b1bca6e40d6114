// SPDX-License-Identifier: GPL-3.0-or-later
// Renders the backend's messages (base/text.h) in the language of the console. Safe to call from any thread.
#pragma once
#include <QList>
#include <QString>
#include <QStringList>
#include <initializer_list>
#include <memory>
#include <string_view>

#include "base/text.h"

namespace indoubt::console::feed {

// The console's own wording of a message. In English, it applies inside another message only if that one is listed too.
struct Rewording {
    std::string_view pattern;
    const char* replacement;  // translatable()
};
QString localized(const Text& text, std::initializer_list<Rewording> rewordings = {});
// Joins clauses, names or amounts with the comma of that language.
QString listed(const QStringList& parts);

struct Translation {
    QString english, other;
};
// Reads a file of resources/i18n, such as "messages_zh_CN". The list is empty if there is no such file.
QList<Translation> readTranslations(const QString& name);

// The catalog that localized() uses, for backend code that renders its own texts.
std::unique_ptr<base::Catalog> messageCatalog();  // in the current language of the console

}  // namespace indoubt::console::feed
