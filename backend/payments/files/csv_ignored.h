// SPDX-License-Identifier: GPL-3.0-or-later
// Collects what a table has besides its payments, and applies the user's answers to its rows.
#pragma once
#include <map>
#include <set>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/csv_header.h"
#include "payments/files/unknown_columns.h"

namespace indoubt::workload {

// The header and the readings must outlive it.
class IgnoredSurvey {
  public:
    IgnoredSurvey(const CsvHeader& header, const Readings& readings, bool knows_all_headings);

    // The header without the columns for which the user has said which values mean "pay".
    const CsvHeader& unanswered() const { return m_unanswered; }
    void add_title(const CsvRow& row);
    // Returns why the answers do not let the row be paid, or an empty text. A row that is `withheld` anyway raises no doubt.
    Text add_row(const CsvRow& row, const AmountReadings& to_pay, bool withheld);
    std::string layout() const;  // by the titles so far
    void finish(PaymentFile& file);

  private:
    struct Column {
        std::size_t at = 0;
        IgnoredPart part;
        StatusKind kind = StatusKind::none;
        bool net = false, date_of_payment = false, vat = false;
        std::map<std::string, bool> answers = {};        // by comparable value
        std::map<std::string, std::size_t> listed = {};  // the index in part.values
        std::size_t unanswered = 0;
        bool has_status_value = false, has_approval = false;
        bool overridden = false;  // The user ignores it whatever it says.
        std::size_t blank_line = 0;
        std::optional<ColumnValues> values = {};              // under an unknown heading
        Text not_payable = {}, other_amount = {}, unit = {};  // the first evidence of each kind
    };
    void add_column(std::size_t at, bool date_of_payment);
    std::string value_of(const Column& column, const std::string& cell) const;
    bool differs_by_tax(const CsvRow& row, std::int64_t difference) const;
    void look_for_evidence(Column& column, const CsvRow& row, const AmountReadings& to_pay) const;

    const CsvHeader& m_header;
    const Readings& m_readings;
    CsvHeader m_unanswered;
    bool m_gross;  // the name of the amount suggests that deductions are still to be made
    std::vector<Column> m_columns;
    std::vector<IgnoredPart> m_titles;
    std::set<std::string> m_title_patterns;
};

}  // namespace indoubt::workload
