// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that `participant check` tests (resources/docs/reference/accounts-contract.md).
#pragma once
#include "cli/participant/probe.h"

namespace indoubt::cli::contract {

enum class Verdict : std::uint8_t { passed, failed, not_checked };

struct RuleResult {
    std::string rule;
    Verdict verdict = Verdict::passed;
    std::string detail;
};

struct Hooks {
    std::function<base::Result<>()> restart;  // optional
    std::function<bool()> interrupted;
    std::function<void(const RuleResult&)> report;
};

// Reports every rule, and the cleanup last. After a failure it skips to the cleanup, because faulty accounts could lose money in further
// tests. An error means that the test accounts are unsuitable or that the restart failed.
base::Result<> check_rules(Probe& probe, const Hooks& hooks);

}  // namespace indoubt::cli::contract
