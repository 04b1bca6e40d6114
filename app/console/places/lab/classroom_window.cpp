// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/classroom_window.h"

#include <sys/prctl.h>

#include <QCheckBox>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScreen>
#include <QStandardPaths>
#include <QVBoxLayout>
#include <csignal>

#include "places/lessons/projector.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::lab {

namespace {

QPixmap qrPicture(const QJsonArray& rows) {
    constexpr int modulePx = 8;
    const int size = static_cast<int>(rows.size());
    QImage image(size, size, QImage::Format_RGB32);
    for (int y = 0; y < size; ++y)
        for (int x = 0; x < size; ++x) image.setPixelColor(x, y, rows[y].toString().mid(x, 1) == u'1' ? Qt::black : Qt::white);
    return QPixmap::fromImage(image.scaled(size * modulePx, size * modulePx));
}

}  // namespace

ClassroomWindow::ClassroomWindow()
    : DialogFrame(tr("Classroom"), nullptr),
      m_network(new QCheckBox(tr("&Let other computers on the network join"), this)),
      m_qrCode(new QLabel(this)),
      m_address(widgets::wrappedLabel("classroom.address", theme::TextRole::Strong, widgets::Ink::Text, this)),
      m_status(widgets::wrappedLabel("classroom.status", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("classroomWindow"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_qrCode->setAlignment(Qt::AlignCenter);
    m_address->setAlignment(Qt::AlignCenter);
    m_address->setFont(teaching::projectorFont(30, true));
    for (QLabel* label : {m_address, m_status}) label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    for (QWidget* part : std::initializer_list<QWidget*>{m_qrCode, m_address, m_status, m_network}) body()->addWidget(part);
    setFirstFocus(actButton());

    connect(this, &DialogFrame::acted, this, [this] { m_classPage.isEmpty() ? start() : openClassPage(); });
    connect(&m_server, &QProcess::readyReadStandardOutput, this, &ClassroomWindow::readAnnouncement);
    connect(&m_server, &QProcess::finished, this,
            [this] { showStopped(tr("The classroom has stopped. %1").arg(QString::fromUtf8(m_server.readAllStandardError()).trimmed())); });
    connect(&m_server, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) showStopped(tr("indoubtctl is not installed, or is still being built."));
    });
    m_server.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGTERM); });
    showStopped(
        tr("Students play the course in their browsers, and you see their answers. The classroom is a separate process that connects to no "
           "cluster. Its traffic is not encrypted."));
}

ClassroomWindow::~ClassroomWindow() {
    m_server.disconnect(this);
    m_server.kill();
    m_server.waitForFinished();
}

void ClassroomWindow::start() {
    const QString name = QStringLiteral("indoubtctl"),
                  beside = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    m_output.clear();
    setBusy(true);
    m_server.start(beside.isEmpty() ? name : beside,
                   {"--json", "lesson", "serve", "--listen", m_network->isChecked() ? "0.0.0.0" : "127.0.0.1"});
}

void ClassroomWindow::openClassPage() {
    if (!QDesktopServices::openUrl(QUrl(m_classPage)))
        showResult(tr("No browser could be started. Open this address on this computer: %1").arg(m_classPage), true);
}

void ClassroomWindow::readAnnouncement() {
    m_output += m_server.readAllStandardOutput();
    const QJsonObject announced = QJsonDocument::fromJson(m_output).object();
    QStringList urls = announced["urls"].toVariant().toStringList();
    if (urls.isEmpty()) return;
    m_classPage = announced["trainer_url"].toString();
    m_qrCode->setPixmap(qrPicture(announced["qr"].toArray()));
    m_address->setText(urls.takeFirst() + u'\n' + tr("Join code: %1").arg(announced["code"].toString()));
    QStringList lines{tr("On the class page, you see the answers, reveal the correct ones and export the results.")};
    if (announced["local_only"].toBool()) lines.prepend(tr("Only browsers on this computer can join."));
    if (!urls.isEmpty()) lines.prepend(tr("Other addresses of this computer: %1").arg(urls.join(u' ')));
    m_status->setText(lines.join(u'\n'));
    showState();
    move(screen()->availableGeometry().center() - rect().center());  // The window has grown.
}

void ClassroomWindow::showStopped(const QString& why) {
    m_status->setText(why);
    m_classPage.clear();
    showState();
}

void ClassroomWindow::showState() {
    const bool running = !m_classPage.isEmpty();
    for (QLabel* part : std::initializer_list<QLabel*>{m_qrCode, m_address}) part->setVisible(running);
    m_network->setVisible(!running);
    setSafeButton(running ? tr("End the class...") : tr("Close"));
    setActButton(running ? tr("Open the class page") : tr("Start the class"), false);
    actButton()->setObjectName(running ? QStringLiteral("classroom.open") : QStringLiteral("classroom.start"));
    setBusy(false);
    actButton()->setFocus();
    fitHeight();
}

void ClassroomWindow::reject() {
    if (m_classPage.isEmpty()) return QDialog::reject();
    const QString loss = tr("Results that you have not exported from the class page will be lost.");
    widgets::confirm(this, {"endClassDialog", tr("End the class?"), loss, tr("End the class"), true}, [this] { accept(); });
}

}  // namespace indoubt::console::lab
