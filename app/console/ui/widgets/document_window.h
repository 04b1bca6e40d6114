// SPDX-License-Identifier: GPL-3.0-or-later
// A window of its own for something to read, such as a report. It asks nothing, so it blocks nothing. Esc closes it, which deletes it.
#pragma once
#include <QShortcut>

#include "ui/widgets/pane_head.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

class DocumentWindow : public Surface {
  public:
    DocumentWindow(const char* name, const QString& title, QWidget* parent) : Surface(parent, Qt::Window) {
        setObjectName(QLatin1String(name));
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(titleText(title));
        connect(new QShortcut(QKeySequence::Cancel, this), &QShortcut::activated, this, &QWidget::close);
    }
    // Otherwise its fields would still react to losing the focus, when the main window's parts may be gone.
    ~DocumentWindow() override {
        while (auto* child = findChild<QWidget*>({}, Qt::FindDirectChildrenOnly)) delete child;
    }
};

}  // namespace indoubt::console::widgets
