// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/forced.h"

#include <algorithm>
#include <map>
#include <utility>

#include "view/fold/causes/cause_text.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"

namespace indoubt::summary {

namespace {

using Kind = view::Cause::Kind;

bool is_forced(const view::Cause& cause) { return cause.kind == Kind::heuristic || cause.kind == Kind::damage; }

// By place: a payment may be forced at several nodes.
std::map<std::string, PastCause> forced_of(std::vector<events::Event> records, std::int64_t now_hlc) {
    std::map<std::string, PastCause> all;
    std::stable_sort(records.begin(), records.end(),
                     [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::View view;
    const auto look = [&](std::int64_t hlc) {
        const std::vector<view::Cause> causes = view.causes(hlc);
        for (const view::Cause& cause : causes)
            if (is_forced(cause)) all.try_emplace(cause.place(), PastCause{total_of(cause, {}, 0), cause});
        for (auto& [place, one] : all) {
            const bool stands = std::any_of(causes.begin(), causes.end(), [&](const auto& cause) { return cause.place() == place; });
            if (stands)
                one.until_hlc = 0;
            else if (one.until_hlc == 0)
                one.until_hlc = hlc;
        }
    };
    for (const auto& event : records) {
        view.fold(event);
        look(event.hlc);
    }
    look(std::max(now_hlc, view.last_hlc()));
    return all;
}

}  // namespace

bool was_forced(const view::Transaction& payment) { return payment.heuristic != events::Heuristic::none || payment.damage; }

void add_forced(Forced& forced, const view::Transaction& payment) {
    if (view::was_kept(payment)) return forced.kept.add(payment);
    const bool decided = payment.decision != events::Outcome::none && payment.decision_durable;
    // This also holds before the branch has received the decision and logged the damage.
    const auto against = [&](const view::Branch& branch) { return decided && view::contradicts(payment, branch); };
    const bool contradicted = std::ranges::any_of(payment.branches, against);
    const bool made_good = !contradicted && view::compensated(payment);
    const bool damage = !made_good && (contradicted || payment.damage);
    (made_good ? forced.compensated : damage ? forced.damaged : decided ? forced.harmless : forced.undecided).add(payment);
    if (!damage || !payment.payment) return;
    events::Stake stake;
    for (const auto& branch : payment.branches)
        if (branch.damage || against(branch)) stake.add_branch(*payment.payment, branch.node);
    for (const auto& [currency, minor] : stake.sums()) add(forced.at_stake, currency, minor);
}

bool ForcedCauses::add(const view::Transaction& payment, std::vector<events::Event> records, Span span, std::int64_t now_hlc) {
    // The row shows this even if the log of the forced branch cannot be read.
    bool any = std::ranges::any_of(payment.branches, [&](const view::Branch& branch) {
        return branch.heuristic != events::Heuristic::none && branch.decided_hlc <= span.until_hlc &&
               (branch.decided_hlc >= span.from_hlc || view::forced_open(payment, branch));
    });
    for (const auto& [place, one] : forced_of(std::move(records), now_hlc)) {
        Standing standing{one.cause, {}, {one.cause.node}};
        for (const view::Branch& branch : payment.branches)
            if (one.cause.kind == Kind::damage ? branch.damage || view::damage_known(payment, branch)
                                               : branch.heuristic != events::Heuristic::none)
                standing.nodes.insert(branch.node);
        if (one.meets(span.from_hlc, span.until_hlc)) standing.counted.add(payment);
        any = any || standing.counted.count > 0;
        m_places[place].add(one.since_hlc, one.until_hlc == 0 ? unending : one.until_hlc, std::move(standing), 0);
    }
    return any;
}

std::vector<CauseTotal> ForcedCauses::causes(const view::View& nodes) const {
    std::vector<CauseTotal> all;
    for (const auto& [place, runs] : m_places)
        for (const auto& [since_hlc, run] : runs.by_start()) {
            const view::Cause& cause = run.content.cause;
            const Text text = view::forced_cause_text(nodes, cause, {run.content.nodes.begin(), run.content.nodes.end()});
            all.push_back(total_of(cause, text, run.until_hlc == unending ? 0 : run.until_hlc));
            all.back().waited = run.content.counted;
        }
    return all;
}

}  // namespace indoubt::summary
