// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/attached_logs.h"

#include <algorithm>
#include <iterator>

#include "base/shell_command.h"

namespace indoubt::databases {

AttachedLogs read_logs(const Attached& attached, const std::vector<std::string>& extra, std::int64_t extra_copied_ms) {
    AttachedLogs all;
    const auto add = [&](const std::string& directory, std::int64_t copied_ms, bool is_attached) {
        auto read = Decisions::read(directory, copied_ms);
        if (read) {
            std::ranges::move(*read, std::back_inserter(all.logs));
            return;
        }
        all.logs.push_back(Decisions::unreadable(directory));
        const Text& why = read.error().message;
        all.warnings.push_back(is_attached ? msg("%1. `%2` silences this warning", why,
                                                 base::command_text("indoubtctl database decisions --forget {}", directory))
                                           : why);
    };
    for (const std::string& directory : extra)
        add(directory, extra_copied_ms != 0 ? extra_copied_ms : attached.copied_ms(directory), false);
    for (const std::string& directory : attached.decisions()) add(directory, attached.copied_ms(directory), true);
    return all;
}

}  // namespace indoubt::databases
