// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/old_references.h"

namespace indoubt::storage {

std::string reference_key_3(std::string_view text) {
    std::string key;
    for (const char c : text)
        if (c != ' ' && c != '\t') key += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    return key;
}

base::Result<OldReferences> OldReferences::prepare(Connection& connection) {
    OldReferences old;
    auto there = connection.number("SELECT count(*) FROM sqlite_schema WHERE name = 'by_reference'");
    if (!there.ok()) return there.error();
    if (*there == 0) return old;
    old.m_gone = false;
    const auto prepared =
        prepare_all(connection, {{&old.m_last, "SELECT reference, xid FROM by_reference ORDER BY reference, xid LIMIT 1 OFFSET ?1"},
                                 {&old.m_remove, "DELETE FROM by_reference WHERE (reference, xid) < (?1, ?2)"}});
    if (!prepared.ok()) return prepared.error();
    return old;
}

bool OldReferences::step(Connection& connection, std::size_t most) {
    m_last.bind(1, static_cast<std::int64_t>(most));
    const auto last = m_last.step();
    if (last == Statement::Step::error) return false;
    if (last == Statement::Step::row) {
        const std::string reference(m_last.bytes(0)), xid(m_last.bytes(1));
        m_last.reset();
        m_remove.bind(1, reference);
        m_remove.bind(2, xid);
        return m_remove.run();
    }
    m_last.finalize();
    m_remove.finalize();
    m_gone = true;
    return connection.execute("DROP TABLE by_reference;DROP TABLE IF EXISTS spelling").ok();
}

}  // namespace indoubt::storage
