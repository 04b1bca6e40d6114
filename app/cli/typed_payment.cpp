// SPDX-License-Identifier: GPL-3.0-or-later
#include "typed_payment.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/written_amount.h"
#include "client/type_calls.h"
#include "render.h"
#include "types/asked_for.h"
#include "types/file.h"
#include "types/type.h"
#include "types/words.h"

namespace indoubt::cli {

namespace {

bool may_follow(const client::ChainedPayment& one, const std::string& type) {
    return std::find(one.types.begin(), one.types.end(), type) != one.types.end();
}

// The payment that this key continues, with what was left of it when that key was the next: whoever asks again asks for the same.
std::optional<client::ChainedPayment> continued_under(const std::vector<client::ChainedPayment>& chain, const std::string& key) {
    for (client::ChainedPayment one : chain) {
        const std::string& own = one.payment->idempotency_key;
        const auto number = types::follow_up_number(key, own);
        if (!number || one.outcome == events::Outcome::abort) continue;
        for (const auto& later : chain)
            if (later.outcome != events::Outcome::abort && types::follow_up_number(later.payment->idempotency_key, own) >= number)
                one.left_minor += types::taken_by(*later.payment, one.payment->amount.currency);
        return one;
    }
    return std::nullopt;
}

// All that a follow-up of this type may take.
base::Result<std::int64_t> all_for(client::OperatorClient& client, const std::string& name, const client::ChainedPayment& before) {
    const auto listed = client.rules().types().list();
    if (!listed) return listed.error();
    std::string lines;
    for (const auto& one : *listed) lines += one.line + "\n";
    const auto book = types::read_types(lines);
    const types::Type* type = book ? book->find(name) : nullptr;
    return std::max<std::int64_t>(type ? types::left_for(*type, {before.payment, before.left_minor}) : before.left_minor, 0);
}

// The payment of the chain that can be continued so. Several captures can each be refunded: then somebody has to say which.
base::Result<client::ChainedPayment> continued_by(client::OperatorClient& client, const std::string& type, const std::string& of,
                                                  const std::string& key) {
    const auto xid = client.resolve_reference(of);
    if (!xid) return xid.error();
    const auto chain = client.rules().types().chain(*xid);
    if (!chain) return chain.error();
    if (auto named = continued_under(*chain, key)) return std::move(*named);
    std::vector<client::ChainedPayment> fit;
    for (const auto& one : *chain) {
        if (!may_follow(one, type)) continue;
        if (one.xid == *xid) return one;
        fit.push_back(one);
    }
    if (fit.size() == 1) return fit.front();
    if (fit.empty())
        return base::failed_precondition("no " + type + " can continue " + of +
                                         " now: nothing is left of it, or it is of another type; `indoubtctl tx show " + of +
                                         "` has what became of it");
    std::string all;
    for (const auto& one : fit)
        all += (all.empty() ? "" : ", ") + one.xid.short_text() + " (" + base::text({one.left_minor, one.payment->amount.currency}, true) +
               " left)";
    return base::failed_precondition("--of " + of + " has several payments that a " + type + " can continue: " + all +
                                     "; name one of them");
}

std::string amount_of(const client::ChainedPayment& one) { return money(one.payment->amount.minor, one.payment->amount.currency); }

}  // namespace

base::Result<> complete_typed(client::OperatorClient& client, const TypedOptions& options, events::Payment& payment) {
    payment.type = types::type_name(payment.type);
    std::optional<client::ChainedPayment> before;
    if (!options.of.empty()) {
        if (!payment.debtor.account.empty() || !payment.creditor.account.empty())
            return base::invalid_argument("--of: who pays whom stands in the payment that is continued; leave out --from and --to");
        auto found = continued_by(client, payment.type, options.of, payment.idempotency_key);
        if (!found) return found.error();
        before = std::move(found).value();
        payment.follows = before->payment->idempotency_key;
        if (payment.idempotency_key.empty()) payment.idempotency_key = before->next_key;
    }
    for (events::Party* party : {&payment.debtor, &payment.creditor}) {
        const auto [number, bank] = base::parts_of(base::account_number(party->account));
        party->account = number;
        party->bic = bank;
    }
    const auto currency =
        before ? base::Result<base::Currency>(before->payment->amount.currency) : base::Currency::parse_any(options.currency);
    if (!currency) return base::invalid_argument("--currency: " + currency.error().message);
    if (options.amount.empty()) {
        if (!before) return base::invalid_argument("--amount: say how much, such as 120.00");
        const auto all = all_for(client, payment.type, *before);
        if (!all) return all.error();
        payment.amount = {*all, *currency};
    } else {
        const auto amount = base::typed_amount(options.amount, *currency);
        if (!amount) return base::invalid_argument("--amount: " + amount.error().message);
        if (amount->minor <= 0) return base::invalid_argument("--amount: a payment moves more than nothing");
        payment.amount = *amount;
    }
    if (payment.idempotency_key.empty()) payment.idempotency_key = Context::new_key();
    return base::Ok{};
}

std::string chain_text(client::OperatorClient& client, const base::Xid& xid) {
    const auto chain = client.rules().types().chain(xid);
    if (!chain || chain->size() < 2) return {};
    std::string text;
    for (const auto& one : *chain)
        if (one.outcome != events::Outcome::abort)
            text += (text.empty() ? "" : ", ") + types::done_word(*one.payment) + " " + amount_of(one) +
                    (one.payment->reason_code.empty() ? "" : " (" + one.payment->reason_code + ")") +
                    (one.outcome == events::Outcome::none ? " (not decided yet)" : "");
    return text + ", left " + money(client::left_of(*chain), chain->front().payment->amount.currency);
}

void add_chain(client::OperatorClient& client, const base::Xid& xid, Json& document) {
    const auto chain = client.rules().types().chain(xid);
    if (!chain) return;
    const auto own = std::find_if(chain->begin(), chain->end(), [&](const auto& one) { return one.xid == xid; });
    if (own == chain->end()) return;
    document["continues"] = nullptr;
    document["continued_by"] = Json::array();
    for (const auto& one : *chain) {
        if (one.payment->idempotency_key == own->payment->follows) document["continues"] = one.xid.text();
        if (one.payment->follows != own->payment->idempotency_key) continue;
        document["continued_by"].push_back(
            {{"xid", one.xid.text()},
             {"type", std::string(types::type_of(*one.payment))},
             {"amount_minor", one.payment->amount.minor},
             {"outcome", one.outcome == events::Outcome::none ? Json() : Json(std::string(events::word(one.outcome)))}});
    }
    document["left_minor"] = own->left_minor;
    document["next_key"] = own->next_key;
    document["next_types"] = own->types;
}

}  // namespace indoubt::cli
