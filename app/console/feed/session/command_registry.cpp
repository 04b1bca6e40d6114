// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/session/command_registry.h"

#include <QVariant>
#include <algorithm>
#include <iterator>

namespace indoubt::console::feed {

// Who pays, moves money, makes faults or restarts nodes has nothing to do at databases of the user's own.
static bool isForPayments(const QString& id) {
    static constexpr const char* begins[] = {"payment.new", "payment.file", "payment.abort", "payment.retry", "payment.informed", "timeline.customer", "timeline.continue",
                                             "file.", "money.", "parked.", "open.money", "open.lab", "traffic.", "drill.", "fault.", "node.", "story.", "person."};
    return std::any_of(std::begin(begins), std::end(begins), [&id](const char* begin) { return id.startsWith(QLatin1String(begin)); });
}

void CommandRegistry::add(QObject* owner, Command command) {
    if (property("databases").toBool() && isForPayments(command.id)) return;
    const bool known = std::any_of(m_entries.begin(), m_entries.end(), [owner](const Entry& e) { return e.owner == owner; });
    if (!known)
        connect(owner, &QObject::destroyed, this, [this](QObject* gone) {
            std::erase_if(m_entries, [gone](const Entry& e) { return e.owner == gone; });
        });
    std::erase_if(m_entries, [&command](const Entry& e) { return e.command.id == command.id; });
    m_entries.push_back({owner, std::move(command)});
}

QList<Command> CommandRegistry::list() const {
    QList<Command> commands;
    for (const auto& entry : m_entries) commands.push_back(entry.command);
    return commands;
}

std::optional<Command> CommandRegistry::find(const QString& id) const {
    const auto entry = std::find_if(m_entries.begin(), m_entries.end(), [&id](const Entry& e) { return e.command.id == id; });
    return entry == m_entries.end() ? std::nullopt : std::optional(entry->command);
}

bool CommandRegistry::run(const QString& id) {
    const auto command = find(id);  // a copy: running it may change the registry
    if (!command || !command->run || (command->whyNot && !command->whyNot().isEmpty())) return false;
    command->run();
    return true;
}

}  // namespace indoubt::console::feed
