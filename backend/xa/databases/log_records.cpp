// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/log_records.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <nlohmann/json.hpp>

namespace indoubt::databases {

namespace {

// The buffer's header, followed by the marker of StateManager.packHeader.
constexpr std::string_view narayana_header{"#BE\x01\x10\x20\x40\0\0\0\0\x09#ARJUNA#\0\0\0\0", 24};

// Values of Narayana's RecordType, RecoverableXAConnection, ActionStatus and TwoPhaseOutcome.
constexpr std::uint32_t xa_resource_record = 171, end_of_list = 463, object_recovery = 1;
constexpr std::uint32_t status_aborting = 2, status_aborted = 4, status_committing = 6, status_committed = 7;
constexpr std::uint32_t heuristic_rollback = 3, last_outcome = 12;

// Reads Narayana's OutputBuffer: big-endian integers, and byte strings that are preceded by their length and padded to four bytes.
class PackedReader {
  public:
    explicit PackedReader(std::string_view bytes) : m_rest(bytes) {}
    bool ok() const { return m_ok; }
    bool at_end() const { return m_ok && m_rest.empty(); }
    void require(bool condition) { m_ok = m_ok && condition; }
    std::string_view take(std::size_t size) {
        require(size <= m_rest.size());
        const std::string_view taken = m_rest.substr(0, m_ok ? size : 0);
        m_rest.remove_prefix(taken.size());
        return taken;
    }
    std::uint32_t integer() {
        std::uint32_t value = 0;
        for (const unsigned char byte : take(4)) value = value << 8U | byte;
        return value;
    }
    bool boolean() {
        const std::uint32_t value = integer();
        require(value <= 1);
        return value == 1;
    }
    std::string_view bytes() {
        const std::size_t size = integer();
        return take((size + 3) / 4 * 4).substr(0, size);
    }
    std::string_view uid() {
        const std::string_view value = bytes();
        require(value.size() == narayana_uid_bytes);
        return value;
    }

  private:
    std::string_view m_rest;
    bool m_ok = true;
};

// The layout of XAResourceRecord.save_state.
XaId read_xa_resource(PackedReader& in) {
    in.integer();  // heuristic outcome
    in.boolean();  // committed
    in.require(in.boolean());
    XaId id;
    id.format = static_cast<std::int32_t>(in.integer());
    const std::size_t global_size = in.integer();
    const std::size_t branch_size = in.integer();
    PackedReader data(in.bytes());
    id.global = data.take(global_size);
    id.branch = data.take(branch_size);
    in.require(data.ok());
    in.require(in.integer() == object_recovery);
    in.bytes();  // product name
    in.bytes();  // product version
    in.bytes();  // JNDI name
    if (in.boolean()) {
        in.bytes();  // class of the serialised resource
        in.bytes();  // the resource
    }
    in.uid();
    in.bytes();  // object type
    return id;
}

// Other record types are rejected. With a commit-markable resource, for example, the outcome is in a database and not in the status.
void read_participants(PackedReader& in, std::vector<XaId>& branches) {
    for (std::uint32_t type = in.integer(); in.ok() && type != end_of_list; type = in.integer()) {
        in.require(type == xa_resource_record);
        branches.push_back(read_xa_resource(in));
    }
}

bool add_atomikos_state(std::string_view state, AtomikosRecord& record) {
    constexpr std::array<std::string_view, 6> undecided{"IN_DOUBT",     "TERMINATED", "HEUR_COMMITTED",
                                                        "HEUR_ABORTED", "HEUR_MIXED", "HEUR_HAZARD"};
    record.terminated = record.terminated && state == "TERMINATED";
    if (state != "COMMITTING" && state != "ABORTING") return std::ranges::find(undecided, state) != undecided.end();
    record.outcome = combined(record.outcome, state == "COMMITTING" ? Recorded::commit : Recorded::rollback);
    return true;
}

std::optional<AtomikosRecord> parse_atomikos_json(std::string_view line) {
    const auto json = nlohmann::json::parse(line, nullptr, false);
    const auto id = json.find("id");
    const auto committed = json.find("wasCommitted");
    if (id == json.end() || !id->is_string() || committed == json.end() || !committed->is_boolean()) return std::nullopt;
    AtomikosRecord record{id->get<std::string>(), committed->get<bool>() ? Recorded::commit : Recorded::no_decision, true};
    const auto participants = json.value("participants", nlohmann::json::array());
    if (!participants.is_array()) return std::nullopt;
    for (const auto& participant : participants) {
        const auto state = participant.find("state");
        if (state == participant.end() || !state->is_string() || !add_atomikos_state(state->get<std::string>(), record))
            return std::nullopt;
    }
    if (record.outcome == Recorded::commit && !committed->get<bool>()) record.outcome = Recorded::conflict;
    return record;
}

std::optional<AtomikosRecord> parse_atomikos_columns(std::string_view line) {
    if (std::ranges::count(line, '|') != 4) return std::nullopt;
    std::array<std::string_view, 4> columns;
    for (std::string_view& column : columns) {
        column = line.substr(0, line.find('|'));
        line.remove_prefix(column.size() + 1);
        if (column.empty()) return std::nullopt;
    }
    const auto [id, state, expiry, domain] = columns;
    AtomikosRecord record{std::string(id), Recorded::no_decision, true};
    if (expiry.find_first_not_of("0123456789") != std::string_view::npos || !add_atomikos_state(state, record)) return std::nullopt;
    return record;
}

}  // namespace

Recorded combined(Recorded first, Recorded second) {
    if (first == Recorded::no_decision || first == second) return second;
    return second == Recorded::no_decision ? first : Recorded::conflict;
}

bool starts_like_narayana_record(std::string_view bytes) { return bytes.starts_with(narayana_header); }

std::optional<NarayanaRecord> parse_narayana_record(std::string_view bytes) {
    PackedReader in(bytes);
    in.require(in.take(narayana_header.size()) == narayana_header);
    NarayanaRecord record;
    record.uid = in.uid();
    in.uid();      // the manager's process
    in.take(8);    // creation time
    in.boolean();  // whether the second phase has passed its first participant
    read_participants(in, record.branches);
    const bool has_heuristic_list = in.integer() != 0;
    if (has_heuristic_list) read_participants(in, record.branches);
    const std::uint32_t status = in.integer();
    in.require(in.integer() == 0);  // a top-level action
    const std::uint32_t heuristic = in.integer();
    in.require(heuristic <= last_outcome);
    if (!in.at_end()) return std::nullopt;
    // If the first participant rolls back heuristically, Narayana rolls back the others and still records a commit.
    if ((status == status_committing || status == status_committed) && heuristic != heuristic_rollback) record.outcome = Recorded::commit;
    // An abort is recorded only when a rollback fails. Without a sign of that, this may be a commit record with one damaged bit.
    if ((status == status_aborting || status == status_aborted) && (has_heuristic_list || heuristic != 0))
        record.outcome = Recorded::rollback;
    return record;
}

bool starts_like_atomikos_log(std::string_view bytes) {
    const std::string_view line = bytes.substr(0, bytes.find('\n'));
    return (line.starts_with(R"({"id":")") && line.find(R"("wasCommitted":)") != std::string_view::npos) ||
           parse_atomikos_columns(line).has_value();
}

std::optional<AtomikosRecord> parse_atomikos_record(std::string_view line) {
    return line.starts_with('{') ? parse_atomikos_json(line) : parse_atomikos_columns(line);
}

}  // namespace indoubt::databases
