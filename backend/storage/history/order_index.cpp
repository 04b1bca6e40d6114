// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/history/order_index.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <limits>
#include <utility>

#include "base/text.h"
#include "events/order.h"
#include "events/order_record.h"
#include "storage/tables/sqlite.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

constexpr std::int64_t order_layout = 2;  // another one is thrown away, but for the first: that has no `said`
constexpr const char* order_tables =
    "CREATE TABLE orders(node BLOB NOT NULL, hlc INTEGER NOT NULL, lsn INTEGER NOT NULL, agreed BLOB, PRIMARY KEY(node, hlc, lsn)) WITHOUT "
    "ROWID;"
    "CREATE INDEX orders_agreed ON orders(node, agreed) WHERE agreed IS NOT NULL;"
    "CREATE TABLE known(node BLOB PRIMARY KEY, lsn INTEGER NOT NULL, hlc INTEGER NOT NULL, damaged INTEGER NOT NULL) WITHOUT ROWID;";
// `said` keeps the last order of each kind for each payment. `looked` lists the logs whose older orders are in `said` too.
constexpr const char* said_table =
    "CREATE TABLE looked(node BLOB PRIMARY KEY) WITHOUT ROWID;"
    "CREATE TABLE said(node BLOB NOT NULL, xid BLOB NOT NULL, kind INTEGER NOT NULL, hlc INTEGER NOT NULL, lsn INTEGER NOT NULL, "
    "PRIMARY KEY(node, xid, kind)) WITHOUT ROWID;"
    "CREATE INDEX said_xid ON said(xid);"
    "PRAGMA user_version=2;";

// How far the older orders of a log that is not in `looked` have been read.
constexpr const char* looking_table =
    "CREATE TABLE IF NOT EXISTS looking(node BLOB PRIMARY KEY, hlc INTEGER NOT NULL, lsn INTEGER NOT NULL) WITHOUT ROWID;";
constexpr std::size_t looked_at_once = 2000;  // each is read by itself, which takes longer than to read on in a log

enum SaidKind : std::uint8_t { said_claim, said_release, said_again, said_informed, said_end };

// What the order says of who has its payment, and what is left to do.
std::array<bool, said_end> said_by(const events::Record& record) {
    std::array<bool, said_end> says{};
    if (record.kind != events::RecordKind::order || !record.order || record.xid.empty()) return says;
    const events::OperatorNote& order = *record.order;
    says[said_claim] = order.facts.kind == events::NoteKind::claim;
    says[said_release] = order.facts.kind == events::NoteKind::release;
    says[said_again] = order.look_again_ns != 0;
    says[said_informed] = !order.facts.informed.empty();
    return says;
}

bool is_still_at(LogReader& log, const OrderIndex::Known& known) {
    const auto record = log.read(known.lsn, 1);
    return record.ok() && record->size() == 1 && record->front().hlc == known.hlc;
}

}  // namespace

struct OrderIndex::Order {
    OrderPlace place;
    base::Xid xid;
    std::array<bool, said_end> says{};
};

struct OrderIndex::Parts {
    struct Log {
        Known known;
        bool checked = false;  // since this was opened, it was seen to belong to the log
        bool looked = false;
    };
    Connection connection;
    Statement put, keep, newest, has, say, look, looking, older, last_said, settle;
    std::map<base::NodeId, Log> logs;
};

OrderIndex::OrderIndex(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
OrderIndex::OrderIndex(OrderIndex&&) noexcept = default;
OrderIndex& OrderIndex::operator=(OrderIndex&&) noexcept = default;
OrderIndex::~OrderIndex() = default;

base::Result<std::unique_ptr<OrderIndex::Parts>> OrderIndex::try_open(const std::string& path) {
    auto connection = Connection::open(path, Connection::Mode::create, nullptr);
    if (!connection.ok()) return connection.error();
    auto parts = std::make_unique<Parts>();
    parts->connection = std::move(*connection);
    // A power cut may take its end, which is read again, but not its order.
    if (auto set = parts->connection.execute("PRAGMA journal_mode=WAL;PRAGMA synchronous=NORMAL;PRAGMA trusted_schema=OFF"); !set.ok())
        return set.error();
    auto version = parts->connection.number("PRAGMA user_version");
    if (!version.ok()) return version.error();
    if (*version == 0) {
        if (auto made = parts->connection.execute((std::string("BEGIN IMMEDIATE;") + order_tables + said_table + "COMMIT").c_str()); !made)
            return made.error();
    } else if (*version == 1) {
        if (auto made = parts->connection.execute((std::string("BEGIN IMMEDIATE;") + said_table + "COMMIT").c_str()); !made)
            return made.error();
    } else if (*version != order_layout) {
        return base::data_loss(msg("of another version"));
    }
    if (auto made = parts->connection.execute(looking_table); !made) return made.error();
    const struct {
        Statement* statement;
        const char* sql;
    } all[] = {
        {&parts->put, "INSERT OR IGNORE INTO orders VALUES(?1, ?2, ?3, ?4)"},
        {&parts->keep, "INSERT OR REPLACE INTO known VALUES(?1, ?2, ?3, ?4)"},
        {&parts->newest,
         "SELECT hlc, lsn, agreed FROM orders WHERE node = ?1 AND hlc >= ?2 AND hlc <= ?3 ORDER BY hlc DESC, lsn DESC LIMIT ?4"},
        {&parts->has, "SELECT 1 FROM orders WHERE node = ?1 AND agreed = ?2"},
        {&parts->say,
         "INSERT INTO said VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT DO UPDATE SET hlc = excluded.hlc, lsn = excluded.lsn "
         "WHERE excluded.lsn > lsn"},
        {&parts->look, "INSERT OR IGNORE INTO looked VALUES(?1)"},
        {&parts->looking, "INSERT OR REPLACE INTO looking VALUES(?1, ?2, ?3)"},
        {&parts->older,
         "SELECT hlc, lsn FROM orders WHERE node = ?1 AND (hlc, lsn) > "
         "(SELECT coalesce(max(hlc), -1), coalesce(max(lsn), -1) FROM looking WHERE node = ?1) ORDER BY hlc, lsn LIMIT ?2"},
        {&parts->last_said, "SELECT DISTINCT hlc, lsn, xid FROM said WHERE node = ?1 ORDER BY lsn"},
        {&parts->settle, "DELETE FROM said WHERE xid = ?1"},
    };
    for (const auto& [statement, sql] : all) {
        auto prepared = Statement::prepare(parts->connection, sql);
        if (!prepared.ok()) return prepared.error();
        *statement = std::move(*prepared);
    }
    auto known = Statement::prepare(parts->connection, "SELECT node, lsn, hlc, damaged FROM known");
    if (!known.ok()) return known.error();
    for (auto step = known->step(); step != Statement::Step::done; step = known->step()) {
        if (step == Statement::Step::error) return parts->connection.error(Operation::reading);
        if (const auto node = base::NodeId::parse(known->bytes(0)))
            parts->logs[*node].known = {static_cast<std::uint64_t>(known->number(1)), known->number(2), false, known->number(3) != 0};
    }
    auto looked = Statement::prepare(parts->connection, "SELECT node FROM looked");
    if (!looked.ok()) return looked.error();
    for (auto step = looked->step(); step != Statement::Step::done; step = looked->step()) {
        if (step == Statement::Step::error) return parts->connection.error(Operation::reading);
        if (const auto node = base::NodeId::parse(looked->bytes(0))) parts->logs[*node].looked = true;
    }
    return parts;
}

base::Result<OrderIndex> OrderIndex::open(const std::string& path) {
    auto parts = try_open(path);
    if (!parts.ok()) {
        std::error_code ignored;
        for (const char* end : {"", "-wal", "-shm"}) std::filesystem::remove(path + end, ignored);
        parts = try_open(path);
    }
    if (!parts.ok()) parts = try_open(":memory:");
    if (!parts.ok()) return parts.error();
    return OrderIndex(std::move(*parts));
}

base::Result<> OrderIndex::forget(base::NodeId node) {
    const std::string name = node.name();
    for (const char* sql :
         {"DELETE FROM orders WHERE node = ?1", "DELETE FROM said WHERE node = ?1", "DELETE FROM looking WHERE node = ?1"}) {
        auto drop = Statement::prepare(m_parts->connection, sql);
        if (!drop.ok()) return drop.error();
        drop->bind(1, name);
        if (!drop->run()) return m_parts->connection.error(Operation::writing);
    }
    m_parts->logs[node].known = {};
    return base::Ok{};
}

bool OrderIndex::put_said(const std::string& node, const Order& order) {
    const std::string xid = order.xid.text();
    for (std::size_t kind = 0; kind < order.says.size(); ++kind) {
        if (!order.says[kind]) continue;
        m_parts->say.bind(1, node);
        m_parts->say.bind(2, xid);
        m_parts->say.bind(3, static_cast<std::int64_t>(kind));
        m_parts->say.bind(4, order.place.hlc);
        m_parts->say.bind(5, static_cast<std::int64_t>(order.place.lsn));
        if (!m_parts->say.run()) return false;
    }
    return true;
}

base::Result<bool> OrderIndex::look_through(base::NodeId node, LogReader& log, std::size_t most) {
    const std::string name = node.name();
    std::vector<OrderPlace> places;
    Statement& older = m_parts->older;
    older.bind(1, name);
    older.bind(2, static_cast<std::int64_t>(most));
    auto step = older.step();
    for (; step == Statement::Step::row; step = older.step())
        places.push_back({node, static_cast<std::uint64_t>(older.number(1)), older.number(0), {}});
    older.reset();
    if (step == Statement::Step::error) return m_parts->connection.error(Operation::reading);
    if (auto begun = m_parts->connection.execute("BEGIN IMMEDIATE"); !begun.ok()) return begun.error();
    bool good = true;
    for (const OrderPlace& place : places) {
        const auto read = log.read(place.lsn, 1);
        if (!read.ok() || read->size() != 1 || !read->front().record()) continue;
        good = good && put_said(name, {place, read->front().xid, said_by(*read->front().record())});
    }
    const bool done = places.size() < most;
    if (done) {
        m_parts->look.bind(1, name);
        good = good && m_parts->look.run();
    } else {
        m_parts->looking.bind(1, name);
        m_parts->looking.bind(2, places.back().hlc);
        m_parts->looking.bind(3, static_cast<std::int64_t>(places.back().lsn));
        good = good && m_parts->looking.run();
    }
    if (good)
        if (auto kept = m_parts->connection.execute("COMMIT"); kept.ok()) return done;
    base::Error error = m_parts->connection.error(Operation::writing);
    (void)m_parts->connection.execute("ROLLBACK");
    return error;
}

base::Result<> OrderIndex::keep(base::NodeId node, const std::vector<Order>& orders, const Known& known) {
    const std::string name = node.name();
    if (auto begun = m_parts->connection.execute("BEGIN IMMEDIATE"); !begun.ok()) return begun;
    bool good = true;
    for (const Order& order : orders) {
        const OrderPlace& place = order.place;
        m_parts->put.bind(1, name);
        m_parts->put.bind(2, place.hlc);
        m_parts->put.bind(3, static_cast<std::int64_t>(place.lsn));
        if (place.agreed.empty())
            m_parts->put.bind_null(4);
        else
            m_parts->put.bind(4, place.agreed);
        good = good && m_parts->put.run() && put_said(name, order);
    }
    m_parts->keep.bind(1, name);
    m_parts->keep.bind(2, static_cast<std::int64_t>(known.lsn));
    m_parts->keep.bind(3, known.hlc);
    m_parts->keep.bind(4, known.damaged ? 1 : 0);
    if (good && m_parts->keep.run()) return m_parts->connection.execute("COMMIT");
    base::Error error = m_parts->connection.error(Operation::writing);
    (void)m_parts->connection.execute("ROLLBACK");
    return error;
}

base::Result<OrderIndex::Known> OrderIndex::follow(base::NodeId node, LogReader& log, std::size_t most) {
    Parts::Log& state = m_parts->logs[node];
    if (!state.checked && state.known.lsn > 0 && !is_still_at(log, state.known))
        if (auto forgotten = forget(node); !forgotten.ok()) return forgotten.error();
    state.checked = true;
    if (!state.looked) {
        const auto looked = look_through(node, log, std::clamp<std::size_t>(most, 1, looked_at_once));
        if (!looked.ok()) return looked.error();
        state.looked = *looked;
    }
    Known next = state.known;
    std::size_t read = 0;
    std::vector<Order> orders;
    const auto done = log.each(next.lsn + 1, [&](const StoredRecord& record) {
        if (read == most) return false;
        ++read;
        next.lsn = record.lsn;
        if (!events::may_record_action(static_cast<events::RecordKind>(record.kind))) return true;
        const auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok() || !event->record())
            next.damaged = true;
        else if (events::records_action(*event->record()))
            orders.push_back(
                {{node, record.lsn, event->hlc, events::agreed_order(*event->record())}, event->xid, said_by(*event->record())});
        return true;
    });
    next.all = done.ok() && read < most;
    next.looked = state.looked;
    if (!done.ok()) {  // past the record that cannot be read; where nothing more can be, the log has ended
        const auto last = log.last_lsn();
        if (!last.ok()) return last.error();
        if (next.lsn < *last) next.lsn += 1, next.damaged = true;
    }
    if (next.lsn != state.known.lsn) {
        if (const auto last = log.read(next.lsn, 1); last.ok() && !last->empty()) next.hlc = last->front().hlc;
        if (auto kept = keep(node, orders, next); !kept.ok()) return kept.error();
    }
    return state.known = next;
}

base::Result<std::vector<OrderPlace>> OrderIndex::newest(base::NodeId node, std::int64_t from_hlc, std::int64_t until_hlc,
                                                         std::size_t most) {
    std::vector<OrderPlace> places;
    const std::string name = node.name();
    Statement& select = m_parts->newest;
    select.bind(1, name);
    select.bind(2, from_hlc);
    select.bind(3, until_hlc);
    select.bind(4, static_cast<std::int64_t>(most));
    auto step = select.step();
    for (; step == Statement::Step::row; step = select.step())
        places.push_back({node, static_cast<std::uint64_t>(select.number(1)), select.number(0), std::string(select.bytes(2))});
    select.reset();
    if (step == Statement::Step::error) return m_parts->connection.error(Operation::reading);
    return places;
}

base::Result<std::vector<OrderPlace>> OrderIndex::last_said(base::NodeId node) {
    std::vector<OrderPlace> places;
    const std::string name = node.name();
    Statement& select = m_parts->last_said;
    select.bind(1, name);
    auto step = select.step();
    for (; step == Statement::Step::row; step = select.step()) {
        const auto xid = base::Xid::parse(select.bytes(2));
        places.push_back({node, static_cast<std::uint64_t>(select.number(1)), select.number(0), {}, xid ? *xid : base::Xid{}});
    }
    select.reset();
    if (step == Statement::Step::error) return m_parts->connection.error(Operation::reading);
    return places;
}

base::Result<> OrderIndex::settled(const std::vector<base::Xid>& xids) {
    if (auto begun = m_parts->connection.execute("BEGIN IMMEDIATE"); !begun.ok()) return begun;
    bool good = true;
    for (const base::Xid& xid : xids) {
        const std::string text = xid.text();
        m_parts->settle.bind(1, text);
        good = good && m_parts->settle.run();
    }
    if (good) return m_parts->connection.execute("COMMIT");
    base::Error error = m_parts->connection.error(Operation::writing);
    (void)m_parts->connection.execute("ROLLBACK");
    return error;
}

bool OrderIndex::has(base::NodeId node, const std::string& agreed) {
    const std::string name = node.name();
    m_parts->has.bind(1, name);
    m_parts->has.bind(2, agreed);
    const bool found = m_parts->has.step() == Statement::Step::row;
    m_parts->has.reset();
    return found;
}

}  // namespace indoubt::storage
