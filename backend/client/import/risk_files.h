// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the files of a backtest from disk (resources/docs/reference/risk-rules.md). Errors name the file and the line.
#pragma once
#include <string>
#include <vector>

#include "payments/files/table_file.h"
#include "payments/risk/observation.h"

namespace indoubt::workload {

inline constexpr std::size_t labelled_bytes_max = 128u << 20;

// The text of a valid rule file, in UTF-8.
base::Result<std::string> read_rule_file(const std::string& path);
// Each row is a committed payment, whose label becomes known after `label_delay_ns`.
base::Result<std::vector<risk::Observation>> read_labelled_csv(TableFile& file, std::int64_t label_delay_ns);

}  // namespace indoubt::workload
