// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/restored_copy.h"

#include <algorithm>

#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

using events::Safeguard;

static bool can_be_a_stopped_copy(const Host& host) { return host.facts().shape.environment == "production"; }

// A coordinator that has scheduled payments logs the restore itself, but without `found_ns`.
static bool is_restore_unlogged(const Host& host, const std::optional<Safeguard>& logged) {
    const std::int64_t backup_ns = host.restore_to_accept_ns();
    if (backup_ns == 0 || !can_be_a_stopped_copy(host)) return false;
    if (!logged || logged->since_ns < backup_ns) return true;
    return logged->since_ns == backup_ns && logged->state == Safeguard::State::open && !stops_payments(*logged);
}

bool stops_payments(const Safeguard& restore) { return restore.state == Safeguard::State::open && restore.found_ns != 0; }

std::optional<Safeguard> newest_restore(const Host& host) {
    auto logged = newest_safeguard(host, Safeguard::Kind::restore);
    if (!is_restore_unlogged(host, logged)) return logged;
    // Its version follows from the backup's time, so that it cannot replace an acceptance that this process has not read yet.
    return Safeguard{.kind = Safeguard::Kind::restore,
                     .at_ns = std::max(host.restore_to_accept_ns(), logged ? logged->at_ns : 0) + 1,
                     .state = Safeguard::State::open,
                     .since_ns = host.restore_to_accept_ns(),
                     .found_ns = host.machine_ns()};
}

Result<> require_accepted_restore(Host& host) {
    if (!can_be_a_stopped_copy(host)) return base::Ok{};
    if (const auto restore = newest_restore(host); !restore || !stops_payments(*restore)) return base::Ok{};
    return base::Error{base::ErrorCode::unavailable,
                       msg("this cluster is a restored copy, and pays nothing until an administrator accepts the restore; see "
                           "`indoubtctl recovery show`"),
                       base::ReasonCode::recovery_pending};
}

void log_restored_copy(Host& host) {
    if (!is_restore_unlogged(host, newest_safeguard(host, Safeguard::Kind::restore))) return;
    if (const auto restore = newest_restore(host)) (void)write_everywhere(host, *restore);  // The next run repeats it.
}

}  // namespace indoubt::operators
