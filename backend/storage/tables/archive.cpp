// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/archive.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "base/text.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {

const char* const archive_tables =
    "CREATE TABLE by_xid(xid BLOB NOT NULL, lsn INTEGER NOT NULL, PRIMARY KEY(xid, lsn)) WITHOUT ROWID;"
    "CREATE TABLE by_account(account BLOB NOT NULL, lsn INTEGER NOT NULL, PRIMARY KEY(account, lsn)) WITHOUT ROWID;"
    "CREATE TABLE indexed(id INTEGER PRIMARY KEY CHECK(id = 1), lsn INTEGER NOT NULL);"
    "INSERT INTO indexed VALUES(1, 0);";

namespace {

using events::RecordKind;

constexpr std::size_t entries_of_a_record = 4;  // at most, as a rule; one that opens accounts has hundreds

std::uint64_t big_endian(std::string_view bytes) {
    std::uint64_t value = 0;
    for (const char c : bytes) value = value << 8 | static_cast<unsigned char>(c);
    return value;
}

// The places of payments, and what stands there; prepared once for many.
class Places {
  public:
    explicit Places(Connection& connection) : m_connection(connection), m_records(connection) {}

    base::Result<> of(const base::Xid& xid, std::set<std::uint64_t>& lsns) {
        if (!m_select.is_prepared()) {
            auto select = Statement::prepare(m_connection, "SELECT lsn FROM by_xid WHERE xid = ?1");
            if (!select.ok()) return select.error();
            m_select = std::move(*select);
        }
        const std::string key = xid_key(xid);
        m_select.bind(1, key);
        auto step = m_select.step();
        for (; step == Statement::Step::row; step = m_select.step()) lsns.insert(static_cast<std::uint64_t>(m_select.number(0)));
        if (step == Statement::Step::error) return m_connection.error(Operation::search);
        m_select.reset();
        return base::Ok{};
    }

    // One that is damaged ends it with DATA_LOSS.
    base::Result<> read(const std::set<std::uint64_t>& lsns, std::vector<events::Event>& events) {
        for (const std::uint64_t lsn : lsns)
            if (auto done = read(lsn, events); !done.ok()) return done;
        return base::Ok{};
    }
    base::Result<> read(std::uint64_t lsn, std::vector<events::Event>& events) {
        StoredRecord record;
        const auto there = m_records.at(lsn, record);
        if (!there.ok()) return there.error();
        if (!*there) return base::data_loss(msg("record %1 of %2 cannot be read", lsn, m_connection.path()));
        auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok() || record_checksum(lsn, record.event) != record.checksum)
            return base::data_loss(msg("record %1 of %2 is damaged", lsn, m_connection.path()));
        events.push_back(std::move(*event));
        return base::Ok{};
    }

  private:
    Connection& m_connection;
    RecordReader m_records;
    Statement m_select;
};

}  // namespace

std::string xid_key(const base::Xid& xid) {
    std::string key;
    const auto put = [&](std::uint64_t value, int width) {
        for (int i = width - 1; i >= 0; --i) key += static_cast<char>(value >> (8 * i));
    };
    put(xid.coordinator.packed(), 8);
    put(xid.incarnation, 4);
    if (xid.cluster != 0) put(xid.cluster, 4);  // in a cluster without an identity the keys are as they were
    put(xid.counter, 8);
    return key;
}

base::Xid xid_of(std::string_view key) {
    if (key.size() != 20 && key.size() != 24) return {};
    const std::string_view counter = key.substr(key.size() - 8), cluster = key.substr(12, key.size() - 20);
    return {base::NodeId::from_packed(big_endian(key.substr(0, 8))), static_cast<base::Incarnation>(big_endian(key.substr(8, 4))), big_endian(counter), static_cast<std::uint32_t>(big_endian(cluster))};
}

base::Result<ArchiveWriter> ArchiveWriter::prepare(Connection& connection, bool accept_loss) {
    ArchiveWriter writer;
    writer.m_accept_loss = accept_loss;
    const auto prepared = prepare_all(connection, {
        {&writer.m_xid, "INSERT OR IGNORE INTO by_xid VALUES(?1, ?2)"},
        {&writer.m_account, "INSERT OR IGNORE INTO by_account VALUES(?1, ?2)"},
        {&writer.m_done, "UPDATE indexed SET lsn = ?1"},
    });
    if (!prepared.ok()) return prepared.error();
    writer.m_records = RecordReader(connection);
    auto paid = RepeatIndex::prepare(connection);
    if (!paid.ok()) return paid.error();
    writer.m_repeats = std::move(*paid);
    auto late = LateBookings::prepare(connection);
    if (!late.ok()) return late.error();
    writer.m_late = std::move(*late);
    auto known = connection.number("SELECT searchable FROM paid_unread");
    if (!known.ok()) return known.error();
    writer.m_known = static_cast<std::uint64_t>(*known);
    return writer;
}

base::Result<std::uint64_t> ArchiveWriter::indexed_lsn(Connection& connection) {
    auto lsn = connection.number("SELECT lsn FROM indexed");
    if (!lsn.ok()) return lsn.error();
    return static_cast<std::uint64_t>(*lsn);
}

base::Result<std::uint64_t> ArchiveWriter::step(Connection& connection, std::uint64_t from, std::size_t most) {
    std::uint64_t last = from;
    base::Result<> indexed = base::Ok{};
    m_entries = 0;
    const auto read = m_records.each(from + 1, [&](const StoredRecord& record) {
        auto event = wire::decode_event(record.event, wire::Origin::own);
        if (event.ok() && (event->record() == nullptr || event->lsn != last + 1)) event = base::data_loss(msg("it is not the expected record"));
        if (!event.ok() && !m_accept_loss) indexed = event.error();
        else if (event.ok() && !index(*event)) indexed = connection.error(Operation::indexing);
        if (indexed.ok()) last = record.lsn;
        if (event.ok()) m_indexed_hlc = event->hlc;
        return indexed.ok() && last - from < most && m_entries < entries_of_a_record * most;
    });
    if (!indexed.ok()) return indexed.error();
    if (!read.ok() && m_accept_loss && m_records.lost().last_lsn > last) last = m_records.lost().last_lsn;
    else if (!read.ok()) return read.error();
    if (last == from) return from;
    m_done.bind(1, static_cast<std::int64_t>(last));
    if (!m_repeats.keep_undecided() || !m_done.run()) return connection.error(Operation::indexing);
    return last;
}

bool ArchiveWriter::put(Statement& statement, std::string_view key, std::uint64_t lsn) {
    ++m_entries;
    statement.bind(1, key);
    statement.bind(2, static_cast<std::int64_t>(lsn));
    return statement.run();
}

bool ArchiveWriter::index(const events::Event& event) {
    const events::Record& record = *event.record();
    if (event.lsn <= m_known) return event.xid.empty() || record.kind == RecordKind::account || (m_repeats.add(event) && m_late.add(event));
    if (record.kind == RecordKind::account) {
        for (const auto& line : record.accounts)
            if (!put(m_account, line.name(), event.lsn)) return false;
        return true;
    }
    if (event.xid.empty()) return true;
    const std::string xid = xid_key(event.xid);
    if (!put(m_xid, xid, event.lsn) || !m_repeats.add(event) || !m_late.add(event)) return false;
    if (record.kind != RecordKind::prepared || !record.payment) return true;
    const auto& legs = record.payment->legs;
    return std::all_of(legs.begin(), legs.end(), [&](const events::Leg& leg) { return put(m_account, leg.name(), event.lsn); });
}

base::Result<std::vector<FoundRecords>> records_of_payments(Connection& connection, std::span<const base::Xid> xids) {
    Places places(connection);
    std::vector<FoundRecords> found(xids.size());
    // In the order of the log, whichever payment comes first: so each block is unpacked once, and from its beginning.
    std::vector<std::pair<std::uint64_t, std::size_t>> all;
    for (std::size_t i = 0; i < xids.size(); ++i) {
        std::set<std::uint64_t> lsns;
        if (auto placed = places.of(xids[i], lsns); !placed.ok()) return placed.error();
        for (const std::uint64_t lsn : lsns) all.emplace_back(lsn, i);
    }
    std::sort(all.begin(), all.end());
    for (const auto& [lsn, i] : all)
        if (auto read = places.read(lsn, found[i].events); !read.ok()) return read.error();
    return found;
}

base::Result<FoundRecords> records_of_payment(Connection& connection, const base::Xid& xid) {
    auto records = records_of_payments(connection, {&xid, 1});
    if (!records.ok()) return records.error();
    return std::move(records->front());
}

base::Result<FoundRecords> records_of_account(Connection& connection, std::string_view account, std::size_t most, std::uint64_t below) {
    FoundRecords records;
    auto page = page_of_account(connection, account, most, below);
    if (!page.ok()) return page.error();
    records.complete = page->first == 0;
    Places places(connection);
    // What became of each payment stands in other records of it.
    std::vector<events::Event> naming;
    if (auto read = places.read(page->named, naming); !read.ok()) return read.error();
    if (!records.complete) records.older_hlc = naming.front().hlc;
    if (auto read = places.read(page->near, naming); !read.ok()) return read.error();
    std::set<std::uint64_t> all = std::move(page->named);
    for (const auto& event : naming)
        if (!event.xid.empty())
            if (auto placed = places.of(event.xid, all); !placed.ok()) return placed.error();
    // Records that were read above are not decoded again.
    records.events.reserve(all.size());
    std::map<std::uint64_t, events::Event*> decoded;
    for (auto& event : naming) decoded.emplace(event.lsn, &event);
    for (const std::uint64_t lsn : all) {
        if (const auto found = decoded.find(lsn); found != decoded.end()) records.events.push_back(std::move(*found->second));
        else if (auto read = places.read(lsn, records.events); !read.ok()) return read.error();
    }
    return records;
}

}  // namespace indoubt::storage
