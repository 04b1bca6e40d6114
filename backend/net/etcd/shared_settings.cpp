// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/shared_settings.h"

namespace indoubt::etcd {
namespace {

const std::string settings_folder = "settings/";

}  // namespace

base::Result<bool> SharedSettings::write(const std::string& name, const std::string& bytes, const Condition& fence) {
    if (bytes.size() > value_bytes_max)
        return base::invalid_argument(msg("%1 has %2 bytes, but a shared file may have at most %3", name, bytes.size(), value_bytes_max));
    // The condition on the revision keeps a request that timed out from replacing a later value.
    const std::string key = settings_folder + name;
    const std::vector<Operation> inspect{get(key), get(fence.key)};
    auto reply = m_keyspace.run({.then = inspect});
    while (reply && (*reply)[fence.key].value == fence.value) {
        reply = m_keyspace.run({{fence, revision_is(key, (*reply)[key].revision)}, {put(key, bytes)}, inspect});
        if (reply && (reply->succeeded || (reply->entries.contains(key) && (*reply)[key].value == bytes))) return true;
    }
    if (!reply) return reply.error();
    return false;
}

base::Result<std::map<std::string, std::string>> SharedSettings::read(const std::string& first) {
    const std::lock_guard lock(m_cache_mutex);
    Transaction listing{.then = {list(settings_folder), get(epoch_key)}};
    if (!first.empty()) listing.then.push_back(get(settings_folder + first));
    const auto listed = m_keyspace.run(listing);
    if (!listed) return listed.error();
    if (m_cache_epoch != (*listed)[epoch_key].value) m_cache.clear();
    m_cache_epoch = (*listed)[epoch_key].value;

    std::map<std::string, std::string> files;
    for (const auto& [name, entry] : listed->below(settings_folder)) {
        Entry& cached = m_cache[name];
        if (name == first) cached = entry;
        if (cached.revision != entry.revision) {
            // All files together could exceed the size of a gRPC message.
            const auto fetched = m_keyspace.run({.then = {get(settings_folder + name)}});
            if (!fetched) return fetched.error();
            cached = (*fetched)[settings_folder + name];
        }
        if (cached.revision != 0) files[name] = cached.value;
    }
    return files;
}

}  // namespace indoubt::etcd
