// SPDX-License-Identifier: GPL-3.0-or-later
// All numbers are big-endian.
//   Header: "Btnx", timestamp (8 bytes), state (1), end position (8).
//   Record: status (4), length of the rest (4), 28 (4), time (8), sequence (4), CRC-32 (4), id size (1), id,
//           number of resources (4), size (2) and name of each, "xntB".
#include "xa/databases/bitronix_journal.h"

#include <array>
#include <cstddef>
#include <initializer_list>
#include <optional>

namespace indoubt::databases {

namespace {

constexpr std::size_t journal_header_bytes = 21, entry_header_bytes = 28, entry_marker_offset = 8, entry_bytes_max = 65'536;
constexpr std::string_view entry_marker{"\0\0\0\x1c", 4}, entry_end = "xntB";
constexpr int failed_entries_max = 1000;  // keeps the search for records linear in the size of the file

std::uint64_t number_at(std::string_view bytes, std::size_t offset, std::size_t size) {
    std::uint64_t value = 0;
    for (const unsigned char byte : bytes.substr(offset, size)) value = value << 8U | byte;
    return value;
}

// As java.util.zip.CRC32 computes it.
std::uint32_t zip_checksum(std::initializer_list<std::string_view> parts) {
    static constexpr auto table = [] {
        std::array<std::uint32_t, 256> entries{};
        for (std::uint32_t index = 0; index < entries.size(); ++index) {
            std::uint32_t value = index;
            for (int bit = 0; bit < 8; ++bit) value = (value >> 1U) ^ ((value & 1U) * 0xedb88320U);
            entries[index] = value;
        }
        return entries;
    }();
    std::uint32_t sum = ~0U;
    for (const std::string_view part : parts)
        for (const unsigned char byte : part) sum = table[(sum ^ byte) & 0xffU] ^ (sum >> 8U);
    return ~sum;
}

bool is_resource_list(std::string_view bytes) {
    if (bytes.size() < 4) return false;
    std::uint64_t count = number_at(bytes, 0, 4);
    std::size_t at = 4;
    for (; count > 0 && at + 2 <= bytes.size(); --count) at += 2 + number_at(bytes, at, 2);
    return count == 0 && at <= bytes.size() && bytes.substr(at) == entry_end;
}

struct SizedRecord {
    BitronixRecord record;
    std::size_t size = 0;
};

std::optional<SizedRecord> first_record(std::string_view bytes) {
    constexpr std::size_t checksum_offset = 24, id_offset = entry_header_bytes + 1, id_bytes_max = 64;
    if (bytes.size() < id_offset) return std::nullopt;
    const std::uint64_t status = number_at(bytes, 0, 4);
    const std::uint64_t size = 8 + number_at(bytes, 4, 4);
    const std::size_t id_size = number_at(bytes, entry_header_bytes, 1);
    if (status > static_cast<std::uint64_t>(BitronixRecord::Status::rolling_back) || size > bytes.size() || size > entry_bytes_max ||
        id_size == 0 || id_size > id_bytes_max || size < id_offset + id_size)
        return std::nullopt;
    const std::string_view body = bytes.substr(id_offset, size - id_offset);
    if (!is_resource_list(body.substr(id_size)) ||
        zip_checksum({bytes.substr(0, checksum_offset), body}) != number_at(bytes, checksum_offset, 4))
        return std::nullopt;
    return SizedRecord{{body.substr(0, id_size), static_cast<BitronixRecord::Status>(status)}, size};
}

}  // namespace

bool starts_like_bitronix_journal(std::string_view bytes) { return bytes.starts_with("Btnx"); }

BitronixJournal parse_bitronix_journal(std::string_view bytes) {
    BitronixJournal journal;
    if (bytes.size() < journal_header_bytes || !starts_like_bitronix_journal(bytes)) return journal;
    const std::uint64_t state = number_at(bytes, 12, 1);  // 0xff while Bitronix runs, and after a crash
    const std::uint64_t end = number_at(bytes, 13, 8);
    std::size_t unbroken_until = journal_header_bytes;
    int failures = 0;
    // Searching for the constant field of each record also finds the records that follow a damaged one.
    for (std::size_t at = journal_header_bytes; failures < failed_entries_max;) {
        const std::size_t marker = bytes.find(entry_marker.back(), at + entry_marker_offset + entry_marker.size() - 1);
        if (marker == std::string_view::npos) break;
        at = marker + 1 - entry_marker.size() - entry_marker_offset;
        const bool marked = bytes.substr(at + entry_marker_offset).starts_with(entry_marker);
        auto found = marked ? first_record(bytes.substr(at)) : std::nullopt;
        if (!found) {
            failures += marked ? 1 : 0;
            ++at;
            continue;
        }
        found->record.beyond_end = at + found->size > end;
        if (at == unbroken_until && !found->record.beyond_end) unbroken_until += found->size;
        journal.records.push_back(found->record);
        at += found->size;
    }
    journal.complete = unbroken_until == end && (state == 0 || state == 0xff) && failures < failed_entries_max;
    return journal;
}

}  // namespace indoubt::databases
