// SPDX-License-Identifier: GPL-3.0-or-later
// The least that the contract of external accounts requires. Aborted branches are forgotten, so a late Prepare leaves an orphan.
#pragma once
#include <set>

#include "engine/ports/accounts.h"

namespace indoubt::simulation {

struct AccountsModel {
    std::set<base::Xid> prepared, committed;

    events::Outcome outcome(const base::Xid& xid) const;  // none: it is prepared
    ports::AccountsAnswer execute(const ports::AccountsCall& call, bool votes_yes = true);
    friend bool operator==(const AccountsModel&, const AccountsModel&) = default;
};

ports::AccountsAnswer timeout_of(const ports::AccountsCall& call);

}  // namespace indoubt::simulation
