// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the stored rows that belong to the payments with one idempotency key. Internal to this library; one thread.
#pragma once
#include <cstdint>
#include <span>
#include <string>

#include "storage/read_model/bodies.h"
#include "view/queries/payment_rows.h"

namespace indoubt::read_model {

class RelatedRows {
  public:
    RelatedRows(storage::Connection& connection, const Bodies& bodies) : m_connection(connection), m_bodies(bodies) {}

    Result<bool> is_grouped(const std::string& key);
    Result<view::Rows> related(const std::string& key);
    Result<view::Rows> like(const events::Payment& payment, std::size_t most);  // as in Snapshot
    Result<view::LoggedCancellation> cancellation(const std::string& key);
    view::StoredRows stored();  // refers to this object

    // The requests that these records change: PARKED, PARKED-OVER and LOST records, and view::outage_entry().
    Result<view::Rows> changed_requests(std::span<const events::Event> records);

  private:
    Result<view::Rows> read(storage::Statement& rows, std::size_t most = SIZE_MAX);
    Result<view::Rows> matching(const std::string& query, std::size_t most);
    Result<view::Rows> waiting_requests();

    storage::Connection& m_connection;
    const Bodies& m_bodies;
    storage::Statement m_grouped, m_related, m_cancelled;
};

}  // namespace indoubt::read_model
