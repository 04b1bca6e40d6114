// SPDX-License-Identifier: GPL-3.0-or-later
// What the `branches` commands start from: the decision record, and the transactions that the attached servers list now.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/context.h"
#include "cli/xa/branches.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cli {

struct Inspection {
    std::shared_ptr<recovery::Recovery> recovery;
    std::shared_ptr<const recovery::Snapshot> snapshot;
    std::vector<std::string> unchecked = {};  // the servers whose branches are not known
};

base::Error no_server_attached();
base::Result<std::shared_ptr<recovery::Recovery>> open_recovery(const BranchOptions& options, const databases::Password& password = {});
// Asks all servers once. NOT_FOUND: none is attached.
base::Result<Inspection> inspect(const BranchOptions& options, const databases::Password& password);
// The same for a person: it asks for missing passwords, and prints warnings and the error.
std::optional<Inspection> inspect(Context& context, const BranchOptions& options);

bool is_prepared(const recovery::Branch& branch);
bool is_prepared(const recovery::Transaction& transaction);  // a server lists a branch of it now
bool is_mixed(const recovery::Transaction& transaction);     // and nobody has dismissed it

// The one transaction that the id in `options` names, among those that `wanted` accepts. If there are several, its server chooses.
base::Result<const recovery::Transaction*> find_transaction(Context& context, const Inspection& inspection, const BranchOptions& options,
                                                            bool (*wanted)(const recovery::Transaction&) = is_prepared);

}  // namespace indoubt::cli
