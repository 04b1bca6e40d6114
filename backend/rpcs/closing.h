// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies for closing an account and paying off a loan (closing.proto).
#pragma once
#include "base/money.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct AccountClosing {
    std::string account;
    NodeId node;
    std::string to = {};
    std::int64_t moved_minor = 0;
    std::vector<std::string> in_progress = {}, scheduled = {};
    base::Xid xid = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, AccountClosing>& x) {
    v.text(1, "account", x.account);
    v.node(2, "node", x.node);
    v.text(3, "to", x.to);
    v.zigzag(4, "moved_minor", x.moved_minor);
    v.texts(5, "in_progress", x.in_progress);
    v.texts(6, "scheduled", x.scheduled);
    v.part(7, "xid", x.xid);
}

struct ClosingQuery {
    static constexpr std::string_view method = "PreviewClosing";
    using Reply = AccountClosing;
    std::string account, node, to;
};

template <class V>
constexpr void visit_fields(V& v, In<V, ClosingQuery>& x) {
    v.text(1, "account", x.account);
    v.text(2, "node", x.node);
    v.text(3, "to", x.to);
}

struct ClosingRequest {
    static constexpr std::string_view method = "CloseAccount";
    using Reply = AccountClosing;
    std::string account, node, to, actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, ClosingRequest>& x) {
    v.text(1, "account", x.account);
    v.text(2, "node", x.node);
    v.text(3, "to", x.to);
    v.text(4, "actor", x.actor);
    v.text(5, "reason", x.reason);
    v.text(6, "ticket", x.ticket);
    v.text(7, "idempotency_key", x.idempotency_key);
}

struct Payoff {
    std::string account;
    base::Currency currency;
    std::string day;
    std::int64_t principal_minor = 0, due_interest_minor = 0, accrued_interest_minor = 0;
    std::uint32_t accrued_days = 0;
    base::Xid xid = {};
    std::int64_t total_minor() const { return principal_minor + due_interest_minor + accrued_interest_minor; }
};

template <class V>
constexpr void visit_fields(V& v, In<V, Payoff>& x) {
    v.text(1, "account", x.account);
    v.currency(2, "currency", x.currency);
    v.text(3, "day", x.day);
    v.zigzag(4, "principal_minor", x.principal_minor);
    v.zigzag(5, "due_interest_minor", x.due_interest_minor);
    v.zigzag(6, "accrued_interest_minor", x.accrued_interest_minor);
    v.number(7, "accrued_days", x.accrued_days);
    v.part(8, "xid", x.xid);
}

struct PayoffQuery {
    static constexpr std::string_view method = "QuotePayoff";
    using Reply = Payoff;
    std::string loan;
};

template <class V>
constexpr void visit_fields(V& v, In<V, PayoffQuery>& x) {
    v.text(1, "loan", x.loan);
}

struct PayoffRequest {
    static constexpr std::string_view method = "PayOffLoan";
    using Reply = Payoff;
    std::string loan;
    std::int64_t total_minor = 0;
    std::string actor, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, PayoffRequest>& x) {
    v.text(1, "loan", x.loan);
    v.zigzag(2, "total_minor", x.total_minor);
    v.text(3, "actor", x.actor);
    v.text(4, "reason", x.reason);
    v.text(5, "idempotency_key", x.idempotency_key);
}

}  // namespace indoubt::rpcs
