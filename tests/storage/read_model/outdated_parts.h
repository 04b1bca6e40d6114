// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a payment history look as if an earlier version had written some of its parts.
#pragma once
#include <string>

#include "storage/tables/page_checksums.h"

namespace indoubt::tests {

inline bool outdate_part(const std::string& path, const std::string& part) {
    auto connection = storage::open_with_checksums(path, storage::Connection::Mode::existing);
    return connection && connection->execute(("UPDATE part SET version = 0 WHERE name = '" + part + "'").c_str()).ok() &&
           connection->number("SELECT changes()").value() == 1;
}

}  // namespace indoubt::tests
