// SPDX-License-Identifier: GPL-3.0-or-later
// Above the rows of a payment file: payees that have no account yet, at which banks, and the button that has the accounts opened when the
// file is paid.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::imports {

class FileRun;

class NewPayeesBar : public QWidget {
    Q_OBJECT
  public:
    NewPayeesBar(const feed::Context& context, FileRun& run, QWidget* parent);

  private:
    void follow();
    QString whereText() const;  // "2 at Banque du Lac, 1 at Kestrel Pay"
    feed::Context m_context;
    FileRun& m_run;
    widgets::TextLabel* m_text;
    QPushButton* m_button;
};

}  // namespace indoubt::console::imports
