// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/help/glossary.h"

#include <QFile>
#include <QHelpEvent>
#include <QRegularExpression>
#include <QTextLayout>
#include <QToolTip>

#include "places/timeline/timeline_canvas.h"
#include "shell/help/manual.h"
#include "shell/startup/language.h"
#include "ui/theme/theme.h"
#include "ui/widgets/text_recorder.h"

namespace indoubt::console::shell {

namespace {

struct PointedText {
    QString text;             // all that the widget paints
    qsizetype position = -1;  // of the character under the pointer
};

PointedText textAt(QWidget& widget, QPointF point) {
    PointedText found;
    const auto paint = [&](QPainter& painter) {
        // A timeline is otherwise painted from a cached picture.
        if (auto* canvas = qobject_cast<timeline::TimelineCanvas*>(&widget)) canvas->paintVisible(painter, theme::tokensOf(canvas));
        widget.render(&painter);
    };
    widgets::recordText(widget.size(), paint, [&](const QPaintEngine& engine, const QPointF& baseline, const QTextItem& run) {
        const QPointF inside = engine.painter()->deviceTransform().inverted().map(point) - baseline;
        const QString text = run.text();
        if (QRectF(0, -run.ascent(), run.width(), run.ascent() + run.descent()).contains(inside) && !text.isEmpty()) {
            const QFontMetricsF metrics(run.font());
            qsizetype before = 0;
            while (before + 1 < text.size() && metrics.horizontalAdvance(text.left(before + 1)) < inside.x()) ++before;
            found.position = found.text.size() + before;
        }
        found.text += text;
        if (!text.isEmpty() && text.back().script() == QChar::Script_Latin) found.text += u' ';
    });
    return found;
}

// Qt does not wrap a tooltip of plain text.
QString wrappedTip(const QString& text) {
    constexpr qreal width = 380;
    QTextLayout layout(text, QToolTip::font());
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        lines << text.mid(line.textStart(), line.textLength()).trimmed();
    }
    layout.endLayout();
    return lines.join(u'\n');
}

}  // namespace

GlossaryTips::GlossaryTips(QWidget* area) : QObject(area) { area->installEventFilter(this); }

QList<GlossaryEntry> GlossaryTips::entries() {
    QFile file(manualFolder() +
               QLatin1String(spokenLanguage() == Language::Chinese ? "../i18n/glossary_zh_CN.md" : "concepts/glossary.md"));
    if (!file.open(QIODevice::ReadOnly)) return {};
    QList<GlossaryEntry> found;
    bool listsTerms = false;
    for (const QString& line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        const QStringList cells = line.split(u'|', Qt::SkipEmptyParts);
        if (listsTerms && line.startsWith(QLatin1String("| ")) && cells.size() >= 2)
            found << GlossaryEntry{withoutMarkup(cells.first()), withoutMarkup(cells[cells.size() - 2]), withoutMarkup(cells.last())};
        listsTerms = line.startsWith(QLatin1String(listsTerms ? "|" : "| Term |"));
    }
    return found;
}

QString GlossaryTips::explanationAt(const QString& text, qsizetype position) {
    QString explanation;
    qsizetype longest = 0;
    for (const GlossaryEntry& entry : entries())
        for (const QString& spelling : (entry.term + QLatin1String(", ") + entry.translated).split(QLatin1String(", "))) {
            // An English term is a whole word, which may be inflected. The name of a message or record must be in capitals.
            const QString form =
                QLatin1String(spelling.front().script() == QChar::Script_Latin ? "\\b%1(?:e?s|d|[gt]?ed|[gt]?ing)?\\b" : "%1");
            const QRegularExpression pattern(
                form.arg(QRegularExpression::escape(spelling)),
                spelling.isUpper() ? QRegularExpression::NoPatternOption : QRegularExpression::CaseInsensitiveOption);
            for (const QRegularExpressionMatch& match : pattern.globalMatch(text)) {
                if (position < match.capturedStart() || position >= match.capturedEnd() || spelling.size() <= longest) continue;
                longest = spelling.size();
                explanation = tr("%1: %2").arg(entry.translated, entry.meaning);
            }
        }
    return explanation;
}

bool GlossaryTips::eventFilter(QObject* area, QEvent* event) {
    if (event->type() != QEvent::ToolTip) return false;
    const QPoint pointer = static_cast<QHelpEvent*>(event)->globalPos();
    auto* widget = static_cast<QWidget*>(area);
    if (QWidget* child = widget->childAt(widget->mapFromGlobal(pointer))) widget = child;
    const PointedText pointed = textAt(*widget, widget->mapFromGlobal(pointer));
    const QString explanation = explanationAt(pointed.text, pointed.position);
    QToolTip::showText(pointer, wrappedTip(explanation), widget);  // An empty text hides the previous one.
    return !explanation.isEmpty();
}

}  // namespace indoubt::console::shell
