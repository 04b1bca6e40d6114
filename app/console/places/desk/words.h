// SPDX-License-Identifier: GPL-3.0-or-later
// Translation for what the desk says outside of its widgets.
#pragma once
#include <QCoreApplication>

namespace indoubt::console::desk {

inline QString tr(const char* text, int count = -1) { return QCoreApplication::translate("indoubt::console::desk", text, nullptr, count); }

}  // namespace indoubt::console::desk
