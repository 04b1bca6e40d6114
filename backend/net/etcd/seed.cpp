// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/seed.h"

#include "base/hash.h"
#include "base/shell_command.h"
#include "net/etcd/decision_keys.h"
#include "net/etcd/keyspace.h"

namespace indoubt::etcd {
namespace {

// One list for each transaction. A head follows its batches, so an interrupted seed aborts nothing.
std::vector<std::vector<Operation>> seed_steps(const Incarnations& closed, const std::vector<events::LogEntry>& commits) {
    std::map<store::HeadId, std::map<base::Xid, events::LogEntry>> incarnations;
    for (const auto& [coordinator, incarnation] : closed) incarnations.try_emplace({coordinator, incarnation});
    for (const events::LogEntry& commit : commits) incarnations[store::head_of(commit.xid)].emplace(commit.xid, commit);

    std::vector<std::vector<Operation>> steps;
    for (const auto& [id, decided] : incarnations) {
        store::Head head{.closed = true};
        for (auto next = decided.begin(); next != decided.end();) {
            std::vector<events::LogEntry> batch;
            for (; next != decided.end() && batch.size() < store::batch_commits_max; ++next) batch.push_back(next->second);
            steps.push_back({put_batch(id, ++head.batch, batch)});
        }
        steps.push_back(put_head(id, head));
    }
    return steps;
}

}  // namespace

base::Result<> seed_restored(const Settings& settings, const Incarnations& closed, const std::vector<events::LogEntry>& commits) {
    const std::string seed_key = "seed";
    auto steps = seed_steps(closed, commits);
    base::Hasher hasher;
    for (const auto& step : steps)
        for (const Operation& operation : step) hasher.add(operation.key).add(operation.value);
    const std::string digest = std::to_string(hasher.value());
    steps.push_back({get(seed_key)});  // This checks the conditions even if there is nothing to store.

    Client client(settings, Client::long_deadline);
    if (auto begun = client.run({{absent("")}, {put(epoch_key, epoch_after(0)), put(seed_key, digest)}}); !begun) return begun.error();
    for (const auto& step : steps) {
        const auto stored = client.run({{value_is(seed_key, digest), absent(marks_folder)}, step});
        if (!stored) return stored.error();
        if (!stored->succeeded)
            return base::failed_precondition(
                msg("etcd already holds data of this cluster; use an empty etcd, or stop all hosts and run: %1",
                    base::command_text("etcdctl del --prefix {}", client.prefix())));
    }
    return base::Ok{};
}

}  // namespace indoubt::etcd
