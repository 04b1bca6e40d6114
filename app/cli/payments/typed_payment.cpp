// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/typed_payment.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "base/written_amount.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/instrument_calls.h"
#include "client/api/named_account.h"
#include "client/api/type_calls.h"
#include "payments/types/bank_books.h"
#include "payments/types/file.h"
#include "payments/types/request_limits.h"
#include "payments/types/type.h"
#include "payments/types/words.h"

namespace indoubt::cli {

namespace {

using Chain = std::vector<client::ChainedPayment>;

base::Result<types::Type> type_named(client::OperatorClient& client, const std::string& name) {
    const auto listed = client::list_types(client);
    if (!listed) return listed.error();
    std::string lines;
    for (const auto& one : *listed) lines += one.line + "\n";
    const auto book = types::read_types(lines);
    if (!book) return book.error();
    const types::Type* type = book->find(name);
    if (!type) return base::invalid_argument("--type: unknown payment type \"" + name + "\"; see `indoubtctl type list`");
    if (type->begins()) return base::invalid_argument("--of: " + name + " is not a follow-up type");
    return *type;
}

// The named payment itself if the type can continue it. Otherwise its captures: the reference of an authorisation also stands for them.
// Never a refund or a sibling of it, which would move money that the operator did not name.
Chain targets_of(const Chain& chain, const client::ChainedPayment& named, const types::Type& type) {
    if (types::continues(type, *named.payment)) return {named};
    Chain targets;
    for (const auto& one : chain)
        if (one.payment->follows == named.payment->idempotency_key && one.outcome != events::Outcome::abort &&
            types::continues(type, *one.payment) && types::stays_paid(*named.payment, *one.payment))
            targets.push_back(one);
    return targets;
}

// The payment that the follow-up continues. If several captures qualify, the operator has to name one.
base::Result<client::ChainedPayment> continued_by(const Context& context, client::OperatorClient& client, const events::Payment& payment,
                                                  const std::string& of) {
    const auto type = type_named(client, payment.type);
    if (!type) return type.error();
    const auto xid = find_payment(context, client, of, For::continuing);
    if (!xid) return xid.error();
    const auto chain = client::chain_of(client, *xid);
    if (!chain) return chain.error();
    const auto named = std::find_if(chain->begin(), chain->end(), [&](const auto& one) { return one.xid == *xid; });
    if (named != chain->end() && named->outcome == events::Outcome::abort)
        return base::failed_precondition("--of " + of + " names payment " + xid->short_text() + ", which was not paid");
    Chain targets = named == chain->end() ? Chain() : targets_of(*chain, *named, *type);
    // A retry goes to the payment that its key belongs to, even if nothing is left of it by now.
    for (const auto& target : targets) {
        const std::string& key = target.payment->idempotency_key;
        const auto is_retried = [&](const auto& one) {
            return one.outcome != events::Outcome::abort && one.payment->follows == key &&
                   one.payment->idempotency_key == payment.idempotency_key;
        };
        if (types::follow_up_number(payment.idempotency_key, key) || std::any_of(chain->begin(), chain->end(), is_retried)) return target;
    }
    std::erase_if(targets, [&](const auto& one) { return types::left_for(*type, {one.payment, one.left_minor}) <= 0; });
    if (targets.size() == 1) return targets.front();
    if (targets.empty())
        return base::failed_precondition("no " + type->name + " is possible for " + of +
                                         ": no amount remains, or the payment's type does not allow it; see `" +
                                         base::command_text("indoubtctl tx show {}", of) + "`");
    const std::string all = base::join(targets, ", ", [](const auto& one) {
        return one.xid.short_text() + " (" + base::text({one.left_minor, one.payment->amount.currency}, true) + " left)";
    });
    return base::failed_precondition("--of " + of + " matches several payments that allow a " + type->name + ": " + all +
                                     "; select one of them");
}

std::string amount_of(const client::ChainedPayment& one) { return money(one.payment->amount.minor, one.payment->amount.currency); }

}  // namespace

base::Result<std::optional<client::ChainedPayment>> complete_typed(const Context& context, client::OperatorClient& client,
                                                                   const TypedOptions& options, events::Payment& payment) {
    payment.type = types::type_name(payment.type);
    auto currency = client::unit_named(client, options.currency.empty() ? "EUR" : options.currency);
    if (!currency) return base::invalid_argument("--currency: " + currency.error().message);
    std::optional<client::ChainedPayment> before;
    if (!options.of.empty()) {
        auto found = continued_by(context, client, payment, options.of);
        if (!found) return found.error();
        before = std::move(found).value();
        payment.follows = before->payment->idempotency_key;
        const base::Currency original = before->payment->amount.currency;
        if (!options.currency.empty() && *currency != original)
            return base::invalid_argument("--currency: " + options.of + " was paid in " + original.code() + ", not in " + currency->code());
        currency = original;
    }
    for (events::Party* party : {&payment.debtor, &payment.creditor}) {
        const auto name = client::meant_name(client, party->account);
        if (!name) return name.error();
        party->account = name->number;
        party->bic = name->bank;
    }
    if (options.amount.empty() && !before) return base::invalid_argument("--amount is required, for example --amount 120.00");
    if (!options.amount.empty()) {
        const auto amount = base::typed_amount(options.amount, *currency);
        if (!amount) return base::invalid_argument("--amount: " + amount.error().message);
        if (amount->minor <= 0) return base::invalid_argument("--amount: must be greater than zero");
        payment.amount = *amount;
    }
    return before;
}

base::Result<client::SubmitReply> submit_numbered(client::OperatorClient& client, const client::ChainedPayment& before,
                                                  events::Payment& payment,
                                                  const std::function<base::Result<client::SubmitReply>()>& send) {
    payment.idempotency_key = before.next_key;
    for (;;) {
        auto reply = send();
        // This process has not used the key before, so a duplicate is another caller's follow-up.
        if (reply ? !reply->duplicate : reply.error().code != base::ErrorCode::failed_precondition) return reply;
        const auto chain = client::chain_of(client, before.xid);
        if (!chain) return chain.error();
        const auto now = std::find_if(chain->begin(), chain->end(), [&](const auto& one) { return one.xid == before.xid; });
        if (now == chain->end() || now->next_key == payment.idempotency_key)
            return reply ? base::failed_precondition("another follow-up of this payment was submitted concurrently; try again")
                         : reply.error();
        payment.idempotency_key = now->next_key;
    }
}

std::string chain_text(client::OperatorClient& client, const base::Xid& xid) {
    const auto chain = client::chain_of(client, xid);
    if (!chain || chain->size() < 2) return {};
    std::string text;
    for (const auto& one : *chain)
        if (one.outcome != events::Outcome::abort)
            text += (text.empty() ? "" : ", ") + types::done_word(*one.payment) + " " + amount_of(one) +
                    (one.payment->reason_code.empty() ? "" : " (" + one.payment->reason_code + ")") +
                    (one.outcome == events::Outcome::none ? " (not decided yet)" : "");
    const client::ChainedPayment& first = chain->front();
    const auto reserves = [](const events::Leg& leg) { return events::gives(leg.kind) && types::is_reserved(leg); };
    const std::int64_t reserved = std::any_of(first.payment->legs.begin(), first.payment->legs.end(), reserves) ? first.left_minor : 0;
    const base::Currency currency = first.payment->amount.currency;
    if (reserved != 0) text += ", still reserved " + money(reserved, currency);
    return text + ", net paid " + money(client::left_of(*chain) - reserved, currency);
}

void add_chain(client::OperatorClient& client, const base::Xid& xid, Json& document) {
    const auto chain = client::chain_of(client, xid);
    if (!chain) return;
    const auto own = std::find_if(chain->begin(), chain->end(), [&](const auto& one) { return one.xid == xid; });
    if (own == chain->end()) return;
    document["continues"] = nullptr;
    document["continued_by"] = Json::array();
    for (const auto& one : *chain) {
        if (one.payment->idempotency_key == own->payment->follows) document["continues"] = one.xid.text();
        if (one.payment->follows != own->payment->idempotency_key) continue;
        document["continued_by"].push_back({{"xid", one.xid.text()},
                                            {"type", std::string(types::type_of(*one.payment))},
                                            {"amount_minor", one.payment->amount.minor},
                                            {"outcome", nullable(one.outcome)}});
    }
    document["left_minor"] = own->left_minor;
    document["next_key"] = own->next_key;
    document["next_types"] = own->types;
}

}  // namespace indoubt::cli
