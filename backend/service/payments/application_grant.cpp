// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/application_grant.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "base/account_number.h"
#include "base/reason_code.h"
#include "base/spelling.h"
#include "base/text.h"
#include "events/application_key.h"
#include "payments/types/bank_books.h"
#include "payments/types/follow_ups.h"
#include "payments/types/type.h"
#include "service/accounts/client_legs.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

using ApplicationRole = rpcs::Application::Role;

constexpr std::string_view authorisation_type = "card-authorise";
constexpr std::chrono::days authorisation_days_max{30};

base::Error outside_grant() {
    return {base::ErrorCode::permission_denied, msg("the role or the accounts of the application do not permit this payment"),
            base::ReasonCode::outside_grant};
}

bool role_may_begin(ApplicationRole role, std::string_view type) {
    if (role == ApplicationRole::pay) return type == types::transfer || types::takes_from_a_wallet(type);
    return role == ApplicationRole::collect && (type == types::transfer || types::pays_a_wallet(type) || type == authorisation_type);
}

std::optional<view::AccountRow> booked_account(const view::View& view, const events::Leg& leg) {
    auto named = view.account(leg.node, leg.name());
    return named ? named : view.account(leg.node, leg.account);
}

// A type's parties exist, so a missing account with such a name is one that will be opened for the bank.
bool belongs_to_bank(Host& host, const view::View& view, const events::Leg& leg) {
    return is_internal(host, leg) || (!types::purpose_of(leg.node, leg.account).empty() && !booked_account(view, leg));
}

bool has_granted_account(const rpcs::Application& application, const rpcs::ApplicationAccount& account) {
    return std::ranges::find(application.accounts, account) != application.accounts.end();
}

// An external store may ignore the spelling of a number, and the bank after it.
bool has_external_lookalike(const rpcs::Application& application, const events::Leg& leg) {
    return std::ranges::any_of(application.accounts, [&](const rpcs::ApplicationAccount& account) {
        return account.node == leg.node && base::spelled(base::parts_of(account.account).number) == base::spelled(leg.account);
    });
}

// A collector may debit only a customer's account that no application has.
Result<> check_collected_from(Host& host, const Users& users, const view::View& view, const events::Leg& leg) {
    const bool external = host.facts().shape.has_external_accounts(leg.node);
    const auto row = booked_account(view, leg);
    if (belongs_to_bank(host, view, leg) || (row && !is_grantable(row->kind))) return outside_grant();
    if (!external && !row) return base::unavailable(msg("an account of the payment cannot be checked now; try again"));
    for (const ApplicationPtr& other : users.applications())
        if (is_granted(view, *other, leg) || (external && has_external_lookalike(*other, leg))) return outside_grant();
    return base::Ok{};
}

Result<> check_collection(Host& host, const Users& users, const view::View& view, const rpcs::Application& application,
                          const events::Payment& payment) {
    bool pays_application = false;
    for (const events::Leg& leg : payment.legs) {
        if (events::takes(leg.kind)) {
            if (auto allowed = check_collected_from(host, users, view, leg); !allowed) return allowed;
        } else if (is_granted(view, application, leg)) {
            pays_application = true;
        } else if (!belongs_to_bank(host, view, leg)) {
            return outside_grant();
        }
    }
    return pays_application ? Result<>(base::Ok{}) : outside_grant();
}

// TypeRegistry lets a follow-up debit only what its original payment has reserved.
Result<> check_own_debits(Host& host, const view::View& view, const rpcs::Application& application, const events::Payment& payment) {
    const bool may_use_reserve = !payment.follows.empty() && application.role == ApplicationRole::collect;
    for (const events::Leg& leg : payment.legs) {
        if (!events::takes(leg.kind) || is_granted(view, application, leg)) continue;
        if (!may_use_reserve || !types::is_reserved(leg) || !is_internal(host, leg)) return outside_grant();
    }
    return base::Ok{};
}

Result<> check_granted_amount(const rpcs::Application& application, const events::Payment& payment) {
    std::int64_t debited_minor = 0;
    for (const events::Leg& leg : payment.legs)
        if (events::takes(leg.kind) &&
            (leg.amount.currency != payment.amount.currency || !base::add_minor(debited_minor, leg.amount.minor)))
            return outside_grant();
    // The limits count the payment's amount, so no leg may take anything beside it.
    if (debited_minor != payment.amount.minor || debited_minor <= 0) return outside_grant();
    for (const base::Amount& bound : {application.limit, application.daily})
        if (!bound.currency.empty() && bound.currency != payment.amount.currency) return outside_grant();
    if (application.limit.currency.empty() || debited_minor <= application.limit.minor) return base::Ok{};
    return base::Error{base::ErrorCode::permission_denied, msg("the amount exceeds the application's limit for one payment"),
                       base::ReasonCode::payment_limit_exceeded};
}

}  // namespace

Result<> qualify_request(const rpcs::Application& application, events::Payment& payment, std::int64_t machine_ns) {
    const std::string& key = payment.idempotency_key;
    if (key.empty() || key.size() > events::application_key_bytes_max || key.find('/') != std::string::npos)
        return base::invalid_argument(
            msg("payment.idempotency_key: must have 1 to %1 bytes and no slash", events::application_key_bytes_max));
    const std::string prefix = events::application_prefix(application.name);
    payment.idempotency_key.insert(0, prefix);
    if (!payment.follows.empty()) {
        payment.follows.insert(0, prefix);
        return base::Ok{};
    }
    payment.type = payment.type.empty() ? std::string(types::transfer) : types::type_name(payment.type);
    if (!role_may_begin(ApplicationRole::pay, payment.type) && !role_may_begin(ApplicationRole::collect, payment.type))
        return outside_grant();
    if (payment.debtor.account.empty() || payment.creditor.account.empty() || payment.amount.minor <= 0 || payment.amount.currency.empty())
        return base::invalid_argument(msg("payment: a debtor's account, a creditor's account and a positive amount are required"));
    if (payment.expires_at_ns > machine_ns + std::chrono::nanoseconds(authorisation_days_max).count())
        return base::invalid_argument(msg("payment.expires_at_ns: must be within %1 days", authorisation_days_max.count()));
    return base::Ok{};
}

bool is_reserved_key(const Users& users, std::string_view key) {
    const std::string_view name = events::application_of_key(key);
    return !name.empty() && users.application(name) != nullptr;
}

Result<> check_reserved_keys(const Users& users, const events::Payment& payment) {
    if (is_reserved_key(users, payment.follows)) {
        if (types::follow_up_number(payment.idempotency_key, payment.follows)) return base::Ok{};
        return base::invalid_argument(
            msg("payment.idempotency_key: a follow-up of an application's payment must use the numbered key, such as \"%1\"",
                types::follow_up_key(payment.follows, 1)),
            base::ReasonCode::key_reserved);
    }
    return is_reserved_key(users, payment.idempotency_key) ? reserved_key_error(payment.idempotency_key) : Result<>(base::Ok{});
}

base::Error reserved_key_error(std::string_view key) {
    return base::invalid_argument(
        msg("payment.idempotency_key: this key is reserved for the application %1; use another key", events::application_of_key(key)),
        base::ReasonCode::key_reserved);
}

bool is_granted(const view::View& view, const rpcs::Application& application, const events::Leg& leg) {
    const auto row = booked_account(view, leg);
    return has_granted_account(application, {leg.node, row ? row->account : leg.name()});
}

bool is_of_application(const events::Payment& payment) {
    return payment.by_authenticated && !payment.by.empty() && events::application_of_key(payment.idempotency_key) == payment.by;
}

Result<ApplicationPtr> application_of(const Users* users, const events::Payment& payment) {
    if (auto found = users ? users->application(events::application_of_key(payment.idempotency_key)) : nullptr) return found;
    return base::Error{base::ErrorCode::unauthenticated, msg("the token of this application was revoked or rotated")};
}

Result<> check_own_side(Host& host, const rpcs::Application& application, const events::Payment& request) {
    return host.hub().with_view([&](const view::View& view) -> Result<> {
        if (view.scheduled(request.idempotency_key)) return base::Ok{};  // It may be a retry, which check_grant() lets KeyGuard answer.
        if (!role_may_begin(application.role, request.type)) return outside_grant();
        const auto found = view::find_party(view, application.role == ApplicationRole::pay ? request.debtor : request.creditor);
        if (found.external && has_granted_account(application, {found.external->node, found.name.number})) return base::Ok{};
        if (found.row && has_granted_account(application, {found.row->node, found.row->account})) return base::Ok{};
        const auto is_missing = [&](const rpcs::ApplicationAccount& account) {
            const view::NodeRow* bank = view.node(account.node);
            return (!bank || bank->state != view::NodeState::up) && !view.account(account.node, account.account);
        };
        if (std::ranges::any_of(application.accounts, is_missing))
            return base::unavailable(msg("an account of the payment cannot be checked now; try again"));
        return outside_grant();
    });
}

Result<> check_grant(Host& host, const Users& users, const rpcs::Application& application, const events::Payment& payment) {
    const view::View view = host.hub().snapshot();
    if (!payment.follows.empty()) return check_own_debits(host, view, application, payment);
    if (!role_may_begin(application.role, payment.type)) return outside_grant();
    const auto reserves = [&](const events::Leg& leg) {
        return events::gives(leg.kind) && types::is_reserved(leg) && is_internal(host, leg);
    };
    if (payment.expires_at_ns == 0 && std::ranges::any_of(payment.legs, reserves)) return outside_grant();
    auto allowed = application.role == ApplicationRole::pay ? check_own_debits(host, view, application, payment)
                                                            : check_collection(host, users, view, application, payment);
    return allowed ? check_granted_amount(application, payment) : allowed;
}

}  // namespace indoubt::operators
