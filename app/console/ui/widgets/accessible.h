// SPDX-License-Identifier: GPL-3.0-or-later
// Tells screen readers what a custom-painted widget is and what it shows.
#pragma once
#include <QAccessible>
#include <QString>
#include <functional>

class QWidget;

namespace indoubt::console::widgets {

// Gives the widget a role and a description. `description` is called only when a screen reader asks, for as long as the widget exists;
// without it, accessibleDescription() is used. The name remains accessibleName(). A later call replaces an earlier one.
void describe(QWidget* widget, QAccessible::Role role, std::function<QString()> description = {});

}  // namespace indoubt::console::widgets
