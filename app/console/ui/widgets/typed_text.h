// SPDX-License-Identifier: GPL-3.0-or-later
// What people type stays text. Qt, spreadsheets and browsers read signs in some texts: <b> in a rich one, & on a button, [*] in a
// window's title, = at the beginning of a cell. Whatever may hold a person's words goes through here on its way to such a place; plain
// labels, tool tips, lists and painted words need nothing, for the console shows those to the letter (ui/theme/style.cpp). GUI thread.
#pragma once
#include <QColor>
#include <QString>
#include <QStringList>

namespace indoubt::console::widgets {

// Rich text for `TextLabel::setMarkup`, the only way to one: its marks are the console's own, and whatever fills a gap is shown as it is.
class Markup {
  public:
    Markup() = default;
    Markup(const QString& typed) : m_html(escaped(typed)) {}  // words without marks
    // of(tr("On <b>%1</b>, by %2."), reference, person); a gap may take a Markup, too.
    template <class... Texts>
    static Markup of(const QString& ours, const Texts&... texts) {
        Markup made;
        if constexpr (sizeof...(texts) == 0)
            made.m_html = ours;
        else
            made.m_html = ours.arg(escaped(texts)...);
        return made;
    }
    static Markup link(const QString& target, const QString& words, const QColor& ink);

    Markup& operator+=(const Markup& more);
    Markup& add(const Markup& sentence);  // behind what there is, with a blank between
    bool isEmpty() const { return m_html.isEmpty(); }
    const QString& html() const { return m_html; }
    QString plain() const;  // what a person reads of it
    friend bool operator==(const Markup&, const Markup&) = default;

  private:
    static QString escaped(const QString& typed);
    static QString escaped(const Markup& marked) { return marked.m_html; }
    QString m_html;
};

// On buttons, menu entries, tabs and the labels of fields, where & would mark a key and a tab part the words from its name.
QString buttonText(const QString& typed);
// In the title of a window, where [*] would stand for changes that are not saved.
QString titleText(const QString& typed);

// Between two tags of XML.
QString xmlText(const QString& typed);

// To the letter again, for a file, a file's name or another program: without the marks that keep a name's direction to itself (feed::qs).
QString withoutIsolates(const QString& shown);
void copyText(const QString& shown);  // to the clipboard

// Rows for spreadsheets. A text that one would take for a formula gets an apostrophe before it, which our own reader takes off again
// (workload::typed_in_cell); numbers and amounts stay as they are.
QString csvRow(const QStringList& cells);        // commas, and quotes where they are needed; no line break at its end
QString clipboardRow(const QStringList& cells);  // tabs between: pasted, each cell is one

}  // namespace indoubt::console::widgets
