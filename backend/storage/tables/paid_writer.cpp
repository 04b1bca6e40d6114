// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/paid_writer.h"

#include <chrono>

#include "storage/tables/record_reader.h"

namespace indoubt::storage {

namespace {

constexpr auto step_most = std::chrono::milliseconds(3);
constexpr std::size_t rows_between_looks = 32;

}  // namespace

base::Result<PaidWriter> PaidWriter::prepare(Connection& connection) {
    auto inserter = PaidInserter::prepare(connection);
    if (!inserter.ok()) return inserter.error();
    PaidWriter writer;
    writer.m_inserter = std::move(*inserter);
    return writer;
}

bool PaidWriter::step(Connection& connection) {
    if (m_jobs.empty()) return true;
    PaidJob& job = m_jobs.front();
    const auto until = std::chrono::steady_clock::now() + step_most;
    for (std::size_t rows = 1; m_next < job.sorted.size(); ++m_next, ++rows) {
        if (rows % rows_between_looks == 0 && std::chrono::steady_clock::now() > until) return true;
        if (!m_inserter.insert(connection, job.sorted[m_next])) return false;
    }
    if (job.clears) {
        const auto last = last_record(connection);
        if (!last.ok() || !clear_paid_table(connection).ok()) return false;
        job.read_until = *last;
    } else if (job.read_until != 0 && !connection.execute("DELETE FROM paid_unread").ok()) {
        return false;
    }
    m_done.push_back(std::move(job));
    m_jobs.pop_front();
    m_next = 0;
    return true;
}

}  // namespace indoubt::storage
