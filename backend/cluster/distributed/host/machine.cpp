// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/machine.h"

#include <linux/magic.h>
#include <sys/utsname.h>
#include <sys/vfs.h>

#include "base/utf8.h"

namespace indoubt::cluster {

std::string machine_name() {
    utsname system{};
    const std::string name = ::uname(&system) == 0 ? static_cast<const char*>(system.nodename) : "";
    return base::valid_utf8(name) ? name : "";
}

std::string network_file_system_of(const std::filesystem::path& directory) {
    constexpr std::uint32_t cifs_magic = 0xFF534D42, smb2_magic = 0xFE534D42, ceph_magic = 0x00C36400, gfs2_magic = 0x01161970;
    struct statfs system {};
    if (::statfs(directory.c_str(), &system) != 0) return {};
    switch (static_cast<std::uint32_t>(system.f_type)) {
        case NFS_SUPER_MAGIC:
            return "NFS";
        case SMB_SUPER_MAGIC:
        case cifs_magic:
        case smb2_magic:
            return "SMB";
        case ceph_magic:
            return "CephFS";
        case gfs2_magic:
            return "GFS2";
        case OCFS2_SUPER_MAGIC:
            return "OCFS2";
        case V9FS_MAGIC:
            return "9P";
        case FUSE_SUPER_MAGIC:  // GlusterFS and most other shared file systems
            return "FUSE";
        default:
            return {};
    }
}

}  // namespace indoubt::cluster
