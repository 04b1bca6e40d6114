// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/keyspace.h"

#include <algorithm>
#include <cstdlib>

namespace indoubt::etcd {

std::string epoch_after(std::uint64_t previous) {
    const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
    return std::to_string(std::max(previous + 1, static_cast<std::uint64_t>(now.count())));
}

Keyspace::Keyspace(const Settings& settings, const std::string& host)
    : m_client(settings, Client::short_deadline),
      m_mark_key(marks_folder + host),
      m_log(settings.log),
      m_position(settings.state_directory / "etcd.position", m_client.prefix() + host) {}

base::Result<Reply> Keyspace::run(const Transaction& transaction, const std::stop_token& stop) {
    const bool writes = std::ranges::count(transaction.then, Operation::Kind::put, &Operation::kind) > 0;
    for (;;) {
        const auto known = m_position.read();
        if (!known) return known.error();
        const std::string epoch = std::to_string(known->epoch);
        Transaction guarded = transaction;
        guarded.conditions.push_back(value_is(epoch_key, epoch));
        guarded.conditions.push_back(revision_above(m_mark_key, known->revision - 1));
        // A read also fetches the mark, because it may reveal the effect of a write whose answer was lost.
        guarded.then.push_back(writes ? put(m_mark_key, {}) : get(m_mark_key));
        guarded.otherwise.push_back(get(epoch_key));
        guarded.otherwise.push_back(get(m_mark_key));

        auto reply = m_client.run(guarded, stop);
        if (!reply) return reply;
        const Revision mark = reply->succeeded && writes ? reply->revision : (*reply)[m_mark_key].revision;
        if (reply->succeeded || ((*reply)[epoch_key].value == epoch && mark >= known->revision)) {
            if (auto saved = m_position.advance({known->epoch, mark}); !saved) return saved.error();
            return reply;
        }
        if (auto entered = enter_later_epoch(*known, (*reply)[epoch_key], stop); !entered) return entered.error();
    }
}

std::uint64_t Keyspace::epoch() {
    const auto known = m_position.read();
    return known ? known->epoch : 0;
}

base::Result<> Keyspace::enter_later_epoch(Position known, Entry epoch, const std::stop_token& stop) {
    if (epoch.revision == 0) {
        const auto created =
            m_client.run({{absent("")}, {put(epoch_key, epoch_after(known.epoch)), get(epoch_key)}, {get(epoch_key)}}, stop);
        if (!created) return created.error();
        epoch = (*created)[epoch_key];
    }
    if (const std::uint64_t number = std::strtoull(epoch.value.c_str(), nullptr, 10); number > known.epoch) {
        if (known.epoch != 0 && m_log)
            m_log("etcd was emptied; payments that only etcd could decide stay in doubt until they are resolved");
        return m_position.advance({number, 0});
    }
    // If this fails, the next transaction tries again.
    if (epoch.revision != 0) (void)m_client.run({{value_is(epoch_key, epoch.value)}, {erase(epoch_key)}}, stop);
    return base::data_loss(
        msg("etcd was restored from a snapshot or has lost data, so it may lack commit decisions and is not used; "
            "start an empty etcd, or run: etcdctl del --prefix %1",
            m_client.prefix()));
}

}  // namespace indoubt::etcd
