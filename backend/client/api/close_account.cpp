// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/close_account.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "base/account_number.h"
#include "client/api/named_account.h"
#include "client/api/operator_client.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::client {
namespace {

using events::AccountState;

constexpr auto under_way_most = std::chrono::seconds(5);
constexpr auto look_again_after = std::chrono::milliseconds(100);
constexpr std::size_t named_most = 100;

bool touches(const events::Payment& payment, const view::AccountRow& row) {
    return std::any_of(payment.legs.begin(), payment.legs.end(),
                       [&](const events::Leg& leg) { return leg.node == row.node && leg.name() == row.account; });
}

std::string filter_for(const view::AccountRow& row) { return "account:\"" + base::parts_of(row.account).number + "\""; }

Text listed(const std::vector<std::string>& references) {
    constexpr std::size_t shown_most = 5;
    std::vector<Text> shown;
    for (std::size_t i = 0; i < std::min(references.size(), shown_most); ++i) shown.push_back(base::verbatim(references[i]));
    return references.size() > shown_most ? msg("%1 and %2 more", base::join(shown), references.size() - shown_most) : base::join(shown);
}

std::vector<std::string> under_way_at(OperatorClient& client, const view::AccountRow& row) {
    std::vector<std::string> references;
    const auto open = client.list(filter_for(row) + " is:open", named_most);
    if (!open) return references;
    for (const auto& payment : open->transactions)
        if (payment->payment && touches(*payment->payment, row)) references.push_back(events::best_reference(*payment->payment));
    return references;
}

events::Payment rest_of(const view::AccountRow& row, const view::AccountRow& to, const AccountOrder& order, int attempt) {
    const auto from = base::parts_of(row.account), into = base::parts_of(to.account);
    events::Payment payment;
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    payment.idempotency_key = "close/" + row.node.name() + "/" +
                              std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(now).count()) + "/" +
                              std::to_string(attempt);
    payment.refs.reference = "Closing " + from.number;
    payment.debtor = {row.holder, from.number, ""};
    payment.creditor = {to.holder, into.number, ""};
    payment.amount = {row.posted_minor, row.currency};
    payment.legs = {{row.node, events::LegKind::debit, from.number, payment.amount, from.bank},
                    {to.node, events::LegKind::credit, into.number, payment.amount, into.bank}};
    payment.remark = base::verbatim(order.reason);
    payment.by = order.actor;
    return payment;
}

}  // namespace

Result<view::AccountRow> one_account(OperatorClient& client, const std::string& text, std::optional<NodeId> node) {
    const auto name = meant_name(client, text, node.value_or(NodeId()));
    if (!name) return name.error();
    const auto& [number, bank] = *name;
    if (const auto info = client.info();
        info && (node ? info->shape.has_external_accounts(*node) : view::external_bank(info->shape, bank) != nullptr))
        return base::failed_precondition(msg("this needs the built-in ledger, but %1 is an external account", text));
    auto found = client.accounts_of({number});
    if (!found) return found.error();
    std::erase_if(found->accounts, [&](const view::AccountRow& row) { return node && row.node != *node; });
    auto chosen = view::choose_account(found->accounts, bank);
    if (!chosen.unclear.empty()) return base::invalid_argument(chosen.unclear);
    if (!chosen.row) return base::not_found(msg("account '%1' not found", text));
    return std::move(*chosen.row);
}

Result<ClosePlan> plan_to_close(OperatorClient& client, const std::string& account, std::optional<NodeId> node, const std::string& to) {
    auto row = one_account(client, account, node);
    if (!row) return row.error();
    ClosePlan plan{std::move(*row), {}, {}, {}};
    const view::AccountRow& closing = plan.account;
    const std::string name = view::full_name(closing);
    if (closing.state == AccountState::closed) return base::failed_precondition(msg("account %1 is already closed", name));
    using Kind = events::AccountKind;
    if (closing.kind != Kind::current && closing.kind != Kind::wallet && closing.kind != Kind::loan)
        return base::failed_precondition(
            msg("%1 is an internal account of the bank and cannot be closed: payments and settlement need it", closing.account));
    if (closing.state == AccountState::frozen || closing.state == AccountState::no_payments_out)
        return base::failed_precondition(msg("account %1 is frozen and cannot be closed; unfreeze it first", name));
    if (closing.posted_minor < 0)
        return base::failed_precondition(msg("account %1 is overdrawn by %2; repay that before closing it", name,
                                             base::text({-closing.posted_minor, closing.currency})));
    if (!to.empty()) {
        auto target = one_account(client, to, {});
        if (!target) return target.error();
        if (target->node == closing.node && target->account == closing.account)
            return base::invalid_argument(msg("account %1 cannot receive its own balance; specify another account", name));
        if (target->currency != closing.currency)
            return base::failed_precondition(msg("account %1 is in %2, but %3 is in %4", name, closing.currency.code(),
                                                 view::full_name(*target), target->currency.code()));
        if (target->state != AccountState::open && target->state != AccountState::no_payments_out)
            return base::failed_precondition(
                msg("account %1 is %2 and cannot receive payments", view::full_name(*target), base::term(events::word(target->state))));
        plan.to = std::move(*target);
    }
    plan.under_way = under_way_at(client, closing);
    if (const auto scheduled = client.scheduled(filter_for(closing), named_most))
        for (const auto& one : scheduled->payments)
            if (one.state == "waiting" && one.payment && touches(*one.payment, closing))
                plan.scheduled.push_back(events::best_reference(*one.payment));
    return plan;
}

Result<ClosedAccount> close_account(OperatorClient& client, const ClosePlan& plan, AccountOrder order) {
    ClosedAccount done{plan.account, 0, {}};
    const auto unnamed = [&done] {
        return base::invalid_argument(msg("account %1 has a balance of %2; specify an account to transfer it to",
                                          view::full_name(done.account), base::text({done.account.posted_minor, done.account.currency})));
    };
    if (!plan.to && plan.account.posted_minor != 0) return unnamed();
    // Without this check, the rejected transfer would leave the account in the closing state.
    if (const auto users = client.people();
        users && plan.account.posted_minor != 0 && users->you.accounts && !view::allows(users->you, &view::Person::submit))
        return base::Error{
            base::ErrorCode::permission_denied,
            msg("permission denied: transferring the remaining balance requires the submit permission; the account is unchanged")};
    const auto set = [&](AccountState state) {
        order.account = plan.account.account;
        order.node = plan.account.node;
        order.settings = {};
        order.settings.state = state;
        order.idempotency_key.clear();  // each step is a separate operator action
        return client.set_account(order);
    };
    if (done.account.state != AccountState::closing) {
        auto row = set(AccountState::closing);
        if (!row) return row.error();
        done.account = std::move(*row);
    }
    const auto until = std::chrono::steady_clock::now() + under_way_most;
    Text lock_blockers;
    for (int attempt = 1;; ++attempt) {
        if (done.account.posted_minor > 0 && done.account.held_minor == 0) {
            if (!plan.to) return unnamed();  // money has arrived since the plan was made
            const auto paid = client.submit(rest_of(done.account, *plan.to, order, attempt), std::nullopt, Wait::applied);
            if (!paid) return paid.error();
            if (paid->outcome == events::Outcome::commit) {
                done.xid = paid->xid;
                done.moved_minor += done.account.posted_minor;
                done.account.posted_minor = 0;
            } else if (paid->refusal != events::Refusal::account_closed) {  // otherwise an incoming payment is still in progress
                return base::failed_precondition(
                    msg("the remaining balance could not be transferred to %1: %2; the account stays in the closing state and accepts no "
                        "other payments",
                        view::full_name(*plan.to), paid->text));
            }
        }
        if (done.account.posted_minor == 0) {
            auto row = set(AccountState::closed);
            if (row) {
                done.account = std::move(*row);
                return done;
            }
            if (row.error().code != base::ErrorCode::failed_precondition) return row.error();
            lock_blockers = row.error().message;
        }
        if (std::chrono::steady_clock::now() > until) break;
        std::this_thread::sleep_for(look_again_after);
        auto row = one_account(client, plan.account.account, plan.account.node);
        if (!row) return row.error();
        done.account = std::move(*row);
    }
    const auto under_way = under_way_at(client, done.account);
    return base::unavailable(msg("account %1 is closing and accepts no new payments. %2. Close it again when those payments have finished",
                                 view::full_name(done.account),
                                 under_way.empty() ? lock_blockers : msg("In progress: %1", listed(under_way))));
}

}  // namespace indoubt::client
