// SPDX-License-Identifier: GPL-3.0-or-later
// The requests for the store of a participant's external accounts (store.proto).
#pragma once
#include "events/event.h"
#include "events/store_report.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct StoreQuery {
    static constexpr std::string_view method = "CompareStore";
    using Reply = events::StoreReport;
    std::string node;
    std::uint64_t offset = 0;
};

template <class V>
constexpr void visit_fields(V& v, In<V, StoreQuery>& x) {
    v.text(1, "node", x.node);
    v.number(2, "offset", x.offset);
}

struct StoreRepair {
    static constexpr std::string_view method = "RepairStore";
    using Reply = events::StoreReport;
    std::string node, actor, reason;
    events::StoreRequest repair = {};
    std::string idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, StoreRepair>& x) {
    v.text(1, "node", x.node);
    v.texts(2, "book", x.repair.book);
    v.texts(3, "skip", x.repair.skip);
    v.word(4, "accept", x.repair.accept, static_cast<int>(events::StoreState::ahead));
    v.number(5, "accept_total", x.repair.accept_total);
    v.text(6, "actor", x.actor);
    v.text(7, "reason", x.reason);
    v.text(8, "idempotency_key", x.idempotency_key);
    v.texts(9, "confirmed", x.repair.confirmed);
}

}  // namespace indoubt::rpcs
