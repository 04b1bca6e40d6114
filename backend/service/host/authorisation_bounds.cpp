// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/authorisation_bounds.h"

#include <cstddef>
#include <filesystem>
#include <map>
#include <mutex>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/text.h"
#include "net/security/files.h"

namespace indoubt::operators {
namespace {

struct AuthorisationBound {
    events::Day day = 0;
    std::int64_t minor = 0;
};
using AuthorisationBounds = std::map<std::pair<std::string, std::string>, AuthorisationBound>;  // by application and currency

// Each line has an application, a currency, a day and an amount in minor units.
Result<AuthorisationBounds> read_authorisation_bounds(const Host& host) {
    constexpr std::size_t bytes_max = 1U << 20;
    const std::string path = host.data_file(authorisation_bounds_file);
    AuthorisationBounds bounds;
    if (std::error_code code; !std::filesystem::exists(path, code) && !code) return bounds;
    const auto text = security::read_private_file(path, bytes_max, security::Holds::settings);
    if (!text) return text.error();
    std::istringstream words(*text);
    for (std::string application, currency; words >> application;) {
        AuthorisationBound bound;
        if (!(words >> currency >> bound.day >> bound.minor)) return base::data_loss(msg("%1 is damaged", path));
        bounds[{application, currency}] = bound;
    }
    return bounds;
}

}  // namespace

Result<std::int64_t> read_authorisation_bound(const Host& host, const std::string& application, events::Day day, base::Currency currency) {
    const auto bounds = read_authorisation_bounds(host);
    if (!bounds) return bounds.error();
    const auto found = bounds->find({application, currency.code()});
    return found == bounds->end() || found->second.day < day ? std::int64_t{0} : found->second.minor;
}

Result<> save_authorisation_bound(Host& host, const std::string& application, events::Day day, base::Amount bound) {
    static std::mutex file_mutex;  // The applications share one file.
    const std::lock_guard lock(file_mutex);
    auto bounds = read_authorisation_bounds(host);
    if (!bounds && bounds.error().code == base::ErrorCode::data_loss) bounds = AuthorisationBounds();  // It is replaced.
    if (!bounds) return bounds.error();
    (*bounds)[{application, bound.currency.code()}] = {day, bound.minor};
    std::string text;
    for (const auto& [owner, one] : *bounds)
        if (one.day >= day)
            text += owner.first + ' ' + owner.second + ' ' + std::to_string(one.day) + ' ' + std::to_string(one.minor) + '\n';
    return host.save_progress(authorisation_bounds_file, text);
}

}  // namespace indoubt::operators
