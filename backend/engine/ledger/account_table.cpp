// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/account_table.h"

#include <algorithm>

#include "base/copy_on_write.h"

namespace indoubt::ledger {

std::vector<const AccountTable::Entry*> AccountTable::Snapshot::by_name() const {
    std::vector<const Entry*> entries;
    entries.reserve(m_chunks.size() * chunk_accounts);
    for (const auto& chunk : m_chunks)
        for (const Entry& entry : *chunk) entries.push_back(&entry);
    // Accounts are usually opened in numerical order, on which std::sort falls back to heapsort. A merge sort does not.
    std::ranges::stable_sort(entries, {}, &Entry::first);
    return entries;
}

const Account* AccountTable::find(const std::string& name) const {
    const auto slot = m_slots.find(name);
    return slot == m_slots.end() ? nullptr : &entry(slot->second).second;
}

Account& AccountTable::edit(const std::string& name) {
    const auto [found, added] = m_slots.try_emplace(name, m_slots.size());
    const std::size_t slot = found->second;
    auto& chunks = m_accounts.m_chunks;
    if (added && slot % chunk_accounts == 0) chunks.push_back(std::make_shared<Chunk>());
    Chunk& chunk = base::own(chunks[slot / chunk_accounts]);
    if (added) chunk.emplace_back(name, Account{});
    return chunk[slot % chunk_accounts].second;
}

bool operator==(const AccountTable& a, const AccountTable& b) {
    return a.size() == b.size() && std::ranges::all_of(a.m_slots, [&](const auto& slot) {
               const Account* other = b.find(slot.first);
               return other && *other == a.entry(slot.second).second;
           });
}

bool names_bank(const std::string& name, const Account& account) { return !account.bank.empty() && name.ends_with("@" + account.bank); }

events::AccountLine line_of(const std::string& name, const Account& account) {
    return account.line(names_bank(name, account) ? name.substr(0, name.size() - account.bank.size() - 1) : name);
}

events::AccountLine opening_line(const AccountTable::Entry& entry) {
    events::AccountLine line = line_of(entry.first, entry.second);
    if (!names_bank(entry.first, entry.second)) line.bank.clear();
    return line;
}

}  // namespace indoubt::ledger
