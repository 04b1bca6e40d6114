// SPDX-License-Identifier: GPL-3.0-or-later
// Shown below the suggested message for the customer: when and by whom the customer was last informed, what was said, and a button that
// records it. The palette has a command that does the same. GUI thread.
#pragma once
#include <QWidget>

#include "base/text.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::desk {

class InformedBox : public QWidget {
    Q_OBJECT
  public:
    InformedBox(const feed::Context& context, QWidget* parent);
    void show(const view::Transaction& payment);

  private:
    void writeDown();
    void say(const QString& words);  // below the button; none: nothing stands there
    feed::Context m_context;
    base::Xid m_xid;
    std::vector<Text> m_words;  // as they stand above the button
    base::Xid m_writing;        // of that payment; empty: of none
    base::Xid m_written;        // and written down last
    QPushButton* m_button;
    widgets::TextLabel* m_informed;
};

}  // namespace indoubt::console::desk
