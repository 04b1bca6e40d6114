// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/likeness.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <chrono>

#include "base/account_number.h"
#include "base/encoding.h"
#include "base/limits.h"
#include "base/strings.h"
#include "base/time_zone.h"
#include "base/utf8.h"

namespace indoubt::events {

namespace {

constexpr std::string_view row_prefix = "import-", undated = "undated", banks_prefix = "-at";
constexpr std::size_t row_size = row_prefix.size() + 32;

// Normalises an account for comparison, ignoring hyphens and case. Older versions stored it as it was spelt in the file.
std::string plain(std::string_view account) {
    const std::string number = base::account_number(account);
    std::string out;
    for (const char c : base::upper(number))
        if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')) out += c;
    return out.empty() ? number : out;
}

std::string bank_of(const Party& party, std::string_view plain_account) {
    return base::means_iban(plain_account, party.bic) ? std::string() : base::bank_code(party.bic);
}

Likeness::Account account_of(const Payment& payment, LegKind kind, const std::string& plain_account) {
    const Party& party = kind == LegKind::debit ? payment.debtor : payment.creditor;
    if (base::means_iban(plain_account, party.bic)) return {};
    const std::string bank = base::bank_code(party.bic);
    if (made_before_dates(payment.idempotency_key)) return {{}, {}, bank};  // those importers did not look accounts up
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const Leg& leg : *legs)
            if (leg.kind == kind && (leg.account == party.account || plain(leg.account) == plain_account))
                return {leg.node, leg.account, bank.empty() ? base::bank_code(leg.bank) : bank};
    return {{}, {}, bank};
}

std::string short_digest(const std::string& text) { return base::hex_number(base::digest128(text).high); }

std::string id_of(const std::string& id) { return id == "NOTPROVIDED" ? std::string() : id; }  // the ISO 20022 placeholder for a missing id

// Older versions stored the apostrophe that stops a spreadsheet from evaluating the text. End-to-end ids still have it, and the on-disk
// index depends on those.
std::string_view without_guard(std::string_view reference) {
    const std::size_t sign = reference.find_first_not_of('\'');
    const bool guarded = sign != 0 && sign != reference.npos && std::string_view("=+-@").find(reference[sign]) != std::string_view::npos;
    return guarded ? reference.substr(1) : reference;
}

std::string date_in_remark(const std::string& remark) {
    constexpr std::string_view before = "execution date ", after = " is past";
    const std::size_t at = remark.find(before);
    if (at == remark.npos || remark.compare(std::min(at + before.size() + 10, remark.size()), after.size(), after) != 0) return {};
    const std::string date = remark.substr(at + before.size(), 10);
    return day_of(date) ? date : std::string();
}

}  // namespace

std::optional<Day> day_of(std::string_view date) {
    const auto number = [&](std::size_t from, std::size_t size) {
        int value = -1;
        const auto [end, error] = std::from_chars(date.data() + from, date.data() + from + size, value);
        return error == std::errc{} && end == date.data() + from + size ? value : -1;
    };
    if (date.size() != 10 || date[4] != '-' || date[7] != '-') return std::nullopt;
    using namespace std::chrono;
    const int y = number(0, 4), m = number(5, 2), d = number(8, 2);
    if (y < 0 || m < 0 || d < 0) return std::nullopt;
    const year_month_day day(year(y), month(static_cast<unsigned>(m)), std::chrono::day(static_cast<unsigned>(d)));
    if (!day.ok()) return std::nullopt;
    return static_cast<Day>(sys_days(day).time_since_epoch().count());
}

Day day_of_ns(std::int64_t utc_ns) {
    using namespace std::chrono;
    const std::int64_t at = floor<seconds>(nanoseconds(utc_ns)).count();
    return static_cast<Day>(floor<days>(seconds(at + base::business_offset(at))).count());
}

Likeness likeness_of(const Payment& payment) {
    Likeness like;
    const std::string payer = plain(payment.debtor.account), payee = plain(payment.creditor.account);
    if (!payer.empty() && !payee.empty())
        like.money = payer + ' ' + payee + ' ' + std::to_string(payment.amount.minor) + payment.amount.currency.code();
    like.payer = account_of(payment, LegKind::debit, payer);
    like.payee = account_of(payment, LegKind::credit, payee);
    if (const std::string from = bank_of(payment.debtor, payer), to = bank_of(payment.creditor, payee); !from.empty() || !to.empty())
        like.written_banks = from + ' ' + to;
    like.end_to_end_id = id_of(payment.refs.end_to_end_id);
    like.instruction_id = id_of(payment.refs.instruction_id);
    like.reference =
        without_guard(base::beginning(payment.refs.reference, base::limits::text_bytes_max));  // earlier versions truncated it here
    like.message_id = payment.refs.message_id;
    like.key = payment.idempotency_key;
    like.date = day_of(payment.execution_date);
    like.source = payment.source_row;
    if (constexpr std::size_t uuid_size = 36; payment.refs.uetr.size() == uuid_size) like.uetr = base::lower(payment.refs.uetr);
    return like;
}

bool identifies_payment(std::string_view id) {
    constexpr std::string_view placeholders = " notprovided notavailable nonref none null nil na nan unknown noid noref tbd ";
    constexpr std::size_t row_digits_max = 3;
    std::string letters = base::lower(id);
    std::erase_if(letters, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0; });
    letters.erase(0, letters.find_first_not_of('0'));
    const bool is_row_number = letters.size() <= row_digits_max && letters.find_first_not_of("0123456789") == std::string::npos;
    return !is_row_number && !placeholders.contains(' ' + letters + ' ');
}

// Only rows of files have a message id. The keys of other payments are fewer, because each one is a term of the index.
CorrectionKeys correction_keys(const Likeness& like) {
    if (like.money.empty()) return {};
    const std::string payer = like.money.substr(0, like.money.find(' ') + 1);
    const bool is_row = !like.message_id.empty();
    CorrectionKeys keys;
    if (!like.uetr.empty()) keys.uetr = 'u' + payer + like.uetr;
    if (is_row && identifies_payment(like.end_to_end_id)) keys.id = 'i' + payer + like.end_to_end_id;
    if (is_row || !like.reference.empty()) keys.purpose = 'p' + like.money.substr(0, like.money.rfind(' ') + 1) + like.reference;
    return keys;
}

bool comes_from_file(const Payment& payment) { return payment.follows.empty() && !payment.refs.file.empty(); }

std::string_view row_of(std::string_view key) {
    const std::string_view row = key.substr(0, row_size);
    const bool digits = row.size() == row_size && row.find_first_not_of("0123456789abcdef", row_prefix.size()) == row.npos;
    return digits && row.starts_with(row_prefix) && (key.size() == row_size || key[row_size] == '-') ? row : std::string_view();
}

bool made_before_dates(std::string_view key) { return key.size() == row_size && !row_of(key).empty(); }

std::string dated_key(std::string_view row, std::string_view execution_date) {
    return std::string(row) + '-' + std::string(execution_date.empty() ? undated : execution_date);
}

static constexpr std::string_view again_prefix = "-again-";

std::string_view key_without_banks(std::string_view key) {
    return row_of(key).empty() ? key : key.substr(0, std::min(key.find(banks_prefix, row_size), key.find(again_prefix, row_size)));
}

std::string key_after_cancellation(const std::string& key, int number) { return key + std::string(again_prefix) + std::to_string(number); }

Payment with_date(const Payment& payment) {
    Payment dated = payment;
    if (!made_before_dates(payment.idempotency_key)) return dated;
    if (dated.execution_date.empty()) dated.execution_date = date_in_remark(payment.remark.english());
    if (dated.execution_date.empty() && payment.due_at_ns != 0) dated.execution_date = date_text(day_of_ns(payment.due_at_ns));
    dated.idempotency_key = dated_key(payment.idempotency_key, dated.execution_date);
    // A payment without ids is identified by its reference, because files with the same message id may have different invoices in the same
    // row.
    const Likeness like = likeness_of(payment);
    if (!like.has_ids() && !payment.refs.reference.empty()) dated.idempotency_key += '-' + short_digest(payment.refs.reference);
    if (!like.written_banks.empty()) dated.idempotency_key += std::string(banks_prefix) + short_digest(like.written_banks);
    return dated;
}

}  // namespace indoubt::events
