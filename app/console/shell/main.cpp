// SPDX-License-Identifier: GPL-3.0-or-later
#include <QApplication>
#include <QIcon>
#include <QPainter>
#include <QSvgRenderer>
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string_view>

#include "base/version.h"
#include "shell/main_window.h"
#include "shell/startup/options.h"
#include "shell/startup/stop_signals.h"
#include "shell/startup/zoom.h"
#include "shell/xa/databases_window.h"

using namespace indoubt::console;

namespace {

// What words alone answer, printed, with the exit code; nothing: the console is to open.
std::optional<int> answer(const indoubt::base::Result<shell::Options>& parsed) {
    if (!parsed.ok()) {
        std::fprintf(stderr, "indoubt: %s\nTry 'indoubt --help'.\n", parsed.error().message.english().c_str());
        return 2;
    }
    if (!parsed->help && !parsed->version) return std::nullopt;
    if (parsed->help) std::printf("%s\n", parsed->helpText.toUtf8().constData());
    else std::printf("indoubt %s\n", indoubt::base::version_text());
    return 0;
}

// What Qt says before it aborts, for want of a screen, is long and advises to install it again.
void without_a_screen(QtMsgType type, const QMessageLogContext&, const QString& text) {
    if (type != QtFatalMsg) return;
    const QByteArray display = qgetenv("WAYLAND_DISPLAY").isEmpty() ? qgetenv("DISPLAY") : qgetenv("WAYLAND_DISPLAY");
    if (qEnvironmentVariableIsSet("QT_QPA_PLATFORM"))
        std::fprintf(stderr, "indoubt: cannot open a window with QT_QPA_PLATFORM=%s: %s\n", qgetenv("QT_QPA_PLATFORM").constData(), text.section(QLatin1Char('\n'), 0, 0).toUtf8().constData());
    else if (display.isEmpty())
        std::fprintf(stderr, "indoubt: no display (DISPLAY and WAYLAND_DISPLAY are not set). To work without one, run indoubtd and use "
                             "indoubtctl.\n");
    else
        std::fprintf(stderr, "indoubt: cannot connect to display %s. To work without one, run indoubtd and use indoubtctl.\n", display.constData());
    std::_Exit(2);
}

// Rendered here, because Qt's plugin for SVG icons may be missing.
QPixmap windowIcon() {
    QPixmap icon(128, 128);
    icon.fill(Qt::transparent);
    QPainter painter(&icon);
    QSvgRenderer(QStringLiteral(":/indoubt.svg")).render(&painter);
    painter.end();
    return icon;
}

}  // namespace

int main(int argc, char** argv) {
    // Help and version are for a terminal: without a display a QApplication would abort.
    if (std::any_of(argv + 1, argv + argc, [](std::string_view word) { return word == "--help" || word == "-h" || word == "--version"; })) {
        QCoreApplication app(argc, argv);
        return answer(shell::parseOptions(QCoreApplication::arguments())).value_or(0);
    }
    shell::StopSignals stop;
    std::signal(SIGXFSZ, SIG_IGN);  // a node whose file must not grow any more says so
    QApplication::setApplicationName(QStringLiteral("indoubt"));
    QApplication::setApplicationDisplayName(QStringLiteral("Indoubt"));
    QApplication::setOrganizationName(QStringLiteral("indoubt"));
    QApplication::setApplicationVersion(QString::fromLatin1(indoubt::base::version_text()));
    QApplication::setDesktopFileName(QStringLiteral("indoubt"));
    shell::rememberZoom();
    const QtMessageHandler usual = qInstallMessageHandler(without_a_screen);
    QApplication app(argc, argv);
    qInstallMessageHandler(usual);
    shell::fitZoom();
    Q_INIT_RESOURCE(icon);
    QApplication::setWindowIcon(windowIcon());

    const auto parsed = shell::parseOptions(QApplication::arguments());
    if (const auto code = answer(parsed)) return *code;
    const shell::Options& options = *parsed;
    std::unique_ptr<shell::MainWindow> payments;
    std::unique_ptr<shell::DatabasesWindow> databases;
    const auto showDatabases = [&](const shell::Options& chosen) {
        databases = std::make_unique<shell::DatabasesWindow>(chosen);
        databases->show();
        payments.reset();
    };
    if (options.databases && options.connectTarget.isEmpty()) {
        showDatabases(options);
    } else {
        payments = std::make_unique<shell::MainWindow>(options);
        QObject::connect(payments.get(), &shell::MainWindow::databasesReached, &app, showDatabases, Qt::QueuedConnection);
        payments->show();
    }
    stop.listen();
    QObject::connect(&stop, &shell::StopSignals::asked, &app, [&] { payments ? payments->closeNow() : QCoreApplication::exit(0); });
    return QApplication::exec();
}
