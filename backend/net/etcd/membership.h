// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps one host in the registry, and lets it stand for election as the primary gateway. One thread uses it.
//
// The key of the primary has no lease, so its term is never lost. A gateway replaces it when the lease of the primary's host is gone,
// or when the primary has declared itself unfit.
#pragma once
#include "net/etcd/coordination.h"
#include "net/etcd/keyspace.h"

namespace indoubt::etcd {

inline const std::string primary_key = "primary";
inline std::string primary_value(std::uint64_t term, const std::string& host) { return std::to_string(term) + " " + host; }

class Membership {
  public:
    Membership(Keyspace& keyspace, Member member) : m_keyspace(keyspace), m_member(std::move(member)) {}

    // Renews the lease and returns the current state. Its term may be lower than the known one.
    State refresh(const State& known, const std::stop_token& stop);
    void leave();

  private:
    base::Result<State> try_refresh(const State& known, const std::stop_token& stop);
    base::Result<> hold_lease(const std::stop_token& stop);
    bool should_replace_primary(const State& known, const State& found, bool in_grace) const;

    Keyspace& m_keyspace;
    const Member m_member;
    LeaseId m_lease = 0;
    std::uint64_t m_epoch = 0, m_won_term = 0;
    // Whatever interrupted this host may have cost the others their leases. Until this time, a missing lease means nothing.
    std::optional<std::chrono::steady_clock::time_point> m_grace_ends;
    std::optional<std::chrono::steady_clock::time_point> m_fitter_since;  // The primary has been unfit since then, and this gateway fit.
};

}  // namespace indoubt::etcd
