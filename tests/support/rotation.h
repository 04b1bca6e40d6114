// SPDX-License-Identifier: GPL-3.0-or-later
// The gate (packaging/test.sh --gate) runs very long tests in a shorter form. Those that use seeds() get new seeds in each rotation.
#pragma once
#include <QtGlobal>
#include <cstdint>

namespace indoubt::tests {

inline bool in_gate() { return qEnvironmentVariableIsSet("INDOUBT_ROTATION"); }
inline std::uint64_t rotation() { return static_cast<std::uint64_t>(qEnvironmentVariableIntValue("INDOUBT_ROTATION")); }

struct SeedRange {
    std::uint64_t first = 0, count = 0;
};

// Returns the whole range, or in the gate `shorter` seeds that no other rotation gets.
inline SeedRange seeds(SeedRange whole, std::uint64_t shorter) {
    return in_gate() ? SeedRange{whole.first + (rotation() * shorter), shorter} : whole;
}

}  // namespace indoubt::tests
