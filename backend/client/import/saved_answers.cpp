// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/saved_answers.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/output_file.h"
#include "client/api/contexts.h"
#include "payments/files/column_map.h"

namespace indoubt::workload {

std::vector<IgnoredPart> uncovered_parts(const PaymentFile& file, bool all) {
    std::vector<IgnoredPart> parts = file.ignored;
    std::erase_if(parts, [all](const IgnoredPart& part) { return part.covered || (!all && part.doubt == IgnoredPart::Doubt::none); });
    std::ranges::stable_partition(parts, [](const IgnoredPart& part) { return part.doubt != IgnoredPart::Doubt::none; });
    return parts;
}

Result<> check_ignored(const PaymentFile& file, bool strict) {
    const auto parts = uncovered_parts(file, strict);
    if (parts.empty()) return base::Ok{};
    const IgnoredPart& first = parts.front();
    if (first.doubt != IgnoredPart::Doubt::none) return base::invalid_argument(first.evidence);
    return base::invalid_argument(first.is_title ? msg("no mapping covers the title \"%1\"", first.name)
                                                 : msg("no mapping covers the column \"%1\"", first.name));
}

void add_answers(Readings& readings, const Readings& answers) {
    for (const MappedColumn& column : answers.columns) {
        std::erase_if(readings.columns, [&](const MappedColumn& earlier) { return earlier.field == column.field; });
        readings.columns.push_back(column);
    }
    readings.minor_units = readings.minor_units || answers.minor_units;
    LayoutAnswers& all = readings.answers;
    if (!answers.answers.encoding.empty()) all.encoding = answers.answers.encoding;
    for (const std::string& name : answers.answers.ignored) {
        std::erase_if(all.values,
                      [&](const LayoutAnswers::Value& value) { return comparable_name(value.column) == comparable_name(name); });
        all.ignored.push_back(name);
    }
    all.harmless.insert(all.harmless.end(), answers.answers.harmless.begin(), answers.answers.harmless.end());
    all.values.insert(all.values.end(), answers.answers.values.begin(), answers.answers.values.end());
}

MappedColumn as_amount(const IgnoredPart& column) {
    const std::size_t position = column.name.starts_with('#') ? std::strtoul(column.name.substr(1).c_str(), nullptr, 10) : 0;
    return {position, position == 0 ? column.name : "", std::string(own_name(amount))};
}

std::string answers_file(const std::string& layout) { return client::contexts_file().parent_path() / "mappings" / (layout + ".map"); }

Result<> save_answers(const std::string& layout, const Readings& answers) {
    const std::filesystem::path path = answers_file(layout);
    const auto earlier = load_map(path);
    Readings all = earlier ? *earlier : Readings();
    add_answers(all, answers);
    std::error_code reported_by_write;
    std::filesystem::create_directories(path.parent_path(), reported_by_write);
    const auto written = base::write_output(path, map_text(all), {.interactive = true});
    return written ? written : base::invalid_argument(msg("cannot write %1: %2", path.string(), written.error().message));
}

void forget_answers(const std::string& layout) {
    std::error_code missing;
    std::filesystem::remove(answers_file(layout), missing);
}

// The layout is known only once the file is decoded, so each encoding that has been saved is tried. It counts if it was saved for the
// layout that results.
static std::string saved_encoding(const std::string& path, Readings readings) {
    std::set<std::string> encodings;
    std::error_code missing;
    for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(answers_file("")).parent_path(), missing))
        if (const auto saved = load_map(entry.path()); saved && !saved->answers.encoding.empty()) encodings.insert(saved->answers.encoding);
    for (const std::string& encoding : encodings) {
        readings.answers.encoding = encoding;
        FileRefusal refusal;
        const auto file = read_payment_file(path, &refusal, readings);
        if (const auto saved = load_map(answers_file(file ? file->layout : refusal.layout)); saved && saved->answers.encoding == encoding)
            return encoding;
    }
    return {};
}

// If the saved answers are missing or unreadable, the person is asked again.
Result<PaymentFile> read_with_saved_answers(const std::string& path, FileRefusal& refusal, Readings& readings) {
    auto file = read_payment_file(path, &refusal, readings);
    if (refusal.question && refusal.question->about == Question::About::encoding && readings.answers.encoding.empty()) {
        readings.answers.encoding = saved_encoding(path, readings);
        if (!readings.answers.encoding.empty()) file = read_payment_file(path, &(refusal = {}), readings);
    }
    if (!file || file->layout.empty()) return file;
    auto saved = load_map(answers_file(file->layout));
    if (!saved) return file;
    if (std::ranges::count(readings.columns, own_name(amount), &MappedColumn::field) > 0) saved->columns.clear();
    saved->answers.encoding.clear();  // If this file needs it, `readings` has it by now.
    Readings own;
    own.answers = std::exchange(readings.answers, {});
    add_answers(readings, *saved);
    add_answers(readings, own);
    *file = {};
    return read_payment_file(path, &refusal, readings);
}

}  // namespace indoubt::workload
