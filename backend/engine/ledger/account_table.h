// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts of a ledger, in an array of copy-on-write chunks. A snapshot shares the chunks, so taking it costs one pointer for each, and
// another thread can read it while the ledger goes on. A value; not thread-safe.
#pragma once
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/ledger/account.h"

namespace indoubt::ledger {

class AccountTable {
  public:
    using Entry = std::pair<std::string, Account>;  // by events::account_name
    using Chunk = std::vector<Entry>;

    class Snapshot {
      public:
        std::vector<const Entry*> by_name() const;  // valid as long as this object

      private:
        friend class AccountTable;
        std::vector<std::shared_ptr<Chunk>> m_chunks;
    };

    std::size_t size() const { return m_slots.size(); }
    bool empty() const { return m_slots.empty(); }
    // A change may move accounts, so the results of these three are valid only until the next call of edit().
    const Account* find(const std::string& name) const;
    const Account& at(const std::string& name) const { return entry(m_slots.at(name)).second; }
    Account& edit(const std::string& name);  // adds the account if it is new

    const Snapshot& snapshot() const { return m_accounts; }
    template <class Visit>
    void each(const Visit& visit) const {
        for (const auto& chunk : m_accounts.m_chunks)
            for (const auto& [name, account] : *chunk) visit(name, account);
    }
    friend bool operator==(const AccountTable& a, const AccountTable& b);  // in any order of opening

  private:
    static constexpr std::size_t chunk_accounts = 32;
    const Entry& entry(std::size_t slot) const { return (*m_accounts.m_chunks[slot / chunk_accounts])[slot % chunk_accounts]; }

    Snapshot m_accounts;
    std::unordered_map<std::string, std::size_t> m_slots;
};

// The line that opens or restores the account. Its bank is set only if that is part of the name; otherwise it would name another account.
events::AccountLine opening_line(const AccountTable::Entry& entry);
events::AccountLine line_of(const std::string& name, const Account& account);  // with its bank in either case
bool names_bank(const std::string& name, const Account& account);

}  // namespace indoubt::ledger
