// SPDX-License-Identifier: GPL-3.0-or-later
#include <QLabel>
#include <QPushButton>
#include <QtTest>
#include <QProcess>
#include <QPointer>

#include "console/feed/feed_support.h"
#include "console/support/painted_text.h"
#include "console/support/pictures.h"
#include "places/lab/lab_place.h"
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

  private:
    QPushButton* button(const QString& name) { return m_place->findChild<QPushButton*>(name); }
    tests::FedCluster m_fed;
    std::unique_ptr<lab::LabPlace> m_place;
};

INDOUBT_TEST(LabPlaceTest);
#include "lab_place_test.moc"
