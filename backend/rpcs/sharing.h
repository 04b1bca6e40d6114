// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies for sharing a cluster and inviting its users (people.proto).
#pragma once
#include "rpcs/common.h"

namespace indoubt::rpcs {

// The name in the certificate of every shared cluster. Each has a CA of its own, so its address can change.
inline constexpr const char* shared_server_name = "cluster.indoubt.invalid";
inline constexpr int default_shared_port = 7400;

struct Sharing {
    std::string address = {}, certificate = {};
    Text problem = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, Sharing>& x) {
    v.text(1, "address", x.address);
    v.text(2, "certificate", x.certificate);
    v.text(3, "problem", x.problem);
    v.ids(4, "problem_ids", x.problem);
}

struct SharingQuery {
    static constexpr std::string_view method = "GetSharing";
    using Reply = Sharing;
};

template <class V>
constexpr void visit_fields(V&, In<V, SharingQuery>&) {}

struct SharingChange {
    static constexpr std::string_view method = "SetSharing";
    using Reply = Sharing;
    std::string address, actor, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, SharingChange>& x) {
    v.text(1, "address", x.address);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
}

struct InvitationSecret {
    std::string secret;
    std::int64_t expires_ns = 0;
};

template <class V>
constexpr void visit_fields(V& v, In<V, InvitationSecret>& x) {
    v.text(1, "secret", x.secret);
    v.fixed(2, "expires_ns", x.expires_ns);
}

struct InvitationRequest {
    static constexpr std::string_view method = "InviteUser";
    using Reply = InvitationSecret;
    std::string name, actor, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, InvitationRequest>& x) {
    v.text(1, "name", x.name);
    v.text(2, "actor", x.actor);
    v.text(3, "reason", x.reason);
    v.text(4, "idempotency_key", x.idempotency_key);
}

struct InvitedUser {
    std::string name;
};

template <class V>
constexpr void visit_fields(V& v, In<V, InvitedUser>& x) {
    v.text(1, "name", x.name);
}

struct InvitationAcceptance {
    static constexpr std::string_view method = "AcceptInvitation";
    using Reply = InvitedUser;
    std::string secret, token;
};

template <class V>
constexpr void visit_fields(V& v, In<V, InvitationAcceptance>& x) {
    v.text(1, "secret", x.secret);
    v.text(2, "token", x.token);
}

}  // namespace indoubt::rpcs
