// SPDX-License-Identifier: GPL-3.0-or-later
// The row of controls above a report. Those that choose the report stand at the left, and those that use it at the right.
#pragma once
#include <QHBoxLayout>
#include <QPushButton>
#include <functional>

#include "ui/widgets/export_dialog.h"

namespace indoubt::console::watch {

class ReportToolbar : public QWidget {
    Q_OBJECT
  public:
    explicit ReportToolbar(QWidget* parent);
    void add(const char* name, QWidget* control);
    QPushButton* addButton(const char* name, const QString& text, const std::function<void()>& action);
    void addUse(const char* name, const QString& text, const std::function<void()>& action);
    // Adds "Save...", which offers PDF, HTML and `others`, and proposes `fileName()`.
    void addSave(const char* name, const QList<widgets::ExportKind>& others, const std::function<QString()>& fileName);
    void moveToEnd(QWidget* control);  // from the left
    void setUsable(bool usable);       // whether there is a report
    void indent(int width);

  signals:
    void saveChosen(const QString& path);

  private:
    QHBoxLayout* m_row;
    int m_left = 0;  // the number of controls at the left
    QList<QPushButton*> m_uses;
};

}  // namespace indoubt::console::watch
