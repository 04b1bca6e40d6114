// SPDX-License-Identifier: GPL-3.0-or-later
// Handles files dropped anywhere on a console window, including on text fields, which would otherwise insert their names. During the drag,
// the window shows what a drop will do. GUI thread.
#pragma once
#include <QObject>
#include <QPointer>
#include <QStringList>
#include <functional>

class QDropEvent;
class QWidget;
class QWindow;

namespace indoubt::console::shell {

class FileDrop : public QObject {
    Q_OBJECT
  public:
    // `whyNot`: empty when files can be taken now.
    FileDrop(std::function<QString()> whyNot, QObject* parent);
    ~FileDrop() override;

  signals:
    void dropped(const QStringList& paths);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void hint(QWindow* window, const QString& words);
    static QStringList filesOf(const QDropEvent& event);
    std::function<QString()> m_whyNot;
    QPointer<QWidget> m_hint;
};

}  // namespace indoubt::console::shell
