// SPDX-License-Identifier: GPL-3.0-or-later
// Escapes user input. Qt, spreadsheets and browsers interpret some characters: <b> in rich text, & on a button, [*] in a window title, and
// = at the start of a cell. Any text that may contain user input must pass through here on its way to such a place. Plain labels, tooltips,
// lists and painted text need no escaping, because the console shows them literally (ui/theme/style.cpp). GUI thread.
#pragma once
#include <QColor>
#include <QString>
#include <QStringList>

#include "base/csv_writer.h"

namespace indoubt::console::widgets {

// Rich text for `TextLabel::setMarkup`, which is the only way to show rich text. The markup comes from the console, and arguments are
// escaped.
class Markup {
  public:
    Markup() = default;
    Markup(const QString& typed) : m_html(escaped(typed)) {}  // plain text
    // of(tr("On <b>%1</b>, by %2."), reference, person); an argument may also be a Markup.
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
    Markup& add(const Markup& sentence);  // appends, separated by a space
    bool isEmpty() const { return m_html.isEmpty(); }
    const QString& html() const { return m_html; }
    Markup breakable() const;  // A line may then break inside a long key or reference, which a label would cut off.
    QString plain() const;     // the text without markup
    friend bool operator==(const Markup&, const Markup&) = default;

  private:
    static QString escaped(const QString& typed);
    static QString escaped(const Markup& marked) { return marked.m_html; }
    QString m_html;
};

// For buttons, menu entries, tabs and field labels, where & marks a mnemonic and a tab character separates the shortcut.
QString buttonText(const QString& typed);
// For a window title, where [*] is the placeholder for unsaved changes.
QString titleText(const QString& typed);

// For XML character data.
QString xmlText(const QString& typed);

// Removes the directional isolates that feed::qs adds, for use in a file, a file name or another program.
QString withoutIsolates(const QString& shown);
void copyText(const QString& shown);  // to the clipboard

// The style of every CSV that the console writes. A spreadsheet follows the desktop's settings, whatever the language of the console.
base::CsvStyle csvStyle();
// A tab-separated row for pasting into cells. Text that would be read as a formula is prefixed with an apostrophe.
QString clipboardRow(const QStringList& cells);

}  // namespace indoubt::console::widgets
