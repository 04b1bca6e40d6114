// SPDX-License-Identifier: GPL-3.0-or-later
// The tables and the default procedures.
#pragma once
#include <string>
#include <vector>

#include "xa/databases/rows.h"
#include "xa/databases/server.h"

namespace indoubt::sql {

struct SchemaObject {
    std::string name, definition;
    base::Error creation_failed(const base::Error& cause) const;
};

// Selects the names of those that exist.
const char* existing_objects_query(databases::Engine engine);
// In the order of creation. Only the default procedures need indoubt_accounts, so it is not missing once both procedures exist.
std::vector<SchemaObject> missing_objects(databases::Engine engine, const databases::Rows& existing);

}  // namespace indoubt::sql
