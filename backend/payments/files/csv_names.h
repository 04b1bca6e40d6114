// SPDX-License-Identifier: GPL-3.0-or-later
// Interprets column names in English, German, French, Spanish, Italian, Dutch, Portuguese and Chinese: "IBAN des Empfängers", "Beneficiary
// IBAN", "收款账号". A name is recognised only if all of its parts are. Pure functions.
#pragma once
#include <array>
#include <cstdint>
#include <string_view>

#include "base/money.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

enum CsvColumn : int {  // those up to charge_bearer have names in Indoubt's own format
    end_to_end_id,
    debtor_account,
    creditor_account,
    amount,
    currency,
    reference,
    instruction_id,
    uetr,
    message_id,
    payment_information_id,
    debtor_name,
    debtor_bic,
    creditor_name,
    creditor_bic,
    execution_date,
    charge_bearer,
    first_name,     // of the payee; precedes the name
    last_name,      // follows the name
    debtor_branch,  // a national bank code, used if there is no BIC
    creditor_branch,
    csv_columns,
    no_column = csv_columns
};

// A column name in Indoubt's own format, and the payment reference that the column holds.
struct OwnName {
    std::string_view name;
    std::string events::References::*reference = nullptr;
};
inline constexpr std::array<OwnName, charge_bearer + 1> own_names{{
    {"end_to_end_id", &events::References::end_to_end_id},
    {"debtor_account"},
    {"creditor_account"},
    {"amount"},
    {"currency"},
    {"reference", &events::References::reference},
    {"instruction_id", &events::References::instruction_id},
    {"uetr", &events::References::uetr},
    {"message_id", &events::References::message_id},
    {"payment_information_id", &events::References::payment_information_id},
    {"debtor_name"},
    {"debtor_bic"},
    {"creditor_name"},
    {"creditor_bic"},
    {"execution_date"},
    {"charge_bearer"},
}};
std::string_view own_name(CsvColumn column);  // "end_to_end_id"

struct ColumnName {
    CsvColumn column = no_column;
    int rank = 0;                                     // the confidence; of columns with the same meaning, the highest wins
    bool own = false;                                 // a name in Indoubt's own format
    bool whose = false;                               // it says whose account, name or bank it is; otherwise the payee's is assumed
    bool of_bookings = false;                         // typical of bank statements, whose rows are already booked and must not be paid
    bool understood = false;                          // Its words say what it holds, even if that is not imported: "Invoice date", "VAT".
    bool or_date = false;                             // currency: it may also be a date, as "Valuta" is in some languages
    bool paid = false;                                // amount: explicitly the amount to pay, such as "Zahlbetrag"
    bool rival = false;                               // amount: competes with a plain "Amount", such as "Total" or "Offen"
    base::Currency currency;                          // "Amount (EUR)"
    Readings::Dates dates = Readings::Dates::unsaid;  // "Date (DD/MM/YYYY)"
    std::string_view clearing;                        // debtor_branch, creditor_branch: the system that the number belongs to, "DEBLZ"
};
ColumnName column_named(std::string_view written);

// The kinds of footer label: "Total amount", "合计"; "Anzahl", "payments"; "employees"; "page", "created on", "Unterschrift".
enum class FooterWords : std::uint8_t { none, total, payments, payees, note };
// `counts`: the cell has a number before the words or after a colon, which `words` omits. Without one, "payments" is not a count.
FooterWords footer_words(std::string_view words, bool counts);

}  // namespace indoubt::workload
