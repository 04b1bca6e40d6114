// SPDX-License-Identifier: GPL-3.0-or-later
// What the stages after the comparison would do with the rows of a previewed file. It pays nothing, and may block.
#pragma once
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

struct AdmissionParts;

// A row that the import may submit, and the answer that the later stages can amend.
struct PreviewedRow {
    events::PaymentPtr payment;
    Progress* answer = nullptr;
    bool is_suspected() const {
        return answer->refusal == events::Refusal::suspected_duplicate || answer->refusal == events::Refusal::cancelled;
    }
};

void check_preview(AdmissionParts& parts, std::vector<PreviewedRow> rows);

}  // namespace indoubt::operators
