// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/classroom_window.h"

#include <sys/prctl.h>

#include <QCheckBox>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QFileDialog>
#include <QFormLayout>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScreen>
#include <QSettings>
#include <QSpinBox>
#include <QStandardPaths>
#include <QVBoxLayout>
#include <csignal>

#include "places/lessons/class_link.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/file_columns.h"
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
    m_settings = makeSettings();
    for (QWidget* part : std::initializer_list<QWidget*>{m_qrCode, m_address, m_status, m_settings}) body()->addWidget(part);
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
    constexpr int patienceMs = 5000;
    teaching::revealToClass = nullptr;
    m_server.disconnect(this);
    m_server.terminate();  // It saves the last results.
    if (m_server.waitForFinished(patienceMs)) return;
    m_server.kill();
    m_server.waitForFinished();
}

QWidget* ClassroomWindow::makeSettings() {
    auto* settings = new QWidget(this);
    auto* form = new QFormLayout(settings);
    form->setContentsMargins({});
    m_lessons = widgets::wrappedLabel("classroom.lessons", theme::TextRole::Body, widgets::Ink::Text, settings);
    auto* choose = widgets::namedButton("classroom.choose", tr("Choose lesson files..."), settings);
    m_useCourse = widgets::namedButton("classroom.course", tr("Use the built-in course"), settings);
    connect(choose, &QPushButton::clicked, this, &ClassroomWindow::chooseLessons);
    connect(m_useCourse, &QPushButton::clicked, this, [this] { setLessons({}); });
    auto* buttons = theme::tight<QHBoxLayout>(nullptr, 8);
    for (QPushButton* button : {choose, m_useCourse}) buttons->addWidget(button);
    buttons->addStretch();
    m_port = new QSpinBox(settings);
    m_port->setObjectName(QStringLiteral("classroom.port"));
    m_port->setRange(0, 65535);
    m_port->setSpecialValueText(tr("7480, or any free port"));
    form->addRow(tr("Lessons"), m_lessons);
    form->addRow(QString(), buttons);
    form->addRow(tr("&Port"), m_port);
    form->addRow(m_network);
    setLessons({});
    return settings;
}

void ClassroomWindow::chooseLessons() {
    auto* dialog =
        new QFileDialog(this, tr("Choose the lessons of the class"), QSettings().value(QStringLiteral("lessons/folder")).toString());
    dialog->setObjectName(QStringLiteral("classLessonsDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    dialog->setNameFilters({tr("Lessons and scenarios (*.textproto)"), tr("All files (*)")});
    widgets::widenColumns(*dialog);
    connect(dialog, &QFileDialog::filesSelected, this, &ClassroomWindow::setLessons);
    dialog->open();
}

// A translation is served with its lesson.
void ClassroomWindow::setLessons(const QStringList& files) {
    m_files = files;
    m_files.removeIf([&](const QString& file) {
        const QString original = QString(file).replace(QStringLiteral(".zh_CN.lesson."), QStringLiteral(".lesson."));
        return original != file && files.contains(original);
    });
    m_lessons->setText(m_files.isEmpty()     ? tr("The built-in course")
                       : m_files.size() == 1 ? QFileInfo(m_files.front()).fileName()
                                             : tr("%1 files").arg(m_files.size()));
    m_useCourse->setEnabled(!m_files.isEmpty());
}

void ClassroomWindow::start() {
    const QString name = QStringLiteral("indoubtctl"),
                  beside = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    m_output.clear();
    setBusy(true);
    QString listen = m_network->isChecked() ? QStringLiteral("0.0.0.0") : QStringLiteral("127.0.0.1");
    if (m_port->value() != 0) listen += u':' + QString::number(m_port->value());
    m_server.start(beside.isEmpty() ? name : beside,
                   QStringList{"--json", "lesson", "serve", "--from-console", "--listen", listen} + m_files);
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
    m_resultsFile = announced["results_file"].toString();
    teaching::revealToClass = [this, lessons = announced["lessons"].toVariant().toStringList()](const std::string& lesson,
                                                                                                std::size_t page) {
        return lessons.contains(QString::fromStdString(lesson)) && m_server.write((std::to_string(page) + ' ' + lesson + '\n').c_str()) > 0;
    };
    QStringList lines{tr("The class page shows the students' answers. Reveal the correct one there, or in a lesson window."),
                      resultsText()};
    if (announced["local_only"].toBool()) lines.prepend(tr("Only browsers on this computer can join."));
    if (!urls.isEmpty()) lines.prepend(tr("Other addresses of this computer: %1").arg(urls.join(u' ')));
    m_status->setText(lines.join(u'\n'));
    showState();
    move(screen()->availableGeometry().center() - rect().center());  // The window has grown.
}

void ClassroomWindow::showStopped(const QString& why) {
    m_status->setText(why);
    m_classPage.clear();
    teaching::revealToClass = nullptr;
    showState();
}

void ClassroomWindow::showState() {
    const bool running = !m_classPage.isEmpty();
    for (QLabel* part : std::initializer_list<QLabel*>{m_qrCode, m_address}) part->setVisible(running);
    m_settings->setVisible(!running);
    setSafeButton(running ? tr("End the class...") : tr("Close"));
    setActButton(running ? tr("Open the class page") : tr("Start the class"), false);
    actButton()->setObjectName(running ? QStringLiteral("classroom.open") : QStringLiteral("classroom.start"));
    setBusy(false);
    actButton()->setFocus();
    fitHeight();
}

QString ClassroomWindow::resultsText() const {
    return m_resultsFile.isEmpty() ? tr("Results that you have not exported from the class page will be lost.")
                                   : tr("The results are saved in %1").arg(m_resultsFile);
}

void ClassroomWindow::reject() {
    if (m_classPage.isEmpty()) return QDialog::reject();
    widgets::confirm(this, {"endClassDialog", tr("End the class?"), resultsText(), tr("End the class"), true}, [this] { accept(); });
}

}  // namespace indoubt::console::lab
