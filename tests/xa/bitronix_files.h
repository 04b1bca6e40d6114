// SPDX-License-Identifier: GPL-3.0-or-later
// Writes ids and journals as Bitronix does.
#pragma once
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>

#include "xa/databases/bitronix_journal.h"
#include "xa/databases/xa_id.h"

namespace indoubt::tests {

using BitronixStatus = databases::BitronixRecord::Status;

inline std::string java_number(std::uint64_t value, int size) {
    std::string bytes;
    while (size-- > 0) bytes += static_cast<char>(value >> (8 * size));
    return bytes;
}

inline databases::XaId bitronix_branch(std::uint32_t sequence, const std::string& server = "pay-node-1", std::uint64_t time = 0xc2cb8b) {
    const std::string start = server + java_number(time, 8);
    return {databases::bitronix_format, start + java_number(sequence, 4), start + java_number(sequence + 1, 4)};
}

// A record for the resources "bank" and "orders".
inline std::string bitronix_record(const databases::XaId& id, BitronixStatus status, std::uint64_t time = 1, std::uint32_t sequence = 1) {
    const std::string body = id.global + java_number(2, 4) + java_number(4, 2) + "bank" + java_number(6, 2) + "ordersxntB";
    const std::string head = java_number(static_cast<std::uint64_t>(status), 4) + java_number(21 + body.size(), 4) + java_number(28, 4) +
                             java_number(time, 8) + java_number(sequence, 4);
    std::uint32_t crc = ~0U;
    for (const unsigned char byte : head + body) {
        crc ^= byte;
        for (int bit = 0; bit < 8; ++bit) crc = (crc & 1U) != 0 ? (crc >> 1U) ^ 0xedb88320U : crc >> 1U;
    }
    return head + java_number(~crc, 4) + java_number(id.global.size(), 1) + body;
}

inline std::string bitronix_records(const databases::XaId& id, std::initializer_list<BitronixStatus> statuses) {
    std::string bytes;
    for (const BitronixStatus status : statuses) bytes += bitronix_record(id, status);
    return bytes;
}

// The file of a manager that has crashed. `tail` follows the end that the header states.
inline std::string bitronix_journal(const std::string& records, const std::string& tail = {}, std::size_t size = 1024) {
    std::string bytes = "Btnx" + java_number(1, 8) + '\xff' + java_number(21 + records.size(), 8) + records + tail;
    bytes.resize(size);
    return bytes;
}

}  // namespace indoubt::tests
