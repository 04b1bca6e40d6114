// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that open the dialogs for books and securities, and the buttons that run a command. GUI thread.
#pragma once
#include <functional>

#include "client/api/connection.h"
#include "feed/stream/place.h"

class QPushButton;

namespace indoubt::console::money {

// The dialogs connect to `cluster` on their own, so that their jobs can be cancelled.
void addDialogCommands(const feed::Context& context, QObject* owner, QWidget* window, const std::function<client::Connection()>& cluster);
// The button has the command's id as its name, and is disabled while the command is unavailable.
QPushButton* addCommandButton(const feed::Context& context, const char* id, const QString& text, widgets::PaneHead* head);

}  // namespace indoubt::console::money
