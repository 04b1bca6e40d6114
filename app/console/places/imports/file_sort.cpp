// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_sort.h"

#include <algorithm>

#include "feed/text/wording.h"
#include "places/imports/file_rows.h"
#include "view/fold/text_match.h"

namespace indoubt::console::imports {

namespace {

widgets::SortKey sortKeyOf(const FileContent& content, std::size_t order, int column) {
    const workload::PaymentOrder& one = content.file->orders[order];
    const auto letters = [](const std::string& text) { return widgets::SortKey{view::lower(text), 0, text.empty()}; };
    // A row's result replaces its preview.
    const auto known = [&](const auto& of) {
        return content.report ? of(content.report->results[order]) : of(content.preview->rows[order]);
    };
    switch (column) {
        case FileRows::Reference:
            return letters(feed::referenceText(one.refs).toStdString());
        case FileRows::Parties:
            return letters(one.debtor.name + ' ' + one.creditor.name);
        case FileRows::Name:
            return {{}, static_cast<std::int64_t>(content.preview->rows[order].name_check), false};
        case FileRows::Account:
            return letters(one.creditor.account);
        case FileRows::Amount:
            return {one.amount.currency.code(), one.amount.minor, false};
        case FileRows::Day:
            return {one.execution_date, 0, one.execution_date.empty()};
        case FileRows::Why:
            return letters(known([](const auto& row) { return row.reason.english(); }));
        case FileRows::Earlier:
            return letters(known([](const auto& row) { return row.earlier ? row.earlier->reference : std::string(); }));
        default:
            return {{}, static_cast<std::int64_t>(order), false};
    }
}

}  // namespace

std::vector<std::int32_t> inOrder(std::vector<std::int32_t> rows, const FileContent& content, const widgets::ChosenSort& sort,
                                  const std::stop_token& stop) {
    constexpr std::size_t asked_between = 512;
    const auto isHead = [](std::int32_t row) { return row < 0; };
    for (auto begin = rows.begin(); begin != rows.end();) {
        begin = std::find_if_not(begin, rows.end(), isHead);
        const auto end = std::find_if(begin, rows.end(), isHead);
        std::sort(begin, end);  // equal rows keep their order in the file
        if (sort) {
            widgets::Sorting<std::int32_t> sorting;
            sorting.reserve(static_cast<std::size_t>(end - begin));
            for (auto row = begin; row != end; ++row) {
                if (sorting.size() % asked_between == 0 && stop.stop_requested()) return {};
                sorting.emplace_back(sortKeyOf(content, static_cast<std::size_t>(*row), sort->column), *row);
            }
            widgets::putInOrder(sorting, sort->down);
            std::transform(sorting.begin(), sorting.end(), begin, [](const auto& one) { return one.second; });
        }
        begin = end;
    }
    return rows;
}

}  // namespace indoubt::console::imports
