// SPDX-License-Identifier: GPL-3.0-or-later
// The instalments of a loan that were closed as unpaid. The schedule does not repeat them, so they stay owed, with their interest, until
// the loan is paid off or cancelled. These functions run on a worker.
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

struct LoanArrears {
    std::vector<view::TransactionPtr> instalments;  // those whose interest has not been written off
    std::set<std::uint32_t> numbers() const;
};

// `key` is that of the loan's payout, and `bank` is its bank if that is known. Fails while the case of an instalment is open.
Result<LoanArrears> arrears_of(Host& host, const std::string& key, NodeId bank = {});

// Logs at each instalment that the loan was cancelled.
Result<> write_off(Host& host, const LoanArrears& arrears, const events::OperatorNote& by);

}  // namespace indoubt::operators
