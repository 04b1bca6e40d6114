// SPDX-License-Identifier: GPL-3.0-or-later
// Numbers as the bytes of a record: eight of them, the lowest first.
#pragma once
#include <cstdint>
#include <string>

namespace indoubt::runtime {

inline void put_u64(std::string& to, std::uint64_t value) {
    for (int i = 0; i < 8; ++i) to.push_back(static_cast<char>(value >> (8 * i) & 0xff));
}

inline std::uint64_t get_u64(const char* at) {
    std::uint64_t value = 0;
    for (int i = 7; i >= 0; --i) value = value << 8 | static_cast<unsigned char>(at[i]);
    return value;
}

}  // namespace indoubt::runtime
