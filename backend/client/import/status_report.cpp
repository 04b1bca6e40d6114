// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/status_report.h"

#include <algorithm>
#include <pugixml.hpp>
#include <sstream>

#include "base/account_number.h"
#include "base/encoding.h"
#include "base/hash.h"
#include "base/money.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "events/iso_status.h"
#include "events/xid_reference.h"
#include "payments/files/message_names.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::size_t kAdditionalMost = 105, kIdMost = 35, kNameMost = 140, kOtherIdMost = 34;  // characters: Max105Text, Max35Text, ...

// So many characters of it, or all.
std::string_view beginning(std::string_view text, std::size_t characters_most) {
    std::size_t at = 0;
    for (std::size_t characters = 0; at < text.size(); ++at)
        if ((text[at] & 0xc0) != 0x80 && characters++ == characters_most) break;
    return text.substr(0, at);
}

// XML has no way to write most control characters, and messages quote what people wrote, cut anywhere.
std::string legal(std::string_view text) {
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        const auto lead = static_cast<unsigned char>(text[at]);
        const std::string_view one = text.substr(at, lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4);
        if (!base::valid_utf8(one)) {
            ++at;
            continue;
        }
        const bool control = lead < 0x20 && lead != '\t' && lead != '\n' && lead != '\r';
        out += control || one == "\xef\xbf\xbe" || one == "\xef\xbf\xbf" ? "\xef\xbf\xbd" : one;
        at += one.size();
    }
    return out;
}

void add(pugi::xml_node parent, const char* name, const std::string& text) { parent.append_child(name).text().set(text.c_str()); }
void add_if(pugi::xml_node parent, const char* name, const std::string& text) {
    if (!text.empty()) add(parent, name, text);
}

// An identifier of the sender's, to the letter; it has to be there.
void add_id(pugi::xml_node parent, const char* name, const std::string& written, const std::string& otherwise = {}) {
    const std::string id = legal(written.empty() ? otherwise : written);
    add(parent, name, id.empty() ? "NOTPROVIDED" : std::string(beginning(id, kIdMost)));
}

void add_reason(pugi::xml_node parent, const std::string& code, const std::string& text) {
    const std::string words = legal(text);
    if (code.empty() && words.empty()) return;
    pugi::xml_node information = parent.append_child("StsRsnInf");
    if (!code.empty()) add(information.append_child("Rsn"), "Cd", code);
    for (std::string_view rest = words; !rest.empty();) {
        std::string_view line = beginning(rest, kAdditionalMost);
        if (const std::size_t blank = line.rfind(' '); line.size() < rest.size() && blank != line.npos) line = line.substr(0, blank + 1);
        add(information, "AddtlInf", std::string(line));
        rest.remove_prefix(line.size());
    }
}

// As version 4 of RFC 4122 has it, which is all that the element may hold.
std::string valid_uetr(std::string text) {
    constexpr std::string_view form = "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx";
    text = base::lower(text);
    const bool fits = std::equal(text.begin(), text.end(), form.begin(), form.end(), [](char c, char f) {
        const bool hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        return f == 'x' ? hex : f == 'y' ? c == '8' || c == '9' || c == 'a' || c == 'b' : c == f;
    });
    return fits ? text : std::string();
}

// A BIC as the oldest version wants it, which the others take too.
bool valid_bic(std::string_view text) {
    const auto letter = [](char c) { return c >= 'A' && c <= 'Z'; };
    const auto sign = [&](char c) { return letter(c) || (c >= '0' && c <= '9'); };
    return (text.size() == 8 || text.size() == 11) && std::all_of(text.begin(), text.begin() + 6, letter) &&
           std::all_of(text.begin() + 6, text.end(), sign) && text[6] != '0' && text[6] != '1' && text[7] != 'O';
}

// The payment as the file had it. Where it has no id of its own, this is how whoever sent the file finds it.
class OriginalPayment {
  public:
    OriginalPayment(pugi::xml_node transaction, bool oldest_version) : m_node(transaction.append_child("OrgnlTxRef")), m_oldest(oldest_version) {}

    void add_all(const PaymentOrder& order) {
        pugi::xml_node amount = m_node.append_child("Amt").append_child("InstdAmt");
        amount.append_attribute("Ccy") = order.amount.currency.code().c_str();
        amount.text().set(base::decimal_text(order.amount.minor, order.amount.currency.minor_digits()).c_str());
        if (!order.execution_date.empty())
            add(m_oldest ? m_node : m_node.append_child("ReqdExctnDt"), m_oldest ? "ReqdExctnDt" : "Dt", order.execution_date);
        if (const std::string reference = text_of(order.refs.reference); !reference.empty())
            add(m_node.append_child("RmtInf"), "Ustrd", reference);
        add_party("Dbtr", order.debtor);
        add_account("DbtrAcct", order.debtor);
        add_bank("DbtrAgt", order.debtor);
        add_bank("CdtrAgt", order.creditor);
        add_party("Cdtr", order.creditor);
        add_account("CdtrAcct", order.creditor);
    }

  private:
    static std::string text_of(const std::string& written) { return std::string(beginning(legal(written), kNameMost)); }
    void add_party(const char* name, const events::Party& party) {
        const std::string text = text_of(party.name);
        if (text.empty()) return;
        pugi::xml_node node = m_node.append_child(name);
        add(m_oldest ? node : node.append_child("Pty"), "Nm", text);
    }
    // A part of a number would be another account's: it is left out.
    void add_account(const char* name, const events::Party& party) {
        const bool iban = base::is_iban(party.account);
        const std::string number = legal(party.account);
        if (number.empty() || utf8_length(number) > kOtherIdMost) return;
        pugi::xml_node id = m_node.append_child(name).append_child("Id");
        add(iban ? id : id.append_child("Othr"), iban ? "IBAN" : "Id", number);
    }
    void add_bank(const char* name, const events::Party& party) {
        if (valid_bic(party.bic)) add(m_node.append_child(name).append_child("FinInstnId"), m_oldest ? "BIC" : "BICFI", party.bic);
    }
    pugi::xml_node m_node;
    bool m_oldest;
};

std::string status_of(const OrderResult& result) {
    using events::Outcome;
    return std::string(events::iso_status(result.booked ? Outcome::commit : result.outcome == OrderOutcome::rejected ? Outcome::abort : Outcome::none));
}

// One status for many: the common one; PART where some are accepted and others not, or not yet; PDNG where none is accepted yet.
struct Summary {
    std::uint64_t settled = 0, rejected = 0, pending = 0;
    void count(const OrderResult& result) {
        ++(result.booked ? settled : result.outcome == OrderOutcome::rejected ? rejected : pending);
    }
    const char* status() const {
        if (settled > 0) return rejected + pending > 0 ? "PART" : "ACSC";
        return pending > 0 ? "PDNG" : "RJCT";
    }
};

// The sender is an outsider, and a reason may name the balance or the holder of another customer's account. So only the code is explained.
std::string in_words(const OrderResult& result) {
    if (result.outcome == OrderOutcome::committed) return !result.booked ? "committed; not yet posted at every participant" : result.duplicate ? "paid before" : "";
    if (result.held) return "pending further checks";
    if (!result.parked_until.empty()) return "accepted, scheduled for " + result.parked_until;
    return result.outcome == OrderOutcome::rejected ? std::string(events::iso_reason_meaning(result.code)) : "the result is not known yet";
}

class Report {
  public:
    Report(const std::string& source_version, std::int64_t now_ns, const std::string& seed)
        : m_name(report_on(source_version)) {
        pugi::xml_node declaration = m_document.append_child(pugi::node_declaration);
        declaration.append_attribute("version") = "1.0";
        declaration.append_attribute("encoding") = "UTF-8";
        pugi::xml_node root = m_document.append_child("Document");
        root.append_attribute("xmlns") = ("urn:iso:std:iso:20022:tech:xsd:" + m_name).c_str();
        m_body = root.append_child("CstmrPmtStsRpt");
        pugi::xml_node header = m_body.append_child("GrpHdr");
        add(header, "MsgId", "STS-" + base::hex_number(base::Hasher().add(seed).add(static_cast<std::uint64_t>(now_ns)).value()));
        add(header, "CreDtTm", date_time_of_ns(now_ns));
    }

    void group(const std::string& message_id, const std::string& message_name, const std::string& payments, const std::string& control_sum,
               const char* status, const std::string& code, const std::string& reason) {
        pugi::xml_node group = m_body.append_child("OrgnlGrpInfAndSts");
        add_id(group, "OrgnlMsgId", message_id);
        add(group, "OrgnlMsgNmId", message_name);
        add_if(group, "OrgnlNbOfTxs", payments);
        add_if(group, "OrgnlCtrlSum", control_sum);
        add(group, "GrpSts", status);
        add_reason(group, code, reason);
    }

    pugi::xml_node batch(const Batch& batch, const Summary& summary) {
        pugi::xml_node node = m_body.append_child("OrgnlPmtInfAndSts");
        add_id(node, "OrgnlPmtInfId", batch.id_written, batch.id);
        add(node, "OrgnlNbOfTxs", std::to_string(batch.payments));
        add_if(node, "OrgnlCtrlSum", batch.control_sum);
        add(node, "PmtInfSts", summary.status());
        return node;
    }

    void transaction(pugi::xml_node batch, const PaymentOrder& order, const OrderResult& result) {
        pugi::xml_node node = batch.append_child("TxInfAndSts");
        add(node, "StsId", std::to_string(order.position));
        if (!order.refs.instruction_id.empty()) add_id(node, "OrgnlInstrId", order.instruction_written, order.refs.instruction_id);
        add_id(node, "OrgnlEndToEndId", order.end_to_end_written, order.refs.end_to_end_id);
        if (m_name != "pain.002.001.03") add_if(node, "OrgnlUETR", valid_uetr(order.refs.uetr));
        add(node, "TxSts", status_of(result));
        add_reason(node, result.code, in_words(result));
        if (result.decided_ns != 0) add(node, "AccptncDtTm", date_time_of_ns(result.decided_ns));
        if (!result.xid.empty()) add(node, "AcctSvcrRef", events::xid_reference(result.xid));
        const std::string& id = order.refs.end_to_end_id;
        if (id.empty() || id == "NOTPROVIDED") OriginalPayment(node, m_name == "pain.002.001.03").add_all(order);
    }

    std::string text() const {
        std::ostringstream out;
        m_document.save(out, "  ");
        return out.str();
    }

  private:
    pugi::xml_document m_document;
    pugi::xml_node m_body;
    std::string m_name;
};

}  // namespace

std::string status_report(const PaymentFile& file, const ImportReport& report, std::int64_t now_ns) {
    Report out(file.version, now_ns, file.message_id);
    Summary all;
    std::vector<Summary> batches(file.batches.size());
    for (std::size_t i = 0; i < file.orders.size(); ++i) {
        all.count(report.results[i]);
        batches[file.orders[i].batch].count(report.results[i]);
    }
    const std::string name = file.version.empty() ? "csv" : file.version;
    out.group(file.message_id_written.empty() ? file.message_id : file.message_id_written, name, std::to_string(file.orders.size()), file.control_sum, all.status(), "", "");
    std::vector<pugi::xml_node> nodes;
    for (std::size_t b = 0; b < file.batches.size(); ++b) nodes.push_back(out.batch(file.batches[b], batches[b]));
    for (std::size_t i = 0; i < file.orders.size(); ++i) out.transaction(nodes[file.orders[i].batch], file.orders[i], report.results[i]);
    return out.text();
}

std::string status_report(const FileRefusal& refusal, const std::string& reason, std::int64_t now_ns) {
    Report out(refusal.version, now_ns, refusal.message_id + reason);
    out.group(refusal.message_id, refusal.version.empty() ? "NOTPROVIDED" : refusal.version, "", "", "RJCT", refusal.code, reason);
    return out.text();
}

}  // namespace indoubt::workload
