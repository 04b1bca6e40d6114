// SPDX-License-Identifier: GPL-3.0-or-later
// The finding that the logs are ahead of the machine's clock. It can last for years and stops nothing, so it comes last.
#pragma once
#include "storage/backup/findings.h"

namespace indoubt::backup {

inline constexpr const char* logs_ahead_subject = "logs";

inline bool is_logs_ahead(const rpcs::Finding& finding) {
    return kind_of(finding) == FindingKind::clock && finding.subject == logs_ahead_subject;
}

}  // namespace indoubt::backup
