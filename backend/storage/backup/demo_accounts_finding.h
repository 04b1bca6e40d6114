// SPDX-License-Identifier: GPL-3.0-or-later
// The finding that a production cluster has demo accounts. It stops nothing, so it comes last, and doctor prints it as a warning.
#pragma once
#include "storage/backup/findings.h"

namespace indoubt::backup {

inline constexpr const char* demo_accounts_subject = "demo-accounts";

inline bool is_about_demo_accounts(const rpcs::Finding& finding) {
    return kind_of(finding) == FindingKind::configuration && finding.subject == demo_accounts_subject;
}

}  // namespace indoubt::backup
