// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/record_block.h"

#include <zstd.h>

#include <algorithm>

#include "base/text.h"
#include "storage/tables/record_columns.h"
#include "storage/tables/schema.h"

namespace indoubt::storage {

namespace {

// The format byte that precedes the zstd data.
constexpr char columns_1 = 1;
constexpr std::uint64_t unpacked_most = std::uint64_t{1} << 31;

base::Error no_block(const Text& why) { return base::data_loss(msg("their block cannot be unpacked: %1", why)); }

base::Result<std::string> unsqueeze(std::string_view packed) {
    if (packed.empty() || packed[0] != columns_1) return no_block(msg("it was written by a newer version"));
    packed.remove_prefix(1);
    const auto size = ZSTD_getFrameContentSize(packed.data(), packed.size());
    if (size == ZSTD_CONTENTSIZE_ERROR || size == ZSTD_CONTENTSIZE_UNKNOWN || size > unpacked_most)
        return no_block(msg("its beginning is damaged"));
    std::string whole(size, '\0');
    const std::size_t got = ZSTD_decompress(whole.data(), whole.size(), packed.data(), packed.size());
    if (ZSTD_isError(got)) return no_block(base::verbatim(ZSTD_getErrorName(got)));
    if (got != size) return no_block(msg("its end is missing"));
    return whole;
}

}  // namespace

// The columns are: each record's table attributes, the XIDs, the events that are stored whole, and then one for each field. The views are
// into `whole`.
struct UnpackedRecords::Rest {
    std::string whole;
    std::vector<std::string_view> columns;
    std::string_view rows, xids, pieces;  // the unread parts of the first three columns
    std::unique_ptr<RecordColumns> events;
    std::uint64_t records = 0, read = 0, last = 0;
    bool passed_over = false, every = false;  // some records were skipped; none may be skipped

    void begin() {
        rows = columns[0];
        xids = columns[1];
        pieces = columns[2];
        events = std::make_unique<RecordColumns>(std::vector<std::string_view>(columns.begin() + 3, columns.end()));
        read = last = 0;
        passed_over = false;
    }
};

UnpackedRecords::UnpackedRecords() = default;
UnpackedRecords::UnpackedRecords(UnpackedRecords&&) noexcept = default;
UnpackedRecords& UnpackedRecords::operator=(UnpackedRecords&&) noexcept = default;
UnpackedRecords::~UnpackedRecords() = default;

base::Result<UnpackedRecords> UnpackedRecords::of(std::string_view packed) {
    auto unpacked = none_yet(packed);
    if (!unpacked.ok()) return unpacked;
    if (auto done = unpacked->all(); !done.ok()) return done.error();
    return unpacked;
}

base::Result<UnpackedRecords> UnpackedRecords::none_yet(std::string_view packed) {
    auto whole = unsqueeze(packed);
    if (!whole.ok()) return whole.error();
    auto rest = std::make_unique<Rest>();
    rest->whole = std::move(*whole);
    std::string_view left = rest->whole;
    std::uint64_t number = 0;
    if (!take_varint(left, rest->records) || !take_varint(left, number) || number < 3 || number > left.size() ||
        rest->records > left.size())
        return no_block(msg("its header is damaged"));
    std::vector<std::uint64_t> sizes(number);
    for (std::uint64_t& size : sizes)
        if (!take_varint(left, size)) return no_block(msg("its header is damaged"));
    for (const std::uint64_t size : sizes) {
        if (size > left.size()) return no_block(msg("a column is missing"));
        rest->columns.push_back(left.substr(0, size));
        left.remove_prefix(size);
    }
    rest->begin();
    UnpackedRecords unpacked;
    if (rest->records > 0) unpacked.m_rest = std::move(rest);
    return unpacked;
}

base::Result<bool> UnpackedRecords::find(std::uint64_t lsn, StoredRecord& record) {
    const auto found = [&] {
        const auto place =
            std::lower_bound(m_places.begin(), m_places.end(), lsn, [](const Place& one, std::uint64_t of) { return one.lsn < of; });
        if (place == m_places.end() || place->lsn != lsn) return false;
        record = (*this)[static_cast<std::size_t>(place - m_places.begin())];
        return true;
    };
    if (found()) return true;
    if (m_rest && m_rest->read > 0 && lsn <= m_rest->last) {
        if (!m_rest->passed_over) return false;
        begin_anew();
    }
    while (m_rest && m_rest->read < m_rest->records && (m_rest->read == 0 || m_rest->last < lsn))
        if (auto done = next(lsn); !done.ok()) return done.error();
    return found();
}

base::Result<> UnpackedRecords::all() {
    if (m_rest && m_rest->passed_over) begin_anew();
    if (m_rest) {
        m_places.reserve(m_rest->records);
        m_bytes.reserve(m_rest->whole.size() * 2);
    }
    while (m_rest)
        if (auto done = next(0); !done.ok()) return done;
    return base::Ok{};
}

void UnpackedRecords::add(std::uint64_t lsn, std::string_view event) {
    m_places.push_back({lsn, StoredRecord::unknown_kind, record_checksum(lsn, event), m_bytes.size(), 0, event.size()});
    m_bytes += event;
}

void UnpackedRecords::begin_anew() {
    m_places.clear();
    m_bytes.clear();
    m_rest->begin();
    m_rest->every = true;
}

// A record before `wanted` is skipped.
base::Result<> UnpackedRecords::next(std::uint64_t wanted) {
    Rest& rest = *m_rest;
    std::string& bytes = m_bytes;
    const auto damaged = [&rest](const Text& why) {
        rest.rows = {};  // the error is permanent, because later records would be read at wrong offsets
        return no_block(why);
    };
    // Takes a length-prefixed string.
    const auto take = [](std::string_view& from, std::string* into) {
        std::uint64_t size = 0;
        if (!take_varint(from, size) || size > from.size()) return false;
        if (into) into->append(from.substr(0, size));
        from.remove_prefix(size);
        return true;
    };
    Place place;
    std::uint64_t step = 0, kind = 0, difference = 0, in_one_piece = 0;
    if (!take_varint(rest.rows, step) || !take_varint(rest.rows, kind) || !take_varint(rest.rows, difference) ||
        !take_varint(rest.rows, in_one_piece))
        return damaged(msg("a record is missing"));
    place.lsn = rest.last = step_from(rest.last, step);
    place.kind = static_cast<std::int64_t>(step_from(0, kind));
    place.begin = bytes.size();
    const bool passed_over = place.lsn < wanted && !rest.every;
    std::string* const into = passed_over ? nullptr : &bytes;
    if (!take(rest.xids, into)) return damaged(msg("an XID is missing"));
    place.xid = bytes.size() - place.begin;
    const bool whole = in_one_piece != 0 ? take(rest.pieces, into) : passed_over ? rest.events->pass_over() : rest.events->take(bytes);
    if (!whole) return damaged(msg("an event is missing"));
    ++rest.read;
    rest.passed_over = rest.passed_over || passed_over;
    if (!passed_over) {
        place.event = bytes.size() - place.begin - place.xid;
        const std::string_view event = std::string_view(bytes).substr(place.begin + place.xid);
        place.checksum = record_checksum(place.lsn, event) ^ static_cast<std::uint32_t>(difference);
        m_places.push_back(place);
    }
    if (rest.read < rest.records || rest.passed_over) return base::Ok{};
    m_rest.reset();
    bytes.shrink_to_fit();
    return base::Ok{};
}

StoredRecord UnpackedRecords::operator[](std::size_t i) const {
    const Place& place = m_places[i];
    const std::string_view bytes = m_bytes;
    return {place.lsn, place.kind, bytes.substr(place.begin, place.xid), bytes.substr(place.begin + place.xid, place.event),
            place.checksum};
}

}  // namespace indoubt::storage
