// SPDX-License-Identifier: GPL-3.0-or-later
// Alternative keywords by which the command palette finds a command, in either language.
#pragma once
#include <QString>

namespace indoubt::console::shell {

QString commandWords(const QString& id);  // `id` is a command id such as "zone.utc"; the result may be empty
// Whether the command may affect a node, a fault or money. Enter runs such a command only if it was found by its own name, because a
// keyword may be ambiguous.
bool commandActs(const QString& id);

}  // namespace indoubt::console::shell
