// SPDX-License-Identifier: GPL-3.0-or-later
// Whether who sits here may order something now, and why not: one answer for every button, menu and command. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::feed {

using Right = bool view::Person::*;

QString whyNoAnswer(const Context& context);  // nobody can be asked anything now; empty: the cluster answers
// The past, no contact, or a right that they lack; empty: they may order it.
QString whyNoOrder(const Context& context, Right right = &view::Person::act);
QString whyNotNow(const Context& context, Right right = &view::Person::act);  // the same for a command, which says "Not now: ..."
QString insideSentence(QString reason);                                       // any of these, or of Session::whyNot
// Of a command by its id, whose own reasons count, too; of one that nobody has added, as of any order.
QString whyNotRun(const Context& context, const QString& command);

// Off with the reason as its tool tip, or on with `help`.
void allow(QWidget* control, const QString& whyNot, const QString& help = {});

}  // namespace indoubt::console::feed
