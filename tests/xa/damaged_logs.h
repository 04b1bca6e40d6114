// SPDX-License-Identifier: GPL-3.0-or-later
// Logs that hold a commit decision, and the property that damage to them never leads to the advice to roll back.
// Shared by the mutation test and the fuzzer.
#pragma once
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "xa/bitronix_files.h"
#include "xa/databases/judge.h"
#include "xa/drill/manager_logs.h"
#include "xa/manager_log_files.h"

namespace indoubt::tests {

struct CommittedLog {
    static constexpr std::size_t burst_bytes_max = 6;

    std::filesystem::path directory, file;
    std::string bytes;
    databases::XaId committed;
    databases::XaId undecided;  // gets "ROLLBACK, likely" from the intact log, so a lost record would be noticed
    // Without a checksum, some changes give a log that the manager could have written. No reader can detect those.
    std::function<bool(const std::string& damaged)> undetectable = [](const std::string&) { return false; };

    // An empty mask truncates the file at the offset. Any other flips its bits there.
    std::string damaged(std::size_t offset, std::string_view mask) const {
        offset %= bytes.size();
        if (mask.empty()) return bytes.substr(0, offset);
        std::string result = bytes;
        for (const char bits : mask.substr(0, std::min(burst_bytes_max, bytes.size() - offset))) {
            result[offset] = static_cast<char>(result[offset] ^ bits);
            ++offset;
        }
        return result;
    }
    std::optional<databases::Resolution> advice(const std::string& content, const databases::XaId& id) const {
        std::filesystem::remove(file);  // some file systems flush a file that is overwritten
        write_log(file, content);
        const auto logs = databases::Decisions::read(directory);
        return logs ? judge(maker_of(id), *logs).resolution : std::nullopt;
    }
    bool misleads(const std::string& content) const {
        return !undetectable(content) && advice(content, committed) == databases::Resolution::rollback;
    }
};

inline CommittedLog committed_narayana_log(const std::filesystem::path& directory) {
    const drill::NarayanaProcess node{"node1", 4711, 1'798'000'000};
    const auto record = [](const databases::XaId& id) { return drill::narayana_record({id}, databases::Resolution::commit, 1); };
    const auto file = [&](const databases::XaId& id) { return directory / "AtomicAction" / maker_of(id).record; };
    const databases::XaId id = drill::narayana_branch(node, 10, 11), other = drill::narayana_branch(node, 30, 31);
    write_log(file(other), record(other));
    // The status and the heuristic outcome, which are more than a burst apart, would both have to change.
    return {directory, file(id), record(id), id, drill::narayana_branch(node, 20, 21)};
}

inline CommittedLog committed_atomikos_log(const std::filesystem::path& directory, bool json) {
    const auto line = [&](const databases::XaId& id, const char* state) {
        return json ? atomikos4_line(id.global, true, state, 1, "shop") : drill::atomikos_line(id.global, state, 1, "shop");
    };
    const databases::XaId id = atomikos_branch("shop", std::chrono::minutes(2));
    const std::string earlier = line(atomikos_branch("shop", std::chrono::minutes(3)), "TERMINATED");
    const std::string bytes = earlier + line(id, "COMMITTING");
    const std::size_t number_at = bytes.find(id.global) + 4;
    return {
        directory, directory / "tmlog1.log", bytes, id, atomikos_branch("shop", std::chrono::minutes(1)), [=](const std::string& damaged) {
            if (damaged.size() < bytes.size()) return damaged == earlier || damaged + '\n' == earlier;  // the log at an earlier time
            const std::string number = damaged.substr(number_at, 18);
            return !id.global.ends_with(number) && number.find_first_not_of("0123456789") == std::string::npos;  // another valid id
        }};
}

// The rollover has come between the prepare and the decision.
inline CommittedLog committed_bitronix_log(const std::filesystem::path& directory) {
    using enum databases::BitronixRecord::Status;
    const databases::XaId id = bitronix_branch(1), undecided = bitronix_branch(4);
    write_log(directory / "btm1.tlog", bitronix_journal(bitronix_records(id, {active, preparing}), {}, 256));
    const std::string records = bitronix_record(undecided, preparing) + bitronix_records(id, {prepared, committing});
    return {directory, directory / "btm2.tlog", bitronix_journal(records, {}, 256), id, undecided};
}

inline std::vector<CommittedLog> committed_logs(const std::filesystem::path& directory) {
    return {committed_narayana_log(directory / "narayana"), committed_atomikos_log(directory / "atomikos4", true),
            committed_atomikos_log(directory / "atomikos6", false), committed_bitronix_log(directory / "bitronix")};
}

}  // namespace indoubt::tests
