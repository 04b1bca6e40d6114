// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/day_starts.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <map>
#include <mutex>
#include <sstream>
#include <system_error>
#include <vector>

#include "net/security/files.h"

namespace indoubt::operators {
namespace {

// With a smaller lead, only the last moments of yesterday count for today too.
constexpr std::chrono::nanoseconds negligible_lead = std::chrono::seconds(10);
constexpr std::size_t day_starts_kept = 8;

struct DayStart {
    events::Day day = 0;
    std::int64_t hlc = 0;
    friend bool operator==(const DayStart&, const DayStart&) = default;
};
using DayStarts = std::map<std::string, std::vector<DayStart>>;  // by application, with the most recently used day last

// Each line has an application, a day and a hybrid time. A damaged file counts as empty, which can only add payments to a day.
Result<DayStarts> read_day_starts(const Host& host) {
    constexpr std::size_t bytes_max = 1U << 20;
    const std::string path = host.data_file(day_starts_file);
    DayStarts starts;
    if (std::error_code code; !std::filesystem::exists(path, code) && !code) return starts;
    const auto text = security::read_private_file(path, bytes_max, security::Holds::settings);
    if (!text) return text.error();
    std::istringstream words(*text);
    for (std::string application; words >> application;) {
        DayStart start;
        if (!(words >> start.day >> start.hlc)) return DayStarts();
        starts[application].push_back(start);
    }
    return starts;
}

Result<> save_day_starts(Host& host, const DayStarts& starts) {
    std::string text;
    for (const auto& [application, days] : starts)
        for (const DayStart& start : days) text += application + ' ' + std::to_string(start.day) + ' ' + std::to_string(start.hlc) + '\n';
    return host.save_progress(day_starts_file, text);
}

// Every day with a payment since the first of `days` is among them, so a later date that is not has had none yet.
std::int64_t start_of_day(const std::vector<DayStart>& days, events::Day day, std::int64_t now_hlc) {
    // A restart continues the hybrid clock at the last record, which may be older than the noted time.
    if (const auto known = std::ranges::find(days, day, &DayStart::day); known != days.end()) return std::min(known->hlc, now_hlc);
    return !days.empty() && days.back().day < day ? now_hlc : 0;
}

}  // namespace

Result<std::int64_t> begin_application_day(Host& host, const std::string& application, events::Day day) {
    static std::mutex file_mutex;  // The applications share one file.
    const std::lock_guard lock(file_mutex);
    auto starts = read_day_starts(host);
    if (!starts) return starts.error();
    std::vector<DayStart>& days = (*starts)[application];
    const std::vector<DayStart> before = days;
    std::int64_t start_hlc = 0;
    if (const std::int64_t now_hlc = host.now_ns(); now_hlc - host.machine_ns() > negligible_lead.count()) {
        start_hlc = start_of_day(days, day, now_hlc);
        std::erase_if(days, [day](const DayStart& other) { return other.day == day; });
        if (days.size() >= day_starts_kept) days.erase(days.begin());
        days.push_back({day, start_hlc});
    } else {
        days.clear();  // This day is not noted, so a later lead must not rely on the earlier ones.
    }
    if (days == before) return start_hlc;
    if (auto saved = save_day_starts(host, *starts); !saved) return saved.error();
    return start_hlc;
}

}  // namespace indoubt::operators
