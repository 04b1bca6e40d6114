// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/help/manual.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QResource>
#include <algorithm>

extern "C" const uchar indoubt_manual[];  // The build embeds this resource archive.

namespace indoubt::console::shell {

namespace {

struct ManualSection {
    ManualEntry entry;
    QString text;
};

void readSections(const QString& path, QList<ManualSection>& sections) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return;
    const QString page = path.mid(manualFolder().size());
    QString pageTitle;
    bool inCode = false;
    for (const QString& line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        inCode = inCode != line.startsWith(QLatin1String("```"));
        const QString text =
            withoutMarkup(line.startsWith(u'|') ? QString(line).replace(QLatin1String(" | "), QStringLiteral(" · ")) : line);
        if (!inCode && line.startsWith(u'#')) {
            sections << ManualSection{pageTitle.isEmpty() ? ManualEntry{page, {}, text}
                                                          : ManualEntry{page, anchorOf(text), pageTitle + QStringLiteral(" › ") + text},
                                      {}};
            if (pageTitle.isEmpty()) pageTitle = text;
        } else if (!pageTitle.isEmpty() && !line.startsWith(QLatin1String("```")) && !line.startsWith(QLatin1String("|--"))) {
            sections.last().text += text + u' ';
        }
    }
}

const QList<ManualSection>& manualSections() {
    static const QList<ManualSection> sections = [] {
        QStringList paths;
        for (QDirIterator pages(manualFolder().chopped(1), {QStringLiteral("*.md")}, QDir::Files, QDirIterator::Subdirectories);
             pages.hasNext();)
            paths << pages.next();
        paths.sort();
        QList<ManualSection> all;
        for (const QString& path : std::as_const(paths)) readSections(path, all);
        return all;
    }();
    return sections;
}

}  // namespace

QString withoutMarkup(QString line) {
    static const QRegularExpression link(QStringLiteral("!?\\[([^\\]]*)\\]\\([^)]*\\)")), marks(QStringLiteral("[`*|]|^#+ "));
    return line.replace(link, QStringLiteral("\\1")).remove(marks).simplified();
}

QString manualFolder() {
    [[maybe_unused]] static const bool registered = QResource::registerResource(indoubt_manual);
    return QStringLiteral(":/manual/docs/");
}

QString anchorOf(const QString& heading) {
    static const QRegularExpression dropped(QStringLiteral("[^\\w\\- ]"), QRegularExpression::UseUnicodePropertiesOption);
    return heading.toLower().remove(dropped).replace(u' ', u'-');
}

// Whole words around the position, from the start of its sentence if that is near.
static QString excerptAt(const QString& text, qsizetype position) {
    constexpr qsizetype before = 40, length = 130;
    const qsizetype earliest = std::max<qsizetype>(position - before, 0), sentence = text.lastIndexOf(QLatin1String(". "), position);
    const bool startsSentence = sentence >= earliest;
    const qsizetype first = startsSentence ? sentence + 2 : earliest == 0 ? 0 : text.lastIndexOf(u' ', earliest) + 1;
    const qsizetype last = text.indexOf(u' ', first + length);
    const QString dots = QStringLiteral("…");
    return (startsSentence || first == 0 ? QString() : dots) + text.mid(first, last < 0 ? -1 : last - first).simplified() +
           (last < 0 ? QString() : dots);
}

QList<ManualEntry> searchManual(const QString& words, bool withInternals) {
    constexpr qsizetype titlePoints = 20, phrasePoints = 15, countedMax = 5, readerPoints = 5;
    const QString phrase = words.simplified();
    const QStringList wanted = phrase.split(u' ', Qt::SkipEmptyParts);
    if (wanted.isEmpty()) return {};
    QList<std::pair<qsizetype, ManualEntry>> found;
    for (const auto& [entry, text] : manualSections()) {
        const QString folder = entry.page.section(u'/', 0, 0);
        if (entry.page == u"README.md" || (folder == u"internals" && !withInternals)) continue;
        qsizetype at = text.indexOf(phrase, 0, Qt::CaseInsensitive);
        qsizetype score = (at >= 0 ? phrasePoints : 0) + (folder == u"guides" || folder == u"concepts" ? readerPoints : 0);
        bool complete = true;
        for (const QString& word : wanted) {
            const qsizetype inText = text.count(word, Qt::CaseInsensitive);
            const bool inTitle = entry.title.contains(word, Qt::CaseInsensitive);
            complete = complete && (inTitle || inText > 0);
            score += (inTitle ? titlePoints : 0) + std::min(inText, countedMax);
            if (at < 0) at = text.indexOf(word, 0, Qt::CaseInsensitive);
        }
        if (complete)
            found.emplace_back(score, ManualEntry{entry.page, entry.anchor, entry.title, excerptAt(text, std::max<qsizetype>(at, 0))});
    }
    std::ranges::stable_sort(found, std::greater(), &std::pair<qsizetype, ManualEntry>::first);
    QList<ManualEntry> entries;
    for (const auto& [score, entry] : found) entries << entry;
    return entries;
}

ManualEntry manualEntryFor(const QString& place) {
    static const QHash<QString, QString> links{{"story", "tour.md"},
                                               {"watch", "reference/console.md#watch"},
                                               {"desk", "guides/resolve-a-stuck-payment.md"},
                                               {"timeline", "reference/console.md#the-timeline"},
                                               {"log", "guides/reports-and-audit.md"},
                                               {"money", "guides/accounts.md"},
                                               {"lab", "reference/console.md#the-lab"},
                                               {"admin", "reference/console.md#admin"},
                                               {"databases", "guides/xa-recovery.md"}};
    const QString link = links.value(place, QStringLiteral("guides/own-cluster.md"));
    return {link.section(u'#', 0, 0), link.section(u'#', 1), {}};
}

}  // namespace indoubt::console::shell
