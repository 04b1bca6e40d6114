// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/explored_accounts.h"

#include <algorithm>
#include <tuple>

#include "verify/simulation/explore/local_states.h"

namespace indoubt::simulation::explore {

using ports::AccountsMethod;

namespace {

void drop_spent_calls(ExploredAccounts& accounts) {
    std::erase_if(accounts.calls,
                  [](const auto& one) { return !one.awaited && (one.answer || one.call.method == AccountsMethod::recover); });
}

// What the accounts book counts as the branch's outcome, so the invariants of the protocol also cover the money.
void execute_call(LocalState& state, ExploredAccounts::Call& pending, bool votes_yes) {
    const bool ends = state.accounts->model.prepared.contains(pending.call.xid);
    pending.answer = state.accounts->model.execute(pending.call, votes_yes);
    if (ends && !state.accounts->interfered) state.deeds |= pending.answer->outcome == events::Outcome::commit ? did_commit : did_abort;
}

}  // namespace

bool operator==(const ExploredAccounts::Call& a, const ExploredAccounts::Call& b) {
    const auto question = [](const auto& one) { return std::tie(one.call.method, one.call.xid, one.call.expected, one.awaited); };
    const auto result = [](const auto& answer) { return std::tie(answer.refusal, answer.outcome, answer.branches); };
    return question(a) == question(b) && (a.answer && b.answer ? result(*a.answer) == result(*b.answer) : !a.answer == !b.answer);
}

void ExploredAccounts::add(ports::AccountsCall call) {
    const auto at = std::ranges::upper_bound(calls, call.method, {}, [](const Call& one) { return one.call.method; });
    calls.insert(at, {std::move(call)});
}

void ExploredAccounts::node_crashed() {
    for (Call& one : calls) one.awaited = false;
    drop_spent_calls(*this);
}

std::uint64_t ExploredAccounts::hash() const {
    base::Hasher hasher;
    hasher.add(left.timeouts).add(interfered ? 1 : 0).add(model.prepared.size()).add(model.committed.size());
    for (const Call& one : calls)
        hasher.add(static_cast<std::uint64_t>(one.call.method))
            .add(one.awaited ? 1 : 0)
            .add(one.answer ? 1 + one.answer->branches.size() : 0);
    return hasher.value();
}

std::vector<std::uint32_t> accounts_moves(const LocalState& state, const base::Xid& xid) {
    using enum AccountsMove;
    std::vector<std::uint32_t> moves;
    if (!state.accounts) return moves;
    const ExploredAccounts& accounts = *state.accounts;
    for (std::uint32_t i = 0; i < accounts.calls.size(); ++i) {
        const ExploredAccounts::Call& one = accounts.calls[i];
        moves.push_back(accounts_move(one.answer ? answer : execute, i));
        if (!one.answer && one.call.method == AccountsMethod::prepare) moves.push_back(accounts_move(decline, i));
        if (one.awaited && accounts.left.timeouts > 0) moves.push_back(accounts_move(time_out, i));
    }
    if (!state.core || !state.core->started()) return moves;
    moves.push_back(accounts_move(recover));
    const commit::Machine* branch = state.core->instance(xid, false);
    if (!accounts.left.interference || accounts.interfered || !branch || branch->phase() != commit::Phase::prepared) return moves;
    for (const AccountsMove move : {commit_by_hand, abort_by_hand, force_commit, force_abort}) moves.push_back(accounts_move(move));
    return moves;
}

LocalStep on_accounts_move(const LocalState& from, const base::Xid& xid, std::uint32_t packed) {
    using enum AccountsMove;
    const auto move = static_cast<AccountsMove>(packed & 0xff);
    const std::size_t index = packed >> 8;
    LocalState state = from;
    ExploredAccounts& accounts = *state.accounts;
    std::optional<runtime::CoreInput> input;
    switch (move) {
        case execute:
        case decline:
            execute_call(state, accounts.calls[index], move == execute);
            break;
        case answer:
            accounts.calls[index].awaited = false;
            input = *accounts.calls[index].answer;
            break;
        case time_out:
            --accounts.left.timeouts;
            accounts.calls[index].awaited = false;
            input = timeout_of(accounts.calls[index].call);
            break;
        case recover:
            input = runtime::RecoverAccounts{};
            break;
        case commit_by_hand:
        case abort_by_hand:
            accounts.interfered = true;
            accounts.model.execute({move == commit_by_hand ? AccountsMethod::commit : AccountsMethod::abort, xid});
            break;
        case force_commit:
        case force_abort:
            accounts.interfered = true;
            input = runtime::OperatorOrder{
                0, xid, move == force_commit ? commit::OrderKind::force_commit : commit::OrderKind::force_rollback, nullptr, 0, {}};
            break;
    }
    drop_spent_calls(accounts);
    return input ? on_input(state, *input) : LocalStep{std::move(state), {}, 0};
}

}  // namespace indoubt::simulation::explore
