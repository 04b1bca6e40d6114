// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers for tests that write the logs of transaction managers.
#pragma once
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

#include "xa/databases/xa_id.h"

namespace indoubt::tests {

inline void write_log(const std::filesystem::path& file, const std::string& bytes) {
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file, std::ios::binary) << bytes;
}

// The second branch of an Atomikos transaction that began `age` ago.
inline databases::XaId atomikos_branch(const std::string& manager, std::chrono::milliseconds age) {
    const auto began = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()) - age;
    return {1096044365, manager + std::to_string(began.count()) + "00001", manager + "2"};
}

// One line of an Atomikos 4 log, with two participants.
inline std::string atomikos4_line(const std::string& id, bool committed, const std::string& state, std::int64_t expires_ms,
                                  const std::string& manager) {
    const auto participant = [&](int number) {
        return R"({"uri":")" + manager + std::to_string(number + 1) + R"(","state":")" + state + R"(","expires":)" +
               std::to_string(expires_ms) + R"(,"resourceName":"bank)" + std::to_string(number) + R"("})";
    };
    return R"({"id":")" + id + R"(","wasCommitted":)" + (committed ? "true" : "false") + R"(,"participants":[)" + participant(0) + "," +
           participant(1) + "]}\n";
}

}  // namespace indoubt::tests
