// SPDX-License-Identifier: GPL-3.0-or-later
// One check box for each kind of doubt that the rows of the open file raise. Suspected duplicates are ticked row by row instead.
#pragma once
#include <QWidget>

namespace indoubt::console::imports {

class FileRun;

class DoubtsBar : public QWidget {
  public:
    DoubtsBar(FileRun& run, QWidget* parent);
};

}  // namespace indoubt::console::imports
