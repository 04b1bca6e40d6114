// SPDX-License-Identifier: GPL-3.0-or-later
// The structure of the parts of a pain.002 report that are written: elements, order, cardinality and content. Paraphrased from the ISO
// 20022 message definitions.
#pragma once
#include <algorithm>
#include <cstdlib>
#include <pugixml.hpp>
#include <regex>
#include <string>
#include <vector>

#include "base/utf8.h"
#include "payments/files/text.h"

namespace indoubt::tests {

enum class ReportVersions { all, oldest, later };  // oldest: pain.002.001.03

struct ReportRule {
    const char *parent, *name;  // children must appear in the order of this table
    int least, most;
    const char* form;            // a regular expression, or any text; "": it has children
    std::size_t characters = 0;  // maximum length of a text; the minimum is 1
    ReportVersions versions = ReportVersions::all;
};

inline const std::vector<ReportRule>& report_rules() {
    constexpr int any_number = 1 << 30;
    constexpr const char *any_text = "text", *count = "[0-9]{1,15}", *decimal = "[+-]?([0-9]{1,18}(\\.[0-9]{0,17})?|\\.[0-9]{1,17})",
                         *date_time = "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z", *status = "ACSC|RJCT|PDNG",
                         *group_status = "ACSC|RJCT|PDNG|PART", *date = "[0-9]{4}-[0-9]{2}-[0-9]{2}",
                         *bic = "[A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?";
    constexpr auto oldest = ReportVersions::oldest, later = ReportVersions::later;
    static const std::vector<ReportRule> rules = {
        {"Document", "CstmrPmtStsRpt", 1, 1, ""},
        {"CstmrPmtStsRpt", "GrpHdr", 1, 1, ""},
        {"CstmrPmtStsRpt", "OrgnlGrpInfAndSts", 1, 1, ""},
        {"CstmrPmtStsRpt", "OrgnlPmtInfAndSts", 0, any_number, ""},
        {"GrpHdr", "MsgId", 1, 1, any_text, 35},
        {"GrpHdr", "CreDtTm", 1, 1, date_time},
        {"OrgnlGrpInfAndSts", "OrgnlMsgId", 1, 1, any_text, 35},
        {"OrgnlGrpInfAndSts", "OrgnlMsgNmId", 1, 1, any_text, 35},
        {"OrgnlGrpInfAndSts", "OrgnlNbOfTxs", 0, 1, count},
        {"OrgnlGrpInfAndSts", "OrgnlCtrlSum", 0, 1, decimal},
        {"OrgnlGrpInfAndSts", "GrpSts", 0, 1, group_status},
        {"OrgnlGrpInfAndSts", "StsRsnInf", 0, any_number, ""},
        {"OrgnlPmtInfAndSts", "OrgnlPmtInfId", 1, 1, any_text, 35},
        {"OrgnlPmtInfAndSts", "OrgnlNbOfTxs", 0, 1, count},
        {"OrgnlPmtInfAndSts", "OrgnlCtrlSum", 0, 1, decimal},
        {"OrgnlPmtInfAndSts", "PmtInfSts", 0, 1, group_status},
        {"OrgnlPmtInfAndSts", "TxInfAndSts", 0, any_number, ""},
        {"TxInfAndSts", "StsId", 0, 1, any_text, 35},
        {"TxInfAndSts", "OrgnlInstrId", 0, 1, any_text, 35},
        {"TxInfAndSts", "OrgnlEndToEndId", 0, 1, any_text, 35},
        {"TxInfAndSts", "OrgnlUETR", 0, 1, "[a-f0-9]{8}-[a-f0-9]{4}-4[a-f0-9]{3}-[89ab][a-f0-9]{3}-[a-f0-9]{12}", 0, later},
        {"TxInfAndSts", "TxSts", 0, 1, status},
        {"TxInfAndSts", "StsRsnInf", 0, any_number, ""},
        {"TxInfAndSts", "AccptncDtTm", 0, 1, date_time},
        {"TxInfAndSts", "AcctSvcrRef", 0, 1, any_text, 35},
        {"TxInfAndSts", "OrgnlTxRef", 0, 1, ""},
        {"OrgnlTxRef", "Amt", 0, 1, ""},
        {"OrgnlTxRef", "ReqdExctnDt", 0, 1, date, 0, oldest},
        {"OrgnlTxRef", "ReqdExctnDt", 0, 1, "", 0, later},
        {"OrgnlTxRef", "RmtInf", 0, 1, ""},
        {"OrgnlTxRef", "Dbtr", 0, 1, ""},
        {"OrgnlTxRef", "DbtrAcct", 0, 1, ""},
        {"OrgnlTxRef", "DbtrAgt", 0, 1, ""},
        {"OrgnlTxRef", "CdtrAgt", 0, 1, ""},
        {"OrgnlTxRef", "Cdtr", 0, 1, ""},
        {"OrgnlTxRef", "CdtrAcct", 0, 1, ""},
        {"Amt", "InstdAmt", 1, 1, "[0-9]{1,13}(\\.[0-9]{1,5})?"},  // and its currency
        {"ReqdExctnDt", "Dt", 1, 1, date, 0, later},
        {"RmtInf", "Ustrd", 0, any_number, any_text, 140},
        {"Dbtr", "Nm", 0, 1, any_text, 140, oldest},
        {"Dbtr", "Pty", 1, 1, "", 0, later},
        {"Cdtr", "Nm", 0, 1, any_text, 140, oldest},
        {"Cdtr", "Pty", 1, 1, "", 0, later},
        {"Pty", "Nm", 0, 1, any_text, 140},
        {"DbtrAcct", "Id", 1, 1, ""},
        {"CdtrAcct", "Id", 1, 1, ""},
        {"Id", "IBAN", 0, 1, "[A-Z]{2}[0-9]{2}[a-zA-Z0-9]{1,30}"},  // or the other
        {"Id", "Othr", 0, 1, ""},
        {"Othr", "Id", 1, 1, any_text, 34},
        {"DbtrAgt", "FinInstnId", 1, 1, ""},
        {"CdtrAgt", "FinInstnId", 1, 1, ""},
        {"FinInstnId", "BIC", 0, 1, bic, 0, oldest},
        {"FinInstnId", "BICFI", 0, 1, bic, 0, later},
        {"StsRsnInf", "Rsn", 0, 1, ""},
        {"StsRsnInf", "AddtlInf", 0, any_number, any_text, 105},
        {"Rsn", "Cd", 1, 1, "[A-Z0-9]{4}"},
    };
    return rules;
}

// The rule that an element or its descendants violate; empty if there is none.
inline std::string broken_rule(const pugi::xml_node& parent, const std::string& version) {
    std::vector<const ReportRule*> rules;
    const auto other = version == "pain.002.001.03" ? ReportVersions::later : ReportVersions::oldest;
    for (const ReportRule& rule : report_rules())
        if (std::string(rule.parent) == parent.name() && rule.versions != other) rules.push_back(&rule);
    auto at = rules.begin();
    int times = 0;
    for (const pugi::xml_node& node : parent.children()) {
        const std::string name = node.name(), where = std::string(parent.name()) + "/" + name;
        const auto next = std::find_if(at, rules.end(), [&](const ReportRule* rule) { return name == rule->name; });
        if (next == rules.end()) return where + " may not stand there";
        for (; at != next; times = 0, ++at)
            if (times < (*at)->least) return where + " stands where " + (*at)->name + " is missing";
        if (++times > (*at)->most) return where + " stands there too often";
        if (name == "InstdAmt" && !std::regex_match(node.attribute("Ccy").value(), std::regex("[A-Z]{3}")))
            return where + " has no currency";
        const ReportRule& rule = **at;
        const std::string text = node.child_value();
        if (rule.form[0] == '\0') {
            if (std::string below = broken_rule(node, version); !below.empty()) return below;
        } else if (rule.characters > 0) {
            if (text.empty()) return where + " is empty";
            if (workload::utf8_length(text) > rule.characters) return where + " is too long: \"" + text + "\"";
        } else if (!std::regex_match(text, std::regex(rule.form))) {
            return where + " may not be \"" + text + "\"";
        }
    }
    for (; at != rules.end(); times = 0, ++at)
        if (times < (*at)->least) return std::string(parent.name()) + "/" + (*at)->name + " is missing";
    return "";
}

inline std::string broken_rule(const std::string& report) {
    if (!base::valid_utf8(report)) return "not UTF-8";
    for (const char c : report)
        if (static_cast<unsigned char>(c) < 0x20 && c != '\t' && c != '\n') return "a character that XML has no way to write";
    for (std::size_t at = report.find("&#"); at != report.npos; at = report.find("&#", at + 1))
        if (const long code = std::strtol(report.c_str() + at + 2, nullptr, 10);
            code < 0x20 && code != '\t' && code != '\n' && code != '\r')
            return "a reference to a character that XML does not have";
    pugi::xml_document document;
    if (const auto parsed = document.load_buffer(report.data(), report.size(), pugi::parse_default | pugi::parse_ws_pcdata_single); !parsed)
        return parsed.description();
    const std::string space = document.child("Document").attribute("xmlns").value(), urn = "urn:iso:std:iso:20022:tech:xsd:";
    if (!std::regex_match(space, std::regex(urn + "pain\\.002\\.001\\.(03|10|12)"))) return "namespace " + space;
    return broken_rule(document.child("Document"), space.substr(urn.size()));
}

}  // namespace indoubt::tests
