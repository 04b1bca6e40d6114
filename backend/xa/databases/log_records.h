// SPDX-License-Identifier: GPL-3.0-or-later
// Parsers for single records of transaction manager logs. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "xa/databases/xa_id.h"

namespace indoubt::databases {

// What the records of one transaction say. Combining a commit with a rollback gives a conflict.
enum class Recorded : std::uint8_t { no_decision, commit, rollback, conflict };
Recorded combined(Recorded first, Recorded second);

// The file that Narayana's BasicAction.save_state writes for a transaction whose participants are all XA resources.
struct NarayanaRecord {
    std::string uid;  // 28 bytes
    Recorded outcome = Recorded::no_decision;
    std::vector<XaId> branches;
};
bool starts_like_narayana_record(std::string_view bytes);
std::optional<NarayanaRecord> parse_narayana_record(std::string_view bytes);  // empty unless every byte was understood

// One line of an Atomikos log: JSON in version 4, and "id|state|expiry|domain|superior" in later versions.
struct AtomikosRecord {
    std::string id;
    Recorded outcome = Recorded::no_decision;
    bool terminated = false;
};
bool starts_like_atomikos_log(std::string_view bytes);
std::optional<AtomikosRecord> parse_atomikos_record(std::string_view line);

}  // namespace indoubt::databases
