// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/candidates.h"

#include <algorithm>
#include <utility>

#include "storage/read_model/schema.h"

namespace indoubt::read_model {

Candidates::Candidates(storage::Connection& connection, std::string query) : m_connection(connection), m_query(std::move(query)) {}

Result<FewIds> Candidates::start() {
    const auto last_id = m_connection.number("SELECT max(id) FROM payment");
    if (!last_id) return last_id.error();
    // Ids are consecutive, so a larger one is damage. It must not decide how much memory is allocated.
    constexpr std::int64_t id_max = std::int64_t{1} << 32;
    if (*last_id < 0 || *last_id > id_max) return damaged_file(msg("its indexes contradict its rows"));
    m_found.resize(static_cast<std::size_t>(*last_id) + 1);
    auto rows = prepare_sql(m_connection, "SELECT rowid FROM grams WHERE grams MATCH ? ORDER BY rowid DESC");
    if (!rows) return rows.error();
    m_rows = std::move(*rows);
    m_rows.bind(1, m_query);
    for (std::vector<std::int64_t> ids; ids.size() <= few_max; ids.push_back(m_reached)) {
        if (auto advanced = advance(); !advanced) return advanced.error();
        if (m_reached != 0) continue;
        std::ranges::reverse(ids);
        return FewIds(std::move(ids));
    }
    return FewIds();
}

Result<bool> Candidates::contains(std::int64_t id) {
    const auto index = static_cast<std::size_t>(id);
    if (index >= m_found.size()) return damaged_file(msg("its indexes contradict its rows"));
    while (m_reached > id)
        if (auto advanced = advance(); !advanced) return advanced.error();
    return static_cast<bool>(m_found[index]);
}

Result<> Candidates::advance() {
    const storage::Statement::Step step = m_rows.step();
    if (step == storage::Statement::Step::error) return file_error(m_connection);
    m_reached = step == storage::Statement::Step::row ? m_rows.number(0) : 0;
    const auto index = static_cast<std::size_t>(m_reached);
    if (index >= m_found.size()) return damaged_file(msg("its indexes contradict its rows"));
    m_found[index] = true;
    return base::Ok{};
}

}  // namespace indoubt::read_model
