// SPDX-License-Identifier: GPL-3.0-or-later
// The time bar at every window width, in both languages: nothing overlaps and nothing is clipped.
#include <QPushButton>
#include <QtTest>

#include "console/support/painted_text.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt;
using console::shell::Language;
using console::widgets::TimeBar;

namespace {

QStringList overlaps(const TimeBar& bar) {
    QStringList found;
    QList<QWidget*> shown;
    for (auto* control : bar.findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (!control->isHidden()) shown << control;
    for (qsizetype i = 0; i < shown.size(); ++i) {
        if (!bar.rect().contains(shown[i]->geometry())) found << shown[i]->objectName() + QStringLiteral(" leaves the bar");
        for (qsizetype j = i + 1; j < shown.size(); ++j)
            if (shown[i]->geometry().intersects(shown[j]->geometry()))
                found << shown[i]->objectName() + QStringLiteral(" lies over ") + shown[j]->objectName();
    }
    return found;
}

}  // namespace

class WidgetsTimeBarTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light); }
    void cleanupTestCase() { console::shell::speak(Language::English); }

    void nothing_overlaps_at_any_width() {
        QStringList wrong;
        for (const Language language : {Language::English, Language::Chinese}) {
            console::shell::speak(language);
            TimeBar bar;
            const bool english = language == Language::English;
            bar.setRange(english ? QStringLiteral("15 min") : QStringLiteral("15 分钟"));
            bar.setRemark(QStringLiteral("+1,204 new events"));
            bar.show();
            for (const int width : {640, 680, 720, 760, 800, 853, 960, 1024, 1099, 1100, 1280, 1440, 1920}) {
                bar.resize(width, bar.height());
                for (const char* state : {"live", "past"}) {
                    if (state == std::string("live"))
                        bar.setLive();
                    else
                        bar.setPast(QStringLiteral("12:05:15"));
                    bar.setPaused(state == std::string("past"));
                    const QString day = QStringLiteral("2026-12-18 12:05:15");
                    bar.setTime(state == std::string("past") ? day : QStringLiteral("12:05:15.004"), QStringLiteral("+01:00 local"));
                    for (const QString& one : overlaps(bar) + tests::spoiltTexts(bar))
                        wrong << QStringLiteral("%1 px, %2, %3: %4")
                                     .arg(width)
                                     .arg(QLatin1String(english ? "en" : "zh"), QLatin1String(state), one);
                }
            }
            // The strip is visible at half a screen's width, and only grows from there.
            bar.resize(720, bar.height());
            const auto* strip = bar.findChild<QWidget*>(QStringLiteral("timebar.strip"));
            QVERIFY(strip->isVisible() && strip->width() >= 60);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }
};

INDOUBT_TEST(WidgetsTimeBarTest);
#include "widgets_time_bar_test.moc"
