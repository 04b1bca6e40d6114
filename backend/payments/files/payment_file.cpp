// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/payment_file.h"

#include <algorithm>
#include <filesystem>

#include "base/bounded_read.h"
#include "base/limits.h"
#include "base/utf8.h"
#include "payments/files/table_source.h"
#include "payments/files/text.h"
#include "payments/files/xlsx.h"

namespace indoubt::workload {

namespace {

// Behind a mark and blanks. In UTF-16 a letter of ASCII has a zero byte beside it, and half of a Chinese one may look like '<'.
bool is_xml(std::string_view bytes) {
    const std::size_t first = bytes.find_first_not_of(std::string_view("\xef\xbb\xbf\xff\xfe \t\r\n\0", 10));
    if (first == bytes.npos || bytes[first] != '<') return false;
    if (bytes.starts_with("\xff\xfe")) return bytes.substr(first + 1).starts_with('\0');
    return !bytes.starts_with("\xfe\xff") || bytes[first - 1] == '\0';
}

// A pain.001 file always names who pays. Whoever names another account beside it means another file.
Result<PaymentFile> with_payer(Result<PaymentFile> file, const std::string& from) {
    const std::string given = bare_number(from);
    if (!file || given.empty()) return file;
    for (const PaymentOrder& order : file->orders)
        if (bare_number(order.debtor.account) != given)
            return base::invalid_argument(msg("%1: the file specifies the debtor account %2, not %3; omit --from or correct the file", order.where, order.debtor.account, given));
    return file;
}

}  // namespace

std::string_view word(Readings::Dates order) {
    constexpr std::string_view words[] = {"", "day-first", "month-first", "year-first"};
    return words[static_cast<std::size_t>(order)];
}

Result<PaymentFile> read_payment_file(const std::string& path, FileRefusal* refusal, const Readings& readings) {
    const auto content = base::read_file(path, base::limits::import_file_bytes_max);
    if (!content) return content.error();
    const std::string& bytes = *content;
    std::string name = std::filesystem::path(path).filename().string();
    if (!base::valid_utf8(name)) name = "payments";
    if (const auto readable = check_file_kind(bytes); !readable) return readable.error();
    if (is_xml(bytes) && (readings.maps_columns() || readings.minor_units || !readings.currency.empty() || !readings.answers.values.empty()))
        return base::invalid_argument(msg("a column mapping applies only to CSV files and workbooks, but this file is XML"));
    if (is_xml(bytes)) return with_payer(read_pain001(bytes, name, refusal), readings.from);
    Readings here = readings;
    if (here.today.empty()) here.today = local_date();
    const auto read = is_workbook(bytes) ? read_xlsx : read_csv;
    auto file = read(bytes, name, refusal, here);
    if (!file || (here.columns.empty() && !here.minor_units)) return file;
    here.columns.clear();
    here.header_line.reset();
    here.minor_units = false;
    here.answers = {.encoding = readings.answers.encoding};
    const auto same_payment = [](const PaymentOrder& a, const PaymentOrder& b) {
        return a.amount == b.amount && a.creditor.account == b.creditor.account && a.refs == b.refs && a.execution_date == b.execution_date;
    };
    if (auto unmapped = read(bytes, name, nullptr, here); unmapped && !std::ranges::equal(unmapped->orders, file->orders, same_payment))
        file->unmapped = std::make_shared<const PaymentFile>(std::move(*unmapped));
    return file;
}

}  // namespace indoubt::workload
