// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/expansion.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/account_number.h"
#include "base/nearest.h"
#include "base/text.h"
#include "events/references.h"
#include "payments/types/bank_books.h"
#include "payments/types/request_limits.h"
#include "service/accounts/client_legs.h"
#include "storage/disk/directory_files.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {

const types::Type* release_type(const types::Book& book, std::string_view authorisation) {
    const auto found = std::ranges::find_if(book.types, [&](const types::Type& type) {
        return type.releases() && std::find(type.after.begin(), type.after.end(), authorisation) != type.after.end();
    });
    return found == book.types.end() ? nullptr : &*found;
}

// Rejects fields of the request that the type would otherwise ignore.
static Result<> uses_all_fields(const types::Book& book, const types::Type& type, const events::Payment& payment) {
    if (type.begins() && !type.asks_payer() && !payment.debtor.account.empty())
        return base::invalid_argument(msg("payment.debtor.account: must be omitted, because the type %1 has no debtor", type.name));
    if (type.begins() && !type.asks_payee() && !payment.creditor.account.empty())
        return base::invalid_argument(msg("payment.creditor.account: must be omitted, because the type %1 has no creditor", type.name));
    if (payment.expires_at_ns == 0) return base::Ok{};
    if (!type.begins() || !type.reserves() || !release_type(book, type.name))
        return base::invalid_argument(msg("payment.expires_at_ns: only an authorisation that can be released may have an expiry"));
    if (!payment.execution_date.empty())
        return base::invalid_argument(msg("payment.expires_at_ns: an authorisation cannot have both an execution date and an expiry"));
    return base::Ok{};
}

Result<const types::Type*> type_of_request(Host& host, const types::Book& book, events::Payment& request) {
    if (auto valid = host.settings().check(storage::types_file); !valid) return valid.error();
    const types::Type* type = book.find(request.type);
    if (!type) {
        std::vector<std::string> names;
        for (const auto& one : book.types) names.push_back(one.name);
        const std::string near = base::nearest(request.type, names);
        return base::invalid_argument(near.empty()
                                          ? msg("there is no payment type \"%1\"; `indoubtctl type list` shows all types", request.type)
                                          : msg("there is no payment type \"%1\"; did you mean %2?", request.type, near));
    }
    if (!types::is_reason_code(request.reason_code))
        return base::invalid_argument(msg("reason_code: must be four letters or digits, such as AC04"));
    request.type = type->name;
    if (type->begins() != request.follows.empty())
        return base::invalid_argument(type->begins() ? msg("%1 is not a follow-up type", type->name)
                                                     : msg("%1 is a follow-up type: specify the original payment", type->name));
    if (auto used = uses_all_fields(book, *type, request); !used) return used.error();
    return type;
}

Result<types::Account> account_at(const view::View& view, const events::Party& party, const char* field) {
    const auto chosen = view::find_party(view, party);
    const std::string& number = chosen.name.number;
    if (chosen.external) return types::Account{chosen.external->node, {party.name, number, chosen.external->bic}, {}};
    if (!chosen.unclear.empty()) return base::invalid_argument(std::string(field) + ": " + chosen.unclear);
    if (!chosen.row) {
        const Text unknown = msg("no participant has the account %1", party.account);
        return base::not_found(view.shape() ? view::with_external_hint(*view.shape(), number, unknown) : unknown);
    }
    const auto name = base::parts_of(chosen.row->account);
    const view::NodeRow* keeper = view.node(chosen.row->node);
    events::Party whole{party.name.empty() ? chosen.row->holder : party.name, name.number, party.bic};
    if (whole.bic.empty()) whole.bic = !name.bank.empty() || !keeper ? name.bank : keeper->bic;
    return types::Account{chosen.row->node, std::move(whole), name.bank};
}

bool is_repeated(const types::Type& type, const events::Payment& asked, const view::Transaction& made,
                 const std::optional<types::Remainder>& then) {
    const events::Payment& known = *made.payment;
    const auto day = events::day_of(asked.execution_date);  // a user's payment that is made on its execution date stores no date
    const bool same_day =
        asked.execution_date == known.execution_date || (known.execution_date.empty() && day && *day <= events::day_of_ns(made.begun_hlc));
    const bool same_references = std::all_of(events::reference_kinds.begin(), events::reference_kinds.end(), [&](const auto& kind) {
        return !kind.identifies || (asked.refs.*kind.text).empty() || asked.refs.*kind.text == known.refs.*kind.text;
    });
    return asked.type == known.type && asked.follows == known.follows && same_day && asked.reason_code == known.reason_code &&
           same_references && types::was_asked_with(type, asked.amount, known, then);
}

StageResult set_expanded(Host& host, Submission& submission, events::Payment filled, types::Type type, types::Asked asked) {
    using Of = types::Place::Of;
    bool renamed = false;
    for (types::LegRule& rule : type.legs) {
        types::Place& place = rule.place;
        if (place.own.empty()) {  // the original payment may name any account as its payer or payee
            const types::Account& named = *(place.of == Of::payer ? asked.payer : asked.payee);
            if (auto may = client_may_book(host, {named.node, rule.kind, named.party.account, {}, named.bank}); !may)
                return fail(may.error());
            continue;
        }
        const NodeId bank = place.of == Of::named ? place.node : (place.of == Of::payer_bank ? asked.payer : asked.payee)->node;
        const std::string name = types::own_account(bank, place.own);
        if (std::ranges::none_of(filled.legs, [&](const events::Leg& leg) { return leg.account == name; })) continue;
        const auto own = plan_own_account(host, bank, place.own, filled.amount.currency, submission.openings);
        if (!own) return fail(own.error());
        renamed = renamed || *own != name;
        place.own = types::purpose_of(bank, *own);
        // A follow-up may debit only the money that its original payment has reserved there. The rest belongs to other customers.
        if (!events::takes(rule.kind) || !types::is_for_authorisations(place.own)) continue;
        const auto reserves = [&](const events::Leg& leg) { return events::gives(leg.kind) && leg.node == bank && leg.account == *own; };
        if (!asked.left || std::ranges::none_of(asked.left->payment->legs, reserves))
            return fail(
                base::failed_precondition(msg("%1 debits %2, but does not follow a payment that reserved funds there", type.name, *own)));
    }
    auto payment = renamed ? types::fill(type, std::move(asked)) : std::move(filled);
    if (!payment) return fail(payment.error());
    submission.expanded = std::make_shared<const events::Payment>(std::move(payment).value());
    return Continue{};
}

}  // namespace indoubt::operators
