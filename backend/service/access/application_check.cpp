// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/application_check.h"

#include <utility>

#include "base/text.h"
#include "events/application_key.h"

namespace indoubt::operators {

base::Result<> check_application_name(const std::string& name) {
    if (events::is_application_name(name)) return base::Ok{};
    return base::invalid_argument(
        msg("application.name: must have 1 to %1 lower-case letters, digits or hyphens", events::application_name_bytes_max));
}

base::Result<> check_application(const rpcs::Application& application) {
    using Role = rpcs::Application::Role;
    if (auto valid = check_application_name(application.name); !valid) return valid;
    if (application.role == Role::none) return base::invalid_argument(msg("application.role: specify whether it pays or collects"));
    if (application.accounts.empty() || application.accounts.size() > rpcs::application_accounts_max)
        return base::invalid_argument(msg("application.accounts: specify 1 to %1 accounts", rpcs::application_accounts_max));
    const base::Amount &limit = application.limit, &daily = application.daily;
    for (const auto& [field, amount] : {std::pair("application.limit", limit), std::pair("application.daily", daily)}) {
        if (amount == base::Amount() && application.role == Role::collect)
            return base::invalid_argument(msg("%1: required for an application that collects", field));
        if (amount != base::Amount() && (amount.minor <= 0 || amount.currency.empty() || amount.currency.is_instrument()))
            return base::invalid_argument(msg("%1: must be a positive amount in a currency", field));
    }
    if (!limit.currency.empty() && !daily.currency.empty() && limit.currency != daily.currency)
        return base::invalid_argument(msg("application.daily: must be in the same currency as the limit for one payment"));
    if (application.rate > rpcs::application_rate_max)
        return base::invalid_argument(msg("application.rate: at most %1 calls a second", rpcs::application_rate_max));
    return base::Ok{};
}

}  // namespace indoubt::operators
