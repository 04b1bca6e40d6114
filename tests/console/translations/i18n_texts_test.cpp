// SPDX-License-Identifier: GPL-3.0-or-later
// Every text of the console has a translation, whole and with what varies in it: the .ts files against the sources.
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLibraryInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QXmlStreamReader>

#include "base/text.h"
#include "events/display_text.h"
#include "support/paths.h"
#include "support/test_main.h"

namespace {

struct TsEntry {
    QString context, source, translation;
    bool finished = true;
};

const QString sources = indoubt::tests::in_source({});

QStringList languages(const QString& kind = QStringLiteral("indoubt_*.ts")) {
    QStringList files;
    const QDir folder(sources + QStringLiteral("/resources/i18n"));
    for (const QString& name : folder.entryList({kind})) files << folder.filePath(name);
    return files;
}

const QString ofTheBackend = QStringLiteral("messages_*.ts");

QList<TsEntry> textsOf(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    QXmlStreamReader xml(&file);
    QList<TsEntry> texts;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == QLatin1String("name")) context = xml.readElementText();
        else if (xml.name() == QLatin1String("source")) texts.push_back({context, xml.readElementText(), {}, true});
        else if (xml.name() == QLatin1String("translation")) {
            texts.last().finished = xml.attributes().value(QLatin1String("type")) != QLatin1String("unfinished");
            texts.last().translation = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
        }
    }
    return xml.hasError() ? QList<TsEntry>{} : texts;
}

QStringList gapsOf(const QString& text) {
    static const QRegularExpression gap(QStringLiteral("%(L?\\d|n)"));
    QStringList gaps;
    for (auto at = gap.globalMatch(text); at.hasNext();) gaps << at.next().captured();
    gaps.removeDuplicates();
    gaps.sort();
    return gaps;
}

// What is wrong with one text; empty: nothing.
QString wrong(const TsEntry& text) {
    if (!text.finished || text.translation.isEmpty()) return text.source.trimmed().isEmpty() ? QString() : QStringLiteral("has no translation");
    if (gapsOf(text.source) != gapsOf(text.translation)) return QStringLiteral("has %1, its translation has %2: \"%3\"").arg(gapsOf(text.source).join(u' '), gapsOf(text.translation).join(u' '), text.translation);
    if (text.source.count(u'<') != text.translation.count(u'<') && text.source.contains(QLatin1String("</"))) return QStringLiteral("has other tags than its translation: \"%1\"").arg(text.translation);
    return {};
}

QStringList allWrong(const QList<TsEntry>& texts) {
    QStringList lines;
    for (const TsEntry& text : texts)
        if (const QString what = wrong(text); !what.isEmpty()) lines << QStringLiteral("  \"%1\" (%2) %3").arg(text.source, text.context, what);
    return lines;
}

}  // namespace

class I18nTextsTest : public QObject {
    Q_OBJECT
  private slots:
    // The same call as in packaging/cmake/IndoubtTranslations.cmake, on a copy.
    void every_text_in_the_sources_has_a_translation() {
        const QString lupdate = QLibraryInfo::path(QLibraryInfo::BinariesPath) + QStringLiteral("/lupdate");
        if (!QFile::exists(lupdate)) QSKIP("lupdate is not installed (package qt6-l10n-tools)");
        QVERIFY(!languages().isEmpty());
        QTemporaryDir directory;
        for (const QString& language : languages()) {
            const QString copy = directory.filePath(QFileInfo(language).fileName());
            QVERIFY(QFile::copy(language, copy));
            QVERIFY(QFile::setPermissions(copy, QFile::ReadOwner | QFile::WriteOwner));
            QStringList arguments;
            arguments << sources + QStringLiteral("/app/console");
            arguments << QStringLiteral("-I") << sources + QStringLiteral("/app/console") << QStringLiteral("-locations") << QStringLiteral("none") << QStringLiteral("-no-obsolete") << QStringLiteral("-source-language")
                      << QStringLiteral("en") << QStringLiteral("-ts") << copy;
            QProcess process;
            process.start(lupdate, arguments);
            QVERIFY(process.waitForFinished(120'000));
            QCOMPARE(process.exitCode(), 0);
            const auto texts = textsOf(copy);
            QVERIFY2(texts.size() > 1500, "lupdate has found no texts: do the folders have other names?");
            const QStringList lines = allWrong(texts);
            const QString help = QStringLiteral("\n%1 of %2 texts are not translated in %3:\n%4\nTo add them: cmake --build build/release --target texts, then translate what is marked \"unfinished\" there; see resources/docs/internals/translations.md.")
                                     .arg(lines.size()).arg(texts.size()).arg(QFileInfo(language).fileName(), lines.mid(0, 40).join(u'\n'));
            QVERIFY2(lines.isEmpty(), qPrintable(help));
        }
    }

    void a_missing_translation_and_a_lost_gap_would_be_found() {
        QCOMPARE(allWrong({{QStringLiteral("X"), QStringLiteral("%1 asks %2"), QStringLiteral("%2 ? %1"), true}}).size(), 0);
        QCOMPARE(allWrong({{QStringLiteral("X"), QStringLiteral("%1 asks %2"), QStringLiteral("%1 ?"), true}}).size(), 1);
        QCOMPARE(allWrong({{QStringLiteral("X"), QStringLiteral("Pay"), {}, true}}).size(), 1);
        QCOMPARE(allWrong({{QStringLiteral("X"), QStringLiteral("Pay"), QStringLiteral("支付"), false}}).size(), 1);
    }

    void every_sentence_of_the_backend_has_a_translation() {
        QCOMPARE(languages(ofTheBackend).size(), languages().size());
        for (const QString& language : languages(ofTheBackend)) {
            const auto texts = textsOf(language);
            QVERIFY(texts.size() > 800);
            const QStringList lines = allWrong(texts);
            QVERIFY2(lines.isEmpty(), qPrintable(u'\n' + lines.join(u'\n')));
        }
    }

    // What another text calls otherwise is taken for another thing: resources/docs/internals/translations.md has the words.
    void one_thing_has_one_word() {
        struct Term {
            const char *english, *instead;  // where the first stands in a text, none of the others may in its translation
        };
        static constexpr Term terms[] = {{"notes?", "注记"},
                                         {"filters?", "过滤"},
                                         {"actions?", "指令"},
                                         {"alerts?", "警报|警告"},
                                         {"sandbox", "沙盒"},
                                         {"damage", "损害|损坏|差错"},
                                         {"down", "停机"},
                                         {"stuck", "卡住"},
                                         {"reserved", "预留"},
                                         {"held", "扣住|扣留"},
                                         {"scheduled", "待付"},
                                         {"search(ed)?", "检索"},
                                         {"(payer|payee|debtor|creditor)('s)?", "付款人|收款人"},
                                         {"not responding", "无应答"}};
        QStringList lines;
        for (const QString& file : languages() + languages(ofTheBackend))
            for (const TsEntry& text : textsOf(file))
                for (const Term& term : terms) {
                    const QRegularExpression english(QStringLiteral("\\b(%1)\\b").arg(QLatin1String(term.english)), QRegularExpression::CaseInsensitiveOption);
                    if (english.match(text.source).hasMatch() && text.translation.contains(QRegularExpression(QString::fromUtf8(term.instead))))
                        lines << QStringLiteral("  \"%1\": \"%2\" has another word for %3").arg(text.source, text.translation, QLatin1String(term.english));
                }
        QVERIFY2(lines.isEmpty(), qPrintable(u'\n' + lines.join(u'\n')));
    }

    // The catalogs list every text of the console and the backend. A pattern that cannot be reworded is judged by its display wording.
    void texts_use_the_terms_of_the_glossary() {
        const QRegularExpression retired(QStringLiteral("\\b(whoever|somebody|nobody|everybody|rings?|rung|mend(s|ed)?|parked|turned away|"
                                                        "second person|look again|bad days?|lapsed?|life|story|ceiling|untold|anew)\\b"),
                                         QRegularExpression::CaseInsensitiveOption);
        QStringList lines;
        for (const QString& file : languages() + languages(ofTheBackend))
            for (const TsEntry& text : textsOf(file)) {
                const std::string pattern = text.source.toStdString();
                const std::string shown(indoubt::events::display_pattern(indoubt::base::message_id(pattern)).value_or(pattern));
                if (retired.match(QString::fromStdString(shown)).hasMatch()) lines << text.source;
            }
        QVERIFY2(lines.isEmpty(), qPrintable(u'\n' + lines.join(u'\n')));
    }
};

INDOUBT_TEST(I18nTextsTest);
#include "i18n_texts_test.moc"
