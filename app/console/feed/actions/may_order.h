// SPDX-License-Identifier: GPL-3.0-or-later
// Whether the current user may perform an action now, and why not. Shared by every button, menu and command. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::feed {

using Right = bool view::Person::*;

QString whyNoAnswer(const Context& context);  // why the cluster cannot be queried; empty if it can
// The reason is that the past is shown, the connection is lost or a permission is missing. Empty if the action is allowed.
QString whyNoOrder(const Context& context, Right right = &view::Person::act);
QString whyNotNow(const Context& context, Right right = &view::Person::act);  // the same for a command, which says "Not now: ..."
QString insideSentence(QString reason);                                       // adapts one of these reasons, or one of Session::whyNot
// For a command id, including the command's own reasons. An unregistered command is treated like any other action.
QString whyNotRun(const Context& context, const QString& command);

// Disables the control with `whyNot` as its tooltip, or enables it with `help`.
void allow(QWidget* control, const QString& whyNot, const QString& help = {});

}  // namespace indoubt::console::feed
