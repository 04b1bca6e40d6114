// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the common controls of a pane. `name` is the object name, and `title` is for screen readers.
#pragma once
#include <QCheckBox>
#include <QComboBox>
#include <QMenu>

#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

class QScrollArea;

namespace indoubt::console::widgets {

QPushButton* namedButton(const char* name, const QString& text, QWidget* parent, bool compact = false);  // a secondary one
QPushButton* headButton(const char* name, const QString& text, PaneHead* head);                          // added at the right end
SegmentedControl* segments(const char* name, const QString& title, const QStringList& labels, QWidget* parent);
QComboBox* comboBox(const char* name, const QString& title, QWidget* parent);
QCheckBox* checkBox(const char* name, const QString& text, QWidget* parent);
ElidedLabel* elidedLabel(const char* name, theme::TextRole role, Ink ink, QWidget* parent);
QMenu* popupMenu(const char* name, QWidget* parent);  // It deletes itself when it closes.
QScrollArea* bareScrollArea(QWidget* parent);         // It has no frame, background or focus, and resizes its widget.

}  // namespace indoubt::console::widgets
