// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/image_export.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QSvgGenerator>

#include "base/output_file.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {
namespace {

QString tr(const char* text) { return QCoreApplication::translate("indoubt::console::widgets", text); }

// Whole or not at all: a half-written picture in a case file is worse than none.
ExportResult save(const QString& path, const QByteArray& bytes) {
    const auto saved = base::write_output(path.toStdString(), {bytes.constData(), static_cast<std::size_t>(bytes.size())}, {.interactive = true});
    if (!saved && saved.error().code == base::ErrorCode::unavailable) return {false, tr("No program is reading from the pipe %1").arg(path)};
    if (!saved) return {false, tr("Cannot write %1: %2").arg(path, QString::fromStdString(saved.error().message.english()))};
    return {true, {}};
}

ExportResult savePdf(const QString& path, const QString& title, const QPageSize& page, const std::function<void(QPdfWriter&)>& print) {
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    {
        QPdfWriter writer(&buffer);
        writer.setTitle(withoutIsolates(title));
        writer.setPageSize(page);
        writer.setPageMargins({});  // the pages have their own
        print(writer);
    }
    return save(path, buffer.data());
}

void paintOn(QPaintDevice& device, QSize size, const PaintFunction& paint) {
    QPainter painter(&device);
    painter.fillRect(QRect(QPoint(), size), theme::Tokens::light().surface);
    paint(painter, theme::Tokens::light());
}

}  // namespace

QImage renderImage(QSize size, qreal scale, const PaintFunction& paint, const theme::Tokens& tokens) {
    QImage image((QSizeF(size) * scale).toSize(), QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(scale);
    image.fill(tokens.surface);
    QPainter painter(&image);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    paint(painter, tokens);
    return image;
}

static ExportResult exportPng(const QString& path, QSize size, const PaintFunction& paint) {
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    if (!renderImage(size, 2, paint).save(&buffer, "PNG")) return {false, tr("The image is too large for PNG")};
    return save(path, bytes);
}

ExportResult exportSvg(const QString& path, QSize size, const QString& title, const PaintFunction& paint) {
    const QString placeholder = QStringLiteral("title");
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    {
        QSvgGenerator generator;
        generator.setOutputDevice(&buffer);
        generator.setSize(size);
        generator.setViewBox(QRect(QPoint(), size));
        generator.setTitle(placeholder);
        // One logical pixel is one user unit.
        generator.setResolution(96);
        paintOn(generator, size, paint);
    }
    // Some versions of Qt write a title as it is, and one with an & is no XML.
    bytes.replace("<title>" + placeholder.toUtf8() + "</title>", "<title>" + xmlText(title).toUtf8() + "</title>");
    return save(path, bytes);
}

ExportResult exportPdf(const QString& path, QSize size, const QString& title, const PaintFunction& paint) {
    return savePdf(path, title, QPageSize(QSizeF(size) * 72 / 96, QPageSize::Point), [&](QPdfWriter& writer) {
        const theme::CopyableText copyable;
        writer.setResolution(96);
        paintOn(writer, size, paint);
    });
}

ExportResult exportPages(const QString& path, const QString& title, const std::function<void(QPagedPaintDevice&)>& print) {
    return savePdf(path, title, QPageSize(QPageSize::A4), print);
}

ExportResult exportText(const QString& path, std::string_view text) { return save(path, QByteArrayView(text).toByteArray()); }

ExportResult exportByName(const QString& path, QSize size, const QString& title, const PaintFunction& paint) {
    if (path.endsWith(QLatin1String(".png"), Qt::CaseInsensitive)) return exportPng(path, size, paint);
    if (path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)) return exportPdf(path, size, title, paint);
    if (path.endsWith(QLatin1String(".svg"), Qt::CaseInsensitive)) return exportSvg(path, size, title, paint);
    return {false, tr("%1: the file name must end in .svg, .png or .pdf").arg(path)};
}

}  // namespace indoubt::console::widgets
