// SPDX-License-Identifier: GPL-3.0-or-later
// What the backend says, in the language of the console. The backend composes English for logs, scripts and the command line; a
// screen shows `said(text)`. A sentence is known whole, with gaps for what varies, so that another language may order it anew; what
// fills a gap is looked up again, unless a person chose it. Text that is not known stays as it is, and so does everything when the console speaks English.
// Names, references and accounts never go through here. Any thread.
#pragma once
#include <QString>
#include <QStringList>
#include <string_view>

namespace indoubt::console::feed {

QString said(std::string_view text);
QString said(const QString& text);
inline QString said(const char* text) { return said(std::string_view(text)); }
// Clauses, names or amounts one after another: Chinese has a comma of its own.
QString listed(const QStringList& parts);

}  // namespace indoubt::console::feed
