// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/vote_time.h"

#include <QCoreApplication>
#include <QVariant>

#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

constexpr const char* vote_time = "voteTimeMs";

struct VoteTime {
    Q_DECLARE_TR_FUNCTIONS(VoteTime)
};

}  // namespace

void setVoteTime(Session& session, std::int64_t ms) { session.setProperty(vote_time, static_cast<qlonglong>(ms)); }

std::int64_t voteTimeMs(const Session& session) { return session.property(vote_time).toLongLong(); }

QString givesUpText(const Session& session) {
    const std::int64_t ms = voteTimeMs(session);
    if (ms == 0) return VoteTime::tr("The coordinator aborts automatically when the vote timeout expires.");
    return VoteTime::tr("If votes are missing %1 after a payment started, the coordinator aborts it.").arg(ageText(ms * 1'000'000));
}

}  // namespace indoubt::console::feed
