// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/paid_writer.h"

#include <chrono>

#include "storage/tables/index_file.h"
#include "storage/tables/paid_index.h"

namespace indoubt::storage {

const char* const paid_tables =
    "CREATE TABLE paid(key BLOB PRIMARY KEY, xid BLOB NOT NULL, payment BLOB NOT NULL, ended INTEGER NOT NULL) WITHOUT ROWID;"
    "CREATE TABLE paid_unread(id INTEGER PRIMARY KEY CHECK(id = 1), lsn INTEGER NOT NULL, searchable INTEGER NOT NULL);";

base::Result<> mark_all_unread(Connection& connection) {
    const auto last = last_record(connection);
    if (!last.ok()) return last.error();
    return *last == 0 ? base::Ok{} : connection.execute(("INSERT INTO paid_unread VALUES(1, " + std::to_string(*last) + ", 0)").c_str());
}

namespace {

constexpr auto step_most = std::chrono::milliseconds(3);
constexpr std::size_t rows_between_looks = 32;

}  // namespace

base::Result<PaidWriter> PaidWriter::prepare(Connection& connection) {
    PaidWriter writer;
    // A key commits only once. A later entry can only add the content of the payment.
    auto insert = Statement::prepare(connection,
                                     "INSERT INTO paid VALUES(?1, ?2, ?3, ?4) ON CONFLICT(key) DO UPDATE SET payment = excluded.payment "
                                     "WHERE length(payment) = 0 AND xid = excluded.xid");
    if (!insert.ok()) return insert.error();
    writer.m_insert = std::move(*insert);
    return writer;
}

bool PaidWriter::step(Connection& connection) {
    if (m_jobs.empty()) return true;
    PaidJob& job = m_jobs.front();
    const auto until = std::chrono::steady_clock::now() + step_most;
    for (std::size_t rows = 1; m_next < job.sorted.size(); ++m_next, ++rows) {
        if (rows % rows_between_looks == 0 && std::chrono::steady_clock::now() > until) return true;
        const ports::Paid& paid = job.sorted[m_next];
        const std::string key = digest_bytes(paid.key), xid = xid_key(paid.xid);
        const std::string payment = paid.payment == base::Digest128{} ? std::string() : digest_bytes(paid.payment);
        m_insert.bind(1, key);
        m_insert.bind(2, xid);
        m_insert.bind(3, payment);
        m_insert.bind(4, paid.ended_s);
        if (!m_insert.run()) return false;
    }
    if (job.read_until != 0 && !connection.execute("DELETE FROM paid_unread").ok()) return false;
    m_done.push_back(std::move(job));
    m_jobs.pop_front();
    m_next = 0;
    return true;
}

}  // namespace indoubt::storage
