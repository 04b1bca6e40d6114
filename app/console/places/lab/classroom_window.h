// SPDX-License-Identifier: GPL-3.0-or-later
// Runs `indoubtctl lesson serve`, and shows how students join. The class ends with the window.
#pragma once
#include <QProcess>

#include "ui/widgets/dialog_frame.h"

class QCheckBox;
class QLabel;
class QSpinBox;

namespace indoubt::console::lab {

class ClassroomWindow : public widgets::DialogFrame {
    Q_OBJECT
  public:
    ClassroomWindow();
    ~ClassroomWindow() override;
    void reject() override;

  private:
    QWidget* makeSettings();
    void chooseLessons();
    void setLessons(const QStringList& files);
    void start();
    void openClassPage();
    void readAnnouncement();
    void showStopped(const QString& why);
    void showState();
    QString resultsText() const;

    QProcess m_server;
    QByteArray m_output;
    QString m_classPage;    // empty: no class is running
    QString m_resultsFile;  // empty: they are not saved
    QStringList m_files;    // empty: the built-in course
    QWidget* m_settings = nullptr;
    QCheckBox* m_network;
    QSpinBox* m_port = nullptr;
    QPushButton* m_useCourse = nullptr;
    widgets::TextLabel* m_lessons = nullptr;
    QLabel* m_qrCode;
    widgets::TextLabel *m_address, *m_status;
};

}  // namespace indoubt::console::lab
