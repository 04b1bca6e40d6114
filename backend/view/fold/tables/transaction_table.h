// SPDX-License-Identifier: GPL-3.0-or-later
// All payments the view keeps, in the order of their first event, found by XID or by index. A slot is a name that never
// changes; an index is the place among those that are left.
#pragma once
#include <algorithm>
#include <array>
#include <memory>
#include <vector>

#include "view/fold/tables/cow.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// An order about a payment, as it is written.
struct Said {
    std::int64_t hlc = 0;
    std::shared_ptr<const events::OperatorNote> order;
};

// A question from one node to another that has not been answered.
struct OpenInquiry {
    NodeId from, to;
    std::int64_t hlc = 0;
    bool repeated = false;
};

// What the fold keeps of a payment, and what nobody else has to know.
struct FoldedTransaction : Transaction {
    std::shared_ptr<const std::vector<Said>> said;  // in the order of time (fold_orders.cpp); null: nothing
    SeenRecords seen;
    PaymentPtr indexed;                             // `payment` as the indexes know it
    bool only_submitted = false;                    // its submission is the only event so far
    // For blocking_facts.h. All are empty for an undisturbed payment with one coordinator.
    std::vector<OpenInquiry> inquiries;
    std::vector<NodeId> asked_managers;
    std::vector<NodeId> deciders;                   // Paxos Commit: the managers that have logged the decision
    std::vector<NodeId> elected;                    // E3PC: the branches that have joined an election
};

class TransactionTable {
  public:
    static constexpr std::uint64_t none = CowIndex::none;

    std::size_t size() const { return m_size; }
    std::uint64_t find(const Xid& xid) const {
        return m_index.find(base::hash_value(xid), [&](std::uint64_t slot) { return get(slot)->xid == xid; });
    }
    const std::shared_ptr<FoldedTransaction>& get(std::uint64_t slot) const { return m_chunks[place_of(slot)].rows->at(slot % chunk_rows); }
    bool alive(std::uint64_t slot) const {
        const std::size_t place = place_of(slot);
        return place < m_chunks.size() && m_chunks[place].rows->at(slot % chunk_rows) != nullptr;
    }
    FoldedTransaction& edit(std::uint64_t slot) {
        Chunk& chunk = m_chunks[place_of(slot)];
        chunk.edited_hlc = m_newest_hlc;
        return own(own(chunk.rows)[slot % chunk_rows]);
    }

    // Each chunk has a summary, so that a search can skip it, or need not read its payments.
    void set_newest(std::int64_t hlc) { m_newest_hlc = hlc; }  // No edit gives a payment a later time.
    void mark(std::uint64_t slot) { m_chunks[place_of(slot)].marked = true; }
    void set_tag(std::uint64_t slot, std::uint32_t tag) { own(m_chunks[place_of(slot)].rows).tags[slot % chunk_rows] = tag; }
    // At least the payments that were edited after `hlc` or were marked, in ascending order.
    std::vector<std::uint64_t> edited_or_marked(std::int64_t hlc) const {
        return slots_where([hlc](const Chunk& chunk) { return chunk.marked || chunk.edited_hlc > hlc; }, [](std::uint32_t) { return true; });
    }
    template <class Fits>
    std::vector<std::uint64_t> tagged(const Fits& fits) const {
        return slots_where([](const Chunk&) { return true; }, fits);
    }

    std::uint64_t append(const Xid& xid) {
        if (m_next % chunk_rows == 0 || m_chunks.empty()) m_chunks.push_back({m_next / chunk_rows, 0, m_size, std::make_shared<Rows>()});
        const std::uint64_t slot = m_next++;
        auto row = std::make_shared<FoldedTransaction>();
        row->xid = xid;
        own(m_chunks.back().rows)[slot % chunk_rows] = std::move(row);
        ++m_chunks.back().alive;
        ++m_size;
        m_index.insert(base::hash_value(xid), slot);
        return slot;
    }
    void erase(std::uint64_t slot) {
        const std::size_t place = place_of(slot);
        m_index.erase(base::hash_value(get(slot)->xid), slot);
        own(m_chunks[place].rows)[slot % chunk_rows] = nullptr;
        --m_size;
        --m_chunks[place].alive;
        for (std::size_t i = place + 1; i < m_chunks.size(); ++i) --m_chunks[i].first_index;
        if (m_chunks[place].alive == 0 && place + 1 < m_chunks.size()) m_chunks.erase(m_chunks.begin() + static_cast<std::ptrdiff_t>(place));
    }

    const std::shared_ptr<FoldedTransaction>& at(std::size_t index) const {
        auto chunk = std::upper_bound(m_chunks.begin(), m_chunks.end(), index, [](std::size_t i, const Chunk& c) { return i < c.first_index; });
        // An emptied last chunk shares its first index with nobody before it; step over to the one that has rows.
        do --chunk; while (chunk->alive == 0);
        std::size_t left = index - chunk->first_index;
        const Rows& rows = *chunk->rows;
        if (chunk->alive == chunk_rows) return rows[left];
        for (const auto& row : rows)
            if (row && left-- == 0) return row;
        return rows.back();
    }
    std::size_t index_of(std::uint64_t slot) const {
        const Chunk& chunk = m_chunks[place_of(slot)];
        std::size_t before = 0;
        for (std::size_t i = 0; i < slot % chunk_rows; ++i) before += (*chunk.rows)[i] != nullptr;
        return chunk.first_index + before;
    }

  private:
    static constexpr std::size_t chunk_rows = 128;
    struct Rows : std::array<std::shared_ptr<FoldedTransaction>, chunk_rows> {
        std::array<std::uint32_t, chunk_rows> tags{};
    };
    struct Chunk {
        std::uint64_t number;      // slot / chunk_rows
        std::size_t alive;
        std::size_t first_index;   // rows in the chunks before
        std::shared_ptr<Rows> rows;
        std::int64_t edited_hlc = 0;
        bool marked = false;
    };
    template <class ChunkFits, class TagFits>
    std::vector<std::uint64_t> slots_where(const ChunkFits& chunk_fits, const TagFits& tag_fits) const {
        std::vector<std::uint64_t> slots;
        for (const Chunk& chunk : m_chunks) {
            if (!chunk_fits(chunk)) continue;
            const Rows& rows = *chunk.rows;
            unsigned fitting = 0;
            for (const std::uint32_t tag : rows.tags) fitting += tag_fits(tag) ? 1 : 0;  // The compiler vectorises this.
            for (std::size_t i = 0; fitting > 0 && i < chunk_rows; ++i)
                if (tag_fits(rows.tags[i]) && rows[i]) slots.push_back(chunk.number * chunk_rows + i);
        }
        return slots;
    }
    std::size_t place_of(std::uint64_t slot) const {
        const std::uint64_t number = slot / chunk_rows;
        // Chunks are dense but for the few that have emptied: the guess from the end is nearly always right.
        if (!m_chunks.empty() && number <= m_chunks.back().number) {
            const std::uint64_t from_end = m_chunks.back().number - number;
            if (from_end < m_chunks.size() && m_chunks[m_chunks.size() - 1 - from_end].number == number) return m_chunks.size() - 1 - from_end;
        }
        const auto found = std::lower_bound(m_chunks.begin(), m_chunks.end(), number, [](const Chunk& c, std::uint64_t n) { return c.number < n; });
        if (found == m_chunks.end() || found->number != number) return m_chunks.size();
        return static_cast<std::size_t>(found - m_chunks.begin());
    }
    std::vector<Chunk> m_chunks;
    CowIndex m_index;
    std::uint64_t m_next = 0;
    std::size_t m_size = 0;
    std::int64_t m_newest_hlc = 0;
};

}  // namespace indoubt::view
