// SPDX-License-Identifier: GPL-3.0-or-later
// What the name of a column means, as banks, accounting programs and people write it in English, German, French, Spanish, Italian, Dutch,
// Portuguese and Chinese. A name is understood only if every part of it is: "IBAN des Empfängers", "Beneficiary IBAN", "收款账号". Pure
// functions.
#pragma once
#include <array>
#include <cstdint>
#include <string_view>

#include "base/money.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

enum CsvColumn : int {  // up to charge_bearer by names of our own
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
    first_name,     // of who is paid; goes before the name
    last_name,      // behind it
    debtor_branch,  // a bank's number in its country, where there is no BIC
    creditor_branch,
    csv_columns,
    no_column = csv_columns
};

// Our own names, and which reference of a payment such a column holds.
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
    int rank = 0;                                     // the higher, the surer; of columns that mean the same the highest counts
    bool own = false;                                 // one of our own names
    bool whose = false;                               // it says whose account, name or bank it is; else those of whoever is paid are meant
    bool of_bookings = false;                         // bank statements have it: what is in the file was booked and is not to be paid
    bool or_date = false;                             // currency: "Valuta" is that in some languages, and in others a date
    bool paid = false;                                // amount: the one that is paid, by its name: "Zahlbetrag"
    bool rival = false;                               // amount: perhaps the one that is paid, beside a plain "Amount": "Total", "Offen"
    base::Currency currency;                          // "Amount (EUR)"
    Readings::Dates dates = Readings::Dates::unsaid;  // "Date (DD/MM/YYYY)"
    std::string_view clearing;                        // debtor_branch, creditor_branch: the system that the number belongs to, "DEBLZ"
};
ColumnName column_named(std::string_view written);

// What is said below a list: "Total amount", "合计"; "Anzahl", "payments"; "employees"; "page", "created on", "Unterschrift".
enum class FooterWords : std::uint8_t { none, total, payments, payees, note };
// `counts`: a number before them or behind a colon, and not in `words`, says how many; else "payments" is only a word.
FooterWords footer_words(std::string_view words, bool counts);

}  // namespace indoubt::workload
