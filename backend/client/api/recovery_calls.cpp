// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/recovery_calls.h"

#include "client/api/call.h"
#include "events/fields.h"

namespace indoubt::client {
namespace {

struct RestoreWarning {
    enum class Kind : std::uint8_t { other = 0, contradicted = 5, unchecked = 6 };  // as in operator.proto
    Kind kind = Kind::other;
    Text text;
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, RestoreWarning>& x) {
    v.word(1, "kind", x.kind, 255);
    v.text(4, "text", x.text);
}

struct RestoredOpenings {
    std::uint64_t opened = 0;
    std::vector<RestoreWarning> warnings;
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, RestoredOpenings>& x) {
    v.number(1, "opened", x.opened);
    v.list(3, "warnings", x.warnings, rpcs::rows_max);
}

struct LostOpenings {
    static constexpr std::string_view method = "OpenAccounts";
    using Reply = RestoredOpenings;
    std::string node;
    std::vector<events::AccountLine> lines;
    std::string actor, idempotency_key = {};
    bool restore_zero = true;
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, LostOpenings>& x) {
    v.text(1, "node", x.node);
    v.list(2, "lines", x.lines, rpcs::rows_max);
    v.text(3, "actor", x.actor);
    v.text(4, "idempotency_key", x.idempotency_key);
    v.flag(5, "restore_zero", x.restore_zero);
}

}  // namespace

Result<rpcs::Recovery> get_recovery(OperatorClient& client, std::uint64_t limit) { return call(client, rpcs::RecoveryQuery{limit}); }

Result<rpcs::Recovery> accept_recovery(OperatorClient& client, const rpcs::RecoveryAcceptance& acceptance) {
    return call(client, acceptance);
}

Result<RestoredOpening> restore_opening(OperatorClient& client, NodeId node, const events::AccountLine& line, const std::string& actor) {
    const auto restored = call(client, LostOpenings{node.name(), {line}, actor});
    if (!restored) return restored.error();
    for (const auto& [kind, text] : restored->warnings)
        if (kind == RestoreWarning::Kind::contradicted || kind == RestoreWarning::Kind::unchecked)
            return RestoredOpening{restored->opened > 0, kind == RestoreWarning::Kind::contradicted, text};
    return RestoredOpening{restored->opened > 0};
}

}  // namespace indoubt::client
