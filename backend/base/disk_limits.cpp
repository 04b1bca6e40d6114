// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/disk_limits.h"

#include <cerrno>

namespace indoubt::base {

Text no_room(int error_number) {
    switch (error_number) {
        case ENOSPC:
            return msg("the disk is full; free some space");
        case EDQUOT:
            return msg("your disk quota is used up; delete files of yours there, or ask for a larger quota");
        case EFBIG:
            return msg(
                "no file of this process may become that large; start it with a higher limit (ulimit -f, or LimitFSIZE= of a service)");
        default:
            return {};
    }
}

}  // namespace indoubt::base
