// SPDX-License-Identifier: GPL-3.0-or-later
// What the clients of the payment API have experienced in the last minute (request_health.proto).
#pragma once
#include "base/money.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct FailureReason {
    std::string code = {};
    NodeId node = {};  // empty if the reason names none
    std::uint64_t requests = 0;
    Text text = {};           // follows the number: "timed out waiting for Banque du Lac"
    std::string filter = {};  // lists these payments; empty if they have no rows
};

template <class V>
constexpr void visit_fields(V& v, In<V, FailureReason>& x) {
    v.text(1, "code", x.code);
    v.node(2, "node", x.node);
    v.number(3, "requests", x.requests);
    v.text(4, "text", x.text);
    v.ids(5, "text_ids", x.text);
    v.text(6, "filter", x.filter);
}

struct RequestSecond {
    std::uint32_t succeeded = 0, failed = 0;
};

template <class V>
constexpr void visit_fields(V& v, In<V, RequestSecond>& x) {
    v.number(1, "succeeded", x.succeeded);
    v.number(2, "failed", x.failed);
}

// It has the numbers of v1::RequestLevel.
enum class RequestLevel : std::uint8_t { normal = 1, warning, critical };

struct RequestHealth {
    static constexpr std::uint64_t requests_min = 20;  // A share of fewer requests means little, so show the counts.

    std::uint32_t window_s = 60;
    std::int64_t until_ns = 0;
    std::uint64_t answered = 0, failed = 0;
    std::vector<base::Amount> failed_amounts = {};  // one for each currency
    std::vector<FailureReason> reasons = {};        // the most frequent first
    std::vector<RequestSecond> seconds = {};        // `window_s` entries, oldest first
    std::uint64_t connections_refused = 0;
    std::uint32_t threshold_percent = 20;
    RequestLevel level = RequestLevel::normal;
};

template <class V>
constexpr void visit_fields(V& v, In<V, RequestHealth>& x) {
    v.number(1, "window_s", x.window_s);
    v.fixed(2, "until_ns", x.until_ns);
    v.number(3, "answered", x.answered);
    v.number(4, "failed", x.failed);
    v.list(5, "failed_amounts", x.failed_amounts, rows_max);
    v.list(6, "reasons", x.reasons, rows_max);
    v.list(7, "seconds", x.seconds, rows_max);
    v.number(8, "connections_refused", x.connections_refused);
    v.number(9, "threshold_percent", x.threshold_percent);
    v.kind(10, "level", x.level, static_cast<int>(RequestLevel::critical));
}

struct RequestHealthQuery {
    static constexpr std::string_view method = "GetRequestHealth";
    using Reply = RequestHealth;
};

template <class V>
constexpr void visit_fields(V&, In<V, RequestHealthQuery>&) {}

struct RequestThresholdChange {
    static constexpr std::string_view method = "SetRequestThreshold";
    using Reply = RequestHealth;
    std::uint32_t percent = 0;
    std::string actor = {}, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, RequestThresholdChange>& x) {
    v.number(1, "percent", x.percent);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
}

}  // namespace indoubt::rpcs
