// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/paper.h"

#include <QPointer>
#include <QTextDocument>
#include <QTextFormat>
#include <QUrl>
#include <algorithm>
#include <memory>

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/sheets.h"

namespace indoubt::console::widgets {

namespace {

// Words are not broken, unless one is so long that its table would not fit on the paper.
QTextOption::WrapMode wrapOf(const QTextDocument& page) {
    constexpr double paper = 640;  // the A4 width between the margins, in screen points
    const std::unique_ptr<QTextDocument> laid(page.clone());
    QTextOption option;
    option.setWrapMode(QTextOption::WordWrap);
    laid->setDefaultTextOption(option);
    laid->setDocumentMargin(0);
    laid->setTextWidth(paper);
    return laid->size().width() > paper + 1 ? QTextOption::WrapAtWordBoundaryOrAnywhere : QTextOption::WordWrap;
}

QList<QTextImageFormat> imagesOf(const QTextDocument& page) {
    QList<QTextImageFormat> images;
    for (const QTextFormat& format : page.allFormats())
        if (format.isImageFormat()) images << format.toImageFormat();
    return images;
}

// The resource that keeps an image at its full resolution, for printing.
QUrl originalUrl(const QTextImageFormat& image) { return {image.name() + QStringLiteral("-original")}; }

}  // namespace

Paper::Paper(QWidget* parent) : QTextBrowser(parent) {
    setOpenLinks(false);
    setFrameShape(QFrame::NoFrame);
    setLineWrapMode(QTextEdit::FixedPixelWidth);
    QPalette colours = palette();
    colours.setColor(QPalette::Base, Qt::white);
    colours.setColor(QPalette::Text, QColor(0x1b, 0x21, 0x28));
    colours.setColor(QPalette::Highlight, theme::Tokens::light().accent);
    colours.setColor(QPalette::HighlightedText, theme::Tokens::light().onAccent);
    setPalette(colours);
}

void Paper::setWords(const QString& words) {
    setPlainText(words);
    document()->setDocumentMargin(24);  // where the page will begin
}

void Paper::setPage(const QString& marks, const QList<QImage>& pictures) {
    auto* page = new QTextDocument(this);
    QFont font;
    font.setPointSizeF(9);
    page->setDefaultFont(theme::copyable(font));
    page->setDocumentMargin(24);
    page->setHtml(marks);
    for (const QTextImageFormat& format : imagesOf(*page)) {
        const QImage picture = pictures.value(format.name().mid(QLatin1String("plot").size()).toInt());
        if (picture.isNull()) continue;
        // Qt shrinks an image by dropping pixels, so the screen gets a smooth copy of the exact size.
        const QSize pixels = (QSizeF(format.width(), format.height()) * devicePixelRatioF()).toSize();
        page->addResource(QTextDocument::ImageResource, QUrl(format.name()),
                          picture.scaled(pixels, Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
        page->addResource(QTextDocument::ImageResource, originalUrl(format), picture);
    }
    const QPointer<QTextDocument> before = document();
    setWordWrapMode(wrapOf(*page));
    setDocument(page);
    delete before.data();  // Qt deletes only the initial document
}

// Qt rounds the width of a full-width table up, which would let the page scroll sideways by one point.
void Paper::resizeEvent(QResizeEvent* event) {
    setLineWrapColumnOrWidth(std::max(1, viewport()->width() - 2));
    QTextBrowser::resizeEvent(event);
}

ExportResult Paper::saveAsPdf(const QString& path, const QString& title) const {
    return exportPages(path, title, [this](QPagedPaintDevice& pages) { printOn(pages); });
}

void Paper::printOn(QPagedPaintDevice& device) const {
    const std::unique_ptr<QTextDocument> page(document()->clone());
    for (const QTextImageFormat& format : imagesOf(*page))
        page->addResource(QTextDocument::ImageResource, QUrl(format.name()),
                          page->resource(QTextDocument::ImageResource, originalUrl(format)));
    printOnSheets(*page, device);
}

}  // namespace indoubt::console::widgets
