// SPDX-License-Identifier: GPL-3.0-or-later
// While the Desk shows several payments together, a key or a command for "the payment" would reach one that nobody pointed at. So those for
// one are off, and ManyPane has its own. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::desk {

bool areTogether(const feed::Context& context);   // in the window in front
QString whyNotOne(const feed::Context& context);  // empty: one payment is meant

}  // namespace indoubt::console::desk
