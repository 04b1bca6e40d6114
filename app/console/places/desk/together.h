// SPDX-License-Identifier: GPL-3.0-or-later
// While the Desk shows a selection of several payments, a shortcut or command for "the payment" would act on one that the user did not
// choose. Such commands therefore act on the whole selection, or are disabled. They are also disabled while the timeline is pinned
// to another payment than the selected one. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::desk {

bool areTogether(const feed::Context& context);   // in the window in front
QString whyNotOne(const feed::Context& context);  // empty: a single payment is selected

}  // namespace indoubt::console::desk
