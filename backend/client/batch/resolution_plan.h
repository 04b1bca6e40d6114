// SPDX-License-Identifier: GPL-3.0-or-later
// The preview of a bulk rollback, commit or closing. It holds a fixed list of payments, and what the service would do with each of them.
// resolution_run.h executes it. The functions block; any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "client/batch/summary.h"
#include "view/queries/payment_story.h"

namespace indoubt::batch {

struct Resolution {
    bool commit = false;  // For a closing, this means paid.
    bool closes = false;
};

enum class Course : std::uint8_t {
    safe,       // Nothing is forced. A closing books nothing, and follows the decision.
    forced,     // The outcome is forced at every bank.
    corrected,  // The closing books the entries that are missing or wrong.
    kept,       // The closing keeps a forced outcome instead of following the decision.
    skipped,
    finished,  // The payment already has this outcome or result.
};
std::string_view word(Course course);  // for JSON output
Text label(Course course);             // for users
inline bool is_sent(Course course) { return course != Course::skipped && course != Course::finished; }

struct PlannedPayment {
    Member payment;
    Course course = Course::skipped;
    Text reason = {};
    bool needs_approval = false;
    // The possible heuristic damage if it is forced, the amounts that a correction books, or the amounts that are kept.
    events::Sums at_stake = {};
    view::NextAttempt next_attempt = {};  // of a rollback
};

struct PlanTotal {
    std::size_t payments = 0;
    events::Sums money = {}, at_stake = {};
    void add(const PlannedPayment& planned);
};

struct PlanGroup {
    Course course = Course::skipped;
    Text reason;
    bool needs_approval = false;
    PlanTotal total = {};
};

struct ResolutionPlan {
    Resolution resolution;
    std::vector<PlannedPayment> payments = {};  // ordered by course
    std::size_t finished_before = 0;            // Further selected payments had finished, and are not listed.
    view::CompleteUntil complete_until = {};    // of the search, if a filter selected the payments
    std::size_t finished_otherwise = 0;         // Of `finished_before`, these have another result than the requested one.

    std::vector<PlanGroup> groups() const;
    PlanTotal total(Course course) const;
    PlanTotal to_send() const;
    std::size_t needing_approval() const;
    // What could pay these payments after a rollback that does not cancel them. Only the next attempt of the result is set.
    view::WholeOutcome after_rollback() const;
    // A sentence with the worst case, or with what a closing books or keeps, for each currency. Empty if no money is at stake.
    Text stake_text() const;
};

// The money that the branches for which `counts` holds would get wrong together.
events::Sums stake_at_banks(const view::Transaction& payment, const std::function<bool(const view::Branch&)>& counts);

// Asks the service about one payment, and changes nothing.
base::Result<PlannedPayment> plan_payment(client::OperatorClient& client, Resolution resolution, const std::string& actor,
                                          const Member& payment);

// `go_on` is called on any thread with the number of payments checked so far, and cancels by returning false.
using PlanProgress = std::function<bool(std::size_t checked)>;
base::Result<ResolutionPlan> plan_resolution(client::OperatorClient& client, Resolution resolution, const Summary& selection,
                                             const PlanProgress& go_on);

// The same for all payments that match a filter. Those that have finished are counted, and not listed.
base::Result<ResolutionPlan> plan_resolution(client::OperatorClient& client, Resolution resolution, const Summary& selection,
                                             const std::string& filter, const PlanProgress& go_on);

}  // namespace indoubt::batch
