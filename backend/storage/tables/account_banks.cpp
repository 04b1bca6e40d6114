// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/account_banks.h"

#include <algorithm>

#include "base/account_number.h"
#include "storage/tables/archive.h"
#include "storage/tables/record_reader.h"

namespace indoubt::storage {

namespace {

// Whether the branch that was prepared here has booked nothing, and never will.
base::Result<bool> was_undone(IndexFile& index, Connection& log, const base::Xid& xid) {
    const auto records = records_of_payment(index, log, xid);
    if (!records.ok()) return records.error();
    bool undone = false;
    for (const events::Event& event : records->events) {
        const events::Record* record = event.record();
        if (!record || record->coordinator) continue;
        if (record->kind == events::RecordKind::heuristic) return record->outcome == events::Outcome::abort;
        if (record->kind == events::RecordKind::decision) undone = record->outcome == events::Outcome::abort;
    }
    return undone;
}

std::string bank_named(const events::Payment& payment, std::string_view account, std::string_view own) {
    for (const events::Leg& leg : payment.legs) {
        if (leg.name() != account) continue;
        const events::Party& party = leg.kind == events::LegKind::debit ? payment.debtor : payment.creditor;
        std::string bank = party.account == leg.account ? base::bank_code(party.bic) : "";
        if (!bank.empty() && (bank != own || !payment.refs.file.empty())) return bank;
    }
    return "";
}

}  // namespace

base::Result<NamedBanks> banks_named(IndexFile& index, Connection& log, std::string_view account, std::uint64_t after_lsn, std::size_t most,
                                     std::string_view own) {
    NamedBanks named;
    named.last_lsn = after_lsn;
    const auto found = index.find(account_term(account), {.after = after_lsn, .most = most});
    if (!found) return found.error();
    RecordReader reader(log);
    for (const std::uint64_t lsn : *found) {
        named.last_lsn = lsn;
        const auto event = reader.event_at(lsn);
        if (!event) return event.error();
        const events::Record* record = event->record();
        if (!record || record->kind != events::RecordKind::prepared || !record->payment) continue;
        const std::string bank = bank_named(*record->payment, account, own);
        if (bank.empty() || std::find(named.banks.begin(), named.banks.end(), bank) != named.banks.end()) continue;
        const auto undone = was_undone(index, log, event->xid);
        if (!undone) return undone.error();
        if (!*undone) named.banks.push_back(bank);
    }
    named.complete = found->size() < most;
    return named;
}

}  // namespace indoubt::storage
