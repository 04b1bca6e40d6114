// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and the reply for the review of a recovery (recovery.proto).
#pragma once
#include "base/money.h"
#include "events/event.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct WaitingPayment {
    std::string key, reference, due;
    std::int64_t amount_minor = 0;
    base::Currency currency = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, WaitingPayment>& x) {
    v.text(1, "key", x.key);
    v.text(2, "reference", x.reference);
    v.text(3, "due", x.due);
    v.zigzag(4, "amount_minor", x.amount_minor);
    v.currency(5, "currency", x.currency);
}

struct WaitingSum {
    std::int64_t minor = 0;
    base::Currency currency = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, WaitingSum>& x) {
    v.zigzag(1, "minor", x.minor);
    v.currency(2, "currency", x.currency);
}

struct CorrectionPosting {
    std::string account;
    base::Amount change;  // negative for a debit
};

template <class V>
constexpr void visit_fields(V& v, In<V, CorrectionPosting>& x) {
    v.text(1, "account", x.account);
    v.part(2, "change", x.change, [] { return true; });
}

struct BankDebt {
    base::NodeId bank;
    base::Amount owes;  // negative if it is owed
};

template <class V>
constexpr void visit_fields(V& v, In<V, BankDebt>& x) {
    v.node(1, "bank", x.bank);
    v.part(2, "owes", x.owes, [] { return true; });
}

struct ReadmittedUser {
    enum class Standing : std::uint8_t { unknown, unchanged, removed, replaced, changed };
    std::string name;
    Standing standing = Standing::unknown;
};

template <class V>
constexpr void visit_fields(V& v, In<V, ReadmittedUser>& x) {
    v.text(1, "name", x.name);
    v.word(2, "standing", x.standing, 255);  // a newer version may add some
}

struct RecoveryItem {
    enum class Kind : std::uint8_t { unknown, bank, schedule, restore, payment, setting, correction, clock, openings = 8, uncleared };
    std::string id;
    Kind kind = Kind::unknown;
    Text evidence = {}, waits = {}, advice = {};
    std::uint64_t payment_count = 0;
    std::vector<WaitingSum> sums = {};
    std::vector<WaitingPayment> payments = {};                    // the first of them
    std::vector<CorrectionPosting> if_paid = {}, if_unpaid = {};  // what a correction would book
    Text consequence = {};
    std::vector<ReadmittedUser> users = {};
    std::vector<BankDebt> debts = {};  // what booking the uncleared payments would add to the positions
};

template <class V>
constexpr void visit_fields(V& v, In<V, RecoveryItem>& x) {
    v.text(1, "id", x.id);
    v.word(2, "kind", x.kind, 255);  // a newer version may add kinds
    v.text(3, "evidence", x.evidence);
    v.ids(4, "evidence_ids", x.evidence);
    v.text(5, "waits", x.waits);
    v.ids(6, "waits_ids", x.waits);
    v.text(7, "advice", x.advice);
    v.ids(8, "advice_ids", x.advice);
    v.number(9, "payment_count", x.payment_count);
    v.list(10, "sums", x.sums, rows_max);
    v.list(11, "payments", x.payments, rows_max);
    v.list(12, "if_paid", x.if_paid, rows_max);
    v.list(13, "if_unpaid", x.if_unpaid, rows_max);
    v.text(20, "consequence", x.consequence);
    v.ids(21, "consequence_ids", x.consequence);
    v.list(22, "users", x.users, rows_max);
    v.list(23, "debts", x.debts, rows_max);
}

struct Recovery {
    std::vector<RecoveryItem> items;
    std::vector<RecoveryItem> accepted = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, Recovery>& x) {
    v.list(1, "items", x.items, rows_max);
    v.list(3, "accepted", x.accepted, rows_max);
}

struct RecoveryQuery {
    static constexpr std::string_view method = "GetRecovery";
    using Reply = Recovery;
    std::uint64_t limit = 0;
};

template <class V>
constexpr void visit_fields(V& v, In<V, RecoveryQuery>& x) {
    v.number(1, "limit", x.limit);
}

enum class UnclearedAnswer : std::uint8_t { none, book, settled_elsewhere };

struct RecoveryAcceptance {
    static constexpr std::string_view method = "AcceptRecovery";
    using Reply = Recovery;
    std::vector<std::string> items;
    std::string actor, reason, idempotency_key = {};
    events::Outcome settle_as = events::Outcome::none;  // for corrections: COMMIT is paid, and ABORT is unpaid
    UnclearedAnswer answer = UnclearedAnswer::none;
};

template <class V>
constexpr void visit_fields(V& v, In<V, RecoveryAcceptance>& x) {
    v.texts(1, "items", x.items);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
    v.word(5, "settle_as", x.settle_as, 2);
    v.word(6, "answer", x.answer, 2);
}

}  // namespace indoubt::rpcs
