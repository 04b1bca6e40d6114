// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator should do about a cause, in the words of the console and the command line.
#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::batch {

// One part of a next step, for a program that takes it.
struct StepAction {
    enum class Kind : std::uint8_t { remove_fault, restart, resume, check_host, check_accounts, restore_etcd, run_doctor };
    Kind kind = Kind::remove_fault;
    base::NodeId node = {};
    view::FaultRow fault = {};
};
std::string_view word(StepAction::Kind kind);  // "remove-fault"

struct NextStep {
    Text text;                             // a phrase such as "restart T"; empty if there is no advice
    bool is_wait = false;                  // nothing needs to be done, and `text` is a complete sentence that says why
    std::vector<StepAction> actions = {};  // in order; empty if the step concerns single payments, or needs judgement
};

NextStep next_step(const view::View& view, const view::Cause& cause);

}  // namespace indoubt::batch
