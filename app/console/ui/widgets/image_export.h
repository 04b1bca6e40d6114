// SPDX-License-Identifier: GPL-3.0-or-later
// A paint function as SVG, PNG or PDF. The function gets a painter in logical pixels and the tokens to use (exports are
// light). GUI thread (fonts).
#pragma once
#include <QImage>
#include <QSize>
#include <QString>
#include <functional>

#include "ui/theme/tokens.h"

class QPagedPaintDevice;

namespace indoubt::console::widgets {

using PaintFunction = std::function<void(QPainter&, const theme::Tokens&)>;

struct ExportResult {
    bool ok = true;
    QString message;  // why not, for the person
};

QImage renderImage(QSize size, qreal scale, const PaintFunction& paint, const theme::Tokens& tokens = theme::Tokens::light());
ExportResult exportSvg(const QString& path, QSize size, const QString& title, const PaintFunction& paint);
ExportResult exportPdf(const QString& path, QSize size, const QString& title, const PaintFunction& paint);
// As PDF on A4: `print` draws the pages.
ExportResult exportPages(const QString& path, const QString& title, const std::function<void(QPagedPaintDevice&)>& print);
ExportResult exportText(const QString& path, std::string_view text);  // UTF-8; whole or not at all, as the pictures
// By suffix: .svg, .png or .pdf.
ExportResult exportByName(const QString& path, QSize size, const QString& title, const PaintFunction& paint);

}  // namespace indoubt::console::widgets
