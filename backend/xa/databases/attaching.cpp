// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/attaching.h"

#include <future>

#include "base/text.h"

namespace indoubt::databases {

Candidate try_out(const AttachedServer& server, const std::vector<AttachedServer>& attached, const Password& password) {
    auto others = std::async(std::launch::async, [&] { return survey(attached); });
    Candidate candidate{std::move(survey({server}, password).front()), {}, {}};
    const auto known = others.get();
    if (!candidate.asked.look) return candidate;
    const About& about = candidate.asked.server->about();
    for (const Surveyed& one : known)
        if (one.look && !about.running.empty() && one.server->about().running == about.running) candidate.same_as = one.attached.name;
    candidate.remarks = about.warnings;
    if (candidate.asked.look->replica)
        candidate.remarks.emplace_back(
            msg("it is a replica: prepared transactions must be resolved on its primary. Attach the primary too"));
    return candidate;
}

}  // namespace indoubt::databases
