// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/search_file.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <span>

#include "base/spelling.h"
#include "base/text.h"

namespace indoubt::storage {

namespace {

// Of the tables and of what stands in them; another one, and the file is made anew.
constexpr std::int64_t search_version = 1'000 + base::spelling_version;
constexpr std::int64_t search_application_id = 0x494e4453;  // "INDS"

// part: who its payments are. list: which of them have a sequence; the key is the number of the part, then the sequence. text: what is
// searched in 64 of them; the key is the number of the part, then theirs.
constexpr const char* tables =
    "CREATE TABLE part(number INTEGER PRIMARY KEY, xids BLOB NOT NULL, times BLOB NOT NULL);"
    "CREATE TABLE list(id INTEGER PRIMARY KEY, places BLOB NOT NULL);"
    "CREATE TABLE text(id INTEGER PRIMARY KEY, texts BLOB NOT NULL);"
    "CREATE TABLE place(id INTEGER PRIMARY KEY CHECK(id = 1), lsn INTEGER NOT NULL, hlc INTEGER NOT NULL);"
    "INSERT INTO place VALUES(1, 0, 0);";
// What a power cut takes of it is indexed again.
constexpr const char* settings =
    "PRAGMA journal_mode=WAL;PRAGMA synchronous=NORMAL;PRAGMA trusted_schema=OFF;PRAGMA journal_size_limit=4194304";

std::int64_t list_id(std::int64_t part, Sequence sequence) { return part << 24 | sequence; }
constexpr const char* oldest_with_lists = "SELECT ifnull(min(id) >> 24, -1) FROM list";

constexpr std::size_t texts_together = 64;
std::int64_t text_id(std::int64_t part, std::size_t place) { return part << 9 | static_cast<std::int64_t>(place / texts_together); }
static_assert(part_payments / texts_together <= 512);

void make_private(const std::string& path) {
    if (const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600); file >= 0) ::close(file);
}

}  // namespace

std::string search_file_of(const std::string& database) {
    constexpr std::string_view tail = ".db";
    return (database.ends_with(tail) ? database.substr(0, database.size() - tail.size()) : database) + ".search";
}

void SearchFile::remove(const std::string& path) {
    for (const char* tail : {"", "-wal", "-shm"}) ::unlink((path + tail).c_str());
}

base::Result<SearchFile> SearchFile::open(const std::string& path) {
    make_private(path);
    auto file = try_open(path);
    if (file.ok() || file.error().code == base::ErrorCode::resource_exhausted || file.error().code == base::ErrorCode::permission_denied)
        return file;
    remove(path);  // damaged, or of another version
    make_private(path);
    return try_open(path);
}

base::Result<SearchFile> SearchFile::try_open(const std::string& path) {
    auto connection = Connection::open(path, Connection::Mode::create, nullptr);
    if (!connection.ok()) return connection.error();
    SearchFile file;
    file.m_connection = std::move(*connection);
    if (auto set = file.m_connection.execute(settings); !set.ok()) return set.error();
    const auto made = file.m_connection.number("SELECT count(*) FROM sqlite_schema"),
               version = file.m_connection.number("PRAGMA user_version"), id = file.m_connection.number("PRAGMA application_id");
    if (!made.ok()) return made.error();
    if (*made == 0) {
        const std::string create = std::string("BEGIN IMMEDIATE;") + tables +
                                   "PRAGMA application_id=" + std::to_string(search_application_id) +
                                   ";PRAGMA user_version=" + std::to_string(search_version) + ";COMMIT";
        if (auto created = file.m_connection.execute(create.c_str()); !created.ok()) return created.error();
    } else if (!version.ok() || !id.ok() || *version != search_version || *id != search_application_id) {
        return base::failed_precondition(msg("%1 is of another version", path));
    }
    for (const auto& [statement, sql] : {std::pair{&file.m_list, "INSERT OR REPLACE INTO list VALUES(?1, ?2)"},
                                         std::pair{&file.m_part, "INSERT OR REPLACE INTO part VALUES(?1, ?2, ?3)"},
                                         std::pair{&file.m_text, "INSERT OR REPLACE INTO text VALUES(?1, ?2)"},
                                         std::pair{&file.m_place, "UPDATE place SET lsn = ?1, hlc = ?2"}}) {
        auto prepared = Statement::prepare(file.m_connection, sql);
        if (!prepared.ok()) return prepared.error();
        *statement = std::move(*prepared);
    }
    const auto lsn = file.m_connection.number("SELECT lsn FROM place"), hlc = file.m_connection.number("SELECT hlc FROM place"),
               next = file.m_connection.number("SELECT ifnull(max(number) + 1, 0) FROM part");
    if (!lsn.ok() || !hlc.ok() || !next.ok()) return file.m_connection.error(Operation::reading);
    file.m_indexed = {static_cast<std::uint64_t>(*lsn), *hlc};
    file.m_next_part = *next;
    return file;
}

base::Result<> SearchFile::clear() {
    if (auto cleared = m_connection.execute(
            "BEGIN IMMEDIATE;DELETE FROM list;DELETE FROM text;DELETE FROM part;UPDATE place SET lsn = 0, hlc = 0;COMMIT");
        !cleared.ok())
        return cleared;
    m_indexed = {};
    m_next_part = 0;
    return base::Ok{};
}

base::Result<> SearchFile::put(const GrowingPart& part, IndexedUpTo up_to) { return write(&part, up_to); }
base::Result<> SearchFile::put_unfinished(const GrowingPart& part, IndexedUpTo up_to) {
    auto done = write(&part, up_to);
    if (done.ok()) --m_next_part;
    return done;
}
base::Result<> SearchFile::put(IndexedUpTo up_to) { return write(nullptr, up_to); }

base::Result<> SearchFile::write(const GrowingPart* part, IndexedUpTo up_to) {
    const auto failed = [this] {
        base::Error error = m_connection.error(Operation::indexing);
        (void)m_connection.execute("ROLLBACK");
        return error;
    };
    if (auto begun = m_connection.execute("BEGIN IMMEDIATE"); !begun.ok()) return begun;
    if (part) {
        const std::string xids = part->payments().packed_xids(), times = part->payments().packed_times();
        m_part.bind(1, m_next_part);
        m_part.bind(2, xids);
        m_part.bind(3, times);
        if (!m_part.run()) return failed();
        const std::span<const std::string> all(part->all_searched());
        for (std::size_t from = 0; from < all.size(); from += texts_together) {
            const std::string texts = pack_texts(all.subspan(from, std::min(texts_together, all.size() - from)));
            m_text.bind(1, text_id(m_next_part, from));
            m_text.bind(2, texts);
            if (!m_text.run()) return failed();
        }
        if (!part->each([this](Sequence sequence, const std::string& places) { return put_list(m_next_part, sequence, places); }))
            return failed();
    }
    m_place.bind(1, static_cast<std::int64_t>(up_to.lsn));
    m_place.bind(2, up_to.hlc);
    if (!m_place.run()) return failed();
    if (auto done = m_connection.execute("COMMIT"); !done.ok()) return failed();
    m_indexed = up_to;
    if (part) ++m_next_part;
    return base::Ok{};
}

base::Result<GrowingPart> SearchFile::take_up_last(std::size_t full) {
    auto reader = SearchReader::open(m_connection.path());
    if (!reader.ok()) return reader.error();
    const auto last = reader->part_below(m_next_part);
    if (!last.ok()) return last.error();
    const PartPayments& payments = reader->payments();
    if (!*last || payments.xids.size() >= full) return GrowingPart();
    if (const auto lists = reader->has_lists(); !lists || !*lists)
        return lists ? base::Result<GrowingPart>(GrowingPart()) : reader->error();
    std::vector<std::string> searched;
    for (std::size_t place = 0; place < payments.xids.size(); ++place) {
        const auto text = reader->searched(place);
        if (!text) return base::data_loss({});
        searched.emplace_back(*text);
    }
    auto all = Statement::prepare(m_connection, "SELECT id, places FROM list WHERE id BETWEEN ?1 AND ?2");
    if (!all.ok()) return all.error();
    all->bind(1, list_id(**last, 0));
    all->bind(2, list_id(**last, 0xffffff));
    GrowingPart::Lists lists;
    auto step = all->step();
    for (; step == Statement::Step::row; step = all->step()) {
        PaymentSet set;
        if (!unpack_places(all->bytes(1), payments.xids.size(), set)) return base::data_loss({});
        PlaceList& places = lists[static_cast<Sequence>(all->number(0) & 0xffffff)];
        set.backwards([&places](std::size_t place) { return places.push_back(static_cast<std::uint16_t>(place)), true; });
        std::reverse(places.begin(), places.end());
    }
    if (step == Statement::Step::error) return m_connection.error(Operation::reading);
    m_next_part = **last;
    return GrowingPart(payments, std::move(searched), std::move(lists));
}

base::Result<> SearchFile::forget_before(std::int64_t hlc) {
    auto reader = SearchReader::open(m_connection.path());
    if (!reader.ok()) return reader.error();
    for (;;) {
        const auto oldest = m_connection.number(oldest_with_lists);
        if (!oldest.ok()) return oldest.error();
        if (*oldest < 0) return base::Ok{};
        const auto part = reader->part_below(*oldest + 1);
        if (!part.ok()) return part.error();
        if (*part != *oldest || reader->payments().begun_ns.back() >= hlc) return base::Ok{};
        const std::string next = std::to_string(*oldest + 1);
        const std::string away =
            "BEGIN IMMEDIATE;DELETE FROM list WHERE id < " + next + " << 24;DELETE FROM text WHERE id < " + next + " << 9;COMMIT";
        if (auto done = m_connection.execute(away.c_str()); !done.ok()) {
            (void)m_connection.execute("ROLLBACK");
            return done;
        }
    }
}

base::Result<bool> SearchFile::has_forgotten() {
    const auto oldest = m_connection.number(oldest_with_lists), first = m_connection.number("SELECT ifnull(min(number), -1) FROM part");
    if (!oldest.ok()) return oldest.error();
    if (!first.ok()) return first.error();
    return *first >= 0 && *first != *oldest;
}

bool SearchFile::put_list(std::int64_t part, Sequence sequence, const std::string& places) {
    m_list.bind(1, list_id(part, sequence));
    m_list.bind(2, places);
    return m_list.run();
}

base::Result<> SearchFile::add_later(const base::Xid& xid, const std::vector<Sequence>& sequences) {
    auto reader = SearchReader::open(m_connection.path());
    if (!reader.ok()) return reader.error();
    for (std::int64_t below = m_next_part;;) {
        const auto part = reader->part_below(below);
        if (!part.ok()) return part.error();
        if (!*part) return base::Ok{};
        below = **part;
        const auto place = reader->payments().place_of(xid);
        if (!place) continue;
        if (const auto lists = reader->has_lists(); !lists || !*lists) return lists ? base::Result<>(base::Ok{}) : reader->error();
        for (const Sequence sequence : sequences) {
            PaymentSet set;
            if (!reader->add(sequence, sequence, set)) return reader->error();
            set.add(*place);
            PlaceList places;
            set.backwards([&](std::size_t one) { return places.push_back(static_cast<std::uint16_t>(one)), true; });
            std::reverse(places.begin(), places.end());
            if (!put_list(below, sequence, pack_places(places, reader->payments().xids.size())))
                return m_connection.error(Operation::indexing);
        }
        return base::Ok{};
    }
}

base::Result<SearchReader> SearchReader::open(const std::string& path) {
    auto connection = Connection::open(path, Connection::Mode::read_only, nullptr);
    if (!connection.ok()) return connection.error();
    SearchReader reader;
    reader.m_connection = std::move(*connection);
    for (const auto& [statement, sql] :
         {std::pair{&reader.m_list, "SELECT places FROM list WHERE id BETWEEN ?1 AND ?2"},
          std::pair{&reader.m_text, "SELECT texts FROM text WHERE id = ?1"}, std::pair{&reader.m_oldest, oldest_with_lists},
          std::pair{&reader.m_part, "SELECT number, xids, times FROM part WHERE number < ?1 ORDER BY number DESC LIMIT 1"}}) {
        auto prepared = Statement::prepare(reader.m_connection, sql);
        if (!prepared.ok()) return prepared.error();
        *statement = std::move(*prepared);
    }
    return reader;
}

base::Result<std::optional<std::int64_t>> SearchReader::part_below(std::int64_t below, const base::Xid& before) {
    if (!before.empty())
        for (auto newer = m_first.find(below - 1); newer != m_first.end() && !(newer->second < before); newer = m_first.find(below - 1))
            --below;
    m_part.bind(1, below);
    const auto step = m_part.step();
    std::optional<std::int64_t> number;
    bool good = step != Statement::Step::error;
    if (step == Statement::Step::row) {
        number = m_number = m_part.number(0);
        good = PartPayments::unpack(m_part.bytes(1), m_part.bytes(2), m_payments) && !m_payments.xids.empty();
    }
    m_part.reset();
    if (!good) {
        return base::data_loss(msg("the search index %1 is damaged", m_connection.path()));
    }
    if (number) m_first[*number] = m_payments.xids.front();
    return number;
}

std::optional<bool> SearchReader::has_lists() {
    const bool good = m_oldest.step() == Statement::Step::row;
    const std::int64_t oldest = good ? m_oldest.number(0) : -1;
    m_oldest.reset();
    if (!good) return std::nullopt;
    return oldest >= 0 && oldest <= m_number;
}

bool SearchReader::add(Sequence first, Sequence last, PaymentSet& into) {
    m_list.bind(1, list_id(m_number, first));
    m_list.bind(2, list_id(m_number, last));
    auto step = m_list.step();
    bool good = true;
    for (; step == Statement::Step::row; step = m_list.step()) good = good && unpack_places(m_list.bytes(0), m_payments.xids.size(), into);
    m_list.reset();
    return good && step == Statement::Step::done;
}

std::optional<std::string_view> SearchReader::searched(std::size_t place) {
    const std::int64_t id = text_id(m_number, place);
    if (id != m_texts_id) {
        m_text.bind(1, id);
        auto texts = m_text.step() == Statement::Step::row ? UnpackedTexts::of(m_text.bytes(0)) : std::nullopt;
        m_text.reset();
        if (!texts) return std::nullopt;
        m_texts = std::move(*texts);
        m_texts_id = id;
    }
    if (place % texts_together >= m_texts.size()) return std::nullopt;
    return m_texts.at(place % texts_together);
}

}  // namespace indoubt::storage
