// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/force_request.h"

#include "base/reason_code.h"
#include "base/shell_command.h"
#include "cli/common/render.h"
#include "events/notes.h"
#include "view/fold/outcomes/force_request.h"

namespace indoubt::cli {

void print_request(const view::ForceRequest& request) {
    using End = view::ForceRequest::End;
    say("\nApproval requested by {} to {}{}, at {}: {}\n", request.asked_by,
        request.facts.request.all_branches ? events::whole_action(request.facts.request).english() : events::word(request.kind()),
        request.branch.empty() ? "" : " at " + request.branch.name(), local_time(request.asked_hlc), request.reason);
    if (!request.facts.batch.empty()) say("  batch: {}\n", request.facts.batch);
    say("  evidence: {}\n", request.evidence);
    if (request.end == End::approved)
        say("  approved by {}\n", request.ended_by);
    else if (view::is_withdrawn(request))
        say("  withdrawn by {}{}\n", request.ended_by, request.ended_reason.empty() ? "" : ": " + request.ended_reason);
    else if (request.end == End::declined)
        say("  declined by {}: {}\n", request.ended_by, request.ended_reason);
    else if (!request.changed.empty())
        say("  expired at {}, because the evidence changed: {}\n", local_time(request.changed_hlc), request.changed);
    else
        say("  awaiting approval: indoubtctl tx approve, or tx decline\n");
}

bool tell_asked(Context& context, const base::Xid& xid, const base::Error& error) {
    if (context.json || error.reason != base::ReasonCode::approval_pending) return false;
    context.fail_expectation();
    say("{}  {}\n", xid.short_text(), error.message);
    say("{}\n", how_to_approve(xid));
    return true;
}

std::string how_to_approve(const base::Xid& xid) {
    return "To approve it: " + base::command_text("indoubtctl tx approve {}", xid.short_text()) +
           ". To add an approver: `indoubtctl user add NAME --permissions approve`.";
}

std::int64_t asked_at(client::OperatorClient& client, const base::Xid& xid) {
    const auto payment = client.show(xid);
    return payment && (*payment)->request ? (*payment)->request->asked_hlc : 0;
}

}  // namespace indoubt::cli
