// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/feed/dead_letters.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/encoding.h"
#include "base/time_text.h"
#include "base/utf8.h"
#include "cli/common/context.h"
#include "net/security/registry.h"

namespace indoubt::cli {

std::filesystem::path default_dead_letter_file() { return security::state_directory() / "dead-letters.jsonl"; }

base::Result<> record_dead_letter(const std::filesystem::path& file, const brokers::Delivery& message, const Text& reason) {
    Json record{{"at", base::utc_text(now_ns())}, {"id", message.id}, {"reason", reason}};
    base::valid_utf8(message.body) ? record["body"] = message.body : record["body_base64"] = base::base64(message.body);
    const std::string line = record.dump(-1, ' ', false, Json::error_handler_t::replace) + '\n';

    std::error_code ignored;
    std::filesystem::create_directories(file.parent_path(), ignored);
    const int descriptor = ::open(file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_DSYNC, 0600);
    const ssize_t written = descriptor < 0 ? -1 : ::write(descriptor, line.data(), line.size());
    const int cause = written < 0 ? errno : ENOSPC;
    if (descriptor >= 0) ::close(descriptor);
    if (written == std::ssize(line)) return base::Ok{};
    return base::unavailable(msg("cannot record a dead letter in %1: %2", file.string(), std::strerror(cause)));
}

}  // namespace indoubt::cli
