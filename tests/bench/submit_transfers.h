// SPDX-License-Identifier: GPL-3.0-or-later
// The transfers of an application, on a new daemon: clients with a connection each call Submit with two accounts and an amount. They
// share one event loop, like the PostgreSQL clients, so that they take little of the processors that the daemon needs.
#pragma once
#include <cstdint>
#include <vector>

#include "bench/postgres_transfers.h"

namespace indoubt::tests {

struct SubmitLoad {
    TransferLoad transfers;
    double history_lag_s = 0;  // the longest
    double processor_us = 0;   // of the daemon, for each payment
};

enum class SubmitOver : std::uint8_t { grpc, http };
SubmitLoad run_submit_transfers(SubmitOver transport, int accounts_each, int clients, double warm_up_s, double seconds);

// What a shop does over HTTP for each payment.
enum class ShopHabit : std::uint8_t { pays, asks_for_status, asks_for_story, has_declines };
// The habits take turns on one daemon, which first makes `earlier` payments. The result has one load for each turn.
std::vector<SubmitLoad> run_shop(const std::vector<ShopHabit>& turns, int accounts_each, int clients, std::uint64_t earlier,
                                 double seconds);

}  // namespace indoubt::tests
