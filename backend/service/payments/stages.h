// SPDX-License-Identifier: GPL-3.0-or-later
// The stages that every payment passes before a coordinator starts it. stages.cpp has the table.
#pragma once
#include <array>
#include <cstddef>
#include <string_view>
#include <utility>

#include "service/payments/submission.h"

namespace indoubt::operators {

struct AdmissionParts;

// It has no default, so a row without an entry for some origin does not compile.
struct StageEntry {
    explicit constexpr StageEntry(bool is_run) : applies(is_run) {}
    bool applies;
};

struct AdmissionStage {
    std::string_view name;
    StageResult (*run)(AdmissionParts&, Submission&);  // It may block only for a due payment. After a Wait, it runs again.
    std::array<StageEntry, std::to_underlying(Origin::count)> entries;

    constexpr bool applies_to(Origin origin) const { return entries[std::to_underlying(origin)].applies; }
};

extern const std::array<AdmissionStage, 15> stages;

// The stages up to Expand sign the request, claim its duplicates and fix its legs, so they are not repeated once passed. After a wait in
// any later one, admission resumes with the next.
inline constexpr std::size_t expand_stage = 4, first_repeated_stage = expand_stage + 1;

}  // namespace indoubt::operators
