// SPDX-License-Identifier: GPL-3.0-or-later
// Saves a table for spreadsheets, however long: its rows are made on a worker and written as they come, a small window counts them and can
// stop it, and the file is whole or not there. GUI thread.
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
    // On a worker: adds every row, until it is asked to stop. `client`: null without a cluster. Returns what may be missing, in words.
    std::function<base::Result<QString>(client::OperatorClient* client, const std::stop_token& stop, const Add& add)> rows;
};

view::CsvLook csvLook(const Context& context);  // times, accounts and sentences as the console shows them

void saveCsv(const Context& context, QWidget* parent, const QString& path, const CsvTable& table);
// Asks where to first; what is saved is what `table` answers then.
void askToSaveCsv(const Context& context, QWidget* parent, const QString& title, const QString& name,
                  const std::function<CsvTable()>& table);

}  // namespace indoubt::console::feed
