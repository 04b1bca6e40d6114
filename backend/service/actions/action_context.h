// SPDX-License-Identifier: GPL-3.0-or-later
// What orders about payments need beside the host of the nodes. Internal to operator.
#pragma once
#include "service/access/users.h"
#include "service/actions/action_serializer.h"

namespace indoubt::operators {

struct ActionContext {
    Host& host;
    Users& people;
    ActionSerializer& payments;
};

}  // namespace indoubt::operators
