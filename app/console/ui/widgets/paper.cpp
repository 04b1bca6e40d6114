// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/paper.h"

#include <QPointer>
#include <QTextDocument>
#include <QUrl>
#include <algorithm>
#include <memory>

#include "ui/theme/fonts.h"
#include "ui/widgets/sheets.h"

namespace indoubt::console::widgets {

namespace {

// Words stay whole, unless one is so long that paper would not hold its table.
QTextOption::WrapMode wrapOf(const QTextDocument& page) {
    constexpr double paper = 640;  // A4 between its margins, in points of a screen
    const std::unique_ptr<QTextDocument> laid(page.clone());
    QTextOption option;
    option.setWrapMode(QTextOption::WordWrap);
    laid->setDefaultTextOption(option);
    laid->setDocumentMargin(0);
    laid->setTextWidth(paper);
    return laid->size().width() > paper + 1 ? QTextOption::WrapAtWordBoundaryOrAnywhere : QTextOption::WordWrap;
}

}  // namespace

Paper::Paper(QWidget* parent) : QTextBrowser(parent) {
    setOpenLinks(false);
    setFrameShape(QFrame::NoFrame);
    setLineWrapMode(QTextEdit::FixedPixelWidth);
    QPalette colours = palette();
    colours.setColor(QPalette::Base, Qt::white);
    colours.setColor(QPalette::Text, QColor(0x1b, 0x21, 0x28));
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
    for (qsizetype i = 0; i < pictures.size(); ++i)
        page->addResource(QTextDocument::ImageResource, QUrl(QStringLiteral("plot%1").arg(i)), pictures[i]);
    page->setHtml(marks);
    const QPointer<QTextDocument> before = document();
    setWordWrapMode(wrapOf(*page));
    setDocument(page);
    delete before.data();  // Qt deletes none but the first one
}

// Qt rounds a table of the whole width up: by that one point the page could be moved sideways.
void Paper::resizeEvent(QResizeEvent* event) {
    setLineWrapColumnOrWidth(std::max(1, viewport()->width() - 2));
    QTextBrowser::resizeEvent(event);
}

ExportResult Paper::saveAsPdf(const QString& path, const QString& title) const {
    return exportPages(path, title, [this](QPagedPaintDevice& pages) { printOn(pages); });
}

void Paper::printOn(QPagedPaintDevice& device) const { printOnSheets(*document(), device); }

}  // namespace indoubt::console::widgets
