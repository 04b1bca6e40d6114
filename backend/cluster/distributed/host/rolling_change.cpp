// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/rolling_change.h"

#include <algorithm>

#include "net/hosts/change.h"
#include "net/hosts/file_names.h"
#include "net/security/files.h"

namespace indoubt::cluster {

// Hosts are only appended, so a host that lists fewer than this one's position does not know it.
void RollingChange::check_joining() {
    const auto position = static_cast<std::uint64_t>(&m_own - m_file.hosts.data());
    bool is_unknown = false, all_are_ready = true;
    for (const auto& peer : m_peers) {
        const auto answer = peer->answer();
        is_unknown = is_unknown || (answer && answer->hosts <= position);
        all_are_ready = all_are_ready && answer && answer->generation >= m_file.generation() && (answer->steady || answer->joining);
    }
    m_joining = is_unknown || (m_joining && !all_are_ready);
}

bool RollingChange::all_have_same_file() const {
    return std::ranges::all_of(m_peers, [this](const auto& peer) {
        const auto answer = peer->answer();
        return answer && answer->generation == m_file.generation();
    });
}

Text RollingChange::waits_for() const {
    if (m_joining) return msg("it is new, and waits until the other hosts run the new cluster file");
    const std::lock_guard lock(m_mutex);
    return m_waits_for;
}

void RollingChange::set_waits_for(Text what) {
    const std::lock_guard lock(m_mutex);
    m_waits_for = std::move(what);
}

base::Result<> RollingChange::store(const std::string& text) {
    if (text == m_stored) return base::Ok{};
    auto written = security::write_private_file(m_file.directory / hosts::file_names::cluster, text);
    if (written) m_stored = text;
    return written;
}

// The primary publishes the file again if etcd was emptied. It withdraws it when no host needs it any more, so that a later change with
// a full stop is not undone. A host that has never written to etcd is new, and has got the file with its folder.
void RollingChange::keep_published(etcd::Coordination& etcd, const etcd::State& state, const KnownWrites& known, std::uint64_t generation) {
    const auto is_done = [&](const auto& peer) {
        const auto answer = peer->answer();
        return answer ? answer->generation >= generation : std::ranges::count(known.etcd, peer->host().name, &KnownWrite::writer) == 0;
    };
    if (m_file.generation() >= generation && std::ranges::all_of(m_peers, is_done)) m_published.clear();
    if (state.primary == m_own.name && state.cluster_file != m_published) (void)etcd.put_setting(etcd::published_cluster_file, m_published);
}

// A silent host comes first, because the others are unsteady without their links to it.
Text RollingChange::awaited_host(std::uint64_t generation, bool is_steady) const {
    const auto until_steady = [](const hosts::HostEntry& host) {
        return msg("its restart with the new cluster file waits until %1 runs all its nodes", host.name);
    };
    Text awaited = is_steady ? Text() : until_steady(m_own);
    for (const auto& peer : m_peers) {
        const auto answer = peer->answer();
        if (!answer) return until_steady(peer->host());
        if (!answer->steady)
            awaited = until_steady(peer->host());
        else if (&peer->host() > &m_own && answer->generation < generation)
            awaited = msg("its restart with the new cluster file waits until %1 has restarted", peer->host().name);
    }
    return awaited;
}

base::Result<> RollingChange::publish(etcd::Coordination& etcd, const std::string& text, const std::function<base::Result<>()>& audit) {
    const std::lock_guard lock(m_publish_mutex);
    if (!m_published.empty() && m_published != text && m_published != m_file.json())
        return base::failed_precondition(msg("another change of the cluster file is not complete; see `indoubtctl cluster check`"));
    auto done = audit();
    if (done) done = etcd.put_setting(etcd::published_cluster_file, text);
    if (done) m_published = text;
    return done;
}

bool RollingChange::follow(etcd::Coordination& etcd, const KnownWrites& known, bool is_steady) {
    const etcd::State state = etcd.state();
    if (!state.available) return false;  // No other gateway could become the primary.
    const std::lock_guard lock(m_publish_mutex);
    const auto generation_of = [](const std::string& text) {
        const auto file = hosts::ClusterFile::parse(text);
        return file ? file->generation() : 0;
    };
    // The state may be older than this host's own write.
    if (!state.cluster_file.empty() && generation_of(state.cluster_file) >= generation_of(m_published)) m_published = state.cluster_file;
    set_waits_for({});
    if (m_published.empty()) return false;
    const auto next = hosts::ClusterFile::parse(m_published);
    const bool is_newer = !next || next->generation() > m_file.generation();
    auto usable = next ? base::Result<>(base::Ok{}) : next.error();
    if (usable && is_newer) usable = hosts::check_live_change(m_file, *next);
    if (usable && is_newer) usable = store(m_published);
    if (!usable) {
        set_waits_for(msg("it cannot use the new cluster file: %1", usable.error().message));
        return false;
    }
    keep_published(etcd, state, known, next->generation());
    if (!is_newer) return false;
    const Text awaited = awaited_host(next->generation(), is_steady);
    set_waits_for(awaited);
    return awaited.empty();
}

}  // namespace indoubt::cluster
