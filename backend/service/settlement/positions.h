// SPDX-License-Identifier: GPL-3.0-or-later
// What the banks owe each other, by currency. These functions read the agent's log, so they must run on a worker.
#pragma once
#include <string>
#include <vector>

#include "payments/clearing/windows.h"
#include "service/host/host.h"

namespace indoubt::operators {

struct BankPosition {
    clearing::BankStanding standing;
    std::string title;
    std::int64_t cap_minor = 0;  // the most that the bank may owe; 0 means any amount
};
BankPosition position_of(const view::View& view, const clearing::BankStanding& bank, base::Currency currency);

struct CurrencyPositions {
    base::Currency currency;
    std::string state;  // "settled", "open", "due", or "short" if a bank cannot pay what is due
    std::int64_t guarantee_minor = 0;
    std::vector<BankPosition> banks = {};        // those that match the filter
    std::vector<clearing::Flow> flows = {};      // from and to those banks, before netting
    std::vector<clearing::Window> windows = {};  // the most recent closed ones, newest first
};

struct Positions {
    NodeId agent;                                    // empty if settlement is not set up
    std::vector<CurrencyPositions> currencies = {};  // only those in which a bank matches the filter
};
Result<Positions> current_positions(Host& host, const std::string& filter_text);

// The most recent closed windows, oldest first.
std::vector<clearing::Window> closed_windows(Host& host, NodeId agent, base::Currency currency);

}  // namespace indoubt::operators
