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
        const QString text = withoutMarkup(line);
        if (!inCode && line.startsWith(u'#')) {
            sections << ManualSection{pageTitle.isEmpty() ? ManualEntry{page, {}, text}
                                                          : ManualEntry{page, anchorOf(text), pageTitle + QStringLiteral(" › ") + text},
                                      {}};
            if (pageTitle.isEmpty()) pageTitle = text;
        } else if (!pageTitle.isEmpty() && !line.startsWith(QLatin1String("```"))) {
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

QList<ManualEntry> searchManual(const QString& words) {
    const QStringList wanted = words.simplified().split(u' ', Qt::SkipEmptyParts);
    if (wanted.isEmpty()) return {};
    QList<std::pair<qsizetype, ManualEntry>> found;
    for (const auto& [entry, text] : manualSections()) {
        qsizetype score = entry.page.startsWith(QLatin1String("internals/")) ? -1000
                          : entry.page.startsWith(QLatin1String("guides/"))  ? 5
                                                                             : 0;
        bool complete = true;
        for (const QString& word : wanted) {
            const qsizetype inText = text.count(word, Qt::CaseInsensitive);
            const bool inTitle = entry.title.contains(word, Qt::CaseInsensitive);
            complete = complete && (inTitle || inText > 0);
            score += (inTitle ? 20 : 0) + std::min<qsizetype>(inText, 5);
        }
        if (!complete) continue;
        const qsizetype at = text.lastIndexOf(u' ', std::max<qsizetype>(text.indexOf(wanted.first(), 0, Qt::CaseInsensitive) - 20, 0));
        found.emplace_back(score, ManualEntry{entry.page, entry.anchor, entry.title, text.mid(at + 1, 160).simplified()});
    }
    std::ranges::stable_sort(found, std::greater(), &std::pair<qsizetype, ManualEntry>::first);
    QList<ManualEntry> entries;
    for (const auto& [score, entry] : found) entries << entry;
    return entries;
}

ManualEntry manualEntryFor(const QString& place) {
    static const QHash<QString, QString> links{{"story", "tour.md"},
                                               {"watch", "reference/console.md#watch-during-an-incident"},
                                               {"desk", "guides/resolve-a-stuck-payment.md"},
                                               {"timeline", "reference/console.md#the-timeline"},
                                               {"log", "guides/reports-and-audit.md"},
                                               {"money", "guides/accounts.md"},
                                               {"lab", "reference/console.md#the-lab"},
                                               {"databases", "guides/xa-recovery.md"}};
    const QString link = links.value(place, QStringLiteral("guides/own-cluster.md"));
    return {link.section(u'#', 0, 0), link.section(u'#', 1), {}};
}

}  // namespace indoubt::console::shell
