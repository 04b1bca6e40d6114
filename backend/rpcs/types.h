// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies for payment types and follow-ups (types.proto).
#pragma once
#include "events/event.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct PaymentType {
    std::string name;
    std::string line;                // with all legs, as in a file of types
    std::vector<std::string> after;  // the types that it follows up; empty for an original payment
    bool asks_payer = false, asks_payee = false, asks_amount = false;
    bool loaded = false;  // from a file, and not built in
};

template <class V>
constexpr void visit_fields(V& v, In<V, PaymentType>& x) {
    v.text(1, "name", x.name);
    v.text(2, "line", x.line);
    v.texts(3, "after", x.after);
    v.flag(4, "asks_payer", x.asks_payer);
    v.flag(5, "asks_payee", x.asks_payee);
    v.flag(6, "asks_amount", x.asks_amount);
    v.flag(7, "loaded", x.loaded);
}

struct TypeList {
    std::vector<PaymentType> types;
};

template <class V>
constexpr void visit_fields(V& v, In<V, TypeList>& x) {
    v.list(1, "types", x.types, rows_max);
}

struct TypeQuery {
    static constexpr std::string_view method = "ListTypes";
    using Reply = TypeList;
    std::string filter;
};

template <class V>
constexpr void visit_fields(V& v, In<V, TypeQuery>& x) {
    v.text(1, "filter", x.filter);
}

struct TypeFile {
    static constexpr std::string_view method = "LoadTypes";
    using Reply = TypeList;
    std::string text, actor, reason, idempotency_key;
};

template <class V>
constexpr void visit_fields(V& v, In<V, TypeFile>& x) {
    v.text(1, "text", x.text);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
}

struct ChainedPayment {
    base::Xid xid;
    events::PaymentPtr payment;
    events::Outcome outcome = events::Outcome::none;  // none until it is decided
    std::int64_t left_minor = 0;                      // the amount that remains for follow-ups
    std::string next_key;                             // the idempotency key that its next follow-up must have
    std::vector<std::string> types = {};              // the types that this follow-up may have; empty if none is possible now
};

template <class V>
constexpr void visit_fields(V& v, In<V, ChainedPayment>& x) {
    v.part(1, "xid", x.xid);
    v.shared(2, "payment", x.payment);
    v.word(3, "outcome", x.outcome, 2);
    v.zigzag(4, "left_minor", x.left_minor);
    v.text(5, "next_key", x.next_key);
    v.texts(6, "types", x.types);
}

struct Chain {
    std::vector<ChainedPayment> payments;  // each after the one that it follows up
};

template <class V>
constexpr void visit_fields(V& v, In<V, Chain>& x) {
    v.list(1, "payments", x.payments, rows_max);
}

struct ChainQuery {
    static constexpr std::string_view method = "GetFollowUps";
    using Reply = Chain;
    base::Xid xid;  // of any payment of the chain
};

template <class V>
constexpr void visit_fields(V& v, In<V, ChainQuery>& x) {
    v.part(1, "xid", x.xid);
}

}  // namespace indoubt::rpcs
