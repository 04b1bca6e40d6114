// SPDX-License-Identifier: GPL-3.0-or-later
// A tab bar that looks like a row of joined buttons, for choosing one of a few pages or modes.
#pragma once
#include <QStringList>
#include <QTabBar>

namespace indoubt::console::widgets {

class SegmentedControl : public QTabBar {
    Q_OBJECT
  public:
    explicit SegmentedControl(const QStringList& labels, QWidget* parent = nullptr);
    QString label(int index) const;
    void setLabel(int index, const QString& label);  // An empty label hides the tab.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

  protected:
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override { return tabSizeHint(index); }
    void paintEvent(QPaintEvent*) override;
    void wheelEvent(QWheelEvent* event) override;
};

}  // namespace indoubt::console::widgets
