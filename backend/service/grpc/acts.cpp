// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/acts.h"

#include <algorithm>
#include <chrono>

#include "base/account_number.h"
#include "service/payments/account_resolver.h"
#include "service/accounts/account_settings.h"
#include "service/host/act_parts.h"
#include "service/accounts/aliases.h"
#include "service/convert/convert.h"
#include "service/host/coverage.h"
#include "service/grpc/queries.h"
#include "engine/runtime/faults.h"
#include "view/fold/account_line.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr auto accounts_answer_most = std::chrono::seconds(60);
constexpr int open_lines_max = 200000;

Status no_faults(const Host& host) {
    return {grpc::StatusCode::PERMISSION_DENIED, "faults cannot be injected in the environment '" + host.facts().shape.environment +
                                                     "'; they need a sandbox or a drill"};
}

}  // namespace

Status control_node(Host& host, const v1::ControlNodeRequest& request, v1::ControlNodeReply& reply) {
    if (request.action() == v1::NODE_ACTION_UNSPECIFIED || !v1::NodeAction_IsValid(request.action()))
        return to_status(base::invalid_argument("action: one of start, stop, crash, restart, pause, resume"));
    auto node = node_named(request.node(), "node");
    if (!node) return to_status(node.error());
    const auto action = static_cast<NodeAction>(request.action());
    const auto note = note_of(requester_of(request), word_of(action));
    if (!note) return to_status(note.error());
    if (action == NodeAction::accept_loss && note->reason.empty())
        return to_status(base::invalid_argument("reason: records of " + node->name() + " that are gone cannot be had back afterwards; say why it goes on without them"));
    const bool breaks = action == NodeAction::crash || action == NodeAction::pause;
    if (breaks && !host.facts().faults_allowed) return no_faults(host);
    const auto seen = request.has_seen_incarnation() ? std::optional<base::Incarnation>(request.seen_incarnation()) : std::nullopt;
    auto facts = host.control(*node, action, *note, seen);
    if (!facts) return to_status(facts.error());
    host.hub().catch_up();
    to_message(*facts, *reply.mutable_node());
    cover(host, *node, *reply.mutable_coverage());
    return Status::OK;
}

// An IBAN is one account: a second one elsewhere would get money that is meant for the first.
static Result<> is_nowhere_else(const view::View& view, NodeId node, const std::string& iban) {
    if (view.account(node, iban)) return base::Ok{};  // it stays as it is
    for (const auto& other : view.nodes())
        if (other.node != node && view.account(other.node, iban))
            return base::failed_precondition("the account " + iban + " is at " + other.node.name() + " already, and an IBAN is one account; pay it there");
    return base::Ok{};
}

// A typing error must not get an account, and a number at one bank not that of another bank. What is there already stays as it is.
static Result<> fit_to_open(Host& host, NodeId node, std::vector<events::AccountLine>& lines) {
    host.hub().catch_up();
    const view::View view = host.hub().with_view([](const view::View& now) { return now; });
    for (std::size_t i = 0; i < lines.size(); ++i) {
        events::AccountLine& line = lines[i];
        if (view::is_other_spelling(view, node, line.account)) line.account = base::account_number(line.account);
        if (base::is_iban(line.account)) {
            line.bank.clear();  // it says its bank itself
            if (auto one = is_nowhere_else(view, node, line.account); !one) return base::Error{one.error().code, "lines[" + std::to_string(i) + "].account: " + one.error().message};
        }
        if (auto fits = fits_its_kind(node, line); !fits) return base::Error{fits.error().code, "lines[" + std::to_string(i) + "]." + fits.error().message};
        if (auto free = are_free(view, node, line.name(), line.aliases); !free) return base::Error{free.error().code, "lines[" + std::to_string(i) + "]." + free.error().message};
        const std::string fault = line.bank.empty() || base::shortened(line.account) ? base::number_fault(line.account) : "";
        // Importers of every version leave an account out that the state forbids, and pay the rest of their file.
        if (!fault.empty() && !view.account(node, line.account)) return base::failed_precondition("lines[" + std::to_string(i) + "].account: " + line.account.substr(0, 40) + " cannot be opened: " + fault);
        const auto alone = line.bank.empty() ? std::nullopt : view.account(node, line.account);
        if (!alone || !view::banks_of(*alone).empty() || view.account(node, line.name())) continue;
        if (auto settled = settle_bank(host, *alone, line.bank); !settled) return settled;
    }
    return check_new_names(view, node, lines);
}

Status open_accounts(Host& host, const v1::OpenAccountsRequest& request, v1::OpenAccountsReply& reply) {
    auto node = node_named(request.node(), "node");
    if (!node) return to_status(node.error());
    if (request.lines_size() > open_lines_max) return to_status(base::invalid_argument("lines: at most " + std::to_string(open_lines_max)));
    const auto note = note_of(requester_of(request), "open accounts");
    if (!note) return to_status(note.error());
    auto lines = lines_from(request.lines());
    if (!lines) return to_status(lines.error());
    if (auto fits = fit_to_open(host, *node, *lines); !fits) return to_status(fits.error());
    auto first = first_answer();
    auto sent = host.open_accounts(*node, std::move(lines).value(), *note, std::move(first.callback));
    if (!sent) return to_status(sent.error());
    if (first.future.wait_for(accounts_answer_most) != std::future_status::ready)
        return {grpc::StatusCode::DEADLINE_EXCEEDED, "node " + node->name() + " has not answered; the same call again opens only what is missing"};
    const auto answer = first.future.get();
    if (answer.code != base::ErrorCode::ok) return to_status({answer.code, answer.text});
    reply.set_opened(std::strtoull(answer.text.c_str(), nullptr, 10));
    host.hub().catch_up();
    cover(host, *node, *reply.mutable_coverage());
    return Status::OK;
}

// Only an account whose name is its number alone can be said to belong to a bank, and no two of one number to the same.
static Result<> may_be_at(const view::View& view, const view::AccountRow& row, const std::string& bank) {
    const auto [number, in_name] = base::parts_of(row.account);
    if (in_name == bank) return base::Ok{};
    if (base::looks_like_iban(row.account)) return base::failed_precondition("bank: account " + row.account + " is an IBAN, which says its bank itself");
    if (!in_name.empty()) return base::failed_precondition("bank: account " + row.account + " is at " + in_name + " for good; open one with the number " + number + " for " + bank);
    if (view.account(row.node, events::account_name(number, bank)))
        return base::failed_precondition("bank: " + bank + " has another account with the number " + number + " at " + row.node.name() + " already, " + events::account_name(number, bank));
    return base::Ok{};
}

Status set_account(Host& host, const v1::SetAccountRequest& request, v1::SetAccountReply& reply, std::int64_t from_ns) {
    const auto asked = settings_from(request);
    if (!asked) return to_status(asked.error());
    const events::AccountSettings& settings = *asked;
    if (request.actor().empty()) return to_status(base::invalid_argument("actor: an order needs a name that stands for it"));
    const auto note = note_of(requester_of(request), action_of(settings));
    if (!note) return to_status(note.error());
    const auto now = [&](const std::string& account, const std::string& node) {
        host.hub().catch_up();
        return host.hub().with_view([&](const view::View& view) { return account_named(view, account, node); });
    };
    auto row = now(request.account(), request.node());
    if (!row) return to_status(row.error());
    if (auto fits = fit_together(events::with_settings(view::line_of(*row), settings)); !fits) return to_status(fits.error());
    if (auto fits = fits_its_kind(*row, settings); !fits) return to_status(fits.error());
    if (closes(settings))
        if (auto none = has_nothing_authorised(host, *row, from_ns); !none) return to_status(none.error());
    if (settings.aliases)
        if (auto free = host.hub().with_view([&](const view::View& view) { return are_free(view, row->node, row->account, *settings.aliases); }); !free) return to_status(free.error());
    if (settings.aliases)
        if (auto free = host.hub().with_view([&](const view::View& view) { return check_new_aliases(view, row->node, row->account, *settings.aliases); }); !free) return to_status(free.error());
    if (settings.bank)
        if (auto fits = host.hub().with_view([&](const view::View& view) { return may_be_at(view, *row, *settings.bank); }); !fits) return to_status(fits.error());
    auto first = first_answer();
    auto sent = host.set_account(row->node, row->account, settings, *note, std::move(first.callback));
    if (!sent) return to_status(sent.error());
    if (first.future.wait_for(order_answer_most) != std::future_status::ready)
        return {grpc::StatusCode::DEADLINE_EXCEEDED, "node " + row->node.name() + " took the order and has not answered; look again before repeating it"};
    const auto answer = first.future.get();
    if (answer.code != base::ErrorCode::ok) return to_status({answer.code, answer.text});
    row = now(row->account, row->node.name());  // the request may have named it by an alias that is gone now
    if (!row) return to_status(row.error());
    to_message(*row, *reply.mutable_account());
    cover(host, row->node, *reply.mutable_coverage());
    return Status::OK;
}

Status add_fault(Host& host, const v1::AddFaultRequest& request, v1::AddFaultReply& reply) {
    if (!host.facts().faults_allowed) return no_faults(host);
    const auto note = note_of(requester_of(request), "add fault");
    if (!note) return to_status(note.error());
    if (auto rule = fits("rule", request.rule(), runtime::fault_rule_bytes_max); !rule) return to_status(rule.error());
    auto fault = host.add_fault(request.rule(), *note);
    if (!fault) return to_status(fault.error());
    to_message(*fault, *reply.mutable_fault());
    cover(host, *reply.mutable_coverage());
    return Status::OK;
}

Status clear_faults(Host& host, const v1::ClearFaultsRequest& request, v1::ClearFaultsReply& reply) {
    if (!host.facts().faults_allowed) return no_faults(host);
    const auto note = note_of(requester_of(request), "clear faults");
    if (!note) return to_status(note.error());
    auto cleared = host.clear_faults(request.has_id() ? std::optional<std::uint64_t>(request.id()) : std::nullopt, *note);
    if (!cleared) return to_status(cleared.error());
    reply.set_cleared(*cleared);
    cover(host, *reply.mutable_coverage());
    return Status::OK;
}

}  // namespace indoubt::operators
