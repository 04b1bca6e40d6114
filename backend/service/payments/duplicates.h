// SPDX-License-Identifier: GPL-3.0-or-later
// Which rows of a payment file repeat payments that were made. One rule, as a pure function over values.
//
// Ids are the end-to-end and the instruction id. Compared are only payments between the same accounts with the same amount.
//   paid before          the same row of the same file; or the same ids and execution date; where one of the dates is missing: the same
//                        ids, and paid within 5 days
//   suspected duplicate  the same ids, and an execution date up to 5 days away, or none and paid longer ago; or other ids within 5 days, if
//                        the reference is the same too, if a row of an earlier file had neither ids nor a reference, or if the
//                        payment is from a file that this one repeats (the same message id, or a row paid before; without ids, one with
//                        the same reference);
//                        or the same row of the same file, whose dates were read the other way then
//   new                  everything else: two equal invoices in one file, next month's wages with the same ids and a new date
// Where one account number is known at several banks, the banks have to be the same too; if one of the two names none, whatever fits but
// for that is suspected. Each payment answers for one row only, and whoever fits best comes first. One that waits for its day answers like
// one that was paid on it.
//
// A name that is not an IBAN means another account at each participant. A row is only suspected if a name differs in case or punctuation,
// or if its bank was mapped to another participant. The same row of the same file was paid before, wherever it would go now.
//
// What waited for its day and was withdrawn was not paid: a row that would repeat it is suspected, never paid before. So is a row that
// repeats one whose withdrawal may be among lost records. One that was refused on its day, or could not begin, holds back nothing: the same
// row is a new try. All of these answer only for rows that repeat no other payment.
//
// Payments of importers that did not store the execution date count as dated on the day they were paid. They paid late what was due
// earlier, so a row with the same ids and an earlier date is suspected however far away it is.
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
    std::size_t earlier = npos;  // whom it repeats: an index into the payments that were made
    const char* why = "";        // a translatable() entry, shown after "suspected duplicate: "
};

using RepeatedFiles = std::set<std::string, std::less<>>;  // message ids

// `rows`: of one file, all of them or those that came together. `today` dates the rows that name no day. `repeated`: the earlier files
// that this file is known to repeat; those found now are added.
std::vector<Verdict> find_duplicates(std::span<const events::Likeness> rows, std::span<const events::EarlierPayment> paid,
                                     events::Day today, RepeatedFiles& repeated);

}  // namespace indoubt::operators
