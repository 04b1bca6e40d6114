// SPDX-License-Identifier: GPL-3.0-or-later
// Computes the read model's rows. A row is the view's fold over the records of one XID, in the order of time, so it does not depend on how
// the records were divided into batches. One thread.
#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "service/history/log_cursor.h"
#include "view/fold/view.h"

namespace indoubt::operators {

// The records of one payment. An event with LSN 0 is in no log, and comes from the journal (Hub::take_lost_records).
class PaymentRecords {
  public:
    void add(events::Event record);  // ignores a record that is already here
    const std::vector<events::Event>& all() const { return m_records; }

    // read_model::PaymentRow::sources: the positions of the logged records, and copies of the others.
    std::string sources() const;
    struct Sources {
        LogPlaces logged;
        std::vector<events::Event> lost;
    };
    static std::optional<Sources> parse(std::string_view sources);

  private:
    std::vector<events::Event> m_records;  // in the order of time
};

// What a row depends on beside its own records: the cluster's shape, the starts and Raft terms of the managers, and losses of records.
class RowContext {
  public:
    bool add(const events::Event& record);  // true: it is one of those, and undecided payments may have changed
    const std::vector<events::Event>& records() const { return m_records; }
    const events::ClusterShape* shape() const { return m_shape.get(); }

  private:
    std::vector<events::Event> m_records;
    std::shared_ptr<const events::ClusterShape> m_shape;
};

// Folds the payments of one batch, each at most once. They share a view, because setting one up costs more than folding a payment.
class RowFold {
  public:
    // `begins_known`: the coordinator's log was read without a gap, so a BEGIN that is missing there was never on disk.
    // `complete_hlc`: every log was read without a gap up to this time.
    RowFold(const RowContext& context, std::span<const NodeId> nodes, bool begins_known, std::int64_t complete_hlc);
    // Null: the records do not describe a payment, for example a note alone.
    view::TransactionPtr fold(const Xid& xid, const PaymentRecords& records, bool faulted);

  private:
    std::vector<events::Event> inferred(const Xid& xid, const std::vector<events::Event>& records) const;
    bool is_abandoned(const view::Transaction& payment, const std::vector<events::Event>& records) const;

    const RowContext& m_context;
    const bool m_begins_known;
    const std::int64_t m_complete_hlc;
    view::View m_empty, m_shared;
};

}  // namespace indoubt::operators
