// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/classroom_window.h"

#include <sys/prctl.h>

#include <QCheckBox>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMessageBox>
#include <QScreen>
#include <QStandardPaths>
#include <QVBoxLayout>
#include <csignal>

#include "places/lessons/projector.h"
#include "ui/widgets/labels.h"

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
    : m_network(new QCheckBox(tr("&Let other computers on the network join"), this)),
      m_qrCode(new QLabel(this)),
      m_address(widgets::wrappedLabel("classroom.address", theme::TextRole::Strong, widgets::Ink::Text, this)),
      m_status(widgets::wrappedLabel("classroom.status", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("classroomWindow"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Classroom"));
    m_qrCode->setAlignment(Qt::AlignCenter);
    m_address->setAlignment(Qt::AlignCenter);
    m_address->setFont(teaching::projectorFont(30, true));
    for (QLabel* label : {m_address, m_status}) label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_status->setMinimumWidth(520);
    auto* buttons = new QDialogButtonBox(this);
    m_start = buttons->addButton(tr("Start the class"), QDialogButtonBox::AcceptRole);
    m_start->setObjectName(QStringLiteral("classroom.start"));
    m_open = buttons->addButton(tr("Open the class page"), QDialogButtonBox::AcceptRole);
    m_open->setObjectName(QStringLiteral("classroom.open"));
    m_close = buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    auto* layout = new QVBoxLayout(this);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->setSpacing(12);
    for (QWidget* part : std::initializer_list<QWidget*>{m_qrCode, m_address, m_status, m_network, buttons}) layout->addWidget(part);

    connect(m_start, &QPushButton::clicked, this, &ClassroomWindow::start);
    connect(m_open, &QPushButton::clicked, this, [this] {
        if (!QDesktopServices::openUrl(QUrl(m_classPage)))
            m_status->setText(tr("No browser could be started. Open this address on this computer: %1").arg(m_classPage));
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &ClassroomWindow::reject);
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
    m_start->setEnabled(false);
    m_server.start(beside.isEmpty() ? name : beside,
                   {"--json", "lesson", "serve", "--listen", m_network->isChecked() ? "0.0.0.0" : "127.0.0.1"});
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
    m_close->setText(tr("End the class"));
    for (QWidget* part : std::initializer_list<QWidget*>{m_qrCode, m_address, m_open}) part->show();
    m_open->setFocus();
    m_network->hide();
    m_start->hide();
    layout()->activate();
    move(screen()->availableGeometry().center() - rect().center());  // The window has grown.
}

void ClassroomWindow::showStopped(const QString& why) {
    m_status->setText(why);
    m_close->setText(tr("Close"));
    for (QWidget* part : std::initializer_list<QWidget*>{m_qrCode, m_address, m_open}) part->hide();
    m_network->show();
    m_start->show();
    m_start->setEnabled(true);
}

void ClassroomWindow::reject() {
    if (m_open->isHidden()) return QDialog::reject();
    auto* box = new QMessageBox(QMessageBox::NoIcon, windowTitle(),
                                tr("End the class? Results that you have not exported from the class page will be lost."),
                                QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(box->addButton(tr("End the class"), QMessageBox::DestructiveRole), &QPushButton::clicked, this, &QDialog::accept);
    box->open();
}

}  // namespace indoubt::console::lab
