// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/said_sentences.h"

#include <QFile>
#include <QHash>
#include <QXmlStreamReader>
#include <mutex>

namespace indoubt::console::feed {

namespace {

QList<SaidSentence> sentencesOf(const QString& path) {
    QList<SaidSentence> sentences;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return sentences;
    QXmlStreamReader xml(&file);
    SaidSentence next;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == QLatin1String("name")) next.group = xml.readElementText();
        if (xml.name() == QLatin1String("source")) next.english = xml.readElementText();
        if (xml.name() != QLatin1String("translation")) continue;
        next.other = xml.readElementText();
        if (!next.other.isEmpty()) sentences << next;
    }
    return sentences;
}

}  // namespace

static SaidSentences readOnce(const QString& file) {
    static std::mutex mutex;
    static QHash<QString, SaidSentences> known;
    const std::lock_guard lock(mutex);
    SaidSentences& sentences = known[file];
    if (!sentences) sentences = std::make_shared<const QList<SaidSentence>>(sentencesOf(QStringLiteral(":/i18n/%1.ts").arg(file)));
    return sentences;
}

SaidSentences saidSentences(const QString& language) { return readOnce(QStringLiteral("messages_") + language); }
SaidSentences consoleTexts(const QString& language) { return readOnce(QStringLiteral("indoubt_") + language); }

}  // namespace indoubt::console::feed
