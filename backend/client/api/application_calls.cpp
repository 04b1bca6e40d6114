// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/application_calls.h"

#include <algorithm>
#include <utility>

#include "client/api/call.h"
#include "events/fields.h"

namespace indoubt::client {

Result<std::vector<rpcs::Application>> list_applications(OperatorClient& client) {
    auto list = call(client, rpcs::ApplicationQuery{});
    if (!list) return list.error();
    return std::move(list->applications);
}

Result<rpcs::ChangedApplication> change_application(OperatorClient& client, const rpcs::ApplicationChange& change) {
    return call(client, change);
}

std::vector<std::string> account_names(const rpcs::Application& application) {
    std::vector<std::string> names;
    names.reserve(application.accounts.size());
    for (const rpcs::ApplicationAccount& each : application.accounts) names.push_back(each.account);
    return names;
}

void set_accounts(rpcs::Application& application, const std::vector<std::string>& names) {
    auto earlier = std::exchange(application.accounts, {});
    for (const std::string& name : names) {
        const auto kept = std::ranges::find(earlier, name, &rpcs::ApplicationAccount::account);
        application.accounts.push_back(kept == earlier.end() ? rpcs::ApplicationAccount{{}, name} : *kept);
        if (kept != earlier.end()) earlier.erase(kept);  // Two banks can have accounts of one name.
    }
}

}  // namespace indoubt::client
