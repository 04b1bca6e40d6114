// SPDX-License-Identifier: GPL-3.0-or-later
// Runs `indoubtctl lesson serve`, and shows how students join. The class ends with the window.
#pragma once
#include <QDialog>
#include <QProcess>

#include "ui/widgets/fwd.h"

class QCheckBox;
class QLabel;

namespace indoubt::console::lab {

class ClassroomWindow : public QDialog {
    Q_OBJECT
  public:
    ClassroomWindow();
    ~ClassroomWindow() override;
    void reject() override;

  private:
    void start();
    void readAnnouncement();
    void showStopped(const QString& why);

    QProcess m_server;
    QByteArray m_output;
    QString m_classPage;
    QCheckBox* m_network;
    QLabel* m_qrCode;
    widgets::TextLabel *m_address, *m_status;
    QPushButton *m_start, *m_open, *m_close;
};

}  // namespace indoubt::console::lab
