// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/account_banks.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/text.h"
#include "storage/tables/archive.h"
#include "storage/tables/record_reader.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

// Whether the branch that was prepared here has booked nothing, and never will.
base::Result<bool> was_undone(Connection& connection, const base::Xid& xid) {
    const auto records = records_of_payment(connection, xid);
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

base::Result<NamedBanks> banks_named(Connection& connection, std::string_view account, std::uint64_t after_lsn, std::size_t most,
                                     std::string_view own) {
    NamedBanks named;
    named.last_lsn = after_lsn;
    auto select = Statement::prepare(connection, "SELECT lsn FROM by_account WHERE account = ?1 AND lsn > ?2 ORDER BY lsn LIMIT ?3");
    if (!select.ok()) return select.error();
    select->bind(1, account);
    select->bind(2, static_cast<std::int64_t>(after_lsn));
    select->bind(3, static_cast<std::int64_t>(most));
    std::size_t rows = 0;
    RecordReader reader(connection);
    StoredRecord stored;
    for (auto step = select->step(); step != Statement::Step::done; step = select->step(), ++rows) {
        if (step == Statement::Step::error) return connection.error(Operation::search);
        named.last_lsn = static_cast<std::uint64_t>(select->number(0));
        const auto there = reader.at(named.last_lsn, stored);
        if (!there.ok()) return there.error();
        if (!*there) continue;
        const auto event = wire::decode_event(stored.event, wire::Origin::own);
        if (!event.ok()) return base::data_loss(msg("record %1 of %2 is damaged", named.last_lsn, connection.path()));
        const events::Record* record = event->record();
        if (!record || record->kind != events::RecordKind::prepared || !record->payment) continue;
        const std::string bank = bank_named(*record->payment, account, own);
        if (bank.empty() || std::find(named.banks.begin(), named.banks.end(), bank) != named.banks.end()) continue;
        const auto undone = was_undone(connection, event->xid);
        if (!undone) return undone.error();
        if (!*undone) named.banks.push_back(bank);
    }
    named.complete = rows < most;
    return named;
}

}  // namespace indoubt::storage
