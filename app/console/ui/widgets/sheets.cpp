// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sheets.h"

#include <QAbstractTextDocumentLayout>
#include <QPageRanges>
#include <QPagedPaintDevice>
#include <QPainter>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextTable>
#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace indoubt::console::widgets {

namespace {

struct Span {  // a vertical range of the unpaginated document
    double from = 0, until = 0;
    double height() const { return until - from; }
};

// A line or a row, which is kept on one sheet.
struct Piece {
    Span span;
    bool heads = false;              // kept on the same sheet as the next piece
    std::optional<Span> again = {};  // the table header to repeat, if it is further up
    std::vector<Span> lines = {};    // where a row that is taller than a sheet may be split
};

struct Sheet {
    std::optional<Span> head;
    Span span;
};

void addLines(const QTextDocument& page, const QTextBlock& block, std::vector<Span>& lines) {
    const double top = page.documentLayout()->blockBoundingRect(block).top() - block.layout()->boundingRect().top();
    for (int i = 0; i < block.layout()->lineCount(); ++i) {
        const QRectF line = block.layout()->lineAt(i).rect();
        lines.push_back({top + line.top(), top + line.bottom()});
    }
}

Span around(const std::vector<Span>& lines) {
    Span all = lines.empty() ? Span{} : lines.front();
    for (const Span& line : lines) all = {std::min(all.from, line.from), std::max(all.until, line.until)};
    return all;
}

void addRows(const QTextDocument& page, const QTextTable& table, std::vector<Piece>& pieces) {
    const int heads = std::min(table.format().headerRowCount(), table.rows() - 1);
    const std::size_t first = pieces.size();
    for (int row = 0; row < table.rows(); ++row) {
        Piece piece;
        for (int column = 0; column < table.columns(); ++column) {
            const QTextTableCell cell = table.cellAt(row, column);
            for (QTextBlock block = cell.firstCursorPosition().block(); block.isValid() && block.position() <= cell.lastPosition();
                 block = block.next())
                addLines(page, block, piece.lines);
        }
        piece.span = around(piece.lines);
        piece.heads = row < heads;
        if (heads > 0 && row > heads) piece.again = Span{pieces[first].span.from, pieces[first + heads].span.from - 1};  // with the rule
        pieces.push_back(std::move(piece));
    }
}

std::vector<Piece> piecesOf(const QTextDocument& page) {
    std::vector<Piece> pieces;
    for (auto part = page.rootFrame()->begin(); !part.atEnd(); ++part) {
        if (const auto* table = qobject_cast<const QTextTable*>(part.currentFrame())) {
            addRows(page, *table, pieces);
        } else if (const QTextBlock block = part.currentBlock(); block.isValid()) {
            std::vector<Span> lines;
            addLines(page, block, lines);
            for (const Span& line : lines) pieces.push_back({line, block.blockFormat().headingLevel() > 0});
        }
    }
    return pieces;
}

// The last place up to `most` at which no line is cut in two.
double gapBefore(double most, const Piece& piece) {
    double gap = most;
    for (bool moved = true; moved;) {
        moved = false;
        for (const Span& line : piece.lines)
            if (line.from < gap && line.until > gap) {
                gap = line.from;
                moved = true;
            }
    }
    return gap > piece.span.from ? gap : most;  // a picture that is higher than a sheet
}

std::vector<Sheet> sheetsOf(std::vector<Piece> pieces, double height) {
    std::vector<Sheet> sheets;
    for (std::size_t first = 0; first < pieces.size();) {
        const auto head = pieces[first].again;
        const double from = pieces[first].span.from, most = from + height - (head ? head->height() : 0);
        std::size_t next = first;
        while (next < pieces.size() && pieces[next].span.until <= most) ++next;
        const std::size_t fits = next;
        while (next > first && next < pieces.size() && pieces[next - 1].heads) --next;
        if (next == first) next = fits;
        if (next == first) {
            const double gap = gapBefore(most, pieces[first]);
            sheets.push_back({head, {from, gap}});
            pieces[first].span.from = gap;
            std::erase_if(pieces[first].lines, [gap](const Span& line) { return line.until <= gap; });
            continue;
        }
        const double end = pieces[next - 1].span.until;
        sheets.push_back({head, {from, next < pieces.size() ? std::max(end, (end + pieces[next].span.from) / 2) : end}});
        first = next;
    }
    return sheets;
}

}  // namespace

void printOnSheets(const QTextDocument& page, QPagedPaintDevice& device) {
    constexpr double margin_cm = 2, cm_of_inch = 2.54, points_of_inch = 72, above_number = 5, edge_mm = 2;
    if (device.pageLayout().margins().isNull()) device.setPageMargins({edge_mm, edge_mm, edge_mm, edge_mm}, QPageLayout::Millimeter);
    QPainter painter(&device);
    if (!painter.isActive()) return;
    const double margin = margin_cm / cm_of_inch * device.logicalDpiY(), width = device.width() - 2 * margin;
    const std::unique_ptr<QTextDocument> laid(page.clone());
    laid->documentLayout()->setPaintDevice(&device);
    laid->setDocumentMargin(0);
    laid->setTextWidth(width);
    QAbstractTextDocumentLayout::PaintContext context;
    context.palette.setColor(QPalette::Text, Qt::black);
    const auto draw = [&](const Span& span, double top) {
        painter.save();
        painter.translate(margin, top - span.from);
        context.clip = QRectF(0, span.from, width, span.height());
        painter.setClipRect(context.clip);
        laid->documentLayout()->draw(&painter, context);
        painter.restore();
    };
    int number = 0;
    bool begun = false;
    for (const Sheet& sheet : sheetsOf(piecesOf(*laid), device.height() - 2 * margin)) {
        if (++number; !device.pageRanges().isEmpty() && !device.pageRanges().contains(number)) continue;
        if (std::exchange(begun, true)) device.newPage();
        if (sheet.head) draw(*sheet.head, margin);
        draw(sheet.span, margin + (sheet.head ? sheet.head->height() : 0));
        painter.setFont(laid->defaultFont());
        const QString text = QString::number(number);
        const QFontMetrics metrics = painter.fontMetrics();
        painter.drawText(QPointF(device.width() - margin - metrics.horizontalAdvance(text),
                                 device.height() - margin + metrics.ascent() + above_number * device.logicalDpiY() / points_of_inch),
                         text);
    }
}

}  // namespace indoubt::console::widgets
