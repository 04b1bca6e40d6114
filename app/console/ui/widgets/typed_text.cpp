// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/typed_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLocale>
#include <QRegularExpression>
#include <QTextDocumentFragment>

namespace indoubt::console::widgets {

namespace {

constexpr QChar first_strong_isolate(0x2068), pop_isolate(0x2069);

QString guarded(const QString& shown) { return QString::fromStdString(base::formula_guarded(withoutIsolates(shown).toStdString())); }

QString quoted(const QString& text) { return u'"' + QString(text).replace(u'"', QStringLiteral("\"\"")) + u'"'; }

}  // namespace

QString Markup::escaped(const QString& typed) {
    QString html = typed.toHtmlEscaped();
    html.replace(u'\n', QStringLiteral("<br>"));
    // Rich text shows several blanks as one.
    for (qsizetype at = html.indexOf(QStringLiteral("  ")); at >= 0; at = html.indexOf(QStringLiteral("  "), at + 1))
        html.replace(at, 1, QChar::Nbsp);
    return html;
}

Markup Markup::link(const QString& target, const QString& words, const QColor& ink) {
    Markup made;
    made.m_html = QStringLiteral("<a style='color:%1' href=\"%2\">%3</a>").arg(ink.name(), target.toHtmlEscaped(), escaped(words));
    return made;
}

Markup& Markup::operator+=(const Markup& more) {
    m_html += more.m_html;
    return *this;
}

Markup& Markup::add(const Markup& sentence) {
    if (!m_html.isEmpty() && !sentence.m_html.isEmpty()) m_html += u' ';
    return *this += sentence;
}

Markup Markup::breakable() const {
    static const QRegularExpression longWord(QStringLiteral("([A-Za-z0-9_]{16})(?=[A-Za-z0-9_]{4})(?![^<]*>)"));  // outside of tags
    Markup broken = *this;
    broken.m_html.replace(longWord, QStringLiteral("\\1") + QChar(0x200B));
    return broken;
}

QString Markup::plain() const { return QTextDocumentFragment::fromHtml(m_html).toPlainText(); }

QString buttonText(const QString& typed) {
    QString text = typed;
    for (QChar& c : text)
        if (c.unicode() < 0x20) c = QChar(0x2400 + c.unicode());
    return text.replace(u'&', QStringLiteral("&&"));
}

QString titleText(const QString& typed) { return QString(typed).replace(QStringLiteral("[*]"), QStringLiteral("[*][*]")); }

QString xmlText(const QString& typed) { return withoutIsolates(typed).toHtmlEscaped(); }

void copyText(const QString& shown) { QGuiApplication::clipboard()->setText(withoutIsolates(shown)); }

QString withoutIsolates(const QString& shown) { return QString(shown).remove(first_strong_isolate).remove(pop_isolate); }

base::CsvStyle csvStyle() { return {.spreadsheet = true, .decimal_comma = QLocale::system().decimalPoint() == u','}; }

QString clipboardRow(const QStringList& cells) {
    QStringList written;
    for (const QString& cell : cells) {
        static const QRegularExpression breaks(QStringLiteral("[\\t\\r\\n]+"));
        QString text = guarded(cell).replace(breaks, QStringLiteral(" "));
        if (text.startsWith(u'"')) text = quoted(text);  // otherwise the cell would end at the next quote
        written << text;
    }
    return written.join(u'\t');
}

}  // namespace indoubt::console::widgets
