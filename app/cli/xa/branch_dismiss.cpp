// SPDX-License-Identifier: GPL-3.0-or-later
// branches dismiss: records that a person has corrected the data of a mixed outcome.
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/inspection.h"

namespace indoubt::cli {

void dismiss_mixed_outcome(Context& context, const BranchOptions& options) {
    if (options.reason.empty()) return context.fail(base::invalid_argument("--reason must not be empty"));
    const auto inspection = inspect(context, options);
    if (!inspection) return;
    const auto found = find_transaction(context, *inspection, options, is_mixed);
    if (!found && found.error().code != base::ErrorCode::invalid_argument)
        return context.fail(base::not_found("no transaction with a mixed outcome has the id " + options.id));
    if (!context.take(found)) return;
    const recovery::Transaction& transaction = **found;
    const DaemonLink daemon(context, transaction.environment);
    if (!context.take(daemon.authorise(transaction, client::Action::forget))) return;
    const recovery::Entry entry{.kind = recovery::Entry::Kind::repaired,
                                .id = transaction.id,
                                .use = transaction.use,
                                .by = {context.actor, options.reason, options.ticket}};
    if (!context.take(inspection->recovery->add(entry))) return;
    if (context.json) return context.print({{"id", transaction.id}, {"repaired_at", transaction.against()}});
    say("{}  dismissed: the data at {} is recorded as corrected\n", transaction.id, join(transaction.against(), ", "));
}

}  // namespace indoubt::cli
