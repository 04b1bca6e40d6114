// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/account_actions.h"

#include <chrono>
#include <cstdlib>
#include <utility>

#include "base/account_number.h"
#include "base/instrument.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "base/text.h"
#include "events/clearing_leg.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/aliases.h"
#include "service/accounts/opening_review.h"
#include "service/actions/account_closing.h"
#include "service/host/barrier.h"
#include "service/host/safeguard_logs.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/accounts/account_line.h"
#include "view/queries/instruments.h"

namespace indoubt::operators {
namespace {

constexpr auto open_accounts_timeout = std::chrono::seconds(60);
constexpr std::size_t open_lines_max = 200'000;

base::Error in_line(std::size_t index, base::Error error) {
    error.message = "lines[" + std::to_string(index) + "]." + error.message;
    return error;
}

// The checks that do not depend on other accounts. Errors begin with the name of the field.
Result<events::AccountLine> valid_line(RequestedAccount&& given) {
    constexpr std::size_t bytes_max = base::limits::text_bytes_max;
    events::AccountLine line = std::move(given.line);
    const bool is_money = given.instrument.empty();
    if (!is_money && !given.currency.empty())
        return in_field("currency", base::invalid_argument(msg("cannot be given together with an instrument")));
    const auto currency = is_money ? base::Currency::parse_any(given.currency) : base::parse_instrument_id(given.instrument);
    if (!currency) return in_field(is_money ? "currency" : "instrument", currency.error());
    line.currency = *currency;
    if (line.account.empty() || line.account.size() > bytes_max)
        return base::invalid_argument(msg("account: must be 1 to %1 bytes", bytes_max));
    if (line.holder.size() > bytes_max) return base::invalid_argument(msg("holder: must not exceed %1 bytes", bytes_max));
    if (auto valid = fits("account", line.account, bytes_max); !valid) return valid.error();
    if (auto valid = fits("holder", line.holder, bytes_max); !valid) return valid.error();
    if (line.posted_minor < 0) return base::invalid_argument(msg("posted_minor: the opening balance must not be negative"));
    const std::string bic = std::exchange(line.bank, base::bank_code(line.bank));
    if (!bic.empty() && line.bank.empty()) return not_a_bic(bic);
    if (!given.known_kind) return base::invalid_argument(msg("kind: not supported by this version"));
    if (auto valid = fit_together(line); !valid) return valid.error();
    if (line.ceiling_minor != 0 && line.posted_minor > line.ceiling_minor)
        return base::invalid_argument(msg("posted_minor: exceeds the maximum balance"));
    return line;
}

// An IBAN identifies one account. A second one at another participant would receive money that is meant for the first.
Result<> is_nowhere_else(const view::View& view, NodeId node, const std::string& iban) {
    if (view.account(node, iban)) return base::Ok{};  // it exists and is left unchanged
    for (const auto& other : view.nodes())
        if (other.node != node && view.account(other.node, iban))
            return base::failed_precondition(
                msg("the account %1 already exists at %2, and an IBAN must be unique", iban, other.node.name()));
    return base::Ok{};
}

// The view has no accounts of a participant that did not start, so it cannot show that a number or an alias is unused there.
Result<> other_accounts_are_known(const view::View& view, NodeId node) {
    for (const auto& other : view.nodes())
        if (other.node != node && !other.coordinator && other.state == view::NodeState::down && other.incarnation == 0)
            return base::unavailable(
                msg("node %1 did not start, and may have an account with the same number or alias; start it first", other.node.name()));
    return base::Ok{};
}

// An account with the same number is to be opened at `bank`, so the one that has no bank must get one. Otherwise either could be meant.
Result<> store_bank(Host& host, const view::AccountRow& account, const std::string& bank) {
    if (auto heard = require_reachable(host, account.node); !heard) return heard;
    const auto named = host.banks_named(account.node, account.account);
    if (!named) return named.error();
    host.hub().refresh();
    const auto now = host.hub().with_view([&](const view::View& view) { return view.account(account.node, account.account); });
    if (!now || !view::banks_of(*now).empty()) return base::Ok{};  // An operator has set it meanwhile.
    if (named->empty() && bank != view::bic_of(host.facts().shape, account.node))
        return base::failed_precondition(msg("bank: %1 already has the account %2, which has no bank; set its bank first: %3",
                                             account.node.name(), account.account,
                                             base::command_text("indoubtctl account set {} --bank BIC", account.account)));
    events::AccountSettings settings;
    settings.bank = named->empty() ? bank : base::join(*named, " ");
    const auto note = daemon_note(msg("set account"),
                                  named->empty() ? msg("the bank of its participant") : msg("the banks that its payments have named"));
    auto first = first_answer();
    if (auto sent = host.set_account(account.node, account.account, settings, note, std::move(first.callback)); !sent) return sent;
    const Text late = msg("node %1 has not yet logged the bank of account %2; try again", account.node.name(), account.account);
    if (const auto answer = await_answer(first.future, order_answer_most, base::unavailable(late)); !answer) return answer.error();
    host.hub().refresh();
    return base::Ok{};
}

// Normalises the lines, and rejects mistyped numbers and names that are already in use. Existing accounts pass.
Result<> fit_to_open(Host& host, NodeId node, std::vector<events::AccountLine>& lines) {
    if (auto current = await_barrier(host); !current) return current;
    const view::View view = host.hub().snapshot();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        events::AccountLine& line = lines[i];
        if (view::is_other_spelling(view, node, line.account)) line.account = base::account_number(line.account);
        if (base::is_iban(line.account)) {
            line.bank.clear();  // an IBAN contains its bank
            if (auto one = is_nowhere_else(view, node, line.account); !one)
                return in_line(i, {one.error().code, "account: " + one.error().message});
        }
        if (auto known = other_accounts_are_known(view, node); !known && !view.account(node, line.name())) return known;
        if (auto known = view::check_new_holding(view, node, line); !known) return known;
        if (auto fits = fits_its_kind(node, line); !fits) return in_line(i, fits.error());
        if (line.posted_minor != 0 && line.account == events::clearing_account(node, line.currency))
            if (const auto lost = view.account(node, line.account); lost && lost->unopened && lost->kind == events::AccountKind::mirror)
                return in_line(i, base::failed_precondition(msg("posted_minor: the opening balance of a clearing account is 0")));
        if (auto free = are_free(view, node, line.name(), line.aliases); !free) return in_line(i, free.error());
        const Text fault = line.bank.empty() || base::shortened(line.account) ? base::number_fault(line.account) : Text();
        // On FAILED_PRECONDITION, importers of every version skip the account and pay the rest of their file.
        if (!fault.empty() && !view.account(node, line.account))
            return in_line(i, base::failed_precondition(msg("account: %1 cannot be opened: %2", line.account.substr(0, 40), fault)));
        const auto alone = line.bank.empty() ? std::nullopt : view.account(node, line.account);
        if (!alone || !view::banks_of(*alone).empty() || view.account(node, line.name())) continue;
        if (auto stored = store_bank(host, *alone, line.bank); !stored)
            return stored.error().code == base::ErrorCode::failed_precondition ? in_line(i, stored.error()) : stored;
    }
    return check_new_names(view, node, lines);
}

// A bank can be assigned only to an account that is named by its number alone, and only if the bank has no account with that number.
Result<> may_be_at(const view::View& view, const view::AccountRow& row, const std::string& bank) {
    const auto [number, in_name] = base::parts_of(row.account);
    if (in_name == bank) return base::Ok{};
    if (base::looks_like_iban(row.account))
        return base::failed_precondition(msg("bank: account %1 is an IBAN, which already identifies its bank", row.account));
    if (!in_name.empty())
        return base::failed_precondition(
            msg("bank: account %1 belongs to %2, which cannot be changed; open a new account with the number %3 for %4", row.account,
                in_name, number, bank));
    if (view.account(row.node, events::account_name(number, bank)))
        return base::failed_precondition(msg("bank: %1 already has another account with the number %2 at %3: %4", bank, number,
                                             row.node.name(), events::account_name(number, bank)));
    return base::Ok{};
}

Result<> check_new_identity(const view::View& view, const view::AccountRow& row, const events::AccountSettings& settings) {
    if (settings.aliases) {
        if (auto known = other_accounts_are_known(view, row.node); !known && !settings.aliases->empty()) return known;
        if (auto free = are_free(view, row.node, row.account, *settings.aliases); !free) return free;
        if (auto free = check_new_aliases(view, row.node, row.account, *settings.aliases); !free) return free;
    }
    return settings.bank ? may_be_at(view, row, *settings.bank) : base::Ok{};
}

}  // namespace

Result<OpenedAccounts> open_accounts(Host& host, const Requester& by, NodeId node, std::vector<RequestedAccount> accounts,
                                     bool restores_zero) {
    if (accounts.size() > open_lines_max) return base::invalid_argument(msg("lines: at most %1", open_lines_max));
    auto note = note_of(by, msg("open accounts"));
    if (!note) return note.error();
    if (restores_zero) note->facts.action_kind = events::ActionKind::accept_recovery;
    std::vector<events::AccountLine> lines;
    lines.reserve(accounts.size());
    for (RequestedAccount& account : accounts) {
        auto line = valid_line(std::move(account));
        if (!line) return in_line(lines.size(), line.error());
        lines.push_back(std::move(line).value());
    }
    if (auto fits = fit_to_open(host, node, lines); !fits) return fits.error();
    const std::vector<OpeningWarning> doubts = check_lost_openings(host, node, lines, restores_zero);
    OpeningWarnings warnings = opening_warnings(host.hub().snapshot(), node, lines, doubts);
    auto first = first_answer();
    if (auto sent = host.open_accounts(node, std::move(lines), *note, std::move(first.callback)); !sent) return sent.error();
    const Text late = msg("node %1 did not respond; retry the call, which opens only the missing accounts", node.name());
    const auto opened = await_answer(first.future, open_accounts_timeout, {base::ErrorCode::deadline_exceeded, late});
    if (!opened) return opened.error();
    if (auto logged = open_openings_item(host, node, doubts); !logged) return logged.error();
    if (auto copied = await_second_copy(host, node); !copied) return copied.error();
    host.hub().refresh();
    return OpenedAccounts{std::strtoull(opened->english().c_str(), nullptr, 10), std::move(warnings)};
}

Result<view::AccountRow> set_account(Host& host, PaymentAdmission& admission, const Requester& by, const std::string& account,
                                     const std::string& node, const events::AccountSettings& settings) {
    if (settings == events::AccountSettings{})
        return base::invalid_argument(
            msg("alone, bank, state, floor_minor, ceiling_minor, day_limit_minor, limit_minor, aliases: specify at least one setting"));
    if (settings.needs_reason() && by.reason.empty()) return base::invalid_argument(msg("reason: required for this account change"));
    const auto note = signed_note_of(by, action_of(settings));
    if (!note) return note.error();
    const auto current = [&](const std::string& name, const std::string& at) {
        host.hub().refresh();
        return host.hub().with_view([&](const view::View& view) { return account_named(view, name, at); });
    };
    const auto row = current(account, node);
    if (!row) return row.error();
    if (auto fits = fit_together(events::with_settings(view::line_of(*row), settings)); !fits) return fits.error();
    if (auto fits = fits_its_kind(*row, settings); !fits) return fits.error();
    if (auto heard = require_reachable(host, row->node); !heard) return heard.error();
    if (closes(settings))
        if (auto none = has_no_obligations(host, admission, *row); !none) return none.error();
    if (auto covered = admission.risk().check_renaming(*row, settings); !covered) return covered.error();
    if (auto free = host.hub().with_view([&](const view::View& view) { return check_new_identity(view, *row, settings); }); !free)
        return free.error();
    // A transfer that still waits must not serve a later closing. A freeze does not wait for the coordinator.
    const bool reopens = settings.state == events::AccountState::open && row->state != events::AccountState::open;
    const bool begins_closing = settings.state == events::AccountState::closing && row->state != events::AccountState::closing;
    if (reopens || begins_closing)
        if (auto cancelled = cancel_closing_transfers(host, by.actor, *row); !cancelled) return cancelled.error();
    auto first = first_answer();
    if (auto sent = host.set_account(row->node, row->account, settings, *note, std::move(first.callback)); !sent) return sent.error();
    if (auto done = await_answer(first.future, row->node, order_answer_most); !done) return done.error();
    if (auto copied = await_second_copy(host, row->node); !copied) return copied.error();
    return current(row->account, row->node.name());  // the request may have used an alias that no longer exists
}

}  // namespace indoubt::operators
