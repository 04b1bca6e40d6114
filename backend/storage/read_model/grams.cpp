// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/grams.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/spelling.h"
#include "base/utf8.h"
#include "events/references.h"
#include "view/fold/text_match.h"

namespace indoubt::read_model {
namespace {

constexpr std::size_t gram_bytes = 3;
constexpr std::size_t query_grams_max = 12;

std::string reference_token(std::string_view spelled) { return 'r' + std::to_string(key_hash(spelled)); }

// A needle that is not in normal form can match bytes of a text that the index has replaced.
bool is_normal_form(std::string_view spelled) { return base::valid_utf8(spelled) && base::spelled(spelled) == spelled; }

class GramDocument {
  public:
    void token(const std::string& word) { m_tokens += word + ' '; }
    void text(std::string_view written) {
        if (!written.empty()) add(base::spelled(written));
    }
    void reference(std::string_view written) {
        if (written.empty()) return;
        std::string spelled = base::spelled(written);
        token(reference_token(spelled));
        add(std::move(spelled));
    }
    // Both forms that the account matchers read (view/fold/text_match.h). They are nearly always equal.
    void account(std::string_view number) {
        std::string compact = view::lower(number);
        std::erase_if(compact, [](char c) { return c == ' ' || c == '-'; });
        add(compact);
        if (!view::is_ascii(number)) add(view::lower(view::account_key(number)));
    }
    std::string take() { return std::move(m_tokens); }

  private:
    void add(std::string piece) {
        if (std::ranges::find(m_pieces, piece) != m_pieces.end()) return;
        const std::string digits = base::hex_of(piece);
        for (std::size_t at = 0; at + gram_bytes <= piece.size(); ++at) m_tokens.append(digits, 2 * at, 2 * gram_bytes) += ' ';
        m_pieces.push_back(std::move(piece));
    }
    std::vector<std::string> m_pieces;
    std::string m_tokens;
};

}  // namespace

std::int64_t key_hash(std::string_view key) {
    constexpr int bits = 36;  // A collision costs only time.
    return static_cast<std::int64_t>(base::mix64(base::Hasher().add(key).value()) >> (64 - bits));
}
std::string key_token(std::string_view key) { return 'k' + std::to_string(key_hash(key)); }
std::vector<std::string> likeness_tokens(const events::Payment& payment) {
    std::vector<std::string> tokens;
    for (const events::Leg& debit : payment.legs)
        for (const events::Leg& credit : payment.legs)
            if (debit.kind == events::LegKind::debit && credit.kind == events::LegKind::credit)
                tokens.push_back('l' +
                                 std::to_string(key_hash(debit.name() + ' ' + credit.name() + ' ' + std::to_string(payment.amount.minor))));
    return tokens;
}
std::string amount_token(std::int64_t minor) { return 'm' + std::to_string(static_cast<std::uint64_t>(minor)); }
std::string xid_head_token(std::string_view own_digits) { return 'h' + std::string(own_digits.substr(0, xid_token_digits)); }
std::string xid_tail_token(std::string_view digits) { return 't' + std::string(digits.substr(digits.size() - xid_token_digits)); }

std::string grams_of(const view::Transaction& payment) {
    GramDocument document;
    const std::string xid = payment.xid.text();
    document.token(xid_head_token(std::string_view(xid).substr(xid.size() - xid_own_digits)));
    document.token(xid_tail_token(xid));
    document.text(payment.reason.english());
    document.text(payment.last_event.english());
    for (const view::Branch& branch : payment.branches) document.text(branch.reason.english());
    if (!payment.payment) return document.take();

    const events::Payment& content = *payment.payment;
    for (const events::ReferenceKind& kind : events::reference_kinds)
        kind.text == &events::References::file ? document.text(content.refs.file) : document.reference(content.refs.*kind.text);
    document.reference(content.idempotency_key);
    document.text(content.follows);
    for (const events::MetadataEntry& entry : content.metadata) document.text(entry.text());
    document.text(content.traceparent);
    for (const std::string* key : {&content.idempotency_key, &content.follows})
        if (!key->empty()) document.token(key_token(*key));
    document.text(content.remark.english());
    document.token(amount_token(content.amount.minor));
    for (const std::string& token : likeness_tokens(content)) document.token(token);
    for (const events::Party* party : {&content.debtor, &content.creditor}) {
        document.text(party->name);
        document.text(party->bic);
        document.account(party->account);
    }
    for (const events::Leg& leg : content.legs) {
        document.account(leg.account);
        if (!leg.bank.empty()) document.account(leg.name());
        if (leg.amount.minor != content.amount.minor) document.token(amount_token(leg.amount.minor));
    }
    return document.take();
}

std::string GramQueries::account(std::string_view key) { return text(view::lower(key)); }

std::string GramQueries::whole_reference(std::string_view spelled) {
    return !spelled.empty() && is_normal_form(spelled) ? reference_token(spelled) : std::string();
}

// Any subset of the trigrams is correct. Common ones are left out, because FTS5 would read their long lists for little gain.
std::string GramQueries::text(std::string_view spelled) {
    if (spelled.size() < gram_bytes || !is_normal_form(spelled)) return {};
    std::vector<std::string> chosen;
    std::string common;
    const std::size_t last = spelled.size() - gram_bytes;
    for (std::size_t shift = 0; shift < gram_bytes; ++shift)  // trigrams that do not overlap come first
        for (std::size_t back = shift; back <= last && chosen.size() < query_grams_max; back += gram_bytes) {
            std::string token = base::hex_of(spelled.substr(last - back, gram_bytes));
            if (is_common(token))
                common = token;
            else if (std::ranges::find(chosen, token) == chosen.end())
                chosen.push_back(token);
        }
    if (chosen.empty()) return common;
    std::string query = '(' + chosen.front();
    for (std::size_t i = 1; i < chosen.size(); ++i) query += " AND " + chosen[i];
    return query + ')';
}

// Common: in more than a quarter of both the newest and the oldest payments. Serial numbers are dense at one end only.
bool GramQueries::is_common(const std::string& token) {
    const auto [known, added] = m_common.try_emplace(token);
    if (added)
        known->second = is_dense(m_newest,
                                 "SELECT (SELECT max(id) FROM payment) - rowid < 256 FROM grams WHERE grams MATCH ? "
                                 "ORDER BY rowid DESC LIMIT 1 OFFSET 63",
                                 token) &&
                        is_dense(m_oldest, "SELECT rowid < 256 FROM grams WHERE grams MATCH ? ORDER BY rowid LIMIT 1 OFFSET 63", token);
    return known->second;
}

// This is only an estimate, so an error is left for the query itself to report.
bool GramQueries::is_dense(storage::Statement& probe, const char* sql, const std::string& token) {
    if (!probe.is_prepared() && !storage::prepare_all(m_connection, {{&probe, sql}})) return false;
    probe.bind(1, token);
    const bool dense = probe.step() == storage::Statement::Step::row && probe.number(0) != 0;
    probe.reset();
    return dense;
}

}  // namespace indoubt::read_model
