// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/late_bookings.h"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "storage/tables/archive.h"
#include "wire/codec.h"

namespace indoubt::storage {
namespace {

using events::Outcome;
using events::RecordKind;

// Even at full load, the payments in flight write fewer records than this. A page reads at most this many extra records of its account.
constexpr std::uint64_t near_records = 512;

bool books(const events::Record& record) {
    if (record.coordinator) return false;
    if (record.kind == RecordKind::decision) return record.outcome == Outcome::commit || record.payment;
    const bool forced = record.outcome == Outcome::commit || record.heuristic == events::Heuristic::commit;
    return record.kind == RecordKind::heuristic && forced;
}

}  // namespace

base::Result<> LateBookings::make_sure(Connection& connection) {
    const auto there = connection.number("SELECT count(*) FROM sqlite_schema WHERE name = 'booked_late_unread'");
    if (!there.ok()) return there.error();
    if (*there != 0) return base::Ok{};
    return connection.execute(
        "BEGIN IMMEDIATE;"
        "CREATE TABLE IF NOT EXISTS booked_late(account BLOB NOT NULL, lsn INTEGER NOT NULL, PRIMARY KEY(account, lsn)) WITHOUT ROWID;"
        "CREATE TABLE booked_late_unread(next INTEGER NOT NULL, last INTEGER NOT NULL);"
        "INSERT INTO booked_late_unread SELECT 1, lsn FROM indexed WHERE lsn > 0;"
        "COMMIT");
}

base::Result<LateBookings> LateBookings::prepare(Connection& connection) {
    LateBookings late;
    const auto prepared = prepare_all(connection, {{&late.m_places, "SELECT lsn FROM by_xid WHERE xid = ?1 ORDER BY lsn"},
                                                   {&late.m_insert, "INSERT OR IGNORE INTO booked_late VALUES(?1, ?2)"},
                                                   {&late.m_read, "UPDATE booked_late_unread SET next = ?1"},
                                                   {&late.m_done, "DELETE FROM booked_late_unread"}});
    if (!prepared.ok()) return prepared.error();
    late.m_records = RecordReader(connection);
    late.m_unread = RecordReader(connection);
    auto unread = Statement::prepare(connection, "SELECT next, last FROM booked_late_unread");
    if (!unread.ok()) return unread.error();
    const auto step = unread->step();
    if (step == Statement::Step::error) return connection.error(Operation::read);
    if (step == Statement::Step::row) {
        late.m_next = static_cast<std::uint64_t>(unread->number(0));
        late.m_last = static_cast<std::uint64_t>(unread->number(1));
    }
    return late;
}

bool LateBookings::put(const events::Event& event, const events::Payment& payment) {
    return std::all_of(payment.legs.begin(), payment.legs.end(), [&](const events::Leg& leg) {
        if (leg.node != event.node || !leg.moves_money()) return true;
        const std::string account = leg.name();
        m_insert.bind(1, account);
        m_insert.bind(2, static_cast<std::int64_t>(event.lsn));
        return m_insert.run();
    });
}

bool LateBookings::add(const events::Event& event) {
    const events::Record& record = *event.record();
    if (!books(record)) return true;
    if (record.payment) return put(event, *record.payment);  // a correction, or its PREPARED is lost
    const std::string key = xid_key(event.xid);
    m_places.bind(1, key);
    events::PaymentPtr payment;
    auto step = m_places.step();
    for (; step == Statement::Step::row && !payment; step = m_places.step()) {
        const auto lsn = static_cast<std::uint64_t>(m_places.number(0));
        if (lsn + near_records >= event.lsn) break;
        StoredRecord stored;
        const auto there = m_records.at(lsn, stored);
        if (!there.ok() || !*there || stored.kind != static_cast<std::int64_t>(RecordKind::prepared)) continue;
        const auto prepared = wire::decode_event(stored.event, wire::Origin::own);
        if (prepared.ok() && prepared->record()) payment = prepared->record()->payment;
    }
    m_places.reset();
    return step != Statement::Step::error && (!payment || put(event, *payment));
}

base::Result<> LateBookings::fill(Connection& connection, std::size_t most) {
    bool added = true;
    std::uint64_t next = m_next;
    const std::uint64_t end = std::min(m_last, m_next + most - 1);
    const auto read = m_unread.each(m_next, [&](const StoredRecord& record) {
        next = record.lsn;
        if (record.lsn > end) return false;
        ++next;
        const auto kind = static_cast<RecordKind>(record.kind);
        if (kind != RecordKind::decision && kind != RecordKind::heuristic) return true;
        const auto event = wire::decode_event(record.event, wire::Origin::own);
        added = !event.ok() || !event->record() || event->xid.empty() || add(*event);
        return added;
    });
    if (!added) return connection.error(Operation::indexing);
    if (read.ok())
        next = std::max(next, end + 1);
    else if (m_unread.lost().last_lsn >= next)
        next = m_unread.lost().last_lsn + 1;
    else
        return read.error();
    m_next = next;
    m_read.bind(1, static_cast<std::int64_t>(next));
    if (next > m_last) m_last = 0;
    if (!(m_last == 0 ? m_done : m_read).run()) return connection.error(Operation::indexing);
    return base::Ok{};
}

base::Result<AccountPage> page_of_account(Connection& connection, std::string_view account, std::size_t most, std::uint64_t below) {
    // NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): the lambda below reads it without a capture
    constexpr const char* newest = " WHERE account = ?1 AND lsn < ?2 ORDER BY lsn DESC LIMIT ?3";
    const auto read = [&](const std::string& from, std::uint64_t before, std::size_t count,
                          std::set<std::uint64_t>& found) -> base::Result<> {
        auto select = Statement::prepare(connection, ("SELECT lsn FROM " + from + newest).c_str());
        if (!select.ok()) return select.error();
        select->bind(1, account);
        select->bind(2, before == 0 ? std::numeric_limits<std::int64_t>::max() : static_cast<std::int64_t>(before));
        select->bind(3, static_cast<std::int64_t>(count));
        auto step = select->step();
        for (; step == Statement::Step::row; step = select->step()) found.insert(static_cast<std::uint64_t>(select->number(0)));
        if (step == Statement::Step::error) return connection.error(Operation::search);
        return base::Ok{};
    };
    AccountPage page;
    std::set<std::uint64_t> late;
    if (auto done = read("by_account", below, most, page.named); !done.ok()) return done.error();
    if (auto done = read("booked_late", below, most, late); !done.ok()) return done.error();
    for (const auto* full : {&page.named, &late})
        if (full->size() == most) page.first = std::max(page.first, *full->begin());
    page.named.merge(late);
    page.named.erase(page.named.begin(), page.named.lower_bound(page.first));
    if (page.first == 0) return page;
    if (auto done = read("by_account", page.first, near_records, page.near); !done.ok()) return done.error();
    page.near.erase(page.near.begin(), page.near.lower_bound(page.first - std::min(page.first, near_records)));
    return page;
}

}  // namespace indoubt::storage
