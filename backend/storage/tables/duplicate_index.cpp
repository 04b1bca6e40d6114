// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/duplicate_index.h"

#include <sqlite3.h>

#include <algorithm>
#include <unordered_set>

#include "base/text.h"
#include "events/compensation.h"
#include "storage/tables/archive.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {

// payments_by_likeness has one row for each key under which a payment is searched, and refers to its PREPARED record. `day` is the
// execution date, or else the day of the payment; among equal ids it is always the day of the payment. In the list of a source table, `day`
// holds the mapping.
const char* const repeat_tables =
    "CREATE TABLE payments_by_likeness(what BLOB NOT NULL, day INTEGER NOT NULL, lsn INTEGER NOT NULL, PRIMARY KEY(what, day, lsn)) "
    "WITHOUT ROWID;"
    "CREATE TABLE undecided(xid BLOB PRIMARY KEY, lsn INTEGER NOT NULL) WITHOUT ROWID;";

namespace {

using events::Day;
using events::Likeness;
using events::RecordKind;

// A search beyond the 5-day window needs only this many more candidates than there are rows, because each payment matches one row.
constexpr std::int64_t spare_candidates = 16;
constexpr std::int64_t window_most = 100'000;  // between two accounts, of one amount, within eleven days

enum class IndexKind : char { money = 'm', ids_with_date = 'd', ids_without_date = 'u', key = 'k', table = 't' };

// A lookup key, which may collide: every result is compared with the payment itself.
std::string name_of(IndexKind index_kind, std::string_view first, std::string_view second = {}, std::string_view third = {}) {
    std::string text(1, static_cast<char>(index_kind));
    for (const auto part : {first, second, third}) ((text += std::to_string(part.size())) += ':') += part;
    const base::Digest128 digest = base::digest128(text);
    std::string name;
    for (const std::uint64_t half : {digest.high, digest.low})
        for (int i = 0; i < 8; ++i) name += static_cast<char>(half >> (8 * i));
    return name;
}

std::string name_of_ids(IndexKind index_kind, const Likeness& like) {
    return name_of(index_kind, like.money, like.end_to_end_id, like.instruction_id);
}

std::string name_of_key(const Likeness& like) {
    const std::string_view row = events::row_of(like.key);
    return name_of(IndexKind::key, row.empty() ? std::string_view(like.key) : row);
}

std::string name_of_table(const Likeness& like) { return name_of(IndexKind::table, std::to_string(like.source.table)); }

bool asks_for_table(const Likeness& row) { return row.money.empty() && row.source.table != 0; }

bool debits(const events::Record& record) {
    return record.payment && std::any_of(record.payment->legs.begin(), record.payment->legs.end(),
                                         [](const auto& leg) { return leg.kind == events::LegKind::debit; });
}

// A lost record that was logged again is dated by the evidence from which it was recovered.
Day day_paid(const events::Event& event) {
    const events::Record& record = *event.record();
    return events::day_of_ns(record.kind == RecordKind::decision && record.at_ns != 0 ? record.at_ns : event.hlc);
}

// The index lists that contain possible duplicates of the rows.
class Search {
  public:
    Search(std::span<const Likeness> rows, Day today) : m_rows(rows), m_today(today) {}

    base::Result<std::vector<std::uint64_t>> run(Connection& connection) {
        const auto prepared = prepare_all(
            connection, {{&m_window, "SELECT lsn FROM payments_by_likeness WHERE what = ?1 AND day BETWEEN ?2 AND ?3 LIMIT ?4"},
                         {&m_remapped, "SELECT lsn FROM payments_by_likeness WHERE what = ?1 AND day != ?2"},
                         {&m_newest, "SELECT lsn FROM payments_by_likeness WHERE what = ?1 ORDER BY day DESC, lsn DESC LIMIT ?2"}});
        if (!prepared.ok()) return prepared.error();
        std::unordered_map<std::string, std::int64_t> newest;
        for (const Likeness& row : m_rows) {
            if (asks_for_table(row) && !remapped_by(row)) return connection.error(Operation::search);
            if (row.money.empty()) continue;
            const Day day = row.date.value_or(m_today);
            std::string name = name_of(IndexKind::money, row.money);
            if (m_asked.insert(name + std::to_string(day)).second && !in_window(name, day)) return connection.error(Operation::search);
            ++newest[name_of_key(row)];
            if (!row.has_ids()) continue;
            ++newest[name_of_ids(IndexKind::ids_without_date, row)];
            if (!row.date) ++newest[name_of_ids(IndexKind::ids_with_date, row)];
        }
        for (const auto& [name, rows] : newest)
            if (!newest_of(name, rows + spare_candidates)) return connection.error(Operation::search);
        std::sort(m_found.begin(), m_found.end());
        m_found.erase(std::unique(m_found.begin(), m_found.end()), m_found.end());
        return std::move(m_found);
    }

  private:
    bool in_window(const std::string& name, Day day) {
        m_window.bind(1, name);
        m_window.bind(2, std::int64_t{day} - events::repeat_days);
        m_window.bind(3, std::int64_t{day} + events::repeat_days);
        m_window.bind(4, window_most);
        return take(m_window);
    }
    bool newest_of(const std::string& name, std::int64_t most) {
        m_newest.bind(1, name);
        m_newest.bind(2, most);
        return take(m_newest);
    }
    bool remapped_by(const Likeness& row) {
        const std::string name = name_of_table(row);
        m_remapped.bind(1, name);
        m_remapped.bind(2, std::int64_t{static_cast<Day>(row.source.mapping)});
        return take(m_remapped);
    }
    bool take(Statement& select) {
        auto step = select.step();
        for (; step == Statement::Step::row; step = select.step()) m_found.push_back(static_cast<std::uint64_t>(select.number(0)));
        select.reset();
        return step == Statement::Step::done;
    }

    const std::span<const Likeness> m_rows;
    const Day m_today;
    Statement m_window, m_remapped, m_newest;
    std::unordered_set<std::string> m_asked;
    std::vector<std::uint64_t> m_found;
};

}  // namespace

base::Result<RepeatIndex> RepeatIndex::prepare(Connection& connection) {
    RepeatIndex index;
    const auto prepared =
        prepare_all(connection, {{&index.m_insert, "INSERT OR IGNORE INTO payments_by_likeness VALUES(?1, ?2, ?3)"},
                                 {&index.m_remove, "DELETE FROM payments_by_likeness WHERE what = ?1 AND day = ?2 AND lsn = ?3"},
                                 {&index.m_keep, "INSERT OR IGNORE INTO undecided VALUES(?1, ?2)"},
                                 {&index.m_drop, "DELETE FROM undecided WHERE xid = ?1"},
                                 {&index.m_places, "SELECT lsn FROM by_xid WHERE xid = ?1 ORDER BY lsn"}});
    if (!prepared.ok()) return prepared.error();
    index.m_records = RecordReader(connection);
    auto select = Statement::prepare(connection, "SELECT xid, lsn FROM undecided");
    if (!select.ok()) return select.error();
    auto step = select->step();
    for (; step == Statement::Step::row; step = select->step())
        index.m_undecided[xid_of(select->bytes(0))] = {static_cast<std::uint64_t>(select->number(1)), true, {}};
    if (step == Statement::Step::error) return connection.error(Operation::read);
    return index;
}

std::vector<RepeatIndex::Entry> RepeatIndex::entries_of(const events::Event& event) {
    const Likeness like = events::likeness_of(*event.record()->payment);
    if (like.money.empty()) return {};
    const Day paid = day_paid(event);
    std::vector<Entry> entries{{name_of(IndexKind::money, like.money), like.date.value_or(paid)}};
    if (like.has_ids()) entries.push_back({name_of_ids(like.date ? IndexKind::ids_with_date : IndexKind::ids_without_date, like), paid});
    // A row is found by its ids and its date, or else by its key.
    if (!like.has_ids() || events::made_before_dates(like.key)) entries.push_back({name_of_key(like), paid});
    if (like.source.table != 0) entries.push_back({name_of_table(like), static_cast<Day>(like.source.mapping)});
    return entries;
}

bool RepeatIndex::read(Prepared& prepared) {
    StoredRecord record;
    const auto there = m_records.at(prepared.lsn, record);
    if (!there.ok() || !*there) return false;
    const auto event = wire::decode_event(record.event, wire::Origin::own);
    if (event.ok() && event->record() && debits(*event->record())) prepared.entries = entries_of(*event);
    return true;
}

// Reads the entries of a payment that is already decided here. Only a forced outcome is ever followed by a second decision.
bool RepeatIndex::find(const base::Xid& xid, Prepared& prepared) {
    const std::string key = xid_key(xid);
    m_places.bind(1, key);
    bool found = false;
    while (!found && m_places.step() == Statement::Step::row) {
        prepared.lsn = static_cast<std::uint64_t>(m_places.number(0));
        StoredRecord record;
        const auto there = m_records.at(prepared.lsn, record);
        found = there.ok() && *there && record.kind == static_cast<std::int64_t>(RecordKind::prepared);
    }
    m_places.reset();
    return found;
}

bool RepeatIndex::settle(const base::Xid& xid, bool paid, bool forced) {
    Prepared prepared;
    if (auto found = m_undecided.extract(xid))
        prepared = std::move(found.mapped());
    else if (!forced || !find(xid, prepared))
        return true;  // no account here was debited
    if (prepared.entries.empty() && (paid || forced) && !read(prepared)) return false;
    for (const Entry& entry : prepared.entries) {
        if (!paid && !forced) break;
        Statement& statement = paid ? m_insert : m_remove;
        statement.bind(1, entry.what);
        statement.bind(2, std::int64_t{entry.day});
        statement.bind(3, static_cast<std::int64_t>(prepared.lsn));
        if (!statement.run()) return false;
    }
    if (!prepared.kept) return true;
    const std::string key = xid_key(xid);
    m_drop.bind(1, key);
    return m_drop.run();
}

// A branch books a decision late in two cases. If an operator had forced the opposite outcome, the PREPARED record represents the payment.
// If the branch's records were lost, this record is the only one.
bool RepeatIndex::add_again(const events::Event& event) {
    Prepared prepared;
    if (m_undecided.contains(event.xid) || find(event.xid, prepared)) return settle(event.xid, true, true);
    m_undecided[event.xid] = {event.lsn, false, entries_of(event)};
    return settle(event.xid, true, false);
}

bool RepeatIndex::add(const events::Event& event) {
    const events::Record& record = *event.record();
    if (record.coordinator || event.xid.empty()) return true;
    switch (record.kind) {
        case RecordKind::prepared:
            if (debits(record)) m_undecided[event.xid] = {event.lsn, false, entries_of(event)};
            return true;
        case RecordKind::decision:
            if ((events::compensates(record) || events::books_again(record)) && record.outcome == events::Outcome::commit && debits(record))
                return add_again(event);
            return settle(event.xid, record.outcome == events::Outcome::commit, false);
        // A forced commit counts as paid until the decision contradicts it. A forced rollback leaves the payment undecided.
        case RecordKind::heuristic:
            if (debits(record)) m_undecided[event.xid] = {event.lsn, false, entries_of(event)};  // its PREPARED record is lost
            return record.outcome != events::Outcome::commit || settle(event.xid, true, true);
        case RecordKind::damage:
            return settle(event.xid, record.outcome == events::Outcome::commit, true);
        case RecordKind::forget:
            return settle(event.xid, false, false);
        default:
            return true;
    }
}

bool RepeatIndex::keep_undecided() {
    for (auto& [xid, prepared] : m_undecided) {
        if (prepared.kept) continue;
        const std::string key = xid_key(xid);
        m_keep.bind(1, key);
        m_keep.bind(2, static_cast<std::int64_t>(prepared.lsn));
        if (!m_keep.run()) return false;
        prepared.kept = true;
    }
    return true;
}

base::Result<std::vector<events::EarlierPayment>> payments_like(Connection& connection, std::span<const Likeness> rows, Day today) {
    auto found = Search(rows, today).run(connection);
    if (!found.ok()) return found.error();
    std::unordered_set<std::string_view> money;
    for (const Likeness& row : rows) money.insert(row.money);
    const auto table = std::ranges::find_if(rows, asks_for_table);
    std::vector<events::EarlierPayment> payments;
    RecordReader records(connection);
    StoredRecord record;
    const auto read = [&](std::uint64_t lsn, bool decided) -> base::Result<> {
        const auto there = records.at(lsn, record);
        if (!there.ok()) return there.error();
        if (!*there) return base::data_loss(msg("record %1 of %2 cannot be read", lsn, connection.path()));
        auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok() || record_checksum(lsn, record.event) != record.checksum || !event->record() || !event->record()->payment)
            return base::data_loss(msg("record %1 of %2 is damaged", lsn, connection.path()));
        const events::Payment& payment = *event->record()->payment;
        Likeness like = events::likeness_of(payment);
        if (money.contains(like.money) || (table != rows.end() && like.source.is_remapped_by(table->source)))
            payments.push_back({event->xid, std::move(like), payment.refs.file, day_paid(*event), decided});
        return base::Ok{};
    };
    for (const std::uint64_t lsn : *found)
        if (auto done = read(lsn, true); !done.ok()) return done.error();
    auto open = Statement::prepare(connection, "SELECT lsn FROM undecided ORDER BY lsn");
    if (!open.ok()) return open.error();
    auto step = open->step();
    for (; step == Statement::Step::row; step = open->step())
        if (auto done = read(static_cast<std::uint64_t>(open->number(0)), false); !done.ok()) return done.error();
    if (step == Statement::Step::error) return connection.error(Operation::search);
    return payments;
}

}  // namespace indoubt::storage
