// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/wording.h"

#include <cctype>

#include "base/account_number.h"

namespace indoubt::ledger::wording {

namespace {

bool looks_like_iban(const std::string& plain) {
    if (plain.size() < 15 || plain.size() > 34) return false;
    const auto letter = [&](std::size_t i) { return std::isalpha(static_cast<unsigned char>(plain[i])) != 0; };
    const auto digit = [&](std::size_t i) { return std::isdigit(static_cast<unsigned char>(plain[i])) != 0; };
    return letter(0) && letter(1) && digit(2) && digit(3);
}

Verdict no(Refusal refusal, std::string text) {
    Verdict verdict;
    verdict.vote = Vote::no;
    verdict.refusal = refusal;
    verdict.text = std::move(text);
    return verdict;
}

}  // namespace

std::string tail(const std::string& account) {
    std::string plain;
    for (char c : account)
        if (c != ' ') plain += c;
    if (!looks_like_iban(plain)) return account;
    const std::size_t last = (plain.size() - 1) / 4 * 4;  // start of the last group of four
    return plain.substr(last - 4, 4) + " " + plain.substr(last);
}

Verdict unknown_account(const std::string& account) {
    const auto [number, bank] = base::parts_of(account);
    const std::string fault = bank.empty() ? base::number_fault(number) : "";
    return no(Refusal::unknown_account, "there is no account " + tail(number) + (bank.empty() ? "" : " of " + bank) + " here" + (fault.empty() ? "" : ": " + fault));
}

Verdict bank_unclear(const std::string& number, const std::string& banks) {
    std::string all;
    for (const char c : banks) all += c == ' ' ? std::string(" and ") : std::string(1, c);
    return no(Refusal::bank_unclear, "payments have named " + all + " as the bank of account " + number + "; say whose it is: indoubtctl account set " + number + " --bank " +
                                         banks.substr(0, banks.find(' ')));
}

Verdict wrong_currency(const std::string& account, Currency kept, Currency asked) {
    return no(Refusal::wrong_currency, "account " + tail(account) + " is kept in " + kept.code() + ", not in " + asked.code());
}

Verdict over_limit(const std::string& account, std::int64_t limit_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_limit, "account " + tail(account) + " may pay at most " + base::text({limit_minor, currency}) + " at once, " +
                                       base::text({asked_minor, currency}) + " is asked");
}

Verdict insufficient_funds(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::insufficient_funds,
              "account " + tail(account) + " has " + base::text({available_minor, currency}) + " available, " + base::text({asked_minor, currency}) + " is asked");
}

Verdict account_closed(const std::string& account, bool closing) {
    return no(Refusal::account_closed, "account " + tail(account) + (closing ? " is being closed" : " is closed"));
}

Verdict account_frozen(const std::string& account, bool only_out) {
    return no(Refusal::account_frozen, "account " + tail(account) + (only_out ? " may not pay at present" : " is frozen"));
}

Verdict over_ceiling(const std::string& account, std::int64_t ceiling_minor, std::int64_t there_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_ceiling, "account " + tail(account) + " may hold at most " + base::text({ceiling_minor, currency}) + "; " + base::text({there_minor, currency}) +
                                         " is there or on its way, " + base::text({asked_minor, currency}) + " would come");
}

Verdict over_cap(const std::string&, std::int64_t cap_minor, std::int64_t owed_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_cap, "the payer's bank may owe other banks at most " + base::text({cap_minor, currency}) + "; " + base::text({owed_minor, currency}) +
                                     " is owed or promised, " + base::text({asked_minor, currency}) + " would come");
}

Verdict over_day_limit(const std::string& account, std::int64_t limit_minor, std::int64_t spent_minor, std::int64_t asked_minor, Currency currency) {
    return no(Refusal::over_day_limit, "account " + tail(account) + " may pay at most " + base::text({limit_minor, currency}) + " a day; " + base::text({spent_minor, currency}) +
                                           " is paid or on hold, " + base::text({asked_minor, currency}) + " is asked");
}

Verdict balance_overflow(const std::string& account) { return no(Refusal::balance_overflow, "account " + tail(account) + " cannot hold that much"); }

Verdict no_lock(std::int64_t ms) { return no(Refusal::lock_timeout, "no lock within " + std::to_string(ms) + " ms"); }

Verdict not_its_turn(const std::string& account, std::int64_t ms) {
    return no(Refusal::lock_timeout, "an earlier payment waits for money on hold at " + tail(account) + " and had no answer within " + std::to_string(ms) + " ms");
}

Verdict money_on_hold(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, std::int64_t held_minor, Currency currency, std::int64_t ms) {
    return no(Refusal::lock_timeout, "account " + tail(account) + " has " + base::text({available_minor, currency}) + " available, " + base::text({asked_minor, currency}) +
                                         " is asked; " + base::text({held_minor, currency}) + " is on hold for payments that were not decided within " + std::to_string(ms) + " ms");
}

Verdict too_many_waiters(const std::string& account, std::size_t waiters) {
    return no(Refusal::too_many_waiters, std::to_string(waiters) + " payments already wait for " + tail(account));
}

}  // namespace indoubt::ledger::wording
