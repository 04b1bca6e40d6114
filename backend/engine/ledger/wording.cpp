// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/wording.h"

#include <algorithm>
#include <cctype>

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "events/event.h"

namespace indoubt::ledger::wording {

namespace {

bool looks_like_iban(const std::string& plain) {
    if (plain.size() < 15 || plain.size() > 34) return false;
    const auto letter = [&](std::size_t i) { return std::isalpha(static_cast<unsigned char>(plain[i])) != 0; };
    const auto digit = [&](std::size_t i) { return std::isdigit(static_cast<unsigned char>(plain[i])) != 0; };
    return letter(0) && letter(1) && digit(2) && digit(3);
}

Verdict no(Refusal refusal, Text text) {
    Verdict verdict;
    verdict.vote = Vote::no;
    verdict.refusal = refusal;
    verdict.text = std::move(text);
    return verdict;
}

Text milliseconds(std::int64_t ms) { return msg("%1 ms", ms); }

}  // namespace

std::string tail(const std::string& account) {
    std::string plain;
    for (char c : account)
        if (c != ' ') plain += c;
    const auto digits = std::ranges::count_if(plain, [](char c) { return c >= '0' && c <= '9'; });
    if (!looks_like_iban(plain)) return digits > 8 || digits == std::ssize(plain) ? events::mask_account(account) : account;
    const std::size_t last = (plain.size() - 1) / 4 * 4;  // start of the last group of four
    return plain.substr(last - 4, 4) + " " + plain.substr(last);
}

Verdict unknown_account(const std::string& account) {
    const auto [number, bank] = base::parts_of(account);
    if (!bank.empty()) return no(Refusal::unknown_account, msg("account %1 of %2 does not exist", tail(number), bank));
    const Text fault = base::number_fault(number);
    return no(Refusal::unknown_account, fault.empty() ? msg("account %1 does not exist", tail(number)) : msg("account %1 does not exist: %2", tail(number), fault));
}

Verdict bank_unclear(const std::string& number, const std::string& banks) {
    const std::string first = banks.substr(0, banks.find(' '));
    Text all = base::verbatim(first);
    for (std::size_t at = banks.find(' '); at != std::string::npos; at = banks.find(' ', at + 1))
        all = msg("%1 and %2", all, banks.substr(at + 1, banks.find(' ', at + 1) - at - 1));
    return no(Refusal::bank_unclear, msg("earlier payments named %1 as the bank of account %2; set its bank: %3", all, number, base::command_text("indoubtctl account set {} --bank {}", number, first)));
}

Verdict wrong_currency(const std::string& account, Currency kept, Currency asked) {
    return no(Refusal::wrong_currency, msg("account %1 is in %2, not %3", tail(account), kept.code(), asked.code()));
}

Verdict over_limit(const std::string& account, std::int64_t limit_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_limit, msg("account %1 has a limit of %2 per payment, %3 requested", tail(account), base::text({limit_minor, currency}), base::text({asked_minor, currency})));
}

Verdict insufficient_funds(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::insufficient_funds,
              msg("account %1 has %2 available, %3 requested", tail(account), base::text({available_minor, currency}), base::text({asked_minor, currency})));
}

Verdict account_closed(const std::string& account, bool closing) {
    return no(Refusal::account_closed, closing ? msg("account %1 is being closed", tail(account)) : msg("account %1 is closed", tail(account)));
}

Verdict loan_repaid(const std::string& account) { return no(Refusal::account_closed, msg("the loan of account %1 is already repaid", account)); }

Verdict loan_changing(const std::string& account) { return no(Refusal::lock_timeout, msg("another payment is repaying the loan of account %1; try again", account)); }

Verdict closing_abandoned(const std::string& account) { return no(Refusal::operator_order, msg("account %1 is no longer being closed", tail(account))); }

Verdict account_frozen(const std::string& account, bool only_out) {
    return no(Refusal::account_frozen, only_out ? msg("account %1 is frozen for outgoing payments", tail(account)) : msg("account %1 is frozen", tail(account)));
}

Verdict over_ceiling(const std::string& account, std::int64_t ceiling_minor, std::int64_t there_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_ceiling, msg("account %1 has a maximum balance of %2; %3 is posted or pending, %4 requested", tail(account), base::text({ceiling_minor, currency}), base::text({there_minor, currency}), base::text({asked_minor, currency})));
}

Verdict over_cap(const std::string&, std::int64_t cap_minor, std::int64_t owed_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_cap, msg("the debtor's bank has a net debit cap of %1; %2 is owed or pending, %3 requested", base::text({cap_minor, currency}), base::text({owed_minor, currency}), base::text({asked_minor, currency})));
}

Verdict over_day_limit(const std::string& account, std::int64_t limit_minor, std::int64_t spent_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_day_limit, msg("account %1 has a daily limit of %2; %3 is spent or on hold, %4 requested", tail(account), base::text({limit_minor, currency}), base::text({spent_minor, currency}), base::text({asked_minor, currency})));
}

Verdict balance_overflow(const std::string& account) { return no(Refusal::balance_overflow, msg("the balance of account %1 would overflow", tail(account))); }

Verdict no_lock(std::int64_t ms) { return no(Refusal::lock_timeout, msg("lock not acquired within %1", milliseconds(ms))); }

Verdict not_its_turn(const std::string& account, std::int64_t ms) {
    return no(Refusal::lock_timeout, msg("an earlier payment is waiting for funds on hold in account %1, which were not released within "
                                         "%2", tail(account), milliseconds(ms)));
}

Verdict money_on_hold(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, std::int64_t held_minor, Currency currency, std::int64_t ms) {
    return no(Refusal::lock_timeout, msg("account %1 has %2 available, %3 requested; %4 is on hold for payments that were not decided "
                                         "within %5", tail(account), base::text({available_minor, currency}), base::text({asked_minor, currency}), base::text({held_minor, currency}), milliseconds(ms)));
}

Verdict too_many_waiters(const std::string& account, std::size_t waiters) {
    return no(Refusal::too_many_waiters, msg("%1 payments are already waiting for account %2", waiters, tail(account)));
}

}  // namespace indoubt::ledger::wording
