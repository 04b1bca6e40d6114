// SPDX-License-Identifier: GPL-3.0-or-later
// Settles a day's variation margin. A run has no state of its own: it pays the difference between what is due and what the history shows.
//
// The payments of a member on one day have numbered idempotency keys, and a number is used only once the one before it is final. Two runs
// that see the same history therefore use the same key, and a run that is repeated, killed or concurrent pays nothing twice. The functions
// block.
#pragma once
#include "base/wide_sum.h"
#include "client/api/replies.h"
#include "client/securities/margin_calls.h"

namespace indoubt::securities {

enum class MarginState : std::uint8_t { settled, to_collect, to_pay, pending, failed, withheld };
std::string_view word(MarginState state);

struct MarginLine : MarginCall {
    std::int64_t settled_minor = 0;                  // All amounts are positive if the member receives them.
    std::optional<std::int64_t> pending_minor = {};  // of a payment whose result is not final
    std::uint32_t next_number = 1;
    bool is_withheld = false;  // Its payout waits, because it has not paid for an earlier day.
    Text detail = {};          // why its payment has failed, is pending or is withheld

    std::int64_t open_minor() const { return due_minor - settled_minor; }
    MarginState state() const;
};

// A payment of zero, which records that a correction has cancelled the debt of this member.
struct MarginRelease {
    view::AccountRow member;
    std::string key;
};

struct MarginRun {
    MarginDay day;
    std::vector<MarginLine> lines = {};
    bool corrects = false;             // The day's last payment was calculated from other figures.
    bool has_other_figures = false;    // Any of its payments was.
    bool has_these_figures = false;    // One was calculated from these, so their doubts have been answered.
    std::string next_date = {};        // of the next day that has been run
    std::string repeated_date = {};    // of the previous one, if its prices or all its amounts were the same
    base::WideSum reserved_minor = 0;  // collected for other days, and not paid out yet
    base::WideSum lacking_minor = 0;   // what the clearing house lacks to make every payout
    std::optional<MarginRelease> release = {};

    bool is_settled() const;
    Text summary() const;

  private:
    Text amounts_summary() const;
};

// The doubts about the figures are raised in `prices`, unless this day has already been run with them.
base::Result<MarginRun> plan_margin(client::OperatorClient& client, const std::string& house, workload::TableFile& positions,
                                    workload::TableFile& prices, base::Rounding rounding);
// Collects, and then pays out if every payout is covered. Without `correct`, it refuses a run that `corrects`.
base::Result<MarginRun> run_margin(client::OperatorClient& client, const MarginDay& day, bool correct, const std::string& actor);

}  // namespace indoubt::securities
