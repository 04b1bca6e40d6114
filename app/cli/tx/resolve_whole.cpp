// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/resolve_whole.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/tx/force_request.h"
#include "cli/tx/rollback_choice.h"

namespace indoubt::cli {
namespace {

using BranchKind = view::BranchResult::Kind;

bool has_outcome_everywhere(const view::WholeOutcome& outcome) {
    return std::ranges::all_of(
        outcome.branches, [](const view::BranchResult& one) { return one.kind == BranchKind::done || one.kind == BranchKind::forced; });
}

Json branch_result_json(const view::BranchResult& branch) {
    static constexpr std::array<std::string_view, 5> words{"pending", "done", "forced", "unreachable", "contradicts"};
    const auto index = static_cast<std::size_t>(branch.kind);
    return {{"node", branch.node.name()}, {"result", index < words.size() ? words.at(index) : "unknown"}, {"text", branch.text}};
}

void print_branches(const view::WholeOutcome& outcome, const char* heading) {
    Table table({{"BANK"}, {heading}});
    for (const view::BranchResult& branch : outcome.branches) table.row({branch.node.name(), branch.text});
    table.print();
}

}  // namespace

void resolve_all_branches(Context& context, client::OperatorClient& client, const std::string& payment, client::WholeRequest request) {
    const auto xid = find_payment(context, client, payment, For::acting, request.idempotency_key);
    if (!context.take(xid)) return;
    request.xid = *xid;
    request.actor = context.actor;
    const auto preview = client::resolve_whole(
        client, {.xid = *xid, .commit = request.commit, .preview = true, .actor = context.actor, .closes = request.closes});
    if (!preview && preview.error().code == base::ErrorCode::permission_denied) {
        context.fail(preview.error());
        return context.fail_expectation();
    }
    if (!context.take(preview)) return;
    const char* result_word = request.commit ? "paid" : "unpaid";
    const bool needs_approval = !preview->approval_above.currency.empty();
    if (!context.json && (request.preview || preview->refusal.empty())) {
        say("{}. {}\n",
            request.closes ? fmt::format("Close {} as {}", xid->short_text(), result_word)
                           : fmt::format("{} all branches of {}", request.commit ? "Commit" : "Roll back", xid->short_text()),
            preview->refusal.empty() ? preview->way.english() : "This is not possible: " + preview->refusal.english() + ".");
        print_branches(*preview, request.closes && preview->refusal.empty() ? "PLAN" : "NOW");
        if (needs_approval && request.preview) say("It requires four-eyes approval.\n");
    }
    const auto after = request.preview ? request.after_rollback : choose_after_rollback(context, request.after_rollback, *preview, false);
    if (!after) return;
    request.after_rollback = *after;
    if (request.preview && !context.json && !preview->next_attempt_text.empty()) say("{}\n", preview->next_attempt_text);
    if (request.idempotency_key.empty()) request.idempotency_key = Context::new_key();
    request.may_force = preview->forces;
    auto result = request.preview ? preview : client::resolve_whole(client, request);
    // A key gets its first answer only with the same request, whose preview may have differed. No other invalid request depends on this
    // flag.
    if (!result && !request.closes && result.error().code == base::ErrorCode::invalid_argument) {
        request.may_force = !request.may_force;
        result = client::resolve_whole(client, request);
    }
    if (!result && tell_asked(context, *xid, result.error())) return;
    if (!context.take(result)) return;
    if (!result->refusal.empty() || (!request.preview && !has_outcome_everywhere(*result))) context.fail_expectation();
    const bool forced = std::ranges::count(result->branches, BranchKind::forced, &view::BranchResult::kind) > 0;
    if (context.json) {
        Json document{{"xid", xid->text()},
                      {"outcome", request.commit ? "commit" : "rollback"},
                      {"forces", result->forces || forced},
                      {"resolved", has_outcome_everywhere(*result)},
                      {"refusal", nullable(result->refusal.english())},
                      {"branches", list_of(result->branches, branch_result_json)}};
        if (request.closes) {
            document.erase("outcome");
            document.erase("forces");
            document["result"] = result_word;
            document["keeps_forced_outcome"] = result->forces;
        }
        if (request.preview) document["needs_approval"] = needs_approval;
        if (!request.preview) document["idempotency_key"] = request.idempotency_key;
        return context.print(document);
    }
    if (request.preview) return;
    say("\n");
    print_branches(*result, "RESULT");
    if (request.after_rollback == events::AfterRollback::cancel) say("No new attempt of this payment can be paid.\n");
    if (!result->refusal.empty())
        say("Stopped: {}.\n", result->refusal);
    else if (!has_outcome_everywhere(*result))
        say("Not finished. The intent is logged, and the cluster completes it unless the evidence changes. {}\n", result->way);
    else if (request.closes)
        say("The case is closed as {}.\n", result_word);
    else if (preview->forces && forced)
        say("The decision is still unknown, so the customer must not pay again yet.\n");
}

}  // namespace indoubt::cli
