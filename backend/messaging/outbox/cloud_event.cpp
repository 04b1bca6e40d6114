// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/cloud_event.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

#include "base/instrument.h"
#include "base/time_text.h"
#include "events/clearing_leg.h"
#include "events/closing.h"
#include "events/iso_status.h"
#include "messaging/outbox/json_writer.h"

namespace indoubt::outbox {
namespace {

// Screens show short numbers almost in full, so this is stricter than events::mask_account. A bank's own accounts are not personal data.
std::string masked_number(NodeId node, const std::string& number) {
    if (events::is_own_name(number) && number.starts_with(node.name() + "/")) return number;
    constexpr std::size_t shortest_iban = 15;
    const bool plain = std::ranges::all_of(number, [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z'); });
    const std::size_t shown = plain ? std::min<std::size_t>(4, number.size() / 2) : 0;
    if (shown == 0) return "..";
    return (number.size() >= shortest_iban ? number.substr(0, 4) + " .. " : ".. ") + number.substr(number.size() - shown);
}

std::string hash_text(const base::Hasher& hasher) { return fmt::format("{:08x}", hasher.value() >> 32); }

std::string chain_of(const Fact& fact) {
    if (fact.origin) return hash_text(base::Hasher().add(events::first_key_of_chain(*fact.origin->payment)));
    if (fact.type != Type::request_refused) return {};
    const std::string& first = fact.record->parking->chain_key;
    return hash_text(base::Hasher().add(first.empty() ? key_of(fact) : first));
}

// It hashes the masked number, because the hidden digits could be recovered from a hash of the full one by trying them all.
std::string partition_key(const Fact& fact) {
    base::Hasher hasher;
    if (fact.type == Type::request_refused) {
        hasher.add(key_of(fact));
    } else if (fact.type == Type::payment_committed || fact.type == Type::payment_aborted || fact.type == Type::payment_closed) {
        const auto legs = legs_of(fact);
        const auto payer = std::ranges::find(legs, events::LegKind::debit, &events::Leg::kind);
        if (payer == legs.end()) return fact.node.name();
        hasher.add((*payer)->node.packed()).add(masked_number((*payer)->node, (*payer)->account));
    } else {
        return fact.node.name();
    }
    return hash_text(hasher);
}

// A key as the reader knows it. A key from outside an application's namespace is withheld.
std::string_view shown_key(std::string_view key, const Encoding& encoding) {
    return key.starts_with(encoding.application_prefix) ? key.substr(encoding.application_prefix.size()) : std::string_view();
}

class DataWriter {
  public:
    DataWriter(JsonWriter& json, const Fact& fact, const Encoding& encoding)
        : m_json(json), m_fact(fact), m_record(*fact.record), m_encoding(encoding) {}

    void write() {
        const std::string_view outcome = m_record.outcome == events::Outcome::commit ? "commit" : "abort";
        switch (m_fact.type) {
            case Type::payment_committed:
                payment();
                if (lacks_other_legs(*m_fact.origin)) m_json.flag("legs_incomplete", true);
                return;
            case Type::payment_aborted:
                payment();
                return m_json.text("reason_code", events::iso_reason(m_record.refusal, m_record.text.english(), *m_fact.origin->payment));
            case Type::payment_closed:
                payment();
                return m_json.text("result", events::closing_result(m_record.order.get()) == events::Outcome::commit ? "paid" : "unpaid");
            case Type::branch_booked:
                return branch("cause", booking_cause(m_record));
            case Type::branch_forced:
                branch("outcome", outcome);
                return m_json.flag("external", events::ended_externally(m_record));
            case Type::branch_damaged:
                return branch("decision", outcome);
            case Type::request_refused:
                m_json.text("state", word(m_record.parking->end));
                m_json.text("reason_code", events::iso_reason(m_record.refusal));
                if (!m_record.parking->xid.empty()) m_json.text("xid", m_record.parking->xid.text());
                return personal("reason", m_record.text.english());
            case Type::account_changed:
                return account_change(m_record.accounts[m_fact.line]);
            case Type::log_lost:
            case Type::log_restored:
                m_json.text("node", m_fact.node.name());
                return kept();
        }
    }

  private:
    void personal(std::string_view name, std::string_view value) {
        if (m_encoding.full) m_json.text(name, value);
    }
    void unit(base::Currency currency) {
        m_json.text("currency", currency.is_instrument() ? "XXX" : currency.code());
        if (currency.is_instrument()) m_json.text("instrument", base::instrument_id(currency));
    }

    void money(std::string_view name, std::int64_t minor, base::Currency currency) {
        m_json.open(name, '{');
        m_json.text("minor", std::to_string(minor));
        unit(currency);
        m_json.close('}');
    }
    void account(NodeId node, const std::string& name, const std::string& number, const std::string& bank) {
        m_json.text("node", node.name());
        // An application may have named the other party by an alias, and must not learn any part of its number.
        if (!m_encoding.application_prefix.empty()) return m_json.text("account", "..");
        m_json.text("account", m_encoding.full ? number : masked_number(node, number));
        m_json.text("account_id", m_encoding.account_id(node, name));
        m_json.text("bic", bank);
    }
    void legs() {
        m_json.open("legs", '[');
        for (const events::Leg* leg : legs_of(m_fact)) {
            m_json.open({}, '{');
            account(leg->node, leg->name(), leg->account, leg->bank);
            m_json.text("kind", word(leg->kind));
            money("amount", leg->signed_minor(), leg->amount.currency);
            m_json.close('}');
        }
        m_json.close(']');
    }
    void payment() {
        const events::Payment& payment = *m_fact.origin->payment;
        m_json.text("xid", m_record.xid.text());
        m_json.text("type", payment.type);
        money("amount", payment.amount.minor, payment.amount.currency);
        legs();
        m_json.text("follows", shown_key(payment.follows, m_encoding));
        m_json.text("return_reason_code", payment.reason_code);
        m_json.text("uetr", payment.refs.uetr);
        personal("end_to_end_id", payment.refs.end_to_end_id);
        personal("reference", payment.refs.reference);
        personal("debtor_name", payment.debtor.name);
        personal("creditor_name", payment.creditor.name);
    }
    void branch(std::string_view name, std::string_view value) {
        m_json.text("xid", m_record.xid.text());
        m_json.text("node", m_fact.node.name());
        m_json.text(name, value);
        legs();
    }
    void kept() {
        m_json.open("kept", '[');
        for (const KeptRange& range : m_fact.kept) {
            m_json.open({}, '{');
            m_json.number("first_incarnation", range.first_incarnation);
            m_json.number("last_incarnation", range.last_incarnation);
            m_json.number("last_lsn", range.last_lsn);
            m_json.close('}');
        }
        m_json.close(']');
        if (!m_record.shape) return;
        m_json.open("nodes", '[');
        for (const auto& member : m_record.shape->members) m_json.text({}, member.node.name());
        m_json.close(']');
    }
    void account_change(const events::AccountLine& line) {
        const bool opened = m_record.kind == events::RecordKind::account;
        m_json.text("change", opened ? "opened" : m_record.kind == events::RecordKind::lost ? "recovered" : "updated");
        // A bank that is assigned later does not become a part of the name.
        account(m_fact.node, m_record.kind == events::RecordKind::account_set ? m_record.text.english() : line.name(), line.account,
                line.bank);
        personal("holder", line.holder);
        unit(line.currency);
        m_json.text("kind", word(line.kind));
        m_json.text("state", word(line.state));
        if (opened) money("opening_balance", line.posted_minor, line.currency);
        if (line.floor_minor != 0) money("minimum_balance", line.floor_minor, line.currency);
        if (line.ceiling_minor != 0) money("maximum_balance", line.ceiling_minor, line.currency);
        if (line.limit_minor >= 0) money("payment_limit", line.limit_minor, line.currency);
        if (line.day_limit_minor != 0) money("daily_limit", line.day_limit_minor, line.currency);
    }

    JsonWriter& m_json;
    const Fact& m_fact;
    const events::Record& m_record;
    const Encoding& m_encoding;
};

// CloudEvents forbids control characters in attributes. In UTF-8, U+0080 to U+009F are 0xC2 followed by their own value.
std::string subject_of(std::string_view key) {
    std::string subject;
    for (std::size_t i = 0; i < key.size(); ++i) {
        const auto byte = static_cast<unsigned char>(key[i]), next = static_cast<unsigned char>(i + 1 < key.size() ? key[i + 1] : 0);
        if (byte < 0x20 || byte == 0x7f) {
            subject += fmt::format("%{:02X}", byte);
        } else if (byte == 0xc2 && next >= 0x80 && next <= 0x9f) {
            subject += fmt::format("%C2%{:02X}", next);
            ++i;
        } else {
            subject += key[i];
        }
    }
    return subject;
}

std::pair<std::span<const events::MetadataEntry>, std::string_view> caller_context(const Fact& fact, const Encoding& encoding) {
    // An application's own keys have no slash. A numbered follow-up may be an operator's, and the banks do not learn who made it.
    if (!encoding.application_prefix.empty() && shown_key(key_of(fact), encoding).find('/') != std::string_view::npos) return {};
    if (fact.origin) return {fact.origin->payment->metadata, fact.origin->payment->traceparent};
    if (fact.type == Type::request_refused) return {fact.record->parking->metadata, fact.record->parking->traceparent};
    return {};
}

}  // namespace

Event cloud_event(const Fact& fact, const Encoding& encoding) {
    const bool for_application = !encoding.application_prefix.empty();
    INDOUBT_CHECK(!for_application || (!encoding.full && is_application_type(fact.type)), "an application's events are masked");
    Event event{id_of(fact), full_name(fact.type), {}, {}, fact.time_ns, subject_of(shown_key(key_of(fact), encoding)), chain_of(fact)};
    const bool by_chain = (encoding.partition_by_payment || for_application) && !event.chain.empty();
    event.partition_key = by_chain ? event.chain : partition_key(fact);
    const auto [metadata, traceparent] = caller_context(fact, encoding);
    JsonWriter json;
    json.text("specversion", "1.0");
    json.text("id", event.id);
    json.text("source", fmt::format("urn:indoubt:{:016x}", encoding.cluster_identity));
    json.text("type", event.type);
    json.text("subject", event.subject);
    json.text("time", base::utc_text(fact.time_ns, "%Y-%m-%dT%H:%M:%E6SZ"));
    json.text("datacontenttype", "application/json");
    json.text("partitionkey", event.partition_key);
    json.text("position", position_text({{fact.node, fact.place}}));
    json.text("traceparent", traceparent);
    json.open("data", '{');
    DataWriter(json, fact, encoding).write();
    if (!metadata.empty()) {
        json.open("metadata", '{');
        for (const auto& [key, value] : metadata) json.string(key, value);
        json.close('}');
    }
    json.close('}');
    event.json = std::move(json).finish();
    return event;
}

}  // namespace indoubt::outbox
