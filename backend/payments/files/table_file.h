// SPDX-License-Identifier: GPL-3.0-or-later
// A table on disk, the user's answers about it, and what reading it has found.
#pragma once
#include <string>
#include <vector>

#include "payments/files/payment_file.h"

namespace indoubt::workload {

struct TableAnswers {
    Readings::Dates dates = Readings::Dates::unsaid;
    Readings::Decimal decimal = Readings::Decimal::unsaid;
    std::vector<std::string> sheets = {};   // of a workbook; only these are considered
    std::vector<std::string> ignored = {};  // columns and titles that do not change the rows, whatever they say
    bool strict = false;                    // Every further column and title must be among them.
    bool zero_prices = false;               // A trade_price of zero is meant.
};

// An answer with which a refused file can be read further.
struct TableChoice {
    Text label;
    std::string option;    // on the command line
    TableAnswers answers;  // including the earlier ones
};

struct TableFile {
    std::string path;
    TableAnswers answers = {};
    std::vector<Text> warnings = {};        // They must be shown before any money moves.
    std::vector<TableChoice> choices = {};  // after a refusal

    // Adds a choice, and returns its answers for the caller to change.
    TableAnswers& offer(Text label, std::string option) {
        return choices.emplace_back(std::move(label), std::move(option), answers).answers;
    }
};

}  // namespace indoubt::workload
