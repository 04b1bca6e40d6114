// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a file of payment types (resources/docs/reference/payment-types.md). The functions block, and their errors name the file.
#pragma once
#include <string>
#include <vector>

#include "client/api/type_calls.h"

namespace indoubt::workload {

// The text in UTF-8, for client::load_types().
base::Result<std::string> read_type_file(const std::string& path);

struct TypeChange {
    std::string name;
    std::string before, after;  // its line; empty if the type does not exist then
};
struct TypePreview {
    std::string text;
    std::vector<TypeChange> changes;
};
// What loading the file would change. The cluster checks the banks and accounts that it names only when it is loaded.
base::Result<TypePreview> preview_types(client::OperatorClient& client, const std::string& path);

}  // namespace indoubt::workload
