// SPDX-License-Identifier: GPL-3.0-or-later
// The optional time of a reminder, set with a note, a release or a take-over. The parsed time is shown below the field, and invalid input
// blocks the dialog. GUI thread.
#pragma once
#include <QObject>
#include <cstdint>
#include <optional>

#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"

class QLineEdit;

namespace indoubt::console::desk {

class DueField : public QObject {
    Q_OBJECT
  public:
    DueField(const feed::Context& context, widgets::DialogFrame* dialog);
    // Returns UTC ns, 0 to leave the reminder unchanged, or -1 to clear it. On invalid input, returns nothing and focuses the field.
    std::optional<std::int64_t> read() const;
    QString typed() const;

  private:
    void review();
    feed::Context m_context;
    widgets::DialogFrame* m_dialog;
    QLineEdit* m_field;
    widgets::TextLabel* m_words;
};

}  // namespace indoubt::console::desk
