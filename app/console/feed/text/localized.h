// SPDX-License-Identifier: GPL-3.0-or-later
// Renders the backend's messages (base/text.h) in the language of the console. Safe to call from any thread.
#pragma once
#include <QString>
#include <QStringList>

#include "base/text.h"

namespace indoubt::console::feed {

QString localized(const Text& text);
// The same, but the message with the given pattern is shown with the pattern `replacement`, which is translatable().
QString localizedAs(const Text& text, std::string_view pattern, const char* replacement);
// Joins clauses, names or amounts with the comma of that language.
QString listed(const QStringList& parts);

}  // namespace indoubt::console::feed
