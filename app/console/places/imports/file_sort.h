// SPDX-License-Identifier: GPL-3.0-or-later
// What each column of a payment file puts a row in order by. Any thread.
#pragma once
#include <memory>
#include <stop_token>
#include <vector>

#include "client/import/importer.h"
#include "client/import/preview.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::imports {

// A file that is not being paid: none of it changes.
struct FileContent {
    std::shared_ptr<const workload::PaymentFile> file;
    std::shared_ptr<const workload::Preview> preview;
    std::shared_ptr<const workload::ImportReport> report;  // null: it was not paid yet
};

// `rows` as FileRows keeps them: each head stays where it is, and what stands under it is put in order. Empty: it was asked to stop.
std::vector<std::int32_t> inOrder(std::vector<std::int32_t> rows, const FileContent& content, const widgets::ChosenSort& sort,
                                  const std::stop_token& stop);

}  // namespace indoubt::console::imports
