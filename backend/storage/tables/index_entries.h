// SPDX-License-Identifier: GPL-3.0-or-later
// Derives the entries of the indexes from a log's records, in the order of the log. It follows each prepared branch to its outcome,
// because only a payment that was made can be repeated. One thread; internal to storage/.
#pragma once
#include <memory>
#include <unordered_map>

#include "engine/ports/ports.h"
#include "storage/tables/index_file.h"
#include "storage/tables/record_reader.h"

namespace indoubt::storage {

class IndexEntries {
  public:
    // Continues after the index's position. Both arguments must outlive the object.
    static base::Result<std::unique_ptr<IndexEntries>> resume(IndexFile& index, Connection& log);
    // DATA_LOSS: the payment's PREPARED record cannot be read, and nothing was added. With `accept_loss`, the payment is given up instead.
    base::Result<> add(const ports::AppendPtr& event, bool accept_loss);
    IndexBatch take(const IndexPosition& position);  // The index must get the batch before the next call of add().

  private:
    struct Branch {
        std::uint64_t lsn = 0;                // of the record that has its legs; 0: there is none
        bool debits = false, stored = false;  // `stored`: it is in the index's table of undecided branches
        ports::AppendPtr event = nullptr;     // null: it must be read from the log
    };
    IndexEntries(IndexFile& index, Connection& log) : m_index(index), m_records(log) {}
    base::Result<> add_record(const ports::AppendPtr& event);
    void add_branch(const ports::AppendPtr& event);
    base::Result<Branch> prepared(const base::Xid& xid);
    base::Result<> read(Branch& branch);
    base::Result<> add_booking(const events::Event& event);
    base::Result<> settle(const base::Xid& xid, bool paid, bool forced);
    base::Result<> pay_late(const ports::AppendPtr& event);

    IndexFile& m_index;
    RecordReader m_records;
    IndexBatch m_batch;
    std::unordered_map<base::Xid, Branch, base::IdHash> m_undecided;
    std::vector<base::Xid> m_unstored;  // the branches that this batch has added
};

}  // namespace indoubt::storage
