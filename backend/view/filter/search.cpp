// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/search.h"

#include <algorithm>
#include <cctype>

#include "base/strings.h"
#include "base/text.h"
#include "events/references.h"
#include "view/filter/filter_node.h"
#include "view/fold/view.h"

namespace indoubt::view {

namespace {

constexpr std::size_t account_tail_min = 4;
constexpr std::size_t account_part_min = 2;  // beside other words
constexpr std::size_t xid_prefix_min = 4, xid_digits_max = 40;

bool is_hex(std::string_view text) {
    return std::all_of(text.begin(), text.end(), [](char c) { return std::isxdigit(static_cast<unsigned char>(c)) != 0; });
}

}  // namespace

SearchWord::SearchWord(std::string_view text, bool alone) : m_needle(text), m_head(m_needle.text()), m_alone(alone), m_account(account_key(m_needle.text())) {
    if (const auto dots = m_head.find(".."); dots != std::string::npos) {
        m_tail = m_head.substr(dots + 2);
        m_head.resize(dots);
    }
    m_as_xid = m_head.size() >= xid_prefix_min && m_head.size() <= xid_digits_max && is_hex(m_head) && is_hex(m_tail);
    const bool part = !alone && m_account.size() >= account_part_min && std::any_of(m_account.begin(), m_account.end(), is_digit);
    m_as_account = m_account.size() >= account_tail_min || part;
    Text why;
    WrittenAmount written;
    if (!read_written_amount(m_needle.text(), written, why)) {
        m_currency = read_filter_currency(m_needle.text());
        return;
    }
    m_currency = written.currency;
    m_decimals.push_back(decimal_text(written.decimal));
    if (may_be_thousands(written.decimal)) m_decimals.push_back(std::to_string(written.decimal.digits));
    for (const char* code : {"JPY", "EUR", "KWD", "CLF"}) {  // one for each number of digits that there is
        const Currency currency = Currency::of(code);
        std::optional<std::int64_t>& minor = m_minor.at(static_cast<std::size_t>(currency.minor_digits()));
        for (const std::string& decimal : m_decimals)
            if (const auto parsed = base::parse_amount(decimal, currency); parsed.ok() && !minor) minor = parsed->minor;
    }
}

bool SearchWord::fits_amount(const events::Amount& amount) const {
    if (m_decimals.empty() || amount.currency.is_instrument() || m_minor[static_cast<std::size_t>(amount.currency.minor_digits())] != amount.minor) return false;
    return m_currency.empty() || amount.currency == m_currency;
}

bool SearchWord::fits_account(std::string_view account) const {
    // Beside other words four may stand anywhere in it; fewer are its end, for "120" is an amount and no part of 4712 00.
    return m_alone || m_account.size() < account_tail_min ? account_ends_with(account, m_account) : account_holds(account, m_account);
}

// Every payment of a coordinator begins with the same digits: they are written once, not for each that is looked at.
bool SearchWord::fits_xid(const Xid& xid) const {
    struct Begin {
        Xid of;
        std::string text;
    };
    thread_local Begin begin;
    constexpr std::size_t own_digits = 16;  // at the end
    if (begin.text.empty() || begin.of.coordinator != xid.coordinator || begin.of.cluster != xid.cluster) {
        begin = {xid, xid.text()};
        begin.text.resize(begin.text.size() - own_digits);
    }
    const std::size_t common = std::min(m_head.size(), begin.text.size());
    if (begin.text.compare(0, common, m_head, 0, common) != 0) return false;
    const std::string full = xid.text();
    return full.compare(0, m_head.size(), m_head) == 0 && (m_tail.empty() || full.ends_with(m_tail));
}

bool SearchWord::fits(const Transaction& tx) const {
    if (m_as_xid && fits_xid(tx.xid)) return true;
    if (!tx.payment) return false;
    const auto& payment = *tx.payment;
    for (const events::ReferenceKind& kind : events::reference_kinds)
        if (m_needle.within(payment.refs.*kind.text)) return true;
    for (const std::string* one : {&payment.idempotency_key, &payment.debtor.name, &payment.creditor.name, &payment.debtor.bic, &payment.creditor.bic, &payment.remark.english()})
        if (m_needle.within(*one)) return true;
    if (std::ranges::any_of(payment.metadata, [&](const events::MetadataEntry& entry) { return m_needle.within(entry.value); })) return true;
    constexpr std::size_t trace_search_bytes_min = 16;  // A shorter word would match random trace ids.
    if (m_needle.text().size() >= trace_search_bytes_min && m_needle.within(payment.traceparent)) return true;
    if (m_as_account) {
        if (fits_account(payment.debtor.account) || fits_account(payment.creditor.account)) return true;
        for (const auto& leg : payment.legs)
            if (fits_account(leg.account) || (!leg.bank.empty() && fits_account(leg.name()))) return true;
    }
    if (fits_amount(payment.amount)) return true;
    if (fits_currency(payment.amount.currency)) return true;
    return std::any_of(payment.legs.begin(), payment.legs.end(), [&](const events::Leg& leg) { return fits_amount(leg.amount); });
}

SearchQuery::SearchQuery(std::string_view typed) {
    const std::string text = base::plain_text(typed);
    const auto words = words_in(text);
    if (words.empty()) return;
    // As it stands first: "4711 08" is one tail and "120.00 EUR" one amount.
    m_whole.emplace(text, true);
    for (const auto word : words) m_words.emplace_back(word, words.size() == 1);
}

bool SearchQuery::fits(const Transaction& tx) const {
    if (empty()) return false;
    if (m_whole->fits(tx)) return true;
    return m_words.size() > 1 && std::all_of(m_words.begin(), m_words.end(), [&](const SearchWord& word) { return word.fits(tx); });
}

std::string SearchQuery::as_filter(std::string_view typed) {
    const std::string text = base::plain_text(typed);
    const auto quoted = [](std::string_view one) {
        std::string out = "\"";
        for (char c : one)
            if (c != '"' && c != '\\') out += c;
        return out + '"';
    };
    const auto words = words_in(text);
    if (words.size() < 2) return words.empty() ? std::string() : quoted(words.front());
    return quoted(text) + " or (" + base::join(words, " ", quoted) + ")";
}

std::vector<Xid> View::search(std::string_view text, std::size_t most) const {
    std::vector<Xid> found;
    const SearchQuery query(text);
    if (query.empty()) return found;
    // Newest first, so that a scan ends early.
    for (std::size_t i = size(); i-- > 0 && found.size() < most;)
        if (query.fits(at(i))) found.push_back(at(i).xid);
    return found;
}

}  // namespace indoubt::view
