// SPDX-License-Identifier: GPL-3.0-or-later
// Who pays whom, and what each of their banks has booked so far. GUI thread (translations).
#pragma once
#include <QString>

#include "view/fold/view.h"

namespace indoubt::console::timeline {

struct PartyLine {
    QString payer, payee;  // "120.00 EUR on hold at Hafenbank"; empty if the party has no single leg
    QString rest;          // the fees, the payment type and the reason
};
PartyLine partyLineOf(const view::View& view, const view::Transaction& payment);

// The leg is not booked and will not be: the payment was aborted, or its bank refused it or was forced to roll it back.
bool passedOver(const view::Transaction& payment, const events::Leg& leg);

}  // namespace indoubt::console::timeline
