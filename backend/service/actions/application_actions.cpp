// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/application_actions.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/reason_code.h"
#include "base/text.h"
#include "events/application_key.h"
#include "service/access/application_check.h"
#include "service/accounts/client_legs.h"
#include "service/actions/user_actions.h"
#include "service/host/barrier.h"
#include "service/payments/application_grant.h"
#include "service/payments/application_history.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

using ApplicationEdit = rpcs::ApplicationChange::Change;

Result<rpcs::ApplicationAccount> resolve_granted(Host& host, const view::View& view, const rpcs::ApplicationAccount& written) {
    if (auto valid = fits("application.accounts", written.account, base::limits::text_bytes_max); !valid) return valid.error();
    const auto found = view::find_account(view, {written.account, {}, written.node});
    if (!found.unclear.empty()) return base::invalid_argument("application.accounts: " + found.unclear);
    if (!found.row && (!found.external || found.name.number.empty()))
        return base::not_found(msg("no participant has the account %1", written.account));
    const rpcs::ApplicationAccount account = found.row ? rpcs::ApplicationAccount{found.row->node, found.row->account}
                                                       : rpcs::ApplicationAccount{found.external->node, found.name.number};
    if (found.row ? is_grantable(found.row->kind) : !is_internal(host, {account.node, events::LegKind::debit, account.account, {}}))
        return account;
    return base::invalid_argument(msg("application.accounts: %1 is not a current account or a wallet", written.account));
}

// The accounts that it had `before` are kept without a lookup, because their bank may be down.
Result<> resolve_grant(Host& host, rpcs::Application& application, const ApplicationPtr& before) {
    if (auto current = await_barrier(host); !current) return current;
    const view::View view = host.hub().snapshot();
    const base::Currency currency = application.limit.currency.empty() ? application.daily.currency : application.limit.currency;
    std::vector<rpcs::ApplicationAccount> resolved;
    for (const rpcs::ApplicationAccount& written : application.accounts) {
        const bool kept = before && std::ranges::count(before->accounts, written) > 0;
        const auto account = kept ? Result<rpcs::ApplicationAccount>(written) : resolve_granted(host, view, written);
        if (!account) return account.error();
        if (const auto row = view.account(account->node, account->account); row && !currency.empty() && row->currency != currency)
            return base::invalid_argument(
                msg("application.accounts: %1 is in %2, but the limits are in %3", written.account, row->currency.code(), currency.code()));
        if (std::ranges::count(resolved, *account) == 0) resolved.push_back(*account);
    }
    application.accounts = std::move(resolved);
    if (application.rate == 0) application.rate = rpcs::application_rate_default;
    application.added_ns = before ? before->added_ns : host.now_ns();
    return base::Ok{};
}

Result<> require_unused_prefix(Host& host, const std::string& name) {
    const std::string prefix = events::application_prefix(name);
    const auto used = has_application_keys(host, name);
    if (!used)
        return base::unavailable(
            msg("it is unknown whether earlier payments have keys that begin with %1, because %2; try again, or adopt "
                "any such payments with --adopt",
                prefix, used.error().message));
    if (!*used) return base::Ok{};
    return base::failed_precondition(
        msg("earlier payments have keys that begin with %1; choose another name, or give them to this application with --adopt", prefix),
        base::ReasonCode::adoption_required);
}

Text application_action(const rpcs::ApplicationChange& change) {
    const std::string& name = change.application.name;
    if (change.change == ApplicationEdit::remove) return msg("remove application %1", name);
    if (change.change == ApplicationEdit::token) return msg("new token for application %1", name);
    const Text grant = grant_summary(change.application);
    if (change.change == ApplicationEdit::set) return msg("set application %1: %2", name, grant);
    return change.adopt ? msg("add application %1 and adopt its keys: %2", name, grant) : msg("add application %1: %2", name, grant);
}

}  // namespace

// The audit log cuts a long text, so the accounts come last.
Text grant_summary(const rpcs::Application& application) {
    std::vector<Text> parts{application.role == rpcs::Application::Role::pay ? msg("pays") : msg("collects")};
    if (!application.limit.currency.empty()) parts.push_back(msg("%1 a payment", base::text(application.limit, true)));
    if (!application.daily.currency.empty()) parts.push_back(msg("%1 a day", base::text(application.daily, true)));
    if (application.rate != rpcs::application_rate_default) parts.push_back(msg("%1 calls a second", application.rate));
    for (const rpcs::ApplicationAccount& account : application.accounts) parts.push_back(base::verbatim(account.account));
    return base::join(parts);
}

Result<rpcs::ChangedApplication> change_application(Host& host, Users& users, const Requester& by, rpcs::ApplicationChange change) {
    if (by.actor.empty()) return actor_missing();
    if (change.change == ApplicationEdit::none) return base::invalid_argument(msg("change: required"));
    const bool sets_grant = change.change == ApplicationEdit::add || change.change == ApplicationEdit::set;
    if (auto valid = sets_grant ? check_application(change.application) : check_application_name(change.application.name); !valid)
        return valid.error();
    const ApplicationPtr before = users.application(change.application.name);
    if (auto possible = users.check(change); !possible) return possible.error();
    if (sets_grant)
        if (auto resolved = resolve_grant(host, change.application, before); !resolved) return resolved.error();
    if (change.change == ApplicationEdit::add && !change.adopt)
        if (auto unused = require_unused_prefix(host, change.application.name); !unused) return unused.error();
    if (auto logged = log_access_change(host, by, application_action(change)); !logged) return logged.error();
    auto token = users.change(change);
    if (!token) return token.error();
    return rpcs::ChangedApplication{std::move(token).value(), sets_grant || !before ? change.application : *before};
}

}  // namespace indoubt::operators
