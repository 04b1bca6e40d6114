// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/host.h"

namespace indoubt::operators {

base::Error of_another_cluster(const Xid& xid, const events::ClusterShape& here) {
    const std::string own =
        here.tag() == 0 ? "have 32 digits" : "begin with " + Xid{here.coordinator, 1, 1, here.tag()}.text().substr(0, 8);
    return base::invalid_argument("this XID belongs to another cluster: " + xid.text() + "; those of this one " + own +
                                  "; name the cluster that issued it with --connect");
}

}  // namespace indoubt::operators
