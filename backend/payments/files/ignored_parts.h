// SPDX-License-Identifier: GPL-3.0-or-later
// The columns and titles of a table that an import does not use, and the user's answers about them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/doubt.h"
#include "base/text.h"

namespace indoubt::workload {

inline constexpr std::size_t listed_values_max = 12;

struct IgnoredPart {
    // What the part appears to say about the payments.
    enum class Doubt : std::uint8_t { none, status, amount, unit, minor_unit, values };  // values: see unknown_columns.h
    struct Value {
        std::string text;  // "(a date)" stands for all dates
        std::size_t rows = 0;
        std::optional<bool> pay = {};  // the answer, if there is one
    };
    std::string name;  // the name of a column, "#3" if it has none, or the text of a title
    bool is_title = false;
    bool covered = false;            // An answer or the mapping covers it, with all of its values.
    bool decides = false;            // It has answers by value, or has the name of a status.
    std::vector<Value> values = {};  // those with an answer, and up to listed_values_max others
    bool more_values = false;
    Doubt doubt = Doubt::none;
    Text evidence = {};  // for the doubt

    base::DoubtKind doubt_kind() const { return is_title ? base::DoubtKind::title : base::DoubtKind::column; }
};

// Answers never change the key of a payment.
struct LayoutAnswers {
    struct Value {
        std::string column, text;
        bool pay = false;
    };
    std::vector<std::string> ignored = {};   // columns and titles
    std::vector<Value> values = {};          // These take precedence over `ignored`, and later ones over earlier ones.
    std::vector<std::string> harmless = {};  // columns that are ignored unless they have a status, a unit or the amount
    std::string encoding = {};               // of a file that is not in Unicode

    // A person's answer covers only the doubts that they have seen.
    void ignore(const IgnoredPart& part) {
        const bool has_evidence = part.doubt != IgnoredPart::Doubt::none && part.doubt != IgnoredPart::Doubt::values;
        (part.is_title || has_evidence ? ignored : harmless).push_back(part.name);
    }
};

}  // namespace indoubt::workload
