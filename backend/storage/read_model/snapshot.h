// SPDX-License-Identifier: GPL-3.0-or-later
// One read transaction on the read model: all answers of a snapshot describe the same state. One thread at a time.
// Errors: DATA_LOSS if the file is damaged, and ABORTED once `cancelled` has returned true.
#pragma once
#include <functional>
#include <limits>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "storage/read_model/rows.h"
#include "view/filter/payment_query.h"
#include "view/queries/payment_rows.h"

namespace indoubt::storage {
class Connection;
}

namespace indoubt::read_model {

using Cancelled = std::function<bool()>;
using VisitPayment = std::function<bool(view::TransactionPtr)>;  // false: stop
inline constexpr std::uint64_t no_limit = std::numeric_limits<std::int64_t>::max();

class Snapshot {
  public:
    class Connections;
    // With `kept`, which must serve only this path, the snapshot takes a connection from there, and returns it in the end.
    static Result<Snapshot> open(const std::string& path, Cancelled cancelled, std::shared_ptr<Connections> kept = {});
    Snapshot(Snapshot&&) noexcept;
    Snapshot& operator=(Snapshot&&) noexcept;
    ~Snapshot();

    const Progress& progress() const;
    // From now on scan() and count() skip these payments, because the caller has a newer state of them.
    Result<> exclude(std::span<const Xid> xids);
    void set_scope(view::Scope scope);  // of scan() and count(); at first, attempts

    // Exactly the rows for which Filter::matches holds, in the order of view::comes_before.
    Result<> scan(const view::PaymentQuery& query, std::uint64_t limit, const VisitPayment& visit);
    Result<std::uint64_t> count(const view::Filter& filter, const view::FilterContext& context);
    Result<view::TransactionPtr> find(const Xid& xid);  // null: there is no such row; exclude() does not apply
    view::StoredRows stored_rows();                     // likewise; it refers to the snapshot
    // Likewise. Unless there are `most`, they include all that repeat the payment (view::repeats).
    Result<view::Rows> like(const events::Payment& payment, std::size_t most);

    storage::Connection& connection();  // for the other queries of this library

  private:
    struct Parts;
    Snapshot(std::unique_ptr<Parts> parts, std::shared_ptr<Connections> kept);
    std::unique_ptr<Parts> m_parts;
    std::shared_ptr<Connections> m_kept;
};

// A few idle connections, because opening one costs more than most look-ups. Thread-safe.
class Snapshot::Connections {
  public:
    Connections();
    ~Connections();
    void close();  // It keeps none from now on.

  private:
    friend class Snapshot;
    std::unique_ptr<Parts> take();  // null: none is idle
    void put(std::unique_ptr<Parts> parts);

    std::mutex m_mutex;
    std::vector<std::unique_ptr<Parts>> m_idle;
    bool m_closed = false;
};

}  // namespace indoubt::read_model
