// SPDX-License-Identifier: GPL-3.0-or-later
// Sorts the rows of a payment file by a column. Any thread.
#pragma once
#include <memory>
#include <stop_token>
#include <vector>

#include "client/import/importer.h"
#include "client/import/preview.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::imports {

// The contents of a file while no import is running, so they do not change.
struct FileContent {
    std::shared_ptr<const workload::PaymentFile> file;
    std::shared_ptr<const workload::Preview> preview;
    std::shared_ptr<const workload::ImportReport> report;  // null: it was not paid yet
};

// `rows` is as in FileRows. Each heading keeps its position, and the rows under it are sorted. Returns an empty list if stopped.
std::vector<std::int32_t> inOrder(std::vector<std::int32_t> rows, const FileContent& content, const widgets::ChosenSort& sort,
                                  const std::stop_token& stop);

}  // namespace indoubt::console::imports
