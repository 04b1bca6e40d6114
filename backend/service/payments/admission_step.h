// SPDX-License-Identifier: GPL-3.0-or-later
// What the steps of payment admission (admission.h) share.
#pragma once
#include <functional>
#include <optional>
#include <utility>

#include "base/text.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Hands a payment with its legs to the rest of the pipeline. The contract is that of Host::submit.
using NextStep = std::function<Result<>(events::PaymentPtr, std::optional<events::ProtocolChoice>, ProgressCallback)>;

// A row of a previewed file that the import may submit, and the answer that the later steps can amend.
struct PreviewedRow {
    events::PaymentPtr payment;
    Progress* answer = nullptr;
    bool is_suspected() const { return answer->refusal == events::Refusal::suspected_duplicate; }
};

// The final answer for a request that could not be processed.
inline Progress failed_with(const base::Error& error) {
    return {.stage = Progress::Stage::failed, .xid = {}, .code = error.code, .text = error.message, .reason = error.reason};
}

// The final answer for a valid payment that is aborted before it reaches a coordinator.
inline Progress aborted_with(events::Refusal refusal, Text why) {
    return {.stage = Progress::Stage::applied, .xid = {}, .outcome = events::Outcome::abort, .refusal = refusal, .text = std::move(why)};
}

}  // namespace indoubt::operators
