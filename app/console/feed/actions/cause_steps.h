// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons on a cause's card, on Watch and on the Desk: what may be done about it as it stands now, by who sits here. GUI thread.
#pragma once
#include <functional>

#include "feed/stream/place.h"
#include "feed/text/cause_words.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::feed {

struct StepsShown {
    QString prefix;                      // of the buttons' object names, before the command
    std::function<void()> openPayments;  // of the cause; empty: they stand beside the card, and need no button
    bool primary = false;                // the first step is what this pane is for
};

// As often as anything may have changed. A button keeps its place as long as the card lasts.
void showSteps(const Context& context, widgets::CauseCard* card, const CauseWords& words, const StepsShown& shown);

}  // namespace indoubt::console::feed
