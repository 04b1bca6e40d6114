// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/disk_limits.h"

#include <cerrno>

namespace indoubt::base {

Text no_room(int error_number) {
    switch (error_number) {
        case ENOSPC:
            return msg("the disk is full; free some space");
        case EDQUOT:
            return msg("the disk quota is exceeded; delete some files or request a larger quota");
        case EFBIG:
            return msg("the file size limit of this process is exceeded; raise it (ulimit -f, or LimitFSIZE= for a service)");
        default:
            return {};
    }
}

}  // namespace indoubt::base
