// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls.h"

#include <QScrollArea>

namespace indoubt::console::widgets {

template <class Control>
static Control* withNames(Control* control, const char* name, const QString& title = {}) {
    control->setObjectName(QLatin1String(name));
    if (!title.isEmpty()) control->setAccessibleName(title);
    return control;
}

QPushButton* namedButton(const char* name, const QString& text, QWidget* parent, bool compact) {
    return withNames(secondaryButton(text, parent, compact), name);
}

QPushButton* headButton(const char* name, const QString& text, PaneHead* head) {
    QPushButton* made = namedButton(name, text, head, true);
    head->addRight(made);
    return made;
}

SegmentedControl* segments(const char* name, const QString& title, const QStringList& labels, QWidget* parent) {
    return withNames(new SegmentedControl(labels, parent), name, title);
}

QComboBox* comboBox(const char* name, const QString& title, QWidget* parent) { return withNames(new QComboBox(parent), name, title); }

QCheckBox* checkBox(const char* name, const QString& text, QWidget* parent) { return withNames(new QCheckBox(text, parent), name); }

ElidedLabel* elidedLabel(const char* name, theme::TextRole role, Ink ink, QWidget* parent) {
    return withNames(new ElidedLabel({}, role, ink, parent), name);
}

QMenu* popupMenu(const char* name, QWidget* parent) {
    auto* menu = withNames(new QMenu(parent), name);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

QScrollArea* bareScrollArea(QWidget* parent) {
    auto* area = new QScrollArea(parent);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->viewport()->setAutoFillBackground(false);
    return area;
}

}  // namespace indoubt::console::widgets
