// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/keyspace.h"

#include <algorithm>
#include <cstdlib>

#include "base/shell_command.h"

namespace indoubt::etcd {

static bool has_forgotten(const Reply& found, const Positions& known, const std::string& host) {
    const auto write = known.find(host);
    return write != known.end() && found[marks_folder + host].revision < write->second.revision;
}

std::string epoch_after(std::uint64_t previous) {
    const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
    return std::to_string(std::max(previous + 1, static_cast<std::uint64_t>(now.count())));
}

Keyspace::Keyspace(const Settings& settings, const std::string& host)
    : m_client(settings, Client::short_deadline),
      m_host(host),
      m_mark_key(marks_folder + host),
      m_known_writes(settings.known_writes),
      m_log(settings.log),
      m_position(settings.state_directory / "etcd.position", m_client.prefix() + host) {}

base::Result<Reply> Keyspace::run(const Transaction& transaction, const std::stop_token& stop) {
    const bool writes = std::ranges::count(transaction.then, Operation::Kind::put, &Operation::kind) > 0;
    for (;;) {
        const auto known = required_writes();
        if (!known) return known.error();
        const std::uint64_t number = known->at(m_host).epoch;
        const std::string epoch = std::to_string(number);
        Transaction guarded = transaction;
        guarded.conditions.push_back(value_is(epoch_key, epoch));
        for (const auto& [host, write] : *known) guarded.conditions.push_back(revision_above(marks_folder + host, write.revision - 1));
        // A read also fetches the mark, because it may reveal the effect of a write whose answer was lost.
        guarded.then.push_back(writes ? put(m_mark_key, {}) : get(m_mark_key));
        guarded.otherwise.push_back(get(epoch_key));
        guarded.otherwise.push_back(get(marks_folder));

        auto reply = m_client.run(guarded, stop);
        if (!reply) return reply;
        const Revision mark = reply->succeeded && writes ? reply->revision : (*reply)[m_mark_key].revision;
        const auto is_forgotten = [&](const auto& write) { return has_forgotten(*reply, *known, write.first); };
        if (reply->succeeded || ((*reply)[epoch_key].value == epoch && std::ranges::none_of(*known, is_forgotten))) {
            if (auto saved = m_position.advance({number, mark}); !saved) return saved.error();
            m_restored = false;
            return reply;
        }
        if (auto entered = enter_later_epoch(*known, *reply, stop); !entered) return entered.error();
    }
}

Position Keyspace::position() {
    const auto known = m_position.read();
    return known ? *known : Position{};
}

base::Result<Positions> Keyspace::required_writes() {
    if (const auto readable = m_position.read(); !readable) return readable.error();
    Positions known = m_known_writes ? m_known_writes() : Positions{};
    for (const auto& [host, write] : known)
        if (auto entered = enter_epoch(write.epoch); !entered) return entered.error();
    const Position own = known[m_host] = std::max(known[m_host], position());
    std::erase_if(known, [&](const auto& write) { return write.second.epoch != own.epoch; });
    return known;
}

base::Result<> Keyspace::enter_epoch(std::uint64_t number) {
    if (const std::uint64_t before = epoch(); before != 0 && before < number && m_log)
        m_log("etcd was emptied; payments that only etcd could decide stay in doubt until they are resolved");
    return m_position.advance({number, 0});
}

base::Result<> Keyspace::enter_later_epoch(const Positions& known, const Reply& found, const std::stop_token& stop) {
    const std::uint64_t known_epoch = known.at(m_host).epoch;
    Entry epoch = found[epoch_key];
    if (epoch.revision == 0) {
        const auto created =
            m_client.run({{absent("")}, {put(epoch_key, epoch_after(known_epoch)), get(epoch_key)}, {get(epoch_key)}}, stop);
        if (!created) return created.error();
        epoch = (*created)[epoch_key];
    }
    const std::uint64_t number = std::strtoull(epoch.value.c_str(), nullptr, 10);
    if (number > known_epoch) return enter_epoch(number);
    m_restored = true;
    const bool all_detect_it = std::ranges::all_of(found.below(marks_folder), [&](const auto& mark) {
        return number < known_epoch ? known.contains(mark.first) : has_forgotten(found, known, mark.first);
    });
    // If this fails, the next transaction tries again.
    if (epoch.revision != 0 && !all_detect_it) (void)m_client.run({{value_is(epoch_key, epoch.value)}, {erase(epoch_key)}}, stop);
    return restored_error();
}

base::Error Keyspace::restored_error() const {
    return base::data_loss(
        msg("etcd was restored from a snapshot or has lost data, so it may lack commit decisions and is not used; start an empty etcd, or "
            "run: %1",
            base::command_text("etcdctl del --prefix {}", m_client.prefix())));
}

}  // namespace indoubt::etcd
