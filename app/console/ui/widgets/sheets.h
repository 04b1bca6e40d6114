// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a long page on sheets of paper, with their numbers. A row of a table stands whole on one of them, the head of the table is there
// again on the next, and a heading stands with what follows it. QTextDocument::print() knows lines only. GUI thread.
#pragma once
class QPagedPaintDevice;
class QTextDocument;

namespace indoubt::console::widgets {

void printOnSheets(const QTextDocument& page, QPagedPaintDevice& device);

}  // namespace indoubt::console::widgets
