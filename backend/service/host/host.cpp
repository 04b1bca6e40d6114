// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/host.h"

#include "net/security/files.h"
#include "service/host/request_counter.h"

namespace indoubt::operators {

Host::Host() : m_requests(std::make_unique<RequestCounter>(*this)) {}

Host::~Host() = default;

Result<> Host::save_setting(std::string_view name, const std::string& content) {
    const std::string path = data_file(name);
    return path.empty() ? Result<>(base::Ok{}) : security::write_private_file(path, content);
}

base::Error of_another_cluster(const Xid& xid, const events::ClusterShape& here) {
    const Text own =
        here.tag() == 0 ? msg("have 32 digits") : msg("begin with %1", Xid{here.coordinator, 1, 1, here.tag()}.text().substr(0, 8));
    return base::invalid_argument(
        msg("the XID %1 belongs to another cluster (XIDs of this cluster %2); select the cluster that issued it with --connect", xid.text(),
            own));
}

std::int64_t Host::appended_hlc() {
    constexpr std::int64_t recent_ns = 50'000'000;  // a busy hub is always this close, and is not disturbed
    if (hub().watermark() < now_ns() - recent_ns) hub().refresh();
    return hub().watermark() - 1;
}

}  // namespace indoubt::operators
