// SPDX-License-Identifier: GPL-3.0-or-later
// What people call a command, beside its name: Ctrl+K finds it by these words, too, in either language.
#pragma once
#include <QString>

namespace indoubt::console::shell {

QString commandWords(const QString& id);  // of a command: "zone.utc"; may be empty
// Whether it may do something to a node, a fault or money. Whoever types a word that people use for several things must not do that by
// Enter: it takes the command's own name.
bool commandActs(const QString& id);

}  // namespace indoubt::console::shell
