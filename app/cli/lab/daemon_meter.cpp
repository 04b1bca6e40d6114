// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/lab/daemon_meter.h"

#include <algorithm>
#include <ctime>
#include <fstream>
#include <string>

#include "client/api/operator_client.h"

namespace indoubt::cli {
namespace {

// The number after `label` in one of the process's files in /proc.
std::optional<std::uint64_t> labelled_number(pid_t process, const std::string& file, const std::string& label) {
    std::ifstream words("/proc/" + std::to_string(process) + "/" + file);
    std::uint64_t number = 0;
    for (std::string word; words >> word;)
        if (word == label && words >> number) return number;
    return std::nullopt;
}

}  // namespace

std::optional<ProcessUse> use_of_process(pid_t process) {
    clockid_t clock = 0;
    timespec time{};
    const auto written = labelled_number(process, "io", "wchar:"), peak_kib = labelled_number(process, "status", "VmHWM:");
    if (!written || !peak_kib || clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &time) != 0) return std::nullopt;
    return ProcessUse{static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9, static_cast<double>(*written),
                      *peak_kib * 1024};
}

HistoryLagMeter::HistoryLagMeter(client::OperatorClient& client)
    : m_task(base::real_clock(), "history-lag", std::chrono::milliseconds(250), [this, &client] {
          const auto info = client.info();
          const std::lock_guard lock(m_mutex);
          if (info) m_longest_ns = std::max(m_longest_ns, info->history_lag_ns);
      }) {
    m_task.start();
}

std::optional<std::int64_t> HistoryLagMeter::longest_ns() const {
    const std::lock_guard lock(m_mutex);
    return m_longest_ns;
}

}  // namespace indoubt::cli
