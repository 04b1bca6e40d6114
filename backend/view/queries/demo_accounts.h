// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <algorithm>

#include "base/demo_accounts.h"
#include "view/fold/view.h"

namespace indoubt::view {

inline bool has_demo_accounts(const View& view) {
    return std::ranges::any_of(base::demo_accounts, [&](const base::DemoAccount& demo) {
        const auto row = view.account(base::NodeId::of(demo.node), demo.account);
        return row && row->state != events::AccountState::closed;
    });
}

}  // namespace indoubt::view
