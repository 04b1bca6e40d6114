// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows of a payment file that duplicate earlier payments. This is a pure function over values.
//
// The ids are the end-to-end id and the instruction id. Only payments with the same accounts and amount are compared; the
// others are in corrected_rows.h.
//   paid before          - the same row of the same file
//                        - the same ids and execution date
//                        - the same ids, one of the dates is missing, and paid within 5 days
//   suspected duplicate  - the same ids, and an execution date up to 5 days away, or no date and paid longer ago
//                        - other ids within 5 days, if the reference is the same, if a row of an earlier file had neither ids nor a
//                          reference, or if the payment is from a file that this one repeats (the same message id, or a row that was
//                          paid before; without ids, a row with the same reference)
//                        - two rows within 5 days that have neither ids nor a number in their references
//                        - the same row of the same file, whose dates were then read with day and month swapped
//   new                  everything else, such as two equal invoices in one file, or next month's wages with the same ids and a new date
// If an account number is known at several banks, the banks must match too. If one side names no bank, a row that otherwise matches is
// suspected. Each payment matches at most one row, and the best match wins. A scheduled payment counts as paid on its execution date.
//
// A name that is not an IBAN means a different account at each participant. A row is only suspected if a name differs in case or
// punctuation, or if its bank was mapped to another participant. The same row of the same file counts as paid before under any mapping of
// banks to participants.
//
// Every row that was not paid before is also compared with the cancelled payments, by the same rules. If a cancellation may only be among
// lost records, a matching row is suspected instead. A scheduled payment that was rejected on its execution date, or could not start,
// blocks nothing: the same row is a new attempt. These payments are matched only with rows that duplicate no other payment.
//
// Payments from importers that did not store the execution date are dated by the day on which they were paid. Those importers paid overdue
// rows late, so a row with the same ids and an earlier date is suspected, however much earlier it is.
#pragma once
#include <functional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "events/likeness.h"

namespace indoubt::operators {

enum class DuplicateKind : std::uint8_t {
    none,
    paid_before,
    suspected,
    tried_before,  // it may be paid
};

struct Verdict {
    static constexpr std::size_t npos = static_cast<std::size_t>(-1);
    DuplicateKind repeat = DuplicateKind::none;
    std::size_t earlier = npos;    // the index of the earlier payment that the row duplicates
    const char* why = "";          // a translatable() entry, shown after "suspected duplicate: "
    std::size_t cancelled = npos;  // the index of the cancelled payment that the row repeats
};

using RepeatedFiles = std::set<std::string, std::less<>>;  // message ids

// `rows` are all rows of one file, or one batch of them. `today` is the date of rows that have none. `repeated` holds the earlier files
// that this file is known to repeat; those found now are added.
std::vector<Verdict> find_duplicates(std::span<const events::Likeness> rows, std::span<const events::EarlierPayment> paid,
                                     events::Day today, RepeatedFiles& repeated);

}  // namespace indoubt::operators
