// SPDX-License-Identifier: GPL-3.0-or-later
// The transfers of an application, on a new daemon: blocking clients with a connection each call Submit with two accounts and an amount.
#pragma once
#include "bench/postgres_transfers.h"

namespace indoubt::tests {

enum class SubmitOver : std::uint8_t { grpc, http };
TransferLoad run_submit_transfers(SubmitOver transport, int accounts_each, int clients, double warm_up_s, double seconds);

}  // namespace indoubt::tests
