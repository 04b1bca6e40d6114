// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/drill/manager_logs.h"

#include <cstddef>
#include <initializer_list>

namespace indoubt::drill {

namespace {

std::string packed_ints(std::initializer_list<std::int64_t> values) {
    std::string bytes;
    for (const std::int64_t value : values)
        for (const int shift : {24, 16, 8, 0}) bytes += static_cast<char>(value >> shift);
    return bytes;
}

std::string packed_bytes(std::string bytes) {
    const std::size_t size = bytes.size();
    bytes.resize((size + 3) / 4 * 4);
    return packed_ints({static_cast<std::int64_t>(size)}) + bytes;
}

// A Uid of the same process as the one that `id` starts with.
std::string uid_with_counter(const std::string& id, std::int64_t counter) {
    return id.substr(0, databases::narayana_uid_bytes - 4) + packed_ints({counter});
}

std::string packed_xa_resource(const databases::XaId& id, std::int64_t heuristic) {
    constexpr std::int64_t record_type = 171, object_recovery = 1;
    std::string data = id.global + id.branch;
    data.resize(128);
    const auto counter = static_cast<unsigned char>(id.branch.at(databases::narayana_uid_bytes - 1));
    return packed_ints({record_type, heuristic, 0, 1, id.format, std::ssize(id.global), std::ssize(id.branch)}) + packed_bytes(data) +
           packed_ints({object_recovery, 0, 0, 0, 0}) + packed_bytes(uid_with_counter(id.branch, counter + 1)) + packed_ints({0});
}

}  // namespace

databases::XaId narayana_branch(const NarayanaProcess& manager, std::uint32_t transaction, std::uint32_t branch) {
    const std::string process = packed_ints({0, 0, 0xffff, 0x7f000001, manager.process, manager.started_s});
    return {databases::narayana_format, process + packed_ints({transaction}) + manager.node, process + packed_ints({branch, 0, 0})};
}

std::string narayana_record(const std::vector<databases::XaId>& branches, databases::Resolution resolution, std::int64_t created_ms) {
    constexpr std::int64_t end_of_list = 463, aborted = 4, committing = 6, hazard = 6, finished = 7, process_counter = 7;
    const bool commits = resolution == databases::Resolution::commit;
    const std::string& global = branches.at(0).global;
    std::string resources;
    for (const databases::XaId& branch : branches) resources += packed_xa_resource(branch, commits ? finished : hazard);
    const std::string header = std::string("#BE\x01\x10\x20\x40\0", 8) + packed_bytes(std::string("#ARJUNA#\0", 9)) +
                               packed_bytes(global.substr(0, databases::narayana_uid_bytes)) +
                               packed_bytes(uid_with_counter(global, process_counter)) + packed_ints({created_ms >> 32, created_ms, 0});
    if (commits) return header + resources + packed_ints({end_of_list, 0, committing, 0, 0});
    return header + packed_ints({end_of_list, std::ssize(branches)}) + resources + packed_ints({end_of_list, aborted, 0, hazard});
}

std::string atomikos_line(const std::string& id, std::string_view state, std::int64_t expires_ms, const std::string& manager) {
    return id + '|' + std::string(state) + '|' + std::to_string(expires_ms) + '|' + manager + "|\n";
}

}  // namespace indoubt::drill
