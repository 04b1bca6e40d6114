// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/camt/entry_details.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "base/account_number.h"
#include "base/strings.h"
#include "payments/camt/statement_writer.h"
#include "payments/files/text.h"

namespace indoubt::camt {
namespace {

using events::EntryKind;
using pugi::xml_node;
using statements::Agreement;
using statements::Entry;
using workload::Xml;

void add_line(std::string& text, const std::string& line) {
    if (!line.empty()) text += (text.empty() ? "" : "\n") + line;
}

// The ids of stored differences depend on this text, so it must not change.
std::string remittance_of(xml_node details) {
    const xml_node information = Xml::child(details, "RmtInf");
    std::string text;
    for (const xml_node line : Xml::children(information, "Ustrd")) text += Xml::text(line) + " ";
    text = workload::collapse(text);
    if (!text.empty()) return text;
    return Xml::text(first_of(information, {{"Strd", "CdtrRefInf", "Ref"}, {"Strd", "RfrdDocInf", "Nb"}, {"Strd", "AddtlRmtInf"}}));
}

void read_structured(xml_node details, Entry& entry) {
    const auto add = [&](std::string& lines, xml_node node) {
        if (const std::string text = Xml::text(node); text != entry.reference) add_line(lines, text);
    };
    for (const xml_node part : Xml::children(Xml::child(details, "RmtInf"), "Strd")) {
        add(entry.structured, first_of(part, {{"CdtrRefInf", "Ref"}, {"CdtrRefInf", "CdtrRef"}}));
        for (const xml_node document : Xml::children(part, "RfrdDocInf")) add(entry.structured, Xml::child(document, "Nb"));
        for (const xml_node line : Xml::children(part, "AddtlRmtInf")) add(entry.narrative, line);  // Banks add their own remarks here.
    }
}

EntryKind coded_kind(xml_node node, EntryKind otherwise) {
    const std::string code = text_at(node, {"BkTxCd", "Domn", "Fmly", "SubFmlyCd"});
    if (Xml::child(node, "RtrInf") || statements::is_listed(code, " RRTN UPDD ARET ")) return EntryKind::returned;
    if (otherwise != EntryKind::payment) return otherwise;
    if (statements::is_listed(code, " CWDL CDPT XBCW ")) return EntryKind::cash;
    return statements::is_listed(code, " CHRG FEES COMM INTR ") ? EntryKind::charge : otherwise;
}

struct RelatedParty {
    std::string name, ultimate_name, account, bank;
};

// Empty if it is the owner of the statement.
RelatedParty related_party(xml_node details, const std::string& role, const AccountOwner& owner) {
    const xml_node parties = Xml::child(details, "RltdPties");
    const auto name = [&](const std::string& tag) { return Xml::text(first_of(Xml::child(parties, tag), {{"Nm"}, {"Pty", "Nm"}})); };
    RelatedParty party{
        name(role), name("Ultmt" + role), account_id(Xml::child(parties, role + "Acct")),
        base::bank_code(Xml::text(first_of(Xml::path(details, {"RltdAgts", role + "Agt", "FinInstnId"}), {{"BIC"}, {"BICFI"}})))};
    const bool is_owner = party.account.empty() ? !owner.name.empty() && statements::PartyName(party.name).key() == owner.name.key()
                                                : statements::PartyAccount(party.account).compare(owner.account) == Agreement::same;
    return is_owner ? RelatedParty{} : party;
}

// A return usually keeps the roles of the original payment, but some banks swap them.
void read_counterparty(xml_node details, const AccountOwner& owner, Entry& entry) {
    RelatedParty party = related_party(details, entry.minor < 0 ? "Cdtr" : "Dbtr", owner);
    if (entry.kind == EntryKind::reversal || entry.kind == EntryKind::returned) {
        RelatedParty other = related_party(details, entry.minor < 0 ? "Dbtr" : "Cdtr", owner);
        if (!other.account.empty() || (!other.name.empty() && party.account.empty())) std::swap(party, other);
        add_line(entry.narrative, other.name);
    }
    add_line(entry.narrative, party.ultimate_name);
    entry.party = std::move(party.name);
    entry.party_account = std::move(party.account);
    entry.party_banks = std::move(party.bank);
}

// Banks that convert from MT940 mark the remittance information in their text.
std::string tagged_remittance(const std::string& text) {
    for (const std::string_view tag : {"/REMI/", "SVWZ+"})
        if (const auto at = text.find(tag); at != std::string::npos) {
            const std::string rest = text.substr(at + tag.size());
            return rest.substr(0, std::min(rest.find('\n'), rest.find("EREF")));
        }
    return {};
}

// A field ends with its line or at the next tag, such as /REMI/. Its value may contain slashes, as in "Velo A/S".
std::string_view tagged_value(std::string_view text) {
    text = text.substr(0, text.find('\n'));
    for (auto at = text.find('/'); at != std::string_view::npos; at = text.find('/', at + 1)) {
        const auto end = text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ", at + 1);
        if (at + 1 == text.size() || (end != std::string_view::npos && text[end] == '/' && end != at + 2)) return text.substr(0, at);
    }
    return text;
}

// Empty unless exactly one /NAME/ can be the counterparty. A role may precede it, as in /ORDP//NAME/.
std::string tagged_name(std::string_view text, const AccountOwner& owner, const Entry& entry) {
    constexpr std::string_view tag = "/NAME/";
    const std::string_view wanted_role = entry.minor < 0 ? "BENM" : "ORDP";
    std::set<std::string> names;
    for (auto at = text.find(tag); at != std::string_view::npos && names.size() < 2; at = text.find(tag)) {
        std::string_view role = text.substr(0, at);
        while (role.ends_with('/')) role.remove_suffix(1);
        role.remove_prefix(role.size() - std::min(role.size(), wanted_role.size()));
        text.remove_prefix(at + tag.size());
        if (statements::is_listed(role, " BENM ORDP ULTB ULTC ULTD ") && (role != wanted_role || entry.kind != EntryKind::payment))
            continue;
        const std::string value = workload::collapse(std::string(tagged_value(text.substr(0, text.find(tag)))));
        if (const statements::PartyName name(value); !name.empty() && name.key() != owner.name.key()) names.insert(value);
    }
    return names.size() == 1 ? *names.begin() : "";
}

// All IBANs besides the owner's, also in lower case or in groups of four.
std::set<std::string> ibans_in(std::string text, const AccountOwner& owner) {
    text = base::upper(text);
    const auto in_word = [&](std::size_t at) { return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0; };
    std::set<std::string> found;
    for (std::size_t start = 0; start + 2 < text.size(); ++start) {
        if ((start > 0 && in_word(start - 1)) || !statements::is_digit(text[start + 2])) continue;
        const auto length = static_cast<std::size_t>(base::iban_length(text.substr(start, 2)));
        std::string number;
        std::size_t at = start;
        while (number.size() < length && in_word(at)) {
            number += text[at++];
            if (number.size() < length && number.size() % 4 == 0 && text[at] == ' ') ++at;
        }
        if (!in_word(at) && base::is_iban(number) && statements::PartyAccount(number).compare(owner.account) != Agreement::same)
            found.insert(number);
    }
    return found;
}

// The only IBAN in the bank's own text is the counterparty's. Others are merely possible numbers, which go into `party_aliases`.
void read_counterparty_from_texts(const AccountOwner& owner, Entry& entry) {
    const std::string texts = entry.narrative + "\n" + entry.reference;
    if (entry.party.empty()) {
        entry.party = tagged_name(texts, owner, entry);
        if (const auto ibans = ibans_in(entry.narrative, owner); entry.party_account.empty() && ibans.size() == 1)
            entry.party_account = *ibans.begin();
    }
    if (entry.party_account.empty())
        for (const std::string& iban : ibans_in(texts, owner)) add_line(entry.party_aliases, iban);
}

}  // namespace

std::string text_at(xml_node parent, Path path) { return Xml::text(Xml::path(parent, path)); }

xml_node first_of(xml_node parent, std::initializer_list<Path> paths) {
    for (const Path& path : paths)
        if (const xml_node found = Xml::path(parent, path)) return found;
    return {};
}

std::string account_id(xml_node account) {
    return base::account_number(
        Xml::text(first_of(account, {{"Id", "IBAN"}, {"Id", "Othr", "Id"}, {"Id", "BBAN"}, {"Id", "PrtryAcct", "Id"}})));
}

Booking booking_of(xml_node entry) {
    const std::string reversed = text_at(entry, {"RvslInd"});
    return {coded_kind(entry, reversed == "true" || reversed == "1" ? EntryKind::reversal : EntryKind::payment),
            text_at(entry, {"AcctSvcrRef"}), text_at(entry, {"AddtlNtryInf"})};
}

void read_details(xml_node details, const Booking& booking, const AccountOwner& owner, Entry& entry) {
    const xml_node references = Xml::child(details, "Refs");
    entry.uetr = text_at(references, {"UETR"});
    entry.end_to_end_id = text_at(references, {"EndToEndId"});
    if (entry.end_to_end_id == "NOTPROVIDED") entry.end_to_end_id.clear();
    if (entry.batch.empty()) entry.batch = text_at(references, {"PmtInfId"});
    entry.reference = remittance_of(details);
    entry.id_from_bank = !entry.end_to_end_id.empty() &&
                         (entry.end_to_end_id == booking.bank_reference || entry.end_to_end_id == text_at(references, {"AcctSvcrRef"}));
    entry.kind = coded_kind(details, booking.kind);
    read_counterparty(details, owner, entry);
    read_structured(details, entry);
    std::string more = text_at(details, {"AddtlTxInf"});
    if (more.starts_with(xid_prefix))
        if (const auto xid = base::Xid::parse(more.substr(xid_prefix.size()))) {
            entry.xid = *xid;
            more.clear();
        }
    add_line(entry.narrative, more);
    add_line(entry.narrative, booking.description);
    if (entry.reference.empty()) add_line(entry.structured, tagged_remittance(entry.narrative));
    read_counterparty_from_texts(owner, entry);
    if (!entry.party.empty()) return;
    entry.unnamed = true;
    entry.party = booking.description.empty() ? more : booking.description;
}

}  // namespace indoubt::camt
