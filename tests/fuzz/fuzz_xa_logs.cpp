// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as the log of each transaction manager, and as the description of damage to a log that holds a commit.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "xa/damaged_logs.h"
#include "xa/databases/bitronix_journal.h"
#include "xa/databases/log_records.h"

using namespace indoubt;

namespace {

struct Workspace {
    std::filesystem::path directory = std::filesystem::temp_directory_path() / ("indoubt-fuzz-" + std::to_string(::getpid()));
    std::vector<tests::CommittedLog> logs = tests::committed_logs(directory);
    ~Workspace() { std::filesystem::remove_all(directory); }
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static const Workspace workspace;
    const std::string bytes(reinterpret_cast<const char*>(data), size);
    constexpr std::size_t position_bytes = 3;
    if (size >= position_bytes && size <= position_bytes + tests::CommittedLog::burst_bytes_max) {
        const tests::CommittedLog& log = workspace.logs[data[0] % workspace.logs.size()];
        if (log.misleads(log.damaged(data[1] * 256U + data[2], std::string_view(bytes).substr(position_bytes)))) std::abort();
        return 0;
    }
    static_cast<void>(databases::parse_narayana_record(bytes));
    static_cast<void>(databases::parse_atomikos_record(bytes));
    static_cast<void>(databases::starts_like_atomikos_log(bytes));
    static_cast<void>(databases::parse_bitronix_journal(bytes));
    // Files are much slower than the parsers, so only some inputs become one. They follow a valid beginning of any length.
    constexpr std::size_t file_interval = 32;
    if (size == 0 || size % file_interval != 0) return 0;
    const tests::CommittedLog& log = workspace.logs[size / file_interval % workspace.logs.size()];
    static_cast<void>(log.advice(log.bytes.substr(0, data[size - 1] * log.bytes.size() / 255) + bytes, log.committed));
    return 0;
}
