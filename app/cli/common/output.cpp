// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/output.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "cli/common/context.h"

namespace indoubt::cli {

void keep_standard_streams() {
    // The lowest free number is given out: in this order each takes its own. The wrong way round on purpose.
    for (const int wanted : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        if (::fcntl(wanted, F_GETFD) < 0 && errno == EBADF) (void)!::open("/dev/null", wanted == STDIN_FILENO ? O_WRONLY : O_RDONLY);
}

int finish_output(int code) {
    const bool failed_before = std::ferror(stdout) != 0;
    errno = 0;
    if (std::fflush(stdout) == 0 && !failed_before) return code;
    const std::string why = errno != 0 ? std::string(": ") + std::strerror(errno) : std::string();
    tell("indoubtctl: cannot write to stdout{}; the command may still have been carried out\n", why);
    return exit_bad_input;
}

}  // namespace indoubt::cli
