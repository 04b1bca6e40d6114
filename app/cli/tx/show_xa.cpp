// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/show_xa.h"

#include "base/duration_text.h"
#include "base/shell_command.h"
#include "cli/common/render.h"
#include "cli/common/say.h"
#include "cli/common/server_names.h"
#include "client/report/xa_advice.h"
#include "events/references.h"

namespace indoubt::cli {

namespace {

std::string xa_branch_state(const view::Branch& branch) {
    if (branch.in_doubt()) return "prepared";
    const bool committed = branch.phase == view::BranchPhase::committed || branch.heuristic == events::Heuristic::commit;
    std::string ended = committed ? "committed" : "rolled back";
    if (!branch.damage) return ended;
    return ended + (branch.closed_by ? ", against the decision; corrected" : ", against the decision");
}

}  // namespace

void print_xa_transaction(const view::Transaction& transaction, std::int64_t now_hlc) {
    say("{}  XA transaction of {}  {}\n", transaction.payment ? events::best_reference(*transaction.payment) : std::string(),
        report::made_by(transaction), state_colour(std::string(view::word(transaction.state))));
    say("{}  prepared {}, {} {}\n", transaction.xid.text(), local_time(transaction.begun_hlc), transaction.open() ? "age" : "duration",
        base::duration_text(transaction.age_ns(now_hlc)));
    if (transaction.decision != events::Outcome::none)
        say("decision: {} ({})\n", transaction.decision == events::Outcome::commit ? "COMMIT" : "ROLLBACK", transaction.reason);
    else if (!transaction.reason.empty())
        say("{}\n", transaction.reason);
    if (!transaction.claimed_by.empty()) say("claimed by {}\n", transaction.claimed_by);
    if (transaction.look_again_ns != 0) say("reminder: {}\n", local_time(transaction.look_again_ns));
    if (transaction.open() || transaction.damage_open())
        say("For the next step: {}\n", base::command_text("indoubtctl tx advise {}", transaction.xid.text()));
    Table branches({{"SERVER"}, {"STATE"}, {"SINCE"}});
    for (const view::Branch& branch : transaction.branches)
        branches.row(
            {full_name(branch.node), xa_branch_state(branch), local_time(branch.in_doubt() ? branch.prepared_hlc : branch.decided_hlc)});
    say("\n");
    branches.print();
}

}  // namespace indoubt::cli
