// SPDX-License-Identifier: GPL-3.0-or-later
// How far an answer about the history is complete. Every list, total, export and report carries one.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/text.h"
#include "view/fold/written_time.h"

namespace indoubt::view {

struct CompleteUntil {
    enum class Reason : std::uint8_t {
        none,            // the answer is exact
        rebuilding,      // the read model is being rebuilt from the logs
        behind,          // payments have left the service's memory before the read model has received them
        unwritable,      // the read model cannot be written, for example because the disk is full
        unreadable_log,  // a log, or a record in it, cannot be read
        other_service,   // a service of the cluster did not answer
        unreachable,     // the gateway cannot reach a host, whose nodes may have further records
    };
    std::int64_t hlc = 0;  // the answer includes everything that happened up to this time; 0: unknown
    Reason reason = Reason::none;
    std::uint32_t percent = 0;  // progress of a rebuild
    Text detail = {};           // the cause as a clause, such as "record 17 of node A is damaged"

    bool exact() const { return reason == Reason::none; }
    friend bool operator==(const CompleteUntil&, const CompleteUntil&) = default;
};

std::string_view word(CompleteUntil::Reason reason);  // "rebuilding", "unreadable-log"; empty for none

// The bound of an answer that rests on both.
CompleteUntil earlier_of(const CompleteUntil& a, const CompleteUntil& b);

// Why the answer is incomplete, as a clause; empty for an exact answer.
Text cause_text(const CompleteUntil& bound);
// The one sentence that the console, the command line, exports and reports show; empty for an exact answer.
Text incomplete_text(const CompleteUntil& bound, Zone zone);

}  // namespace indoubt::view
