// SPDX-License-Identifier: GPL-3.0-or-later
// Runs `indoubtctl lesson serve`, and shows how students join. The class ends with the window.
#pragma once
#include <QProcess>

#include "ui/widgets/dialog_frame.h"

class QCheckBox;
class QLabel;

namespace indoubt::console::lab {

class ClassroomWindow : public widgets::DialogFrame {
    Q_OBJECT
  public:
    ClassroomWindow();
    ~ClassroomWindow() override;
    void reject() override;

  private:
    void start();
    void openClassPage();
    void readAnnouncement();
    void showStopped(const QString& why);
    void showState();

    QProcess m_server;
    QByteArray m_output;
    QString m_classPage;  // empty: no class is running
    QCheckBox* m_network;
    QLabel* m_qrCode;
    widgets::TextLabel *m_address, *m_status;
};

}  // namespace indoubt::console::lab
