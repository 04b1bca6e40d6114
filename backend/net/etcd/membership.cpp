// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/membership.h"

#include <algorithm>
#include <sstream>

namespace indoubt::etcd {
namespace {

constexpr std::chrono::seconds lease_lifetime{5};
const std::string hosts_folder = "hosts/", unfit_folder = "unfit/", published_key = std::string("settings/") + published_cluster_file;

void read_primary(const Reply& reply, State& state) {
    state.term = 0;
    state.primary.clear();
    std::istringstream(reply[primary_key].value) >> state.term >> state.primary;
}

}  // namespace

State Membership::refresh(const State& known, const std::stop_token& stop) {
    auto found = try_refresh(known, stop);
    if (found) return std::move(found).value();
    m_grace_ends.reset();
    return {false, found.error().message, known.hosts, known.primary, known.term};
}

void Membership::leave() {
    if (m_lease != 0) (void)m_keyspace.client().revoke(m_lease);  // Otherwise it expires.
}

base::Result<State> Membership::try_refresh(const State& known, const std::stop_token& stop) {
    if (auto held = hold_lease(stop); !held) return held.error();
    // Writing every time keeps the host's mark newer than any snapshot, and reveals a full etcd.
    const bool unfit = m_member.gateway && m_member.unfit && m_member.unfit();
    const std::string unfit_key = unfit_folder + m_member.host;
    const auto reply = m_keyspace.run(
        {.then = {put(hosts_folder + m_member.host, m_member.address, m_lease), unfit ? put(unfit_key, {}, m_lease) : erase(unfit_key),
                  get(hosts_folder), get(unfit_folder), get(primary_key), get(published_key)}},
        stop);
    if (!reply) return reply.error();

    const auto now = std::chrono::steady_clock::now();
    const std::uint64_t epoch = m_keyspace.epoch();
    if (std::exchange(m_epoch, epoch) != epoch || !m_grace_ends) m_grace_ends = now + lease_lifetime;
    const bool in_grace = now < *m_grace_ends;

    State found{.available = true, .cluster_file = (*reply)[published_key].value};
    if (in_grace) found.hosts = known.hosts;
    for (const auto& [host, entry] : reply->below(hosts_folder)) found.hosts[host] = entry.value;
    read_primary(*reply, found);
    // A primary that was unfit only because it was alone needs a moment to notice that this host is back.
    if (!m_member.gateway || unfit || !reply->entries.contains(unfit_folder + found.primary))
        m_fitter_since.reset();
    else if (!m_fitter_since)
        m_fitter_since = now;
    const bool is_fitter = m_fitter_since && now - *m_fitter_since >= lease_lifetime;
    if (!is_fitter && !should_replace_primary(known, found, in_grace)) return found;

    // A primary that is no longer configured as a gateway leaves the position vacant.
    const std::string claim = primary_value(std::max(known.term, found.term) + 1, m_member.gateway ? m_member.host : "");
    const auto elected = m_keyspace.run(
        {{revision_is(primary_key, (*reply)[primary_key].revision)}, {put(primary_key, claim), get(primary_key)}, {get(primary_key)}},
        stop);
    if (!elected) return elected.error();
    read_primary(*elected, found);
    if ((*elected)[primary_key].value == claim) m_won_term = found.term;
    return found;
}

base::Result<> Membership::hold_lease(const std::stop_token& stop) {
    if (m_lease != 0) {
        const auto alive = m_keyspace.client().renew(m_lease, stop);
        if (!alive) return alive.error();
        if (*alive) return base::Ok{};
    }
    m_lease = 0;
    m_grace_ends.reset();
    const auto granted = m_keyspace.client().grant(lease_lifetime, stop);
    if (!granted) return granted.error();
    m_lease = *granted;
    return base::Ok{};
}

bool Membership::should_replace_primary(const State& known, const State& found, bool in_grace) const {
    if (!m_member.gateway) return found.primary == m_member.host;
    // etcd was emptied, or a gateway took over without it. The acting primary has the newest settings, so it goes first.
    if (found.term < known.term) return known.primary == m_member.host || !in_grace;
    // A restarted primary takes a new term, which fences the calls of its previous process.
    if (found.primary == m_member.host) return found.term != m_won_term;
    return found.primary.empty() || (!in_grace && !found.hosts.contains(found.primary));
}

}  // namespace indoubt::etcd
