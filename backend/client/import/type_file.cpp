// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/type_file.h"

#include <algorithm>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "payments/types/file.h"

namespace indoubt::workload {

base::Result<std::string> read_type_file(const std::string& path) {
    const auto bytes = base::read_file(path, 2 * types::file_bytes_max);  // UTF-16 takes twice the space of the text that is loaded
    if (!bytes) return bytes.error();
    const auto text = base::decode_unicode(*bytes);
    if (!text) return base::invalid_argument(msg("%1: %2", path, text.error().message));
    return *text;
}

base::Result<TypePreview> preview_types(client::OperatorClient& client, const std::string& path) {
    const auto text = read_type_file(path);
    if (!text) return text.error();
    const auto loaded = types::read_types(*text, types::built_in());
    if (!loaded) return base::invalid_argument(msg("%1: %2", path, loaded.error().message));
    // A cluster that has lost its own file cannot list its types, and loading one is the repair.
    const auto listed = client::list_types(client);
    if (!listed && listed.error().code != base::ErrorCode::data_loss) return listed.error();
    const auto current = listed ? *listed : std::vector<client::PaymentType>();
    const types::Book book = types::with_built_in(*loaded);
    TypePreview preview{*text, {}};
    for (const types::Type& type : book.types) {
        const auto old = std::ranges::find(current, type.name, &client::PaymentType::name);
        // The cluster adapts its built-in types to its banks, so their lines cannot be compared.
        if (!loaded->find(type.name) && (old == current.end() || !old->loaded)) continue;
        const TypeChange change{type.name, old == current.end() ? std::string() : old->line, types::written(type)};
        if (change.before != change.after) preview.changes.push_back(change);
    }
    for (const client::PaymentType& type : current)
        if (!book.find(type.name)) preview.changes.push_back({type.name, type.line, {}});
    return preview;
}

}  // namespace indoubt::workload
