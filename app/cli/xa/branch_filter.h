// SPDX-License-Identifier: GPL-3.0-or-later
// The filter language (view/filter/filter.h) over what databases hold prepared. It has two words more: `database:` and `owner:`.
#pragma once
#include <string>
#include <vector>

#include "xa/databases/global.h"

namespace indoubt::cli {

base::Result<> keep_fitting(std::vector<databases::Global>& transactions, const std::string& filter, std::int64_t now_ns);

}  // namespace indoubt::cli
