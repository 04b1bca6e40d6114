// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/withdrawal.h"

#include "events/order.h"

namespace indoubt::events {

bool is_withdrawal(const OperatorNote& written) {
    return written.evidence == withdrawal_mark && written.action == word(OrderKind::decline_request);
}

}  // namespace indoubt::events
