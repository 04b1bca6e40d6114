// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/cause_order.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <tuple>
#include <utility>

#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/view.h"

namespace indoubt::view {

// The built-in alerts that interrupt payments (alerts/rules/built_in.cpp). Only these have a dot after their first word.
static Harm harm_of_alert(std::string_view name) {
    const auto is = [name](std::string_view prefix) { return name.starts_with(prefix); };
    if (is("no-primary.") || is("etcd.cluster") || is("disk-full.") || is("disk-stall.")) return Harm::rejects_all;
    if (is("etcd.") || is("link.") || is("drain-overdue.")) return Harm::stops_some;
    return is("flapping.") || is("failing-commits.") ? Harm::symptom : Harm::alert;
}

Harm harm_of(const View& view, const Cause& cause) {
    if (cause.over()) return Harm::over;
    if (cause.kind == Cause::Kind::rule) return harm_of_alert(cause.rule);
    if (cause.kind == Cause::Kind::damage) return Harm::damage;
    if (cause.kind == Cause::Kind::heuristic) return Harm::review;
    const auto lost = lost_majority(view, cause);
    if (turns_payments_away(view, cause) || (lost && !lost->of_branches) || (is_etcd(cause.node) && cause.repaired_hlc == 0))
        return Harm::rejects_all;
    if (cause.late && cause.payments.empty()) return Harm::review;
    const auto* shape = view.shape();
    const bool only_manages = shape && shape->manages(cause.node) && !shape->participates(cause.node) && shape->managers().size() > 1;
    return node_is_away(cause.kind) && only_manages && cause.payments.empty() ? Harm::spare : Harm::stops_some;
}

bool reports_failed_requests(const Cause& cause) {
    return cause.rule.starts_with("failing-commits.") || cause.rule.starts_with("insufficient-funds.");
}

void sort_causes(const View& view, std::vector<Cause>& causes) {
    using enum Cause::Kind;
    constexpr std::array kinds{node_down,    node_suspended, node_unreachable, external_accounts, cut_link, rule,
                               lost_records, no_answer,      held_message,     lock_wait,         not_known};
    std::vector<std::tuple<Harm, std::ptrdiff_t, std::ptrdiff_t, std::int64_t, std::size_t>> ranks;
    for (const Cause& cause : causes)
        ranks.emplace_back(harm_of(view, cause), -std::ssize(cause.payments), std::ranges::find(kinds, root(cause.kind)) - kinds.begin(),
                           cause.since_hlc, ranks.size());
    std::ranges::sort(ranks);
    std::vector<Cause> sorted;
    sorted.reserve(causes.size());
    for (const auto& rank : ranks) sorted.push_back(std::move(causes[std::get<std::size_t>(rank)]));
    causes = std::move(sorted);
}

}  // namespace indoubt::view
