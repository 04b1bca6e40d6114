// SPDX-License-Identifier: GPL-3.0-or-later
// Prints a long document on numbered sheets. It keeps a table row on one sheet, repeats the table header on the next, and keeps a heading
// with what follows. QTextDocument::print() considers only lines. GUI thread.
#pragma once
class QPagedPaintDevice;
class QTextDocument;

namespace indoubt::console::widgets {

void printOnSheets(const QTextDocument& page, QPagedPaintDevice& device);

}  // namespace indoubt::console::widgets
