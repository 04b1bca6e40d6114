// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/report_page.h"

#include <QGuiApplication>
#include <QPainter>
#include <QSvgRenderer>

namespace indoubt::console::feed {

QList<QImage> picturesOf(const report::Report& report) {
    constexpr int sharp = 3;  // a printer has three times the resolution of a screen
    QList<QImage> pictures;
    for (const report::Plot& plot : report.plots) {
        QByteArray drawn = QByteArray::fromStdString(report::svg(plot));
        drawn.replace("\"sans-serif\"", '"' + QGuiApplication::font().family().toUtf8() + '"');  // use the font of the surrounding page
        QSvgRenderer renderer(drawn);
        QImage image(report::plot_width * sharp, report::plot_height * sharp, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
        renderer.render(&painter);
        pictures << image;
    }
    return pictures;
}

}  // namespace indoubt::console::feed
