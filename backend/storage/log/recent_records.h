// SPDX-License-Identifier: GPL-3.0-or-later
// The newest durable records of a log, as the node made them. Those who follow the log take them from here, and need neither the file nor
// a decoder. Thread-safe; internal to storage/.
#pragma once
#include <algorithm>
#include <deque>
#include <mutex>
#include <span>
#include <vector>

#include "engine/ports/ports.h"

namespace indoubt::storage {

class RecentRecords {
  public:
    void add(std::span<const ports::AppendPtr> group) {
        const std::lock_guard lock(m_mutex);
        m_records.insert(m_records.end(), group.begin(), group.end());
        while (m_records.size() > records_max) m_records.pop_front();
    }
    // Empty if the first of them is not here.
    std::vector<ports::AppendPtr> read(std::uint64_t from_lsn, std::size_t most) const {
        const std::lock_guard lock(m_mutex);
        if (m_records.empty() || from_lsn < m_records.front()->lsn || from_lsn > m_records.back()->lsn) return {};
        const auto first = m_records.begin() + static_cast<std::ptrdiff_t>(from_lsn - m_records.front()->lsn);
        return {first, first + static_cast<std::ptrdiff_t>(std::min(most, static_cast<std::size_t>(m_records.end() - first)))};
    }
    void drop_until(std::uint64_t lsn) {
        std::vector<ports::AppendPtr> dropped;  // They are freed after the lock.
        const std::lock_guard lock(m_mutex);
        for (; !m_records.empty() && m_records.front()->lsn <= lsn; m_records.pop_front()) dropped.push_back(std::move(m_records.front()));
    }

  private:
    static constexpr std::size_t records_max = 32'768;
    mutable std::mutex m_mutex;
    std::deque<ports::AppendPtr> m_records;
};

}  // namespace indoubt::storage
