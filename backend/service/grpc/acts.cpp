// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/acts.h"

#include "base/account_number.h"
#include "base/demo_accounts.h"
#include "base/text.h"
#include "events/legacy_notes.h"
#include "service/accounts/account_settings.h"
#include "service/actions/account_actions.h"
#include "service/actions/node_actions.h"
#include "service/actions/user_actions.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"

namespace indoubt::operators {
namespace {


Result<events::AccountSettings> settings_from(const v1::SetAccountRequest& request) {
    events::AccountSettings settings;
    if (request.has_alone()) settings.alone = request.alone();
    if (request.has_bank()) {
        if (!base::looks_like_bank(request.bank()))
            return not_a_bic(request.bank());
        settings.bank = base::bank_code(request.bank());
    }
    if (request.has_state()) {
        if (!v1::AccountState_IsValid(request.state()))
            return base::invalid_argument(msg("state: must be open, no payments out, frozen, closing or closed"));
        settings.state = static_cast<events::AccountState>(request.state());
    }
    if (request.has_floor_minor()) settings.floor_minor = request.floor_minor();
    if (request.has_ceiling_minor()) settings.ceiling_minor = request.ceiling_minor();
    if (request.has_day_limit_minor()) settings.day_limit_minor = request.day_limit_minor();
    if (request.limit_minor() < -1) return base::invalid_argument(msg("limit_minor: specify a limit, or -1 for no limit"));
    if (request.has_limit_minor()) settings.limit_minor = request.limit_minor();
    if (request.has_aliases()) settings.aliases = request.aliases();
    return settings;
}

}  // namespace

Result<> order(Host& host, ActionPipeline& pipeline, const Caller& caller, const v1::OrderRequest& request, v1::OrderReply& reply) {
    ActionRequest asked{from_message(request.action()), from_message(request.xid()), requester_of(request), request.branch(),
                        request.asked_hlc(), request.look_again_ns(), request.pays_file()};
    if (request.has_comment()) {
        asked.by.reason = unless_blank(request.comment());
        for (int i = 0; i < request.informed_size(); ++i) {
            const bool has_ids = i < request.informed_ids_size() && request.informed_ids(i).size() <= base::limits::text_bytes_max;
            asked.informed.push_back(Text::decoded(request.informed(i), has_ids ? request.informed_ids(i) : std::string()));
        }
    } else {
        const events::NoteFacts read = events::facts_of_request(asked.action, request.reason());
        asked.by.reason = unless_blank(read.comment.english());
        asked.informed = read.informed;
    }
    asked.after_rollback = from_message(request.after_rollback());
    const auto done = pipeline.run(caller, asked);
    if (!done) return done.error();
    to_fields(done->text, reply.mutable_text(), reply.mutable_text_ids());
    for (const NodeId node : done->missed) reply.add_missed(node.name());
    cover(host, done->nodes, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> control_node(Host& host, const v1::ControlNodeRequest& request, v1::ControlNodeReply& reply) {
    const auto seen = request.has_seen_incarnation() ? std::optional<base::Incarnation>(request.seen_incarnation()) : std::nullopt;
    const auto facts = control_node(host, requester_of(request), request.node(), from_message(request.action()), seen);
    if (!facts) return facts.error();
    to_message(*facts, *reply.mutable_node());
    cover(host, facts->node, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> apply_cluster(Host& host, const v1::ApplyClusterRequest& request, v1::ApplyClusterReply& reply) {
    if (auto applied = apply_configuration(host, requester_of(request), request.cluster_file()); !applied) return applied;
    cover(host, host.facts().shape.coordinator, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> open_accounts(Host& host, const std::string& claimed_actor, const v1::OpenAccountsRequest& request, v1::OpenAccountsReply& reply) {
    // Generated payments look like real ones, so the generator is stopped at its first call.
    if (claimed_actor == base::traffic_actor && host.facts().shape.environment == "production")
        return base::Error{base::ErrorCode::permission_denied,
                           msg("generated traffic opens accounts with invented balances, so it does not run in production")};
    const auto node = node_named(request.node(), "node");
    if (!node) return node.error();
    std::vector<RequestedAccount> accounts;
    for (const auto& line : request.lines()) accounts.push_back(from_message(line));
    const auto opened = open_accounts(host, requester_of(request), *node, std::move(accounts), request.restore_zero());
    if (!opened) return opened.error();
    reply.set_opened(opened->count);
    reply.set_warning_count(opened->warnings.count);
    for (const OpeningWarning& warning : opened->warnings.listed) {
        v1::AccountWarning& message = *reply.add_warnings();
        message.set_kind(static_cast<v1::AccountWarning::Kind>(warning.kind));
        message.set_account(warning.account);
        message.mutable_fields()->Assign(warning.fields.begin(), warning.fields.end());
        message.set_text(warning.text.english());
    }
    cover(host, *node, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> set_account(Host& host, PaymentAdmission& admission, const v1::SetAccountRequest& request, v1::SetAccountReply& reply) {
    const auto settings = settings_from(request);
    if (!settings) return settings.error();
    const auto row = set_account(host, admission, requester_of(request), request.account(), request.node(), *settings);
    if (!row) return row.error();
    to_message(*row, *reply.mutable_account());
    cover(host, row->node, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> add_fault(Host& host, const v1::AddFaultRequest& request, v1::AddFaultReply& reply) {
    const auto fault = add_fault(host, requester_of(request), request.rule());
    if (!fault) return fault.error();
    to_message(*fault, *reply.mutable_fault());
    cover(host, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> clear_faults(Host& host, const v1::ClearFaultsRequest& request, v1::ClearFaultsReply& reply) {
    const auto cleared = clear_faults(host, requester_of(request), request.has_id() ? std::optional<std::uint64_t>(request.id()) : std::nullopt);
    if (!cleared) return cleared.error();
    reply.set_cleared(*cleared);
    cover(host, *reply.mutable_coverage());
    return base::Ok{};
}

Result<> change_users(Host& host, Users& users, const v1::ChangePeopleRequest& request, v1::ChangePeopleReply& reply) {
    if (request.change() == v1::PEOPLE_CHANGE_UNSPECIFIED || !v1::PeopleChange_IsValid(request.change()))
        return base::invalid_argument(msg("change: required"));
    view::UserChange change;
    change.change = static_cast<view::UserChange::Change>(request.change());
    change.person = from_message(request.person());
    if (change.change == view::UserChange::Change::second) {
        const auto currency = base::Currency::parse_any(request.second_above().currency());
        if (!currency) return in_field("second_above.currency", currency.error());
        change.second_above = {request.second_above().minor(), *currency};
    }
    const auto token = change_users(host, users, requester_of(request), change);
    if (!token) return token.error();
    reply.set_token(*token);
    return base::Ok{};
}

}  // namespace indoubt::operators
