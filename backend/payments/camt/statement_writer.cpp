// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/camt/statement_writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <pugixml.hpp>
#include <sstream>

#include "base/hash.h"
#include "base/plain_text.h"
#include "base/time_zone.h"
#include "events/likeness.h"
#include "payments/files/text.h"
#include "view/export/csv_tables.h"

namespace indoubt::camt {
namespace {

using pugi::xml_node;
using statements::Entry;

constexpr std::size_t id_characters = 35, text_characters = 140;

// Removes up to `most` characters from `text` and returns them. Those that XML cannot contain become spaces.
std::string take_characters(std::string_view& text, std::size_t most) {
    std::string taken;
    for (; most > 0 && !text.empty(); --most) {
        std::size_t size = 0;
        const char32_t character = base::next_character(text, size);
        taken += character < 0x20 || character == 0xfffe || character == 0xffff ? " " : text.substr(0, size);
        text.remove_prefix(std::min(size, text.size()));
    }
    return taken;
}

// Appends nested elements, and returns the innermost. An empty text appends nothing.
xml_node put(xml_node node, std::initializer_list<const char*> path, std::string_view text, std::size_t most = id_characters) {
    if (text.empty()) return {};
    for (const char* name : path) node = node.append_child(name);
    node.text().set(take_characters(text, most).c_str());
    return node;
}

// In the pattern, x is a hexadecimal digit and y is the variant of the UUID.
bool is_uetr(std::string_view text) {
    return std::ranges::equal(text, std::string_view("xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx"), [](char c, char pattern) {
        if (pattern != 'x' && pattern != 'y') return c == pattern;
        return std::string_view(pattern == 'x' ? "0123456789abcdef" : "89ab").find(c) != std::string_view::npos;
    });
}

void put_account(xml_node node, std::string_view name) {
    const std::string number = written_account(name);
    if (base::is_iban(number))
        put(node, {"Id", "IBAN"}, number);
    else
        put(node, {"Id", "Othr", "Id"}, number);
}

class StatementWriter {
  public:
    StatementWriter(const statements::LedgerStatement& statement, int version) : m_statement(statement), m_version(version) {}

    void write(xml_node message, const std::string& now) const {
        const std::string& day = m_statement.last_day;
        base::Hasher hasher = base::Hasher().add(m_statement.node.name()).add(m_statement.account);
        if (m_statement.first_day != day) hasher.add(m_statement.first_day);
        const std::string id = fmt::format("{}-{:08x}", day, hasher.value() >> 32);
        const xml_node header = message.append_child("GrpHdr");
        put(header, {"MsgId"}, fmt::format("{}-{}", id, m_statement.entries.size()));
        put(header, {"CreDtTm"}, now);
        xml_node node = message.append_child("Stmt");
        put(node, {"Id"}, id);
        put(node, {"ElctrncSeqNb"}, std::to_string(events::day_of(day).value_or(0)));
        put(node, {"CreDtTm"}, now);
        put(put(node, {"FrToDt", "FrDtTm"}, m_statement.first_day + "T00:00:00").parent(), {"ToDtTm"}, day + "T23:59:59");
        account(node.append_child("Acct"));
        balance(node.append_child("Bal"), "OPBD", m_statement.opening_minor, m_statement.first_day);
        balance(node.append_child("Bal"), "CLBD", m_statement.closing_minor, day);
        put(node, {"TxsSummry", "TtlNtries", "NbOfNtries"}, std::to_string(m_statement.entries.size()));
        for (const Entry& one : m_statement.entries) entry(node.append_child("Ntry"), one);
        if (day >= m_statement.today) put(node, {"AddtlStmtInf"}, "PROVISIONAL");
    }

  private:
    void account(xml_node node) const {
        put_account(node, m_statement.account);
        put(node, {"Ccy"}, m_statement.currency.code());
        put(node, {"Ownr", "Nm"}, m_statement.holder, text_characters);
        const std::string bank = base::bank_code(m_statement.bank);
        // The schemas before version 8 restrict the location code.
        if (base::looks_like_bic(bank) && bank[6] > '1' && bank[7] != 'O')
            put(node, {"Svcr", "FinInstnId", m_version == 2 ? "BIC" : "BICFI"}, bank);
        else
            put(node, {"Svcr", "FinInstnId", "Othr", "Id"}, bank);
    }
    void amount(xml_node node, std::int64_t minor) const {
        put(node, {"Amt"}, base::decimal_text(std::abs(minor), m_statement.currency.minor_digits())).append_attribute("Ccy") =
            m_statement.currency.code().c_str();
        put(node, {"CdtDbtInd"}, minor < 0 ? "DBIT" : "CRDT");
    }
    void balance(xml_node node, const char* code, std::int64_t minor, const std::string& day) const {
        put(node, {"Tp", "CdOrPrtry", "Cd"}, code);
        amount(node, minor);
        put(node, {"Dt", "Dt"}, day);
    }
    void entry(xml_node node, const Entry& one) const {
        amount(node, one.minor);
        if (m_version >= 8)
            put(node, {"Sts", "Cd"}, "BOOK");
        else
            put(node, {"Sts"}, "BOOK");
        put(node, {"BookgDt", "Dt"}, one.day);
        put(node, {"ValDt", "Dt"}, one.day);
        put(node, {"AcctSvcrRef"}, m_statement.node.name() + "-" + std::to_string(one.hlc));
        const xml_node domain = put(node, {"BkTxCd", "Domn", "Cd"}, "PMNT").parent();
        put(put(domain, {"Fmly", "Cd"}, one.minor < 0 ? "ICDT" : "RCDT").parent(), {"SubFmlyCd"}, "OTHR");
        details(node.append_child("NtryDtls").append_child("TxDtls"), one);
    }
    void details(xml_node node, const Entry& one) const {
        const xml_node references = node.append_child("Refs");
        put(references, {"PmtInfId"}, one.batch);
        put(references, {"EndToEndId"}, one.end_to_end_id.empty() ? "NOTPROVIDED" : one.end_to_end_id);
        if (m_version >= 8 && is_uetr(one.uetr)) put(references, {"UETR"}, one.uetr, one.uetr.size());
        if (m_version >= 4) amount(node, one.minor);
        if (!one.party.empty() || !one.party_account.empty()) party(node.append_child("RltdPties"), one);
        const xml_node remittance = one.reference.empty() ? xml_node() : node.append_child("RmtInf");
        for (std::string_view rest = one.reference; !rest.empty();)
            put(remittance, {"Ustrd"}, take_characters(rest, text_characters), text_characters);
        put(node, {"AddtlTxInf"}, std::string(xid_prefix) + one.xid.text(), text_characters);
    }
    void party(xml_node node, const Entry& one) const {
        const char* role = one.minor < 0 ? "Cdtr" : "Dbtr";
        if (m_version >= 8)
            put(node, {role, "Pty", "Nm"}, one.party, text_characters);
        else
            put(node, {role, "Nm"}, one.party, text_characters);
        if (!one.party_account.empty()) put_account(node.append_child(one.minor < 0 ? "CdtrAcct" : "DbtrAcct"), one.party_account);
    }

    const statements::LedgerStatement& m_statement;
    int m_version;
};

}  // namespace

std::string written_account(std::string_view name) {
    const std::string number = base::parts_of(name).number;
    std::string_view rest = number.empty() ? name : std::string_view(number);
    return take_characters(rest, id_characters - 1);
}

base::Result<std::string> statement_xml(const statements::LedgerStatement& statement, int version, std::int64_t now_ns) {
    const auto too_long = [](std::int64_t minor) { return minor / 1'000'000'000'000'000'000 != 0; };
    if (too_long(statement.opening_minor) || too_long(statement.closing_minor) ||
        std::ranges::any_of(statement.entries, too_long, &Entry::minor))
        return base::failed_precondition(msg("an amount has more than the 18 digits that camt.053 allows; use CSV instead"));
    pugi::xml_document document;
    xml_node declaration = document.append_child(pugi::node_declaration);
    declaration.append_attribute("version") = "1.0";
    declaration.append_attribute("encoding") = "UTF-8";
    xml_node root = document.append_child("Document");
    root.append_attribute("xmlns") = fmt::format("urn:iso:std:iso:20022:tech:xsd:camt.053.001.{:02}", version).c_str();
    StatementWriter(statement, version).write(root.append_child("BkToCstmrStmt"), workload::date_time_of_ns(now_ns));
    std::ostringstream out;
    constexpr std::size_t indented_entries_max = 10'000;  // indentation doubles the size
    document.save(out, statement.entries.size() > indented_entries_max ? "" : "  ");
    return std::move(out).str();
}

std::string statement_csv(const statements::Statement& statement, const base::CsvStyle& style) {
    const auto decimal = [&](std::int64_t minor) { return base::csv_number(base::decimal_text(minor, statement.currency.minor_digits())); };
    std::string text = style.header({"day", "time", "amount", "currency", "balance", "counterparty", "counterparty_account", "reference",
                                     "end_to_end_id", "uetr", "xid"});
    std::int64_t balance = statement.opening_minor;
    for (const Entry& entry : statement.entries) {
        balance += entry.minor;
        text += style.line({base::csv_time(entry.day), base::csv_time(view::iso_time(entry.hlc, base::business_offset)),
                            decimal(entry.minor), statement.currency.code(), decimal(balance), entry.party, entry.party_account,
                            entry.reference, entry.end_to_end_id, entry.uetr, entry.xid.text()});
    }
    return text;
}

}  // namespace indoubt::camt
