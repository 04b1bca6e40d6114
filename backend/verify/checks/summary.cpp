// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/summary.h"

#include <algorithm>
#include <array>

namespace indoubt::checks {

Standing standing_of(const CheckResult& result) {
    if (!result.holds) return Standing::broken;
    if (result.untraced > 0) return result.checked > 0 ? Standing::in_part : Standing::not_traced;
    return result.checked > 0 ? Standing::holds : Standing::not_exercised;
}

Summary summarize(const std::vector<CheckResult>& results) {
    Summary summary;
    std::array<Standing, invariants + 1> by_number{};
    for (const CheckResult& result : results) {
        const auto number = static_cast<std::size_t>(check_number(result.name));
        const Standing own = standing_of(result), other = by_number[number];
        // Where two checkers share a number, one that the trace leaves open keeps the other from holding whole.
        const bool open = (own == Standing::holds && other == Standing::not_traced) || (own == Standing::not_traced && other == Standing::holds);
        by_number[number] = open ? Standing::in_part : std::max(own, other);
        if (own == Standing::broken && summary.first.name.empty()) summary.first = result;
        if (result.holds && summary.except.empty()) summary.except = result.why;
    }
    const auto count = [&](Standing standing) { return static_cast<int>(std::count(by_number.begin() + 1, by_number.end(), standing)); };
    summary.not_exercised = count(Standing::not_exercised);
    summary.not_traced = count(Standing::not_traced);
    summary.in_part = count(Standing::in_part);
    summary.holds = count(Standing::holds);
    summary.broken = count(Standing::broken);
    return summary;
}

std::string text(const Summary& summary) {
    if (summary.broken > 0) return "Violated: " + summary.first.name + ". " + summary.first.why.english();
    const int applied = summary.holds + summary.in_part;
    const std::string except = summary.except.empty() ? "" : ", but " + summary.except.english();
    if (applied == 0) return "Invariants not checked" + except;
    std::string line = "No violations (" + std::to_string(applied) + (applied == 1 ? " check applies" : " checks apply");
    if (summary.in_part > 0) line += ", " + std::to_string(summary.in_part) + " of them partly traced";
    if (summary.not_traced > 0) line += ", " + std::to_string(summary.not_traced) + " more not traced";
    return line + ")" + except;
}

void add(std::vector<CheckResult>& sum, const std::vector<CheckResult>& more) {
    if (sum.empty()) {
        sum = more;
        return;
    }
    for (std::size_t i = 0; i < sum.size() && i < more.size(); ++i) {
        sum[i].checked += more[i].checked;
        sum[i].untraced += more[i].untraced;
        if (sum[i].holds && sum[i].why.empty()) sum[i].why = more[i].why;
        if (!sum[i].holds || more[i].holds) continue;
        sum[i].holds = false;
        sum[i].event = more[i].event;
        sum[i].why = more[i].why;
    }
}

}  // namespace indoubt::checks
