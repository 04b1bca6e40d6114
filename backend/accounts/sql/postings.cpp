// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/postings.h"

#include <algorithm>
#include <tuple>

#include "base/utf8.h"

namespace indoubt::sql {

using events::Refusal;

namespace {

Refusal refusal_of(std::string_view state) {
    static constexpr std::pair<std::string_view, Refusal> typed[] = {
        {"ID001", Refusal::insufficient_funds},      {"ID002", Refusal::unknown_account}, {"ID003", Refusal::wrong_currency},
        {"ID004", Refusal::account_closed},          {"ID005", Refusal::account_frozen},  {"ID006", Refusal::over_limit},
        {"22003", Refusal::balance_overflow},        {"P0001", Refusal::declined},        {"45000", Refusal::declined},
        {lock_timeout_state, Refusal::lock_timeout}, {"40P01", Refusal::lock_timeout},    {"40001", Refusal::lock_timeout},
    };
    for (const auto& [code, refusal] : typed)
        if (code == state) return refusal;
    return state.starts_with("ID") ? Refusal::declined : Refusal::accounts_error;
}

}  // namespace

std::vector<Posting> postings_of(const std::string& branch, const events::Payment& payment) {
    std::string reference = events::best_reference(payment);
    std::erase(reference, '\0');
    std::vector<Posting> postings;
    for (const events::Leg& leg : payment.legs)
        postings.push_back({leg.name(),
                            events::gives(leg.kind),
                            leg.kind == events::LegKind::check,
                            {leg.name(), leg.amount.currency.code(), std::to_string(leg.amount.minor), std::string(events::word(leg.kind)),
                             branch, reference}});
    std::ranges::stable_sort(postings, {}, [](const Posting& posting) { return std::tie(posting.account, posting.credit); });
    return postings;
}

Vote check_names(const events::Payment& payment) {
    for (const events::Leg& leg : payment.legs)
        if (const std::string name = leg.name(); name.find('\0') != std::string::npos || !base::valid_utf8(name))
            return {Refusal::unknown_account, msg("an account name in a database must be UTF-8 text without NUL characters")};
    return {};
}

Vote vote_after_error(const std::string& state, const Text& message, const Posting* posting) {
    return {refusal_of(state), posting ? msg("account %1: %2", posting->account, message) : message,
            state.starts_with("22") || state.starts_with("23")};
}

}  // namespace indoubt::sql
