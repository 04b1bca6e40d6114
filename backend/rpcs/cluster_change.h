// SPDX-License-Identifier: GPL-3.0-or-later
// The request that makes a running cluster adopt a changed configuration (operator.proto).
#pragma once
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct ClusterChanged {};

template <class V>
constexpr void visit_fields(V&, In<V, ClusterChanged>&) {}

struct ClusterChange {
    static constexpr std::string_view method = "ApplyCluster";
    using Reply = ClusterChanged;
    std::string cluster_file, actor, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, ClusterChange>& x) {
    v.text(1, "cluster_file", x.cluster_file);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
}

}  // namespace indoubt::rpcs
