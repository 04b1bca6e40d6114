// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/time_zone.h"

#include <absl/time/time.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <cstdlib>
#include <ctime>
#include <filesystem>

namespace indoubt::base {
namespace {

// An absl::TimeZone is a pointer to data that is never freed.
std::atomic<absl::TimeZone> business_zone;
std::atomic<bool> has_business_zone = false;

Result<absl::TimeZone> load_zone(const std::string& name) {
    // The library also accepts paths and names such as "localtime", which mean something else on each machine.
    const auto plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '/' || c == '_' || c == '-' || c == '+'; };
    absl::TimeZone zone;
    if (!name.empty() && name[0] >= 'A' && name[0] <= 'Z' && std::ranges::all_of(name, plain) && absl::LoadTimeZone(name, &zone))
        return zone;
    return invalid_argument(
        msg("time zone: '%1' is unknown; use a name such as Europe/Berlin or UTC, and check that the package tzdata is installed", name));
}

}  // namespace

std::string machine_time_zone() {
    std::string name = "UTC";
    std::error_code error;
    if (const char* variable = std::getenv("TZ"))
        name = variable[0] == ':' ? variable + 1 : variable;
    else if (std::filesystem::exists("/etc/localtime", error))
        name = std::filesystem::read_symlink("/etc/localtime", error).string();
    constexpr std::string_view folder = "zoneinfo/";
    if (const auto at = name.find(folder); at != std::string::npos) name.erase(0, at + folder.size());
    return load_zone(name) ? name : std::string();
}

Result<> check_time_zone(const std::string& name) {
    const auto zone = load_zone(name);
    return zone ? Result<>(Ok{}) : zone.error();
}

Result<> set_business_zone(const std::string& name) {
    if (!name.empty()) {
        const auto zone = load_zone(name);
        if (!zone) return zone.error();
        business_zone = *zone;
    }
    has_business_zone = !name.empty();
    return Ok{};
}

std::int64_t business_offset(std::int64_t utc_s) {
    if (has_business_zone) return business_zone.load().At(absl::FromUnixSeconds(utc_s)).offset;
    const std::time_t at = utc_s;
    std::tm local{};
    return ::localtime_r(&at, &local) ? local.tm_gmtoff : 0;
}

std::int64_t business_time_to_utc(std::int64_t local_s) {
    if (has_business_zone) return absl::ToUnixSeconds(business_zone.load().At(absl::CivilSecond(1970) + local_s).pre);
    const std::time_t at = local_s;
    std::tm fields{};
    ::gmtime_r(&at, &fields);
    fields.tm_isdst = -1;
    return std::mktime(&fields);
}

}  // namespace indoubt::base
