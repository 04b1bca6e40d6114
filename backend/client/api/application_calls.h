// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and changes the applications of a cluster. The calls block.
#pragma once
#include <string>
#include <vector>

#include "client/api/operator_client.h"
#include "rpcs/applications.h"

namespace indoubt::client {

Result<std::vector<rpcs::Application>> list_applications(OperatorClient& client);
Result<rpcs::ChangedApplication> change_application(OperatorClient& client, const rpcs::ApplicationChange& change);

std::vector<std::string> account_names(const rpcs::Application& application);
// An account that the application already has keeps its bank. The service finds the banks of the others.
void set_accounts(rpcs::Application& application, const std::vector<std::string>& names);

}  // namespace indoubt::client
