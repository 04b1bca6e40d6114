// SPDX-License-Identifier: GPL-3.0-or-later
// The rules for an application's settings that need no state. They apply to a request and to the users file.
#pragma once
#include <string>

#include "base/result.h"
#include "rpcs/applications.h"

namespace indoubt::operators {

base::Result<> check_application_name(const std::string& name);
base::Result<> check_application(const rpcs::Application& application);  // including its name

}  // namespace indoubt::operators
