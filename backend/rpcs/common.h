// SPDX-License-Identifier: GPL-3.0-or-later
// Parts that many requests and replies share.
//
// The structs in this folder correspond to messages of OperatorService, whose .proto files describe the fields. Each has a list of its
// field numbers (see events/fields.h), from which a client encodes a request and decodes a reply, and the service encodes a reply.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/text.h"
#include "base/visited.h"

namespace indoubt::rpcs {

using base::In;
using base::NodeId;

inline constexpr std::size_t rows_max = 1'000'000;  // in one list of a message

// Whether an answer is based on a node, and up to when that node is known.
struct Coverage {
    NodeId node;
    bool reached = false;
    std::int64_t as_of_ns = 0;
    std::string unreachable_host = {};
};
using Coverages = std::vector<Coverage>;

template <class V>
constexpr void visit_fields(V& v, In<V, Coverage>& x) {
    v.node(1, "node", x.node);
    v.flag(2, "reached", x.reached);
    v.fixed(3, "as_of_ns", x.as_of_ns);
    v.text(4, "unreachable_host", x.unreachable_host);
}

}  // namespace indoubt::rpcs
