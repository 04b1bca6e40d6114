// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/accounts_model.h"

namespace indoubt::simulation {

events::Outcome AccountsModel::outcome(const base::Xid& xid) const {
    if (prepared.contains(xid)) return events::Outcome::none;
    return committed.contains(xid) ? events::Outcome::commit : events::Outcome::abort;
}

ports::AccountsAnswer AccountsModel::execute(const ports::AccountsCall& call, bool votes_yes) {
    using enum ports::AccountsMethod;
    ports::AccountsAnswer answer{call.method, call.xid};
    switch (call.method) {
        case prepare:
            if (votes_yes) prepared.insert(call.xid);
            answer.refusal = votes_yes ? events::Refusal::none : events::Refusal::declined;
            break;
        case commit:
        case abort:
            if (prepared.erase(call.xid) > 0 && call.method == commit) committed.insert(call.xid);
            answer.outcome = outcome(call.xid);
            break;
        case recover:
            for (const base::Xid& xid : prepared) answer.branches.push_back({xid});
            for (const base::Xid& xid : call.expected)
                if (!prepared.contains(xid)) answer.branches.push_back({xid, outcome(xid)});
            break;
        case book:
            call.compensates == events::Outcome::commit ? void(committed.insert(call.xid)) : void(committed.erase(call.xid));
            break;
        case look_up:  // Only the shell calls it.
            break;
    }
    return answer;
}

ports::AccountsAnswer timeout_of(const ports::AccountsCall& call) {
    return {.method = call.method, .xid = call.xid, .failed = true, .text = msg("the simulated accounts did not respond")};
}

}  // namespace indoubt::simulation
