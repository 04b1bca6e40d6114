// SPDX-License-Identifier: GPL-3.0-or-later
// The external accounts of a node in a search. A call takes effect and is answered in separate steps. It can time out before or after
// its effect, and it can still take effect after its timeout or after the node has crashed.
#pragma once
#include <optional>
#include <vector>

#include "verify/simulation/accounts_model.h"

namespace indoubt::simulation::explore {

struct LocalState;
struct LocalStep;

struct AccountsBudget {
    std::uint32_t timeouts = 1;
    bool interference = false;  // once, an operator forces the branch or an administrator ends it by hand
    friend bool operator==(const AccountsBudget&, const AccountsBudget&) = default;
};

struct ExploredAccounts {
    struct Call {
        ports::AccountsCall call;
        std::optional<ports::AccountsAnswer> answer = {};  // once it has taken effect
        bool awaited = true;
        friend bool operator==(const Call& a, const Call& b);
    };
    AccountsBudget left;
    AccountsModel model = {};
    std::vector<Call> calls = {};  // sorted by method
    bool interfered = false;

    void add(ports::AccountsCall call);
    void node_crashed();
    friend bool operator==(const ExploredAccounts&, const ExploredAccounts&) = default;
    std::uint64_t hash() const;
};

enum class AccountsMove : std::uint8_t {
    execute,
    decline,
    answer,
    time_out,
    recover,
    commit_by_hand,
    abort_by_hand,
    force_commit,
    force_abort
};

// A move is packed together with the index of its call.
constexpr std::uint32_t accounts_move(AccountsMove move, std::uint32_t call = 0) { return call << 8 | static_cast<std::uint32_t>(move); }
std::vector<std::uint32_t> accounts_moves(const LocalState& state, const base::Xid& xid);
LocalStep on_accounts_move(const LocalState& from, const base::Xid& xid, std::uint32_t packed);

}  // namespace indoubt::simulation::explore
