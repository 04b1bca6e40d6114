// SPDX-License-Identifier: GPL-3.0-or-later
// What the expansion of original payments and of follow-ups share: the stage of admission that makes the legs of a payment from its type.
// These functions never wait.
#pragma once
#include <optional>

#include "payments/types/fill.h"
#include "payments/types/type.h"
#include "service/payments/submission.h"

namespace indoubt::operators {

// The type that the request names, if the request fits it. The request gets the type's exact name.
Result<const types::Type*> type_of_request(Host& host, const types::Book& book, events::Payment& request);
// The type that releases authorisations of the given type, or null.
const types::Type* release_type(const types::Book& book, std::string_view authorisation);

Result<types::Account> account_at(const view::View& view, const events::Party& party, const char* field);

// Whether the request is a retry of the payment with the same key, whose legs stay unchanged. If the type adds a fee to the amount and that
// fee has changed since, the requested amount is not recognised.
bool is_repeated(const types::Type& type, const events::Payment& asked, const view::Transaction& made,
                 const std::optional<types::Remainder>& then);

// Gives the submission its payment, which is `filled` as `type` has made it from `asked`, with the names of the banks' own accounts.
// Those that are missing are only planned.
StageResult set_expanded(Host& host, Submission& submission, events::Payment filled, types::Type type, types::Asked asked);

}  // namespace indoubt::operators
