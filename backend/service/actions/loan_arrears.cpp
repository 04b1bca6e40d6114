// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/loan_arrears.h"

#include "events/notes.h"
#include "events/series.h"
#include "service/history/forced_attempts.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

std::set<std::uint32_t> LoanArrears::numbers() const {
    std::set<std::uint32_t> all;
    for (const view::TransactionPtr& instalment : instalments) all.insert(instalment->payment->recurrence->number);
    return all;
}

Result<LoanArrears> arrears_of(Host& host, const std::string& key, NodeId bank) {
    const auto missed = missed_instalments(host, bank);
    if (!missed) return missed.error();
    LoanArrears arrears;
    for (const view::TransactionPtr& instalment : *missed) {
        if (events::series_key(instalment->payment->idempotency_key) != key) continue;
        if (view::is_pending(*instalment)) return open_case_error(*instalment);
        if (!instalment->written_off) arrears.instalments.push_back(instalment);
    }
    return arrears;
}

Result<> write_off(Host& host, const LoanArrears& arrears, const events::OperatorNote& by) {
    const auto note = events::with_facts({by.actor, {}, by.ticket, {}, {}},
                                         {.kind = events::NoteKind::remark,
                                          .comment = msg("the loan was cancelled, and the interest of this instalment is written off"),
                                          .action_kind = events::ActionKind::write_off});
    for (const view::TransactionPtr& instalment : arrears.instalments)
        if (const auto written = write_down(host, instalment->xid, instalment.get(), note); !written) return written.error();
    host.hub().refresh();
    return base::Ok{};
}

}  // namespace indoubt::operators
