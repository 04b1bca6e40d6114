// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/transaction.h"

#include <algorithm>

#include "view/fold/outcomes/damage.h"

namespace indoubt::view {

std::string_view word(PaymentState state) {
    switch (state) {
        case PaymentState::active: return translatable("active");
        case PaymentState::preparing: return translatable("preparing");
        case PaymentState::in_doubt: return translatable("in-doubt");
        case PaymentState::blocked: return translatable("blocked");
        case PaymentState::committing: return translatable("committing");
        case PaymentState::committed: return translatable("committed");
        case PaymentState::aborting: return translatable("aborting");
        case PaymentState::aborted: return translatable("aborted");
    }
    return "active";
}

std::string_view word(BranchPhase phase) {
    switch (phase) {
        case BranchPhase::none: return translatable("none");
        case BranchPhase::active: return translatable("active");
        case BranchPhase::prepared: return translatable("prepared");
        case BranchPhase::committed: return translatable("committed");
        case BranchPhase::aborted: return translatable("aborted");
        case BranchPhase::read_only: return translatable("read-only");
        case BranchPhase::forgotten: return translatable("forgotten");
    }
    return "none";
}

std::string_view Branch::state() const {
    if (phase == BranchPhase::prepared && stand != Stand::none) return stand == Stand::pre_committed ? translatable("pre-committed") : translatable("pre-aborted");
    return word(phase);
}

bool Transaction::to_tell() const { return !open() && payment && (!claimed_by.empty() || informed_hlc != 0) && informed_hlc < ended_hlc; }

const Branch* Transaction::branch(NodeId node) const {
    for (const Branch& branch : branches)
        if (branch.node == node) return &branch;
    return nullptr;
}

events::Sums Transaction::held() const {
    events::Sums sums;
    if (!payment) return sums;
    for (const Branch& branch : branches)
        if (branch.locked)
            for (const auto& [currency, minor] : events::held_of(*payment, branch.node)) events::add(sums, currency, minor);
    return sums;
}

events::Sums Transaction::damages() const {
    events::Stake stake;
    for (const Branch& branch : branches)
        if (branch.damage && payment) stake.add_branch(*payment, branch.node);
    return stake.sums();
}

std::int64_t Transaction::held_minor() const {
    std::int64_t sum = 0;
    for (const Branch& branch : branches) sum += branch.held_minor;
    return sum;
}

bool Transaction::waiting() const {
    return std::any_of(branches.begin(), branches.end(), [](const Branch& branch) { return branch.waiting; });
}

bool Transaction::contradictory() const {
    const auto any = [this](BranchPhase phase) { return std::any_of(branches.begin(), branches.end(), [=](const Branch& branch) { return branch.phase == phase; }); };
    return heuristic == events::Heuristic::none && !damage && any(BranchPhase::committed) && any(BranchPhase::aborted);
}

bool Transaction::duplicates_another() const {
    const auto refused = [](const Branch& branch) { return branch.refusal == Refusal::paid_before; };
    return state == PaymentState::aborted && (refusal == Refusal::paid_before || std::any_of(branches.begin(), branches.end(), refused));
}

bool Transaction::forced_open() const {
    return std::any_of(branches.begin(), branches.end(), [this](const Branch& branch) { return view::forced_open(*this, branch); });
}

bool Transaction::damage_open() const {
    return std::any_of(branches.begin(), branches.end(), [this](const Branch& branch) { return view::damage_open(*this, branch); });
}

std::int64_t Transaction::age_ns(std::int64_t now_hlc) const {
    const std::int64_t end = open() ? now_hlc : ended_hlc != 0 ? ended_hlc : last_hlc;
    return begun_hlc == 0 || stored ? 0 : std::max<std::int64_t>(end - begun_hlc, 0);
}

bool Transaction::stuck(std::int64_t now_hlc) const {
    if (!open() || state == PaymentState::blocked) return open();
    const bool completed_by_force = heuristic != Heuristic::none && in_doubt_hlc == 0;
    const bool only_late_events = !payment && in_doubt_hlc == 0;  // of a payment that has finished and left the view
    return !completed_by_force && !only_late_events && age_ns(now_hlc) > base::limits::stuck_after_ms * 1'000'000;
}

bool Transaction::long_in_doubt(std::int64_t now_hlc) const {
    return in_doubt_hlc != 0 && now_hlc - in_doubt_hlc > base::limits::stuck_after_ms * 1'000'000;
}

}  // namespace indoubt::view
