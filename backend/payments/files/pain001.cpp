// SPDX-License-Identifier: GPL-3.0-or-later
// ISO 20022 CustomerCreditTransferInitiation (pain.001). message_names.h says in which versions, and how they differ.
#include <algorithm>
#include <optional>
#include <vector>

#include "base/limits.h"
#include "base/strings.h"
#include "payments/files/csv_dates.h"
#include "payments/files/execution_time.h"
#include "payments/files/message_names.h"
#include "payments/files/payment_file.h"
#include "payments/files/remittance.h"
#include "payments/files/text.h"
#include "payments/files/xml.h"

namespace indoubt::workload {

namespace {

namespace limits = base::limits;
using base::invalid_argument;

constexpr std::size_t kIdCharactersMost = 35;

class Pain001Reader {
  public:
    Pain001Reader(const std::string& name, FileRefusal& refusal) : m_refusal(refusal) {
        m_file.format = Format::pain001, m_file.name = name;
    }

    Result<PaymentFile> read(std::string_view bytes) {
        if (auto loaded = m_xml.load(bytes); !loaded) return loaded.error();
        if (!read_document()) return *m_error;
        return std::move(m_file);
    }

  private:
    bool fail(const pugi::xml_node& node, const Text& what, const char* code = "FF01") {
        std::string trail;
        for (pugi::xml_node up = node; up && up != m_xml.root(); up = up.parent()) {
            std::string part(Xml::local_name(up));
            if (part == "PmtInf" || part == "CdtTrfTxInf") part += "[" + std::to_string(ordinal(up)) + "]";
            trail = trail.empty() ? part : part + "/" + trail;
        }
        m_refusal.code = code;
        m_error = invalid_argument(msg("%1: %2", msg("line %1", m_xml.line(node)) + (trail.empty() ? "" : ", " + trail), what));
        return false;
    }

    static std::size_t ordinal(const pugi::xml_node& node) {
        std::size_t n = 1;
        for (pugi::xml_node before = node.previous_sibling(); before; before = before.previous_sibling())
            n += Xml::local_name(before) == Xml::local_name(node);
        return n;
    }

    // The text of a child that must be there and fit.
    bool required(const pugi::xml_node& parent, std::string_view name, std::string& out, std::size_t characters_most = kIdCharactersMost) {
        const pugi::xml_node node = Xml::child(parent, name);
        if (!node) return fail(parent, msg("%1 is missing", name));
        if (!optional(parent, name, out, characters_most)) return false;
        return !out.empty() || fail(node, msg("is empty"));
    }

    bool optional(const pugi::xml_node& parent, std::string_view name, std::string& out, std::size_t characters_most = kIdCharactersMost) {
        const pugi::xml_node node = Xml::child(parent, name);
        if (!node) return true;
        out = Xml::text(node);
        const Text fault = field_fault(out, characters_most);
        return fault.empty() || fail(node, fault);
    }

    // An identifier of the sender, who looks for it in the status report to the letter. Everywhere else it is one line without double blanks:
    // keys of payments rest on that.
    bool identifier(const pugi::xml_node& parent, std::string_view name, std::string& out, std::string& written) {
        if (!optional(parent, name, out)) return false;
        written = Xml::letters(Xml::child(parent, name));
        if (written == out || utf8_length(written) > kIdCharactersMost) written.clear();
        return true;
    }

    // Some banks want an envelope around the Document, for a header or a checksum. Null: there is none, or more than one.
    pugi::xml_node find_document() {
        constexpr int deepest = 4;
        std::vector<pugi::xml_node> documents, level{m_xml.root()};
        for (int depth = 0; depth <= deepest && !level.empty(); ++depth) {
            std::vector<pugi::xml_node> below;
            for (const pugi::xml_node& node : level) {
                if (Xml::local_name(node) == "Document")
                    documents.push_back(node);
                else
                    below.insert(below.end(), node.begin(), node.end());
            }
            level = std::move(below);
        }
        if (documents.size() == 1) return documents.front();
        if (documents.empty()) fail(m_xml.root(), msg("is <%1>, not an ISO 20022 Document", fitted(m_xml.root().name(), 40)));
        else fail(documents[1], msg("the file contains %1 Documents; import each as a separate file", documents.size()));
        return {};
    }

    bool read_document() {
        const pugi::xml_node root = find_document();
        if (!root) return false;
        const std::string uri(Xml::namespace_of(root).substr(0, 200));
        m_file.version = m_refusal.version = message_of(uri);
        if (uri.empty())
            return fail(root, msg("the Document has no namespace to identify the message and its version, such as xmlns=\"%1\"", "urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"));
        if (m_file.version.empty()) return fail(root, msg("not an ISO 20022 Document: its namespace is \"%1\"", fitted(uri, 80)));
        if (m_file.version.starts_with("pain.008"))
            return fail(root, msg("is %1, a direct debit message; only credit transfers can be imported", m_file.version));
        if (!can_be_imported(m_file.version)) return fail(root, msg("is %1; the supported messages are %2", m_file.version, base::term(importable)));
        const pugi::xml_node initiation = Xml::child(root, "CstmrCdtTrfInitn");
        if (!initiation) return fail(root, msg("%1 is missing", "CstmrCdtTrfInitn"));
        return read_initiation(initiation);
    }

    bool read_initiation(const pugi::xml_node& initiation) {
        const pugi::xml_node header = Xml::child(initiation, "GrpHdr");
        if (!header) return fail(initiation, msg("%1 is missing", "GrpHdr"));
        std::string declared;
        if (!required(header, "MsgId", m_file.message_id) || !identifier(header, "MsgId", m_file.message_id, m_file.message_id_written)) return false;
        m_refusal.message_id = m_file.message_id_written.empty() ? m_file.message_id : m_file.message_id_written;
        if (!required(header, "CreDtTm", m_file.created, 64) || !required(header, "NbOfTxs", declared, 15) ||
            !decimal(header, "CtrlSum", m_file.control_sum))
            return false;
        if (const pugi::xml_node party = Xml::child(header, "InitgPty");
            party && !optional(party, "Nm", m_file.initiator, limits::text_bytes_max))
            return false;

        const auto batches = Xml::children(initiation, "PmtInf");
        if (batches.empty()) return fail(initiation, msg("PmtInf is missing: the file contains no payments"));
        for (const pugi::xml_node& batch : batches)
            if (!read_batch(batch)) return false;
        return agree(header, declared, m_file.orders.size(), m_file.control_sum, m_sum);
    }

    // A declared sum, without the sign and the zeros that XML allows in front.
    bool decimal(const pugi::xml_node& parent, std::string_view name, std::string& out) {
        if (!optional(parent, name, out, 64)) return false;
        if (out.starts_with('+')) out.erase(0, 1);
        while (out.size() > 1 && out[0] == '0' && out[1] >= '0' && out[1] <= '9') out.erase(0, 1);
        return true;
    }

    // Declared against held; an absent declaration agrees with anything.
    bool agree(const pugi::xml_node& parent, const std::string& declared, std::size_t held, const std::string& control_sum,
               const DecimalSum& sum) {
        if (!declared.empty()) {
            const bool digits = std::all_of(declared.begin(), declared.end(), [](char c) { return c >= '0' && c <= '9'; });
            const pugi::xml_node node = Xml::child(parent, "NbOfTxs");
            if (!digits) return fail(node, msg("\"%1\" is not a number", declared), "AM18");
            if (std::stoull(declared) != held)
                return fail(node, msg("declares %1 payments, but the file contains %2; the whole file is rejected", declared, held), "AM18");
        }
        if (!control_sum.empty() && !sum.equals(control_sum))
            return fail(Xml::child(parent, "CtrlSum"), msg("declares %1, but the amounts add up to %2; the whole file is rejected", control_sum, sum.text()),
                        "AM10");
        return true;
    }

    bool read_batch(const pugi::xml_node& node) {
        Batch batch;
        PaymentOrder common;
        std::string declared, method;
        if (!required(node, "PmtInfId", batch.id) || !identifier(node, "PmtInfId", batch.id, batch.id_written) || !required(node, "PmtMtd", method, 3)) return false;
        if (method != "TRF" && method != "TRA")
            return fail(Xml::child(node, "PmtMtd"), msg("is \"%1\"; only credit transfers (TRF, TRA) are supported", method));
        if (!optional(node, "NbOfTxs", declared, 15) || !decimal(node, "CtrlSum", batch.control_sum)) return false;
        common.refs.message_id = m_file.message_id;
        common.refs.payment_information_id = batch.id;
        common.refs.file = fitted(m_file.name, limits::text_bytes_max);
        common.batch = static_cast<std::uint32_t>(m_file.batches.size());
        if (!read_date(node, common) || !read_party(node, "Dbtr", common.debtor, {common.debtor_number, common.debtor_currency, common.debtor_written, common.debtor_exact, common.remark}) ||
            !optional(node, "ChrgBr", common.charge_bearer, 4))
            return false;

        const auto transfers = Xml::children(node, "CdtTrfTxInf");
        if (transfers.empty()) return fail(node, msg("CdtTrfTxInf is missing: the batch contains no payments"));
        DecimalSum sum;
        for (std::size_t i = 0; i < transfers.size(); ++i)
            if (!read_transfer(transfers[i], i + 1, common, sum)) return false;
        batch.payments = static_cast<std::uint32_t>(transfers.size());
        m_file.batches.push_back(batch);
        return agree(node, declared, transfers.size(), batch.control_sum, sum);
    }

    bool read_date(const pugi::xml_node& batch, PaymentOrder& out) {
        const pugi::xml_node node = Xml::child(batch, "ReqdExctnDt");
        if (!node) return fail(batch, msg("%1 is missing", "ReqdExctnDt"), "DT01");
        pugi::xml_node value = Xml::child(node, "Dt");
        if (!value) value = Xml::child(node, "DtTm");
        const std::string text = Xml::text(value ? value : node);
        const auto date = parse_date(text);
        if (!date) return fail(node, not_a_date(text), "DT01");
        out.execution_date = *date;
        out.execution_time = time_in(text);
        return true;
    }

    // What an order knows of an account beside its number.
    struct AccountFacts {
        NumberKind& kind;
        events::Currency& currency;
        std::string &written, &exact;
        Text& remark;
    };

    static void remark_on_cut(const Text& what, const std::string& kept, Text& remark) {
        const Text cut = msg("%1 is too long and was truncated to %2 characters", what, utf8_length(kept));
        remark = remark.empty() ? cut : msg("%1; %2", remark, cut);
    }

    // Name, account and agent of "Dbtr" or "Cdtr" below `parent`.
    bool read_party(const pugi::xml_node& parent, const std::string& role, events::Party& out, AccountFacts facts) {
        const pugi::xml_node party = Xml::child(parent, role);
        if (!party && role == "Dbtr") return fail(parent, msg("%1 is missing", "Dbtr"));  // who is paid may be left to the account
        if (!optional(party, "Nm", out.name, limits::text_bytes_max)) return false;
        if (out.name.size() > limits::text_bytes_max) {  // legal are 140 characters, which may be more bytes
            out.name = fitted(out.name, limits::text_bytes_max);
            remark_on_cut(role == "Dbtr" ? msg("the debtor's name") : msg("the creditor's name"), out.name, facts.remark);
        }
        const pugi::xml_node account = Xml::child(parent, role + "Acct");
        if (!account) return fail(parent, msg("%1 is missing: an account is required", role + "Acct"));
        if (!read_account(account, out.account, facts)) return false;
        return read_agent(Xml::child(parent, role + "Agt"), out.bic);
    }

    bool read_account(const pugi::xml_node& account, std::string& out, AccountFacts facts) {
        const pugi::xml_node id = Xml::child(account, "Id");
        if (const pugi::xml_node proxy = Xml::child(account, "Prxy"); !id && proxy) {
            facts.kind = NumberKind::alias;
            return required(proxy, "Id", out, limits::text_bytes_max);
        }
        if (!id) return fail(account, msg("%1 is missing", "Id"));
        const pugi::xml_node iban = Xml::child(id, "IBAN"), other = Xml::child(id, "Othr");
        if (!iban && !other) return fail(id, msg("contains neither IBAN nor Othr/Id"));
        std::string text;
        if (!(iban ? required(id, "IBAN", text, 42) : required(other, "Id", text, 34))) return false;
        out = base::account_number(text);
        facts.exact = exact_account(text, out);
        facts.kind = iban ? NumberKind::iban : NumberKind::other;
        if (const std::string before = compact_account(text); before != out) facts.written = before;
        std::string code;
        if (!named(account, "Ccy", code, 3)) return false;
        if (!code.empty()) {
            const auto currency = events::Currency::parse(code);
            if (!currency) return fail(Xml::child(account, "Ccy"), currency.error().message, "AM11");
            facts.currency = *currency;
        }
        const pugi::xml_node node = iban ? iban : Xml::child(other, "Id");
        if (out.empty()) return fail(node, msg("is empty"));
        if (base::shortened(out)) return fail(node, msg("%1 was shortened by a spreadsheet; generate the file again with the full number", out), "AC01");
        return !iban || base::begins_like_iban(out) || fail(node, msg("\"%1\" is not in IBAN format", fitted(out, 42)));
    }

    // The agent of a creditor is optional, and "NOTPROVIDED" is the usual way to leave one out. Where there are no BICs it is a member of a
    // national clearing system.
    bool read_agent(const pugi::xml_node& agent, std::string& out) {
        const pugi::xml_node institution = Xml::child(agent, "FinInstnId");
        for (const char* name : {"BICFI", "BIC"}) {
            if (!named(institution, name, out, 11)) return false;
            if (out.empty()) continue;
            return looks_like_bic(out) || fail(Xml::child(institution, name), msg("\"%1\" is not a valid BIC (8 or 11 characters)", out));
        }
        const pugi::xml_node member = Xml::child(institution, "ClrSysMmbId"), id = Xml::child(member, "ClrSysId");
        std::string system, number;
        if (!optional(id, "Cd", system, 5) || !optional(id, "Prtry", system) || !named(member, "MmbId", number, kIdCharactersMost)) return false;
        if (number.empty()) return true;
        out = base::bank_code(system + number);
        return !out.empty() || fail(Xml::child(member, "MmbId"), msg("\"%1\" has neither digits nor letters", number));
    }

    // A code in capital letters, or nothing where the file says that there is none.
    bool named(const pugi::xml_node& parent, std::string_view name, std::string& out, std::size_t characters_most) {
        if (!optional(parent, name, out, characters_most)) return false;
        out = base::upper(out);
        if (out == "NOTPROVIDED") out.clear();
        return true;
    }

    bool read_transfer(const pugi::xml_node& node, std::size_t number, const PaymentOrder& common, DecimalSum& batch_sum) {
        if (m_file.orders.size() == static_cast<std::size_t>(limits::import_payments_max))
            return fail(node, msg("a file can contain at most %1 payments; split it", limits::import_payments_max));
        PaymentOrder order = common;
        order.position = static_cast<std::uint32_t>(m_file.orders.size() + 1);
        order.line = m_xml.line(node);
        order.where = msg("line %1", order.line) + ", PmtInf[" + std::to_string(common.batch + 1) + "]/CdtTrfTxInf[" + std::to_string(number) + "]";
        if (const pugi::xml_node cheque = Xml::child(node, "ChqInstr")) return fail(cheque, msg("requests a cheque; only credit transfers are supported"));
        const pugi::xml_node ids = Xml::child(node, "PmtId");
        if (!ids) return fail(node, msg("%1 is missing", "PmtId"));
        if (!required(ids, "EndToEndId", order.refs.end_to_end_id) || !identifier(ids, "EndToEndId", order.refs.end_to_end_id, order.end_to_end_written) ||
            !identifier(ids, "InstrId", order.refs.instruction_id, order.instruction_written) ||
            !optional(ids, "UETR", order.refs.uetr, 36) || !optional(node, "ChrgBr", order.charge_bearer, 4))
            return false;
        if (!read_amount(node, order.amount) || !read_party(node, "Cdtr", order.creditor, {order.creditor_number, order.creditor_currency, order.creditor_written, order.creditor_exact, order.remark})) return false;
        Remittance remittance = remittance_of(node);
        order.refs.reference = std::move(remittance.text);
        if (!remittance.whole) remark_on_cut(msg("the reference"), order.refs.reference, order.remark);
        m_sum.add(order.amount.minor, order.amount.currency.minor_digits());
        batch_sum.add(order.amount.minor, order.amount.currency.minor_digits());
        m_file.orders.push_back(std::move(order));
        return true;
    }

    bool read_amount(const pugi::xml_node& transfer, events::Amount& out) {
        const pugi::xml_node amount = Xml::child(transfer, "Amt");
        if (!amount) return fail(transfer, msg("%1 is missing", "Amt"));
        const pugi::xml_node instructed = Xml::child(amount, "InstdAmt");
        if (!instructed)
            return fail(amount,
                        Xml::child(amount, "EqvtAmt") ? msg("EqvtAmt requires currency conversion, which is not supported; use InstdAmt")
                                                      : msg("%1 is missing", "InstdAmt"),
                        "AM12");
        const auto currency = events::Currency::parse(base::upper(collapse(instructed.attribute("Ccy").value())));
        if (!currency) return fail(instructed, msg("%1: %2", "Ccy", currency.error().message), "AM11");
        const auto parsed = base::parse_amount(Xml::text(instructed), *currency);
        if (!parsed) return fail(instructed, parsed.error().message, "AM12");
        if (parsed->minor == 0) return fail(instructed, msg("the amount is zero"), "AM01");
        out = *parsed;
        return true;
    }

    Xml m_xml;
    PaymentFile m_file;
    FileRefusal& m_refusal;
    std::optional<base::Error> m_error;
    DecimalSum m_sum;
};

}  // namespace

Result<PaymentFile> read_pain001(std::string_view bytes, const std::string& name, FileRefusal* refusal) {
    // Counting the tags takes no memory, unlike parsing them. Each transfer has two.
    int tags = 0;
    for (std::size_t at = 0; (at = bytes.find("CdtTrfTxInf>", at)) != bytes.npos; ++at)
        if (++tags > 2 * limits::import_payments_max)
            return error_at(static_cast<std::size_t>(std::ranges::count(bytes.substr(0, at), '\n')) + 1,
                            msg("a file can contain at most %1 payments; split it", limits::import_payments_max));
    FileRefusal unwanted;
    return Pain001Reader(name, refusal ? *refusal : unwanted).read(bytes);
}

}  // namespace indoubt::workload
