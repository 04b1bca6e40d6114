// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/zoom.h"

#include <dlfcn.h>

#include <QApplication>
#include <QResizeEvent>
#include <QScreen>
#include <QSettings>
#include <QWidget>
#include <QWindow>
#include <algorithm>
#include <iterator>

namespace indoubt::console::shell {

namespace {

constexpr int steps[] = {50, 60, 70, 80, 90, 100, 110, 125, 150, 175, 200, 250, 300};
const QString zoomKey = QStringLiteral("view/zoom");
constexpr const char* scaleVariable = "QT_SCALE_FACTOR";

struct Drawn {
    double system = 1;  // the original value of QT_SCALE_FACTOR
    int percent = 100;
};
Drawn& drawn() {
    static Drawn one;
    return one;
}

// Qt reads its global scale factor once, at startup. The function that changes it later is exported but not declared in a public header. If
// a Qt version lacks it, a new factor takes effect at the next start.
bool drawAt(double factor) {
    using Set = void (*)(double);
    static const Set set = reinterpret_cast<Set>(dlsym(RTLD_DEFAULT, "_ZN15QHighDpiScaling15setGlobalFactorEd"));
    if (!set) return false;
    // Qt warns that windows are open. They are resized below.
    const QtMessageHandler usual = qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString&) {});
    set(factor);
    qInstallMessageHandler(usual);
    return true;
}

void draw(int percent) {
    const double before = drawn().percent, now = percent;
    if (!drawAt(drawn().system * now / 100)) return;
    drawn().percent = percent;
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (!window->isVisible() || window->windowType() == Qt::ToolTip || window->windowType() == Qt::Popup) continue;
        if (window->isFullScreen() || window->isMaximized()) {
            // resize() would leave that window state, so only notify the window of its new logical size.
            QResizeEvent resized(window->windowHandle()->size(), window->size());
            QCoreApplication::sendEvent(window->windowHandle(), &resized);
        } else {
            window->resize((QSizeF(window->size()) * before / now).toSize());
        }
        window->update();
        for (auto* part : window->findChildren<QWidget*>()) part->update();
    }
}

}  // namespace

int zoomPercent() { return drawn().percent; }

void rememberZoom() {
    bool given = false;
    const double system = qEnvironmentVariable(scaleVariable).toDouble(&given);
    if (given && system > 0) drawn().system = system;
    const int percent = QSettings().value(zoomKey, 100).toInt();
    if (percent == 100 || std::find(std::begin(steps), std::end(steps), percent) == std::end(steps)) return;
    drawn().percent = percent;
    qputenv(scaleVariable, QByteArray::number(drawn().system * percent / 100));
}

int fittingPercent(const QSizeF& room) {
    constexpr double wide = 1040, high = 600;  // what the places need, and the window's frame and title
    const int fits = static_cast<int>(100 * std::min(room.width() / wide, room.height() / high));
    return std::clamp(fits, steps[0], 100);
}

void fitZoom() {
    if (QSettings().contains(zoomKey)) return;
    if (const int fits = fittingPercent(QGuiApplication::primaryScreen()->availableSize()); fits < 100) draw(fits);
}

bool changeZoom(int direction) {
    int next = 100;
    if (direction > 0) {
        const auto* larger = std::upper_bound(std::begin(steps), std::end(steps), zoomPercent());
        if (larger == std::end(steps)) return false;
        next = *larger;
    } else if (direction < 0) {
        const auto* same = std::lower_bound(std::begin(steps), std::end(steps), zoomPercent());
        if (same == std::begin(steps)) return false;
        next = *std::prev(same);
    }
    QSettings().setValue(zoomKey, next);
    if (next != zoomPercent()) draw(next);
    return true;
}

}  // namespace indoubt::console::shell
