// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/complete_until.h"

#include <array>

namespace indoubt::view {

std::string_view word(CompleteUntil::Reason reason) {
    static constexpr std::array<std::string_view, 7> words{
        "", "rebuilding", "behind", "unwritable", "unreadable-log", "other-service", "unreachable"};
    const auto index = static_cast<std::size_t>(reason);
    return index < words.size() ? words.at(index) : "other-service";
}

CompleteUntil earlier_of(const CompleteUntil& a, const CompleteUntil& b) {
    if (a.exact() != b.exact()) return a.exact() ? b : a;
    return a.hlc <= b.hlc ? a : b;
}

Text cause_text(const CompleteUntil& bound) {
    if (bound.reason == CompleteUntil::Reason::rebuilding)
        return msg("the history is being rebuilt from the logs (%1% done)", bound.percent);
    return bound.exact() ? Text() : bound.detail;
}

Text incomplete_text(const CompleteUntil& bound, Zone zone) {
    if (bound.exact()) return {};
    const Text cause = cause_text(bound);
    if (bound.hlc == 0) return msg("This result is incomplete: %1.", cause);
    return msg("This result is complete only up to %1: %2.", time_text(bound.hlc, zone), cause);
}

}  // namespace indoubt::view
