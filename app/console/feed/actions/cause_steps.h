// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons on a cause's card in Watch and on the Desk: the actions that the current user may take now. GUI thread.
#pragma once
#include <functional>

#include "feed/stream/place.h"
#include "feed/text/cause_words.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::feed {

struct StepsShown {
    QString prefix;                      // of the buttons' object names, before the command
    std::function<void()> openPayments;  // lists the cause's payments; empty: they are beside the card, so no button is needed
    bool primary = false;                // the first step is the pane's primary action
};

// Call it whenever anything may have changed. A button keeps its position for the life of the card.
void showSteps(const Context& context, widgets::CauseCard* card, const CauseWords& words, const StepsShown& shown);

}  // namespace indoubt::console::feed
