// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/innodb_status.h"

#include <charconv>

#include "base/strings.h"

namespace indoubt::databases {

namespace {

// 0 if the label or the number is missing.
std::uint64_t number_after(std::string_view line, std::string_view label) {
    const std::size_t at = line.find(label);
    std::uint64_t value = 0;
    if (at != std::string_view::npos) std::from_chars(line.data() + at + label.size(), line.data() + line.size(), value);
    return value;
}

}  // namespace

InnodbStatus parse_innodb_status(std::string_view output) {
    InnodbStatus status;
    status.truncated = output.find("END OF INNODB MONITOR OUTPUT") == std::string_view::npos;
    InnodbTransaction* current = nullptr;
    for (const std::string_view line : base::split_terminated(output, '\n')) {
        if (line.starts_with("---TRANSACTION ")) {
            constexpr std::string_view prepared = ", ACTIVE (PREPARED) ";
            current = line.find(prepared) == std::string_view::npos ? nullptr : &status.prepared[number_after(line, "---TRANSACTION ")];
            if (current) current->seconds = static_cast<std::int64_t>(number_after(line, prepared));
        } else if (line.find("... truncated...") != std::string_view::npos) {
            status.truncated = true;
        } else if (line.starts_with("MariaDB thread id ") || line.starts_with("MySQL thread id ")) {
            if (current) current->connection = number_after(line, " thread id ");
            current = nullptr;  // its query follows
        } else if (const std::size_t heap = line.find(" lock struct(s), heap size "); heap != std::string_view::npos) {
            status.row_locks += number_after(line.substr(heap + std::string_view(" lock struct(s), ").size()), ", ");
            if (current) current->changed_rows = number_after(line, "undo log entries ");
        } else if (line == "FILE I/O") {
            current = nullptr;
        }
    }
    return status;
}

}  // namespace indoubt::databases
