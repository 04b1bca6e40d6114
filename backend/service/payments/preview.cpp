// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/preview.h"

#include <optional>

#include "service/accounts/aliases.h"
#include "service/accounts/client_legs.h"
#include "service/host/restored_copy.h"
#include "service/payments/admission_parts.h"

namespace indoubt::operators {

static std::optional<Progress> refusal_of_row(AdmissionParts& parts, const view::View& view, const events::PaymentPtr& row) {
    if (const auto accepted = require_accepted_restore(parts.host); !accepted) return failed_with(accepted.error());
    for (const events::Leg& leg : row->legs)
        if (const auto node = node_of_name(view, *row, leg); !node) return failed_with(node.error());
    if (const auto allowed = client_may_pay(parts.host, *row); !allowed) return failed_with(allowed.error());
    const auto named = name_accounts(view, parts.host.facts().shape, row);
    return named ? parts.account_banks.preview(named->foreign_banks) : std::nullopt;
}

void check_preview(AdmissionParts& parts, std::vector<PreviewedRow> rows) {
    const view::View view = parts.host.hub().snapshot();
    const auto as_admitted = [&](const events::PaymentPtr& payment) {
        const auto named = name_accounts(view, parts.host.facts().shape, payment);
        return parts.clearing.with_legs(named ? named->payment : payment);
    };
    std::erase_if(rows, [&](const PreviewedRow& row) {
        if (const auto refusal = refusal_of_row(parts, view, row.payment)) {
            if (!row.is_suspected()) *row.answer = *refusal;
            return true;
        }
        if (row.answer->refusal == events::Refusal::cancelled) return false;  // It would be paid under another key.
        if (!parts.host.hub().forced_keys().contains(row.payment->idempotency_key)) return false;
        const auto answer = parts.keys.answer_if_forced(*as_admitted(row.payment));
        if (answer) *row.answer = *answer;
        return answer.has_value();
    });
    parts.risk.preview(view, rows, as_admitted);
}

}  // namespace indoubt::operators
