// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the scheduled and held payments that a user or an application leaves behind when it is removed. The call blocks.
#pragma once
#include <cstdint>
#include <string>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct Submitter {
    enum class Kind : std::uint8_t { user, application };
    Kind kind = Kind::user;
    std::string name;
};

// A standing order or a loan is listed with its next payment.
Result<ScheduledList> left_payments(OperatorClient& client, const Submitter& submitter);
bool is_held(const ParkedPayment& payment);  // for review

}  // namespace indoubt::client
