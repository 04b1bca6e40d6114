// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a filter's full error message below its field while the filter is invalid.
#pragma once
#include <QWidget>

namespace indoubt::console::widgets {

class TextLabel;

class FilterReason : public QWidget {
    Q_OBJECT
  public:
    explicit FilterReason(QWidget* field);
    void say(const QString& message);  // empty: nothing is wrong
    QString message() const { return m_message; }

  protected:
    void paintEvent(QPaintEvent*) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void place();
    QWidget* m_field;
    TextLabel* m_label;
    QString m_message;
};

}  // namespace indoubt::console::widgets
