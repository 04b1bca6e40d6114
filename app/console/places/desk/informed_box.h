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
    void say(const QString& words);  // below the button; empty hides it
    feed::Context m_context;
    base::Xid m_xid;
    std::vector<Text> m_words;  // as shown above the button
    base::Xid m_writing;        // the payment whose note is being recorded, if any
    base::Xid m_written;        // the payment whose note was recorded last
    QPushButton* m_button;
    widgets::TextLabel* m_informed;
};

}  // namespace indoubt::console::desk
