// SPDX-License-Identifier: GPL-3.0-or-later
// A list of keys, references or XIDs that was pasted into the Desk's search, one on each line.
#pragma once
#include <QString>
#include <functional>

#include "feed/stream/place.h"

namespace indoubt::console::desk {

// Calls `then` with the filter for exactly those payments. If a name is unknown or ambiguous, it says which, and the filter is empty.
void findPastedNames(const feed::Context& context, QObject* receiver, const QString& lines,
                     const std::function<void(const QString&)>& then);

}  // namespace indoubt::console::desk
