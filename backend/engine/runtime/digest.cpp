// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/digest.h"

#include <openssl/evp.h>

#include <algorithm>
#include <charconv>
#include <string>
#include <tuple>
#include <vector>

#include "base/account_number.h"
#include "base/encoding.h"
#include "base/limits.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "base/utf8.h"
#include "events/clearing_leg.h"
#include "events/order_record.h"
#include "events/references.h"

namespace indoubt::runtime {

namespace {

base::Digest128 sha256(std::string_view text) {
    static const EVP_MD* const algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);  // a fetch at each call costs more than the digest
    unsigned char bytes[EVP_MAX_MD_SIZE];
    INDOUBT_CHECK(algorithm && EVP_Digest(text.data(), text.size(), bytes, nullptr, algorithm, nullptr) == 1, "OpenSSL offers SHA-256");
    base::Digest128 digest;
    for (int i = 0; i < 8; ++i) {
        digest.high = digest.high << 8 | bytes[i];
        digest.low = digest.low << 8 | bytes[8 + i];
    }
    return digest;
}

// Lengths and fixed widths keep the parts apart: no two payments have one text.
class DigestInput {
  public:
    DigestInput() { m_text.reserve(512); }
    DigestInput& add(std::string_view part) {
        add(static_cast<std::uint64_t>(part.size()));
        m_text.append(part);
        return *this;
    }
    DigestInput& add(std::uint64_t number) {
        char bytes[8];
        for (int i = 0; i < 8; ++i) bytes[i] = static_cast<char>(number >> (8 * i) & 0xff);
        m_text.append(bytes, sizeof bytes);
        return *this;
    }
    DigestInput& add(const events::Amount& amount) { return add(static_cast<std::uint64_t>(amount.minor)).add(amount.currency.packed()); }
    const std::string& text() const { return m_text; }

  private:
    std::string m_text;
};

DigestInput without_legs(const events::Payment& payment) {
    DigestInput text;
    text.add(payment.amount).add(payment.debtor.account).add(payment.creditor.account);
    for (const events::ReferenceKind& kind : events::reference_kinds)
        if (kind.identifies) text.add(payment.refs.*kind.text);
    return text;
}

void add_leg(DigestInput& text, const events::Leg& leg) {
    if (events::keeps_position(leg)) return;  // the service adds it, from some day on
    text.add(leg.node.packed()).add(static_cast<std::uint64_t>(leg.kind)).add(leg.account).add(leg.amount);
}

base::Digest128 dated_digest(const events::Payment& payment, std::string_view execution_date) {
    std::vector<const events::Leg*> legs;
    legs.reserve(payment.legs.size() + payment.elsewhere.size());
    for (const auto* list : {&payment.legs, &payment.elsewhere})
        for (const events::Leg& leg : *list) legs.push_back(&leg);
    const auto order = [](const events::Leg* leg) {
        return std::tuple(leg->node.packed(), leg->kind, std::string_view(leg->account), leg->amount.minor, leg->amount.currency.packed());
    };
    std::sort(legs.begin(), legs.end(), [&](const events::Leg* a, const events::Leg* b) { return order(a) < order(b); });
    DigestInput text = without_legs(payment);
    for (const events::Leg* leg : legs) add_leg(text, *leg);
    if (const events::Recurrence* series = payment.recurrence.get())
        text.add(static_cast<std::uint64_t>(series->every)).add(series->count).add(series->loan.rate_ppm);
    return sha256(text.add(execution_date).text());  // An empty date adds its length, so this never equals legacy_digest().
}

// The form that earlier versions stored: the legs in their submitted order, and no execution date.
base::Digest128 legacy_digest(const events::Payment& payment) {
    DigestInput text = without_legs(payment);
    for (const events::Leg& leg : payment.legs) add_leg(text, leg);
    return sha256(text.text());
}

}  // namespace

base::Digest128 key_digest(std::string_view idempotency_key) { return sha256(idempotency_key); }

base::Digest128 payment_digest(const events::Payment& payment) { return dated_digest(payment, payment.execution_date); }

base::Digest128 prepared_digest(const events::Record& prepared) {
    if (!prepared.payment || prepared.low_water == 0) return {};  // Only a record that was restored has no low-water mark.
    if (prepared.payment->elsewhere.empty() && prepared.enrolled.size() > 1) return {};
    return payment_digest(*prepared.payment);
}

bool is_payment(const base::Digest128& paid, const events::Payment& payment, std::int64_t paid_s) {
    const auto day = paid_s != 0 && events::made_by_hand(payment) ? events::day_of(payment.execution_date) : std::nullopt;
    const bool later = day && *day > events::day_of_ns(paid_s * 1'000'000'000);
    if (paid == base::Digest128{}) return !later;
    const auto matches = [&](const events::Payment& asked) {
        if (paid == payment_digest(asked)) return true;
        return !later && !asked.recurrence && (paid == legacy_digest(asked) || (day && paid == dated_digest(asked, {})));
    };
    if (matches(payment)) return true;
    events::Payment bare = payment;
    bare.refs.reference = base::beginning(payment.refs.reference, base::limits::text_bytes_max);
    if (matches(bare)) return true;
    bare.refs.reference.clear();
    return matches(bare);
}

std::string request_digest(const events::Payment& sent) {
    DigestInput text;
    text.add(digest_text(payment_digest(sent))).add(sent.type).add(sent.follows).add(sent.debtor.bic).add(sent.creditor.bic);
    if (const events::TradeTerms* trade = sent.trade.get())
        text.add(trade->instrument).add(trade->quantity).add(trade->price).add(trade->buyer_securities).add(trade->seller_securities);
    return digest_text(sha256(text.text()));
}

bool repeats_stored(const events::Payment& stored, const events::Payment& asked) {
    const auto at_other_bank = [&](const events::Leg& leg) {
        const auto same_number = [&](const events::Leg& other) { return other.kind == leg.kind && other.account == leg.account && !other.bank.empty(); };
        const auto same_account = [&](const events::Leg& other) { return same_number(other) && base::bank_code(other.bank) == base::bank_code(leg.bank); };
        return !leg.bank.empty() && std::ranges::any_of(stored.legs, same_number) && std::ranges::none_of(stored.legs, same_account);
    };
    if (std::ranges::any_of(asked.legs, at_other_bank)) return false;  // No digest covers the banks.
    if (stored.queued && asked.queued && stored.queued->digest == asked.queued->digest) return true;
    return is_payment(payment_digest(stored), asked);
}

// If an earlier reuse of the key went unnoticed, the rejected request may itself be paid already, and a new key would pay it twice.
base::Error key_used_by(const std::string& idempotency_key, const base::Xid& other) {
    return base::invalid_argument(msg("idempotency_key: \"%1\" was already used for a different payment, %2; no new payment was made. "
                                      "Check all payments with this key before you retry with a new key", idempotency_key, other.short_text()), base::ReasonCode::key_reused);
}

base::Error key_stored_for(const events::Record& scheduled) {
    if (scheduled.payment->queued)
        return base::invalid_argument(msg("idempotency_key: \"%1\" belongs to an earlier request from a queue; this payment was not accepted. "
                                          "Use a new key", scheduled.idempotency_key), base::ReasonCode::key_reused);
    if (scheduled.parking->reason == events::ParkingReason::review)
        return base::invalid_argument(msg("idempotency_key: \"%1\" belongs to a different payment that was held for review; this payment was not "
                                          "accepted", scheduled.idempotency_key), base::ReasonCode::key_reused);
    return base::invalid_argument(msg("idempotency_key: \"%1\" belongs to a different payment, scheduled for %2; this payment was not "
                                      "accepted. Use a new key, or resend the original payment unchanged", scheduled.idempotency_key, scheduled.parking->due), base::ReasonCode::key_reused);
}

std::string digest_text(const base::Digest128& digest) { return base::hex_number(digest.high) + base::hex_number(digest.low); }

std::optional<base::Digest128> digest_from(std::string_view text) {
    base::Digest128 digest;
    if (text.size() != 32) return std::nullopt;
    const auto half = [&](std::size_t from, std::uint64_t& value) {
        const auto [end, error] = std::from_chars(text.data() + from, text.data() + from + 16, value, 16);
        return error == std::errc{} && end == text.data() + from + 16;
    };
    if (!half(0, digest.high) || !half(16, digest.low)) return std::nullopt;
    return digest;
}

}  // namespace indoubt::runtime
