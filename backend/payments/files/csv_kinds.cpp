// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_kinds.h"

#include <algorithm>
#include <initializer_list>

#include "payments/files/letters.h"

namespace indoubt::workload {

namespace {

// All words are written as folded() returns them. Column names have no blanks.
constexpr std::string_view type_columns =
    " type kind method mode direction instrument paymenttype paymentkind paymentmethod paymentmode paymentinstrument paytype paymethod "
    "typeofpayment methodofpayment modeofpayment transactiontype transactionkind transfertype transfermethod transfermode txtype txntype "
    "trantype transtype ordertype operation operationtype entrytype payouttype payoutmethod payoutmode pmtmtd pmttype "
    "typ art zahlart zahlungsart zahlungstyp zahlweg zahlungsweg zahlweise zahlungsweise zahlungsmethode auftragsart auftragstyp "
    "buchungsart umsatzart transaktionsart transaktionstyp uberweisungsart ueberweisungsart vorgang "
    "typedepaiement typedoperation typedetransaction typedevirement modedepaiement modedereglement moyendepaiement "
    "tipo tipodepago tipodeoperacion formadepago metododepago mediodepago "
    "tipopagamento tipodipagamento tipooperazione metododipagamento modalitadipagamento modalitapagamento "
    "soort betaalwijze betaalmethode betalingswijze transactietype mutatiesoort "
    "tipodepagamento tipodeoperacao formadepagamento metododepagamento "
    "类型 交易类型 业务类型 付款类型 支付类型 付款方式 支付方式 结算方式 转账方式 转账类型 ";
constexpr std::string_view transfer_words =
    " transfer transfers credit payment payout bank wire sepa sct ct trf tra inst instant standard normal regular urgent express domestic "
    "international foreign internal external out outgoing electronic eft ach bacs chaps faster fps swift neft imps rtgs "
    "uberweisung ueberweisung bankuberweisung echtzeituberweisung terminuberweisung eiluberweisung auslandsuberweisung zahlung "
    "virement bancaire instantane paiement transferencia bancaria pago pagamento bonifico bancario istantaneo "
    "overboeking overschrijving bankoverschrijving betaling 转账 银行转账 汇款 电汇 付款 行内转账 跨行转账 行内 跨行 代发 ";
constexpr std::string_view time_columns =
    " time executiontime paymenttime uhrzeit ausfuhrungszeit ausfuehrungszeit heure heuredexecution hora horadeejecucion ora tijd ";

bool contains_any(const std::string& text, std::initializer_list<std::string_view> parts) {
    return std::any_of(parts.begin(), parts.end(), [&text](std::string_view part) { return text.find(part) != std::string::npos; });
}

// Without blanks and without a comment in brackets: "Payment type (optional)" is "paymenttype".
std::string joined_name(std::string_view name) {
    std::string letters = folded(name.substr(0, name.find('(')));
    std::erase(letters, ' ');
    return letters;
}

bool says_transfer(std::string_view cell) {
    return std::ranges::all_of(words_of(folded(cell)), [](std::string_view word) { return lists_word(transfer_words, word); });
}

}  // namespace

bool mentions_direct_debit(std::string_view text) {
    return contains_any(" " + folded(text) + " ", {"direct debit", "directdebit", " sdd ", "lastschrift", "bankeinzug", "prelevement",
                                                   "adeudo", "domiciliacion", "addebito diretto", "addebiti diretti", " incasso",
                                                   "debito direto", "debito directo", "debitos diretos", "代扣", "直接借记"});
}

bool is_direct_debit_column(std::string_view name) {
    return mentions_direct_debit(name) ||
           contains_any(
               " " + folded(name) + " ",
               {" mandate",        " mandat ",     " mandats",    " mandatref",    " mandatid",     " mandato ",       " mandaat",
                " mndt",           "machtiging",   " umr ",       " rum ",         "sequence type", " seq tp ",        "sequenztyp",
                "creditor scheme", "glaubiger id", "glaubigerid", "glaeubiger id", "glaeubigerid",  "collection date", "einzugsdatum"});
}

bool is_type_column(std::string_view name) { return lists_word(type_columns, joined_name(name)); }

bool is_time_column(std::string_view name) { return lists_word(time_columns, joined_name(name)); }

std::optional<std::size_t> other_type_in(const CsvHeader& header, const CsvRow& row) {
    for (const std::size_t i : header.types)
        if (!says_transfer(row.fields[i])) return i;
    // A column with an unknown name can still say "direct debit".
    for (const std::size_t i : header.unused)
        if (mentions_direct_debit(row.fields[i])) return i;
    return std::nullopt;
}

}  // namespace indoubt::workload
