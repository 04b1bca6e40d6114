// SPDX-License-Identifier: GPL-3.0-or-later
// What orders about payments need beside the host of the nodes. Internal to operator.
#pragma once
#include "service/access/people.h"
#include "service/actions/payment_desk.h"

namespace indoubt::operators {

struct Office {
    Host& host;
    People& people;
    PaymentDesk& payments;
};

}  // namespace indoubt::operators
