// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/payment_query.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <tuple>
#include <utility>

#include "base/instrument.h"
#include "events/lock_blockers.h"
#include "events/references.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

namespace indoubt::view {
namespace {

constexpr std::array<std::string_view, 24> sort_names{"begun",
                                                      "state",
                                                      "age",
                                                      "reference",
                                                      "xid",
                                                      "parties",
                                                      "amount",
                                                      "votes",
                                                      "held",
                                                      "due",
                                                      "waiting",
                                                      "behind",
                                                      "last_event",
                                                      "debtor_account",
                                                      "creditor_account",
                                                      "remark",
                                                      "protocol",
                                                      "claimed",
                                                      "end_to_end_id",
                                                      "instruction_id",
                                                      "uetr",
                                                      "message_id",
                                                      "payment_information_id",
                                                      "file"};
static_assert(sort_names.size() == static_cast<std::size_t>(SortField::end_to_end_id) + events::reference_kinds.size() - 1);

PaymentKey text_key(std::string_view text) { return {text.empty(), lower(text), 0, {}}; }
PaymentKey number_key(std::int64_t number) { return {false, {}, number, {}}; }

std::string votes_of(const Transaction& payment) {
    std::string votes;
    for (const Branch& branch : payment.branches) votes += events::word(branch.vote);
    return votes;
}

// Payments that wait for the same lock sort together.
std::string awaited_lock_of(const Transaction& payment) {
    const auto waits = std::ranges::find_if(payment.branches, &Branch::waiting);
    return waits == payment.branches.end() ? std::string() : waits->waits_at + ' ' + events::text(waits->waits_for).english();
}

PaymentKey content_key(const events::Payment& content, const Transaction& payment, SortField field) {
    const auto amount = [&](std::int64_t minor) { return PaymentKey{false, base::unit_sort_text(content.amount.currency), minor, {}}; };
    switch (field) {
        case SortField::best_reference:
            return text_key(events::best_reference(content));
        case SortField::parties:
            return text_key(content.debtor.name + '\n' + content.creditor.name);
        case SortField::amount:
            return amount(content.amount.minor);
        case SortField::held:
            return amount(payment.held_minor());
        case SortField::due:
            return {payment.next_due_ns() == 0, {}, payment.next_due_ns(), {}};
        case SortField::debtor_account:
            return text_key(content.debtor.account);
        case SortField::creditor_account:
            return text_key(content.creditor.account);
        case SortField::remark:
            return text_key(content.remark.english());
        default:
            break;
    }
    const std::size_t kind = static_cast<std::size_t>(field) - static_cast<std::size_t>(SortField::end_to_end_id) + 1;
    return text_key(content.refs.*events::reference_kinds.at(kind).text);
}

PaymentKey value_key(const Transaction& payment, SortField field, const FilterContext& context) {
    switch (field) {
        case SortField::begun:
            return number_key(payment.begun_hlc);
        case SortField::state:
            return number_key(static_cast<std::int64_t>(payment.state));
        case SortField::age:
            return number_key(payment.age_ns(context.now_hlc));
        case SortField::xid:
            return number_key(0);
        case SortField::votes:
            return text_key(votes_of(payment));
        case SortField::waiting:
            return number_key(context.view ? static_cast<std::int64_t>(context.view->waiting_count(payment.xid)) : 0);
        case SortField::behind:
            return text_key(awaited_lock_of(payment));
        case SortField::last_event:
            return text_key(payment.last_event.english());
        case SortField::protocol:
            return text_key(payment.protocol.name);
        case SortField::claimed:
            return text_key(payment.claimed_by);
        default:
            return payment.payment ? content_key(*payment.payment, payment, field) : text_key({});
    }
}

}  // namespace

std::string_view word(SortField field) { return sort_names.at(static_cast<std::size_t>(field)); }

std::optional<SortField> sort_field(std::string_view name) {
    const auto* found = std::ranges::find(sort_names, name);
    return found == sort_names.end() ? std::nullopt : std::optional(static_cast<SortField>(found - sort_names.begin()));
}

PaymentKey key_of(const Transaction& payment, SortField field, const FilterContext& context) {
    PaymentKey key = value_key(payment, field, context);
    key.xid = payment.xid;
    return key;
}

bool comes_before(const PaymentKey& a, const PaymentKey& b, bool descending) {
    if (a.missing != b.missing) return b.missing;
    const auto values = [](const PaymentKey& key) { return std::tie(key.text, key.number, key.xid); };
    return descending ? values(b) < values(a) : values(a) < values(b);
}

// "XID NUMBER TEXT", where "-" stands for the number of a missing value.
std::string page_token(const PaymentKey& key) {
    return key.xid.text() + ' ' + (key.missing ? "-" : std::to_string(key.number)) + ' ' + key.text;
}

std::optional<PaymentKey> key_of_token(std::string_view token) {
    const auto pieces = split_at(token, ' ');
    if (pieces.size() < 3) return std::nullopt;
    const auto xid = Xid::parse(pieces[0]);
    if (!xid) return std::nullopt;
    PaymentKey key{pieces[1] == "-", std::string(token.substr(pieces[0].size() + pieces[1].size() + 2)), 0, *xid};
    const char* end = pieces[1].data() + pieces[1].size();
    const auto read = std::from_chars(pieces[1].data(), pieces[1].data() + pieces[1].size(), key.number);
    if (!key.missing && (read.ec != std::errc() || read.ptr != end)) return std::nullopt;
    return key;
}

std::vector<TransactionPtr> select(std::span<const TransactionPtr> payments, const PaymentQuery& query) {
    std::vector<std::pair<PaymentKey, TransactionPtr>> found;
    for (const TransactionPtr& payment : payments) {
        if (!query.filter.matches(*payment, query.context)) continue;
        PaymentKey key = key_of(*payment, query.order.field, query.context);
        if (!query.after || comes_before(*query.after, key, query.order.descending)) found.emplace_back(std::move(key), payment);
    }
    std::ranges::sort(found, [&](const auto& a, const auto& b) { return comes_before(a.first, b.first, query.order.descending); });
    std::vector<TransactionPtr> sorted;
    sorted.reserve(found.size());
    for (auto& [key, payment] : found) sorted.push_back(std::move(payment));
    return sorted;
}

}  // namespace indoubt::view
