// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/export/csv_tables.h"

#include <algorithm>
#include <string_view>

#include "base/money.h"
#include "base/strings.h"
#include "base/time_text.h"
#include "events/masked_text.h"
#include "events/references.h"
#include "payments/types/type.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {

namespace {

using base::csv_count;
using base::csv_time;
using base::CsvCell;

std::string spoken(const CsvLook& look, const Text& text) { return look.say ? look.say(text) : text.english(); }

std::string shown(const CsvLook& look, const std::string& account) { return look.masked ? events::mask_account(account) : account; }

CsvCell decimal(std::int64_t minor, Currency currency) { return base::csv_number(base::decimal_text(minor, currency.minor_digits())); }

CsvCell day_of(const std::string& time) { return csv_time(time.substr(0, time.find('T'))); }

}  // namespace

std::string iso_time(std::int64_t utc_ns, Zone zone) {
    if (utc_ns == 0) return {};
    return base::local_text(utc_ns, (shown_ns(utc_ns, zone) - utc_ns) / 1'000'000'000, "%Y-%m-%dT%H:%M:%E3S%Ez");
}

static CsvCells shared_heads() {
    CsvCells heads{"date",          "started",          "ended",   "state", "amount", "currency", "xid",   "debtor_name", "debtor_account",
                   "creditor_name", "creditor_account", "on_hold", "due",   "damage", "forced",   "reason"};
    for (const auto& kind : events::reference_kinds) heads.emplace_back(std::string(kind.id));
    for (const char* head : {"idempotency_key", "remark", "protocol", "claimed_by", "ordered_by"}) heads.emplace_back(head);
    return heads;
}

static CsvCells shared_cells(const Transaction& payment, const CsvLook& look) {
    static const events::Payment none;
    const events::Payment& ordered = payment.payment ? *payment.payment : none;
    const auto amount = [&](std::int64_t minor) { return payment.payment ? decimal(minor, ordered.amount.currency) : std::string(); };
    const std::string started = iso_time(payment.begun_hlc, look.zone);
    const Text reason = payment.reason.empty() ? Text() : why_aborted(payment);
    CsvCells cells{day_of(started),
                   csv_time(started),
                   csv_time(iso_time(payment.ended_hlc, look.zone)),
                   std::string(state_word(payment)),
                   amount(ordered.amount.minor),
                   payment.payment ? ordered.amount.currency.code() : std::string(),
                   payment.stored ? std::string() : payment.xid.text(),
                   ordered.debtor.name,
                   shown(look, ordered.debtor.account),
                   ordered.creditor.name,
                   shown(look, ordered.creditor.account),
                   amount(payment.held_minor()),
                   csv_time(iso_time(ordered.due_at_ns, look.zone)),
                   payment.damage ? amount(payment.damage_minor) : std::string(),
                   payment.heuristic == Heuristic::none ? std::string() : std::string(events::word(payment.heuristic)),
                   spoken(look, look.masked ? events::mask_accounts_in(reason, &ordered) : reason)};
    for (const auto& kind : events::reference_kinds) cells.emplace_back(ordered.refs.*kind.text);
    for (const std::string* text :
         {&ordered.idempotency_key, &ordered.remark.english(), &payment.protocol.name, &payment.claimed_by, &ordered.by})
        cells.emplace_back(*text);
    return cells;
}

CsvCells payment_heads() {
    CsvCells heads = shared_heads();
    heads.emplace_back("result");
    return heads;
}

CsvCells payment_cells(const Transaction& payment, const CsvLook& look) {
    CsvCells cells = shared_cells(payment, look);
    cells.emplace_back(std::string(word(result_of(payment))));
    return cells;
}

CsvCells whole_payment_heads() {
    CsvCells heads = shared_heads();
    heads.insert(heads.end(), {"payment_state", "attempts", "execution_date", "type", "other_amounts", "result"});
    return heads;
}

CsvCells whole_payment_cells(const Transaction& row, std::int64_t now_hlc, const CsvLook& look) {
    CsvCells cells = shared_cells(row, look);
    cells.insert(cells.end(), {std::string(word(status_of(row, now_hlc))), csv_count(attempts_of(row)),
                               csv_time(row.payment ? row.payment->execution_date : std::string())});
    cells.emplace_back(std::string(row.payment ? types::type_of(*row.payment) : std::string_view()));
    std::string& others = cells.emplace_back().text;
    if (row.payment) others = base::join(events::other_amounts(*row.payment), " / ", [](const auto& one) { return base::text(one); });
    cells.emplace_back(std::string(word(result_of(row))));
    return cells;
}

CsvCells account_heads() {
    return {"node",    "account", "bank",  "holder", "currency", "posted",    "on_hold", "available",
            "changed", "kind",    "state", "floor",  "ceiling",  "day_limit", "aliases"};
}

CsvCells account_cells(const AccountRow& account, const CsvLook& look) {
    return {account.node.name(),
            shown(look, full_name(account)),
            account.bank,
            account.holder,
            account.currency.code(),
            decimal(account.posted_minor, account.currency),
            decimal(account.held_minor, account.currency),
            events::has_floor(account.kind) ? decimal(account.available_minor(), account.currency) : std::string(),
            csv_time(iso_time(account.changed_hlc, look.zone)),
            std::string(events::word(account.kind)),
            std::string(events::word(account.state)),
            decimal(account.floor_minor, account.currency),
            account.ceiling_minor == 0 ? std::string() : decimal(account.ceiling_minor, account.currency),
            account.day_limit_minor == 0 ? std::string() : decimal(account.day_limit_minor, account.currency),
            account.aliases};
}

CsvCells event_heads() {
    return {"date", "time", "node", "incarnation", "number", "kind", "event", "record", "xid", "reference", "amount", "currency"};
}

CsvCells event_cells(const events::Event& event, const PaymentPtr& payment, const CsvLook& look) {
    const std::string time = iso_time(event.hlc, look.zone);
    return {day_of(time),
            csv_time(time),
            event.node.name(),
            csv_count(event.incarnation),
            csv_count(event.seq),
            std::string(events::word(event.kind)),
            spoken(look, events::title(event)),
            event.lsn == 0 ? std::string() : csv_count(event.lsn),
            event.xid.empty() ? std::string() : event.xid.text(),
            payment ? events::best_reference(*payment) : std::string(),
            payment ? decimal(payment->amount.minor, payment->amount.currency) : std::string(),
            payment ? payment->amount.currency.code() : std::string()};
}

}  // namespace indoubt::view
