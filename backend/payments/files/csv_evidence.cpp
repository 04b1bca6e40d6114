// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_evidence.h"

#include <algorithm>

#include "payments/files/currency_words.h"
#include "payments/files/letters.h"

namespace indoubt::workload {
namespace {

// All words are as folded() returns them, without blanks. A stem is the beginning of a word, or any part of a Chinese one.
constexpr std::string_view approval_stems =
    "approv authoris authoriz releas confirm signoff signed genehmig freigab freigegeben gepruft approuv approbation valide validated "
    "aprobad "
    "aprobacion autoriz aprovad aprovacao goedgekeurd goedkeuring akkoord 审批 审核 批准 复核 是否付 是否支付 是否发放";
constexpr std::string_view approval_names =
    " pay topay paynow oktopay readytopay payable payyn payyesno include included selected process send active ok ready valid checked "
    "verified "
    "reviewed zahlen zahlenjn aktiv apayer bonapayer pagar pagare betalen ";
constexpr std::string_view objection_words =
    " hold held onhold block blocked dispute disputed exclude excluded skip ignore stop stopped suspended withhold inactive terminated "
    "rejected "
    "deleted duplicate sperre zahlsperre zahlungssperre gesperrt strittig litige bloque bloqueado bloccato geblokkeerd 冻结 暂缓 停发 "
    "止付 ";
constexpr std::string_view status_stems = "situacao situacion decision workflow 状态";
constexpr std::string_view status_names =
    " stage action result outcome dc drcr crdr sh debitcredit belegart belegtyp dokumentart rechnungsart 收支 借贷 借贷标志 单据类型 "
    "发票类型 ";
constexpr std::string_view document_words =
    " document doc invoice bill item line record row voucher payment documento piece facture factura fattura ";
constexpr std::string_view unrelated_stems = "email mail phone letter marital civil tax vat filing residen famil steuer 婚姻";
constexpr std::string_view consenting_values =
    " x y yes ok okay true j ja wahr oui vrai si sim vero waar 是 done pay topay active aktiv valid checked verified reviewed signed 正常 "
    "同意 通过 ";
constexpr std::string_view approved_values =
    " approved approvedforpayment authorised authorized released confirmed accepted readytopay readyforpayment oktopay freigegeben "
    "genehmigt "
    "approuve valide bonapayer aprobado aprobada approvato aprovado goedgekeurd 已审批 已审核 已批准 审核通过 审批通过 ";
constexpr std::string_view payable_values =
    " open new due overdue pending ready unpaid notpaid notpaidyet notcancelled outstanding payable awaitingpayment tobepaid fulltime "
    "parttime "
    "invoice bill salary wages expense expenses expenseclaim delivered cadre noncadre kr re payment transfer offen neu fallig uberfallig "
    "unbezahlt nichtbezahlt rechnung ouvert apayer "
    "impaye "
    "facture pendiente abierto factura aperto dapagare fattura openstaand tebetalen factuur aberto pendente fatura 待支付 未支付 待付款 "
    "未付款 未付 待发放 在职 发票 ";
constexpr std::string_view objecting_values =
    " disputed stop failed indispute draft duplicate denied notapproved unapproved awaitingapproval pendingapproval inreview underreview "
    "hold held "
    "skip exclude "
    "excluded suspended terminated reversed writtenoff creditnote creditmemo strittig entwurf gutschrift avoir litige notadecredito "
    "notadicredito "
    "creditnota 待审批 待审核 有争议 收入 交易成功 ";
constexpr std::string_view refusing_values = " no n false nein falsch non faux nee nao falso none na 否 无 ";
constexpr std::string_view minor_unit_words =
    " cent cents eurocent eurocents centimes centimos centavos centesimi centen pence pennies rappen minor 分 ";
constexpr std::string_view larger_unit_words =
    " thousand thousands hundreds million millions lakh lakhs crore crores k 000 1000 tausend tsd mio millionen milliers miles millones "
    "migliaia "
    "milioni duizenden milhares 角 百元 千元 万元 万 亿元 ";

bool has_stem(std::string_view text, std::string_view stems) {
    const std::string padded = " " + std::string(text);
    return std::ranges::any_of(words_of(stems), [&](std::string_view stem) {
        return padded.find((static_cast<unsigned char>(stem[0]) < 0x80 ? " " : "") + std::string(stem)) != padded.npos;
    });
}

bool has_word(std::string_view text, std::string_view list) {
    return std::ranges::any_of(words_of(text), [list](std::string_view word) { return lists_word(list, word); });
}

std::string letters_of(std::string_view written) {
    std::string text = folded(written);
    std::erase(text, ' ');
    return text;
}

}  // namespace

StatusKind status_kind(std::string_view column) {
    const std::string text = folded(column), letters = letters_of(column);
    if (has_stem(text, unrelated_stems)) return StatusKind::none;
    const bool approves = has_stem(text, approval_stems) || lists_word(approval_names, letters);
    if (has_word(text, objection_words) || (has_word(text, " not nicht don ") && (approves || has_word(text, " pay zahlen "))))
        return StatusKind::objection;
    if (approves) {
        const bool names_who_or_when = has_word(text, " by on at date code id no number approver von durch am par le por da door ") ||
                                       has_stem(text, "人 日期 时间") || letters.ends_with("datum");
        return names_who_or_when && !has_word(text, " yes ") ? StatusKind::signature : StatusKind::approval;
    }
    const bool types_a_document = has_word(text, " type kind state tipo estado ") && has_word(text, document_words);
    return letters.find("status") != letters.npos || has_word(text, " statut etat stato ") || has_stem(text, status_stems) ||
                   lists_word(status_names, letters) || types_a_document
               ? StatusKind::status
               : StatusKind::none;
}

bool is_approval(std::string_view cell) { return lists_word(approved_values, letters_of(cell)); }

bool is_status_value(std::string_view cell) {
    const std::string letters = letters_of(cell);
    return lists_word(approved_values, letters) || lists_word(objecting_values, letters);
}

bool means_pay(StatusKind kind, std::string_view cell) {
    const std::string letters = letters_of(cell);
    const bool blank = cell.find_first_not_of(" -") == cell.npos, refuses = lists_word(refusing_values, letters) || letters == "0";
    const bool ticked = cell == "✓" || cell == "✔" || cell == "☑" || cell == "✅" || cell == "√";
    const bool consents = ticked || lists_word(consenting_values, letters) || lists_word(approved_values, letters);
    switch (kind) {
        case StatusKind::objection:
            return blank || refuses;
        case StatusKind::signature:
            return !letters.empty() && !refuses && !has_word(folded(cell), " not nicht tbd tbc todo ") &&
                   !lists_word(objecting_values, letters) && !lists_word(payable_values, letters);
        case StatusKind::approval:
            return consents || letters == "1";
        default:
            return blank || (consents && letters != "x" && letters != "done") || lists_word(payable_values, letters);
    }
}

bool names_net_amount(std::string_view column) {
    const std::string text = folded(column);
    if (has_word(text,
                 " ytd year annual last previous days hours leave holiday terms weight tax vat phone tel address zip code number no id "
                 "date by on ") &&
        !has_word(text, " after "))
        return false;
    return has_word(text, " net neto home hand after final payable payout remaining owed approved adjusted revised ") ||
           has_stem(text, "netto takehome auszahl 到手 实发 实付 实得 税后");
}

bool names_vat(std::string_view column) { return has_stem(folded(column), "vat gst mwst mw ust umsatzsteuer tva iva btw 增值税"); }

bool names_gross_amount(std::string_view column) {
    return !names_net_amount(column) &&
           has_stem(folded(column), "gross brut lordo salar wage lohn gehalt sueldo stipendio loon 应发 工资 薪");
}

bool is_unit(std::string_view cell) {
    const std::string letters = letters_of(cell);
    return letters.size() > 2 && letters != "minor" && letters != "miles" && !letters.ends_with("000") &&
           (lists_word(minor_unit_words, letters) || lists_word(larger_unit_words, letters));
}

bool names_other_unit(std::string_view column) {
    return unit_in_title(column) != IgnoredPart::Doubt::none || has_word(folded(column), minor_unit_words);
}

bool says_yes_or_no(std::string_view cell) {
    return lists_word(" yes true ja oui wahr 是 no false nein non falsch nee 否 ", letters_of(cell));
}

// The word for a unit must follow one such as "in", or stand in brackets: "Thousand Oaks Ltd" and "5 per cent" name no unit.
IgnoredPart::Doubt unit_in_title(std::string_view title) {
    using enum IgnoredPart::Doubt;
    constexpr std::string_view introductions = " in en em x unit units amount amounts values betrage einheit eur usd gbp chf euro ";
    std::string marked(title);
    for (const std::string_view sign : {"(", "[", "（", "单位为", "为单位", "单位", "單位", "人民币", "以"})
        for (std::size_t at = 0; (at = marked.find(sign, at)) != marked.npos;) marked.replace(at, sign.size(), " in ");
    const std::string text = folded(marked);
    if (has_word(text, " teur keur meur tusd kusd tchf ") || title.find("T€") != title.npos || title.find("k€") != title.npos) return unit;
    if (!minor_unit_code(title).empty()) return minor_unit;
    const auto words = words_of(text);
    for (std::size_t i = 1; i < words.size(); ++i) {
        const bool introduced = lists_word(introductions, words[i - 1]) ||
                                (i > 1 && words[i - 2] == "in" && lists_word(" us whole 1 ", words[i - 1]) && i + 1 == words.size());
        if (introduced && lists_word(minor_unit_words, words[i])) return minor_unit;
        if (introduced && lists_word(larger_unit_words, words[i]) && (words[i] != "1000" || lists_word(" in en x ", words[i - 1])))
            return unit;
    }
    return none;
}

}  // namespace indoubt::workload
