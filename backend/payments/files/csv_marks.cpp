// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_marks.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>

#include "payments/files/csv_dates.h"
#include "payments/files/letters.h"

namespace indoubt::workload {

namespace {

// As folded() gives them, in eight languages.
constexpr std::string_view words_cancelled =
    " cancelled canceled void voided revoked withdrawn storniert annulliert widerrufen zuruckgezogen ungultig geloscht annule annulee "
    "revoque supprime anulado anulada cancelado cancelada revocado eliminado annullato annullata cancellato revocato eliminato "
    "geannuleerd vervallen ingetrokken verwijderd eliminada 作废 已作废 取消 已取消 撤销 已撤销 已撤回 无效 已删除 ";
// These count only in a column that has no other meaning, because "Storno" can also be the purpose of a refund.
constexpr std::string_view words_not_to_pay =
    " storno stornierung cancel deleted invalid rejected declined refused onhold blocked stopped abgelehnt "
    "zuruckgewiesen gesperrt "
    "angehalten gestoppt refuse refusee rejete bloque suspendu rechazado bloqueado suspendido rifiutato respinto bloccato sospeso "
    "afgewezen geweigerd geblokkeerd rejeitado recusado suspenso 拒绝 已拒绝 驳回 已驳回 冻结 已冻结 暂停 paid alreadypaid bezahlt "
    "bereitsbezahlt gezahlt beglichen erledigt uberwiesen paye payee dejapaye regle pagado pagada pagato pagata saldato betaald "
    "partlypaid partiallypaid partpaid teilbezahlt teilweisebezahlt voldaan liquidado 已付 已支付 已付款 已打款 已转账 已发放 ";
constexpr std::string_view words_in_remarks = " hold disputed duplicate ";
constexpr std::string_view names_of_marks =
    " storno paid bezahlt erledigt betaald pagato 已付 已支付 已付款 ";  // column names, in addition to the first list
// These count in any column and within any text: "cancelled by Anna, do not pay".
constexpr std::string_view phrases[] = {" do not pay ",   " don t pay ", " nicht zahlen ", " nicht bezahlen ", " nicht uberweisen ",
                                        " ne pas payer ", " no pagar ",  " non pagare ",   " niet betalen ",   " nao pagar ",
                                        "不要付",         "勿付",        "不付款"};
constexpr std::string_view words_for_no = " no nein non nee nao n false falsch faux falso onwaar none null na 否 不 无 未 ";

// The name of a column such as "Date paid" has one of the first words, and otherwise only the second ones.
constexpr std::string_view words_paid =
    " paid alreadypaid fullypaid paidinfull settled bezahlt bereitsbezahlt gezahlt ausgezahlt ausbezahlt beglichen erledigt uberwiesen "
    "ueberwiesen dejapaye regle reglee pagado pagada pagato pagata saldato betaald voldaan liquidado 已付 已支付 已付款 已打款 已转账 ";
constexpr std::string_view words_beside_paid =
    " date dt on at when already out flag amount am datum bereits schon betrag le montant el fecha ya importe il in data gia importo op "
    "al reeds bedrag em ja valor invoice bill rechnung facture factura fattura factuur fatura is was has been status "
    "y n j yes no nein dd mm yy yyyy tt jj jjjj aa aaaa ";
// One of each, as in "Payment made", means the same as "paid".
constexpr std::string_view words_payment =
    " payment transfer wire zahlung uberweisung ueberweisung paiement virement reglement pago transferencia pagamento bonifico betaling ";
constexpr std::string_view words_made =
    " made sent done complete completed executed processed issued cleared erfolgt ausgefuhrt ausgefuehrt geleistet getatigt veranlasst "
    "effectue envoye emis realizado realizada efectuado efectuada enviado effettuato eseguito efetuado feito gedaan uitgevoerd verricht ";
// Before "paid", these say that it has not happened.
constexpr std::string_view words_not_yet = " be not un no non nicht pas etre ser essere niet nao ";
// Anywhere in the name, these say that the column is about a plan, a period or another payment.
constexpr std::string_view words_of_other_payments =
    " last year previous prior first next until till through thru from since due expected planned scheduled period leave holiday vacation "
    "off break hours days overtime hourly weekly monthly quarterly annually tax vat deposit customer member "
    "zuletzt bis ab seit soll wird werden urlaub anzahlung kunde dernier jusqu conge conges acompte ultimo hasta desde fino laatst tot "
    "worden ate ";
constexpr std::string_view other_done_columns =
    " cleared cleareddate datepaid datepayee paiddate paidon paidat ispaid actualpaymentdate executedon dateexecuted transferredon "
    "datetransferred clearedon "
    "datecleared "
    "cancellationdate bezahltam bezahltdatum ausgefuhrtam ausgefuehrtam ausgleichsdatum stornodatum payele payeele dejapaye montantpaye "
    "pagoem pagaem valorpago 已付日期 已付款日期 已支付日期 实付日期 实际付款日期 实际支付日期 付讫日期 已付金额 已支付金额 作废日期 "
    "取消日期 ";
constexpr std::string_view words_for_yes = " x y yes ok true j ja wahr oui vrai si sim vero waar 是 ";

// Without its numbers and blanks: "storniert 12.12.2026", "on hold".
std::string mark_in(std::string_view cell) {
    std::string word = folded(cell);
    std::erase_if(word, [](char c) { return c == ' ' || (c >= '0' && c <= '9'); });
    return word;
}

bool forbids(std::string_view cell) {
    const std::string text = " " + folded(cell) + " ";
    return std::any_of(std::begin(phrases), std::end(phrases), [&text](std::string_view one) { return text.find(one) != text.npos; });
}

// "storniert am 12.12.2026", "paid in cash", "已取消（退货）", "on hold until January".
bool begins_with_mark(std::string_view cell) {
    const std::string text = folded(cell), first = text.substr(0, text.find(' '));
    return lists_word(words_cancelled, first) || lists_word(words_not_to_pay, first) || text.starts_with("on hold ") ||
           text.starts_with("already paid");
}

// "Paid in cash", but not "Paid leave".
bool begins_with_clear_mark(std::string_view cell) {
    if (!begins_with_mark(cell)) return false;
    const std::string text = folded(cell);
    const auto words = words_of(text);
    return words.size() < 2 || words[0] != "paid" || lists_word(" in by on via cash ", words[1]);
}

// Without its accent, the French word could be "payee" or mean wages.
std::string folded_column_name(std::string_view name) {
    std::string text(name);
    for (const std::string_view word : {"payée", "Payée", "PAYÉE", "payé", "Payé", "PAYÉ"})
        if (const std::size_t at = text.find(word); at != text.npos) text.replace(at, word.size(), " paid");
    return folded(text);
}

// "Date paid", "Payment sent": the name says nothing else, so any number in the column marks a row.
bool says_only_done(std::string_view name) {
    name = name.substr(0, name.find('('));
    if (lists_word(other_done_columns, mark_in(name))) return true;
    const std::string text = folded_column_name(name);
    if (text.starts_with("no ") || text.starts_with("paid invoice")) return false;  // "No pagado", "Paid invoice no."
    auto words = words_of(text);
    std::erase_if(words, [](std::string_view word) { return lists_word(words_beside_paid, word); });
    const bool of_payment = std::erase_if(words, [](std::string_view word) { return lists_word(words_payment, word); }) > 0;
    return words.size() == 1 &&
           (lists_word(words_paid, words[0]) || lists_word(words_cancelled, words[0]) || (of_payment && lists_word(words_made, words[0])));
}

// "Supplier paid on": only a date or a yes marks a row.
bool mentions_paid(std::string_view name) {
    const std::string text = folded_column_name(name);
    if (text.ends_with(" to") || text.find("to date") != text.npos) return false;
    bool paid = false;
    for (const std::string_view word : words_of(text)) {
        if (lists_word(words_of_other_payments, word) || (!paid && lists_word(words_not_yet, word))) return false;
        paid = paid || lists_word(words_paid, word) || word.starts_with("是否已付") || word.starts_with("是否已支付");
    }
    return paid;
}

bool marks_as_done(const std::string& cell, std::string_view column) {
    for (const std::string_view tick : {"✓", "✔", "☑", "✅", "√"})
        if (cell.find(tick) != cell.npos) return true;
    if (cell.find_first_of("123456789") == cell.npos) {
        const std::string text = folded(cell);
        return lists_word(words_for_yes, text.substr(0, text.find(' '))) && folded(column) != "cleared";  // It can mean "approved".
    }
    const std::string name = folded(column);
    const auto words = words_of(name);
    if (std::ranges::any_of(words, [](std::string_view word) { return lists_word(" date datum fecha when ", word); }) ||
        (!words.empty() && lists_word(" on at am le el il op em ", words.back())))
        return true;
    // An amount such as 46374.50 is also a spreadsheet's number of a day.
    const bool number = cell.find_first_not_of("0123456789., ") == cell.npos && std::ranges::count(cell, '.') < 2;
    return (!number && !read_date(cell).either().empty()) || says_only_done(column);
}

}  // namespace

bool is_remark_column(std::string_view name) {
    const ColumnName meant = column_named(name);
    return meant.column == reference && meant.rank == 1;
}

bool is_done_column(std::string_view name) { return says_only_done(name) || mentions_paid(name); }

bool marks_all_rows(std::string_view title) {
    const std::string text = folded(title);
    const auto words = words_of(text);
    const bool names_rows = words.size() == 1 || (words.size() > 1 && lists_word(" payments invoices bills transfers ", words[1]));
    const auto says_stop = [](std::string_view word) {
        return lists_word(" draft superseded entwurf probeabrechnung brouillon borrador bozza rascunho ", word) ||
               lists_word(words_cancelled, word) || word.contains("草稿");
    };
    const auto has_phrase = [padded = " " + text + " "](std::string_view phrase) { return padded.contains(phrase); };
    constexpr std::string_view stop_phrases[] = {" already paid ", " bereits bezahlt ", " do not use ",
                                                 " for approval ", " test run ",        " on hold "};
    return forbids(title) || std::ranges::any_of(stop_phrases, has_phrase) || std::ranges::any_of(words, says_stop) ||
           (names_rows && begins_with_mark(title));
}

bool marks_row(std::string_view column, std::string_view cell) {
    const std::string word = mark_in(cell), name = mark_in(column);
    if (lists_word(words_cancelled, word) || lists_word(words_not_to_pay, word) || lists_word(words_paid, word)) return true;
    if (lists_word(" status paymentstatus zahlungsstatus ", name) && lists_word(" done completed executed transferred ausgefuhrt ", word))
        return true;
    if (begins_with_mark(cell) || forbids(cell)) return true;
    // In a column such as "Cancelled", the mark can be "x", "yes" or a date.
    const bool marked = cell.find_first_not_of(" 0.,-") != cell.npos && !lists_word(words_for_no, word);
    return marked && (lists_word(words_cancelled, name) || lists_word(names_of_marks, name));
}

std::optional<std::size_t> marked_in(const CsvHeader& header, const CsvRow& row) {
    for (const std::size_t i : header.done)
        if (marks_as_done(row.fields[i], header.written[i])) return i;
    for (const std::size_t i : header.at[creditor_name])
        if (forbids(row.fields[i])) return i;
    for (const std::size_t i : header.at[reference])
        if (const std::string word = mark_in(row.fields[i]);
            lists_word(words_cancelled, word) || lists_word(words_paid, word) || forbids(row.fields[i]) ||
            ((lists_word(words_not_to_pay, word) || lists_word(words_in_remarks, word) || begins_with_clear_mark(row.fields[i])) &&
             is_remark_column(header.written[i])))
            return i;
    for (const std::size_t i : header.unused)
        if (marks_row(header.written[i], row.fields[i]) ||
            (lists_word(words_in_remarks, mark_in(row.fields[i])) && is_remark_column(header.written[i])))
            return i;
    return std::nullopt;
}

}  // namespace indoubt::workload
