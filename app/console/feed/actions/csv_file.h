// SPDX-License-Identifier: GPL-3.0-or-later
// Saves a table of any length as CSV. A worker produces and writes the rows, and a dialog shows their count and can cancel. The file is
// written completely or not at all. GUI thread.
#pragma once
#include <functional>
#include <stop_token>

#include "feed/stream/place.h"
#include "view/export/csv_tables.h"

class QWidget;

namespace indoubt::console::feed {

struct CsvTable {
    view::CsvCells heads;
    using Add = std::function<void(const view::CsvCells& cells)>;
    // Runs on a worker and adds every row until it is asked to stop. `client` is null without a cluster. Returns a description of what may
    // be missing.
    std::function<base::Result<QString>(client::OperatorClient* client, const std::stop_token& stop, const Add& add)> rows;
};

view::CsvLook csvLook(const Context& context);  // times, accounts and sentences as the console shows them

void saveCsv(const Context& context, QWidget* parent, const QString& path, const CsvTable& table);
// Asks for the path first, and then calls `table` for the contents.
void askToSaveCsv(const Context& context, QWidget* parent, const QString& title, const QString& name,
                  const std::function<CsvTable()>& table);

}  // namespace indoubt::console::feed
