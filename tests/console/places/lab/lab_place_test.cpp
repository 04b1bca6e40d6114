// SPDX-License-Identifier: GPL-3.0-or-later
#include <netinet/in.h>
#include <unistd.h>

#include <QFileDialog>
#include <QLabel>
#include <QSpinBox>
#include <QPushButton>
#include <QtTest>
#include <QProcess>
#include <QPointer>

#include "base/output_file.h"
#include "console/feed/feed_support.h"
#include "console/support/painted_text.h"
#include "console/support/pictures.h"
#include "lessons/course/sample_lessons.h"
#include "places/lab/classroom_window.h"
#include "places/lab/lab_place.h"
#include "places/lessons/lesson_window.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;
using namespace indoubt::console;

class LabPlaceTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        QVERIFY(m_fed.start());
        m_place = std::make_unique<lab::LabPlace>(m_fed.context());
        m_place->resize(1368, 828);
        m_place->show();
    }
    void cleanupTestCase() { m_place.reset(); }

    void a_class_is_served_until_the_trainer_ends_it() {
        button("lessons.classroom")->click();
        QPointer<QWidget> window;
        for (QWidget* one : QApplication::topLevelWidgets())
            if (one->objectName() == u"classroomWindow") window = one;
        QVERIFY(window);
        tests::keepPicture(window->grab().toImage(), "classroom-stopped");
        window->findChild<QPushButton*>("classroom.start")->click();
        const auto* address = window->findChild<QLabel*>("classroom.address");
        QTRY_VERIFY(address->text().startsWith("http://127.0.0.1:"));
        const QString url = address->text().section('\n', 0, 0) + "play", code = address->text().right(6);
        const auto joins = [&](const QString& name) {
            QProcess curl;
            curl.start("curl", {"--noproxy", "*", "--json", "{\"action\": \"join\", \"name\": \"" + name + "\", \"value\": \"" + code + "\"}", url});
            return curl.waitForFinished() && QString(curl.readAll()).contains(QRegularExpression("[0-9a-f]{64}"));
        };
        QVERIFY(window->height() <= 680 && window->findChild<QPushButton*>("classroom.open")->isEnabled());
        QCOMPARE(tests::cutTexts(*window), QStringList());
        tests::keepPicture(window->grab().toImage(), "classroom-running");
        QVERIFY(!window->close() && joins("Ana"));
        window->findChild<widgets::DialogFrame*>("endClassDialog")->actButton()->click();
        QTRY_VERIFY(!window);
        QVERIFY(!joins("Ben"));
    }

    void the_window_reveals_an_answer_of_the_trainers_own_lesson_to_the_class() {
        const QTemporaryDir folder;
        const QString path = folder.filePath("my own.lesson.textproto");
        QVERIFY(base::write_output(path.toStdString(), tests::crash_lesson()).ok());
        lab::ClassroomWindow classroom;
        classroom.show();
        classroom.findChild<QPushButton*>("classroom.choose")->click();
        auto* files = classroom.findChild<QFileDialog*>("classLessonsDialog");
        emit files->filesSelected({path});
        files->close();
        const int port = freePort();
        classroom.findChild<QSpinBox*>("classroom.port")->setValue(port);
        classroom.findChild<QPushButton*>("classroom.start")->click();
        const auto* address = classroom.findChild<QLabel*>("classroom.address");
        const QString url = QString("http://127.0.0.1:%1/").arg(port);
        QTRY_VERIFY(address->text().startsWith(url));
        const auto post = [&](const QJsonObject& request) {
            QProcess curl;
            curl.start("curl", {"--noproxy", "*", "--json", QJsonDocument(request).toJson(), url + "play"});
            curl.waitForFinished();
            return QJsonDocument::fromJson(curl.readAll()).object();
        };
        QJsonObject student{{"token", post({{"action", "join"}, {"name", "Ana"}, {"value", address->text().right(6)}})["token"]},
                            {"lesson", "my own"},
                            {"action", "next"}};
        student["run"] = post(student)["run"];
        student["action"] = "show";

        auto* lesson = new teaching::LessonWindow(tests::required(lessons::Player::start(tests::required(lessons::open_lesson(path.toStdString())))));
        auto* next = lesson->findChild<QPushButton*>("lesson.next");
        next->click();
        QCOMPARE(next->text(), "Show answer to all");
        QVERIFY(post(student)["html"].toString().contains("What may A do?") && !post(student)["html"].toString().contains("Correct."));
        next->click();
        QTRY_VERIFY(post(student)["html"].toString().contains("Correct."));
        lesson->close();
    }

  private:
    static int freePort() {
        const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
        sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
        socklen_t size = sizeof address;
        auto* generic = reinterpret_cast<sockaddr*>(&address);
        const bool bound = ::bind(socket, generic, size) == 0 && ::getsockname(socket, generic, &size) == 0;
        ::close(socket);
        return bound ? ntohs(address.sin_port) : 0;
    }
    QPushButton* button(const QString& name) { return m_place->findChild<QPushButton*>(name); }
    tests::FedCluster m_fed;
    std::unique_ptr<lab::LabPlace> m_place;
};

INDOUBT_TEST(LabPlaceTest);
#include "lab_place_test.moc"
