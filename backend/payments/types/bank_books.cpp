// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/bank_books.h"

#include <algorithm>
#include <initializer_list>

#include "events/clearing_leg.h"

namespace indoubt::types {

namespace {

bool is_purpose_among(std::string_view purpose, std::initializer_list<std::string_view> names) {
    constexpr std::size_t code = 3;  // a suffix such as "-USD" is not part of the purpose
    const auto capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    if (purpose.size() > code && purpose[purpose.size() - code - 1] == '-' && std::all_of(purpose.end() - code, purpose.end(), capital))
        purpose.remove_suffix(code + 1);
    return std::find(names.begin(), names.end(), purpose) != names.end();
}

}  // namespace

std::string_view purpose_of(base::NodeId bank, std::string_view account) {
    const std::size_t slash = account.find('/');
    return slash != account.npos && account.substr(0, slash) == bank.name() ? account.substr(slash + 1) : std::string_view();
}

bool is_for_settlement(std::string_view purpose) {
    return purpose.starts_with("due-") || purpose.starts_with("for-") || purpose.starts_with("at-") ||
           is_purpose_among(purpose, {"clearing", "guarantee", "owes-fund"});
}

bool is_for_authorisations(std::string_view purpose) { return is_purpose_among(purpose, {"reserved"}); }

bool is_usual_purpose(std::string_view purpose) {
    return is_for_settlement(purpose) || is_purpose_among(purpose, {"reserved", "outside", "fees", "unapplied"});
}

bool is_settlement_type(std::string_view type) {
    return type == events::window_type || type == events::settlement_type || type == events::funding_type || type == "guarantee-funding" ||
           type == "guarantee-cover" || type == "guarantee-repayment" || events::repairs_books(type);
}

}  // namespace indoubt::types
