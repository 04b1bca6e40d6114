// SPDX-License-Identifier: GPL-3.0-or-later
// How a claim that goes from one person to another is written down. A release is the claim of nobody: programs that know no releases read
// it as one too, and show the payment as free. Who released it, and from whom a claim was taken over, stands in the reason, where they show
// it as it is.
//
//   claim by "",    "released by ana: my shift ends"          which as_given() reads as: release claim by ana, "my shift ends"
//   claim by "ben", "taken over from ana: she is at lunch"
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "events/record.h"

namespace indoubt::events {

OperatorNote release_as_written(OperatorNote given);
// What a person has ordered, of any note: a release and a withdrawal are written otherwise.
OperatorNote as_given(const OperatorNote& written);
std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written);

// The reason of a claim, for the one who had it before.
struct TakeOver {
    std::string from, why;  // `from` is empty: it was nobody's
};
std::string text(const TakeOver& take_over);
TakeOver take_over_of(std::string_view reason);

}  // namespace indoubt::events
