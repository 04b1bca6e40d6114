// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/said.h"

#include <QCoreApplication>
#include <QHash>
#include <QRegularExpression>
#include <QStringList>
#include <algorithm>
#include <optional>
#include <vector>

#include "feed/text/fault_words.h"
#include "feed/text/reasons.h"
#include "feed/text/said_sentences.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

constexpr int depth_max = 4;             // gaps within gaps
constexpr qsizetype known_max = 20'000;  // texts remembered; titles of a long log differ in their numbers only

constexpr qsizetype many_letters = 14;
constexpr const char* language_of_these = QT_TRANSLATE_NOOP("Said", "en");  // its translation names the file of sentences: "zh_CN"
constexpr const char* conjunction = QT_TRANSLATE_NOOP("Said", " and ");
constexpr const char* record = QT_TRANSLATE_NOOP("Said", " (record %1)");

QString translated(const char* text) { return QCoreApplication::translate("Said", text); }

struct Sentence {
    QStringList pieces;  // what stands around the gaps, one more than there are gaps
    QList<bool> own;     // of each gap: a person's words
    QString other;       // the same in the console's language
    qsizetype letters = 0;

    // The more is said the surer it is meant. What ends with a person's words comes before: those may look like any sentence.
    qsizetype rank() const { return letters + (own.last() && pieces.last().isEmpty() && !pieces.first().isEmpty() ? 1000 : 0); }
};

// "%1" and "%L1" stand for a gap.
struct Gap {
    int number = 0;  // 0: there is none
    qsizetype size = 0;
    bool own = false;
};
Gap gapAt(const QString& text, qsizetype at) {
    if (text[at] != u'%') return {};
    const bool own = at + 2 < text.size() && text[at + 1] == u'L';
    const qsizetype digit = at + (own ? 2 : 1);
    const int number = digit < text.size() ? text[digit].digitValue() : 0;
    return number < 1 ? Gap{} : Gap{number, digit + 1 - at, own};
}

// "%1 by %L2" -> "", " by ", "" and which of the gaps are a person's
Sentence sentenceOf(const QString& text, const QString& other) {
    Sentence sentence{{QString()}, {}, other, 0};
    for (qsizetype i = 0; i < text.size();) {
        const Gap gap = gapAt(text, i);
        if (gap.number) sentence.pieces << QString(), sentence.own << gap.own;
        else sentence.pieces.last() += text[i], ++sentence.letters;
        i += std::max<qsizetype>(gap.size, 1);
    }
    return sentence;
}

// "A", "A, B and C": nodes; and payments, "7f3a..91c2 and 11aa..0921".
bool areNames(const QString& text) {
    static const QRegularExpression names(QStringLiteral("^%1(, %1)*( and %1)?$").arg(QStringLiteral("([A-Z][\\w-]{0,12}|[0-9a-f]{4}\\.\\.[0-9a-f]{4})")));
    return names.match(text).hasMatch();
}

// What fills the gaps; nothing: the text is another sentence. Only at the end, behind a mark or many words, or at the beginning, before a
// long remark on it, may a gap hold sentences of its own: "send COMMIT to B, again" sends it to B.
std::optional<QStringList> gapsOf(const Sentence& sentence, const QString& text) {
    const auto& pieces = sentence.pieces;
    if (text.size() <= sentence.letters || !text.startsWith(pieces.first()) || !text.endsWith(pieces.last())) return std::nullopt;
    static const QRegularExpression marks(QStringLiteral("[:;,]( |$)")), remark(QStringLiteral("^([:;,] | \\()"));
    QStringList gaps;
    qsizetype from = pieces.first().size();
    const qsizetype end = text.size() - pieces.last().size();
    for (qsizetype i = 1; i < pieces.size(); ++i) {
        // "is on disk%2: no commit": what touches the word before it is an addition, which not every such sentence has.
        const bool added = !pieces[i - 1].isEmpty() && pieces[i - 1].back().isLetter();
        const qsizetype to = i + 1 == pieces.size() ? end : text.indexOf(pieces[i], added ? from : from + 1);
        if (to < from + (added ? 0 : 1) || to > end) return std::nullopt;
        const QString gap = text.mid(from, to - from);
        const bool tail = i + 1 == pieces.size() && pieces[i].isEmpty() && (sentence.letters >= many_letters || marks.match(pieces[i - 1].right(2)).hasMatch());
        const bool lead = i == 1 && pieces[0].isEmpty() && sentence.letters >= many_letters && remark.match(pieces[1]).hasMatch();
        if (!tail && !lead && !sentence.own[i - 1] && marks.match(gap).hasMatch() && !areNames(gap)) return std::nullopt;
        gaps << gap;
        from = to + pieces[i].size();
    }
    return gaps;
}

QString filled(const QString& text, const QStringList& gaps) {
    QString out;
    for (qsizetype i = 0; i < text.size();) {
        const Gap gap = gapAt(text, i);
        const bool known = gap.number > 0 && gap.number <= gaps.size();
        if (known) out += gaps[gap.number - 1];
        else out += text[i];
        i += known ? gap.size : 1;
    }
    return out;
}

// "120 ms", "2.4 s": lengths of time within a sentence.
QString lengthOfTime(const QString& text) {
    const auto space = text.indexOf(u' ');
    if (space < 1 || !text[0].isDigit() || !text[space - 1].isDigit() || text.size() - space > 4) return {};
    static constexpr const char* units[] = {QT_TRANSLATE_NOOP("Said", "%1 us"), QT_TRANSLATE_NOOP("Said", "%1 ms"),  QT_TRANSLATE_NOOP("Said", "%1 s"),
                                            QT_TRANSLATE_NOOP("Said", "%1 min"), QT_TRANSLATE_NOOP("Said", "%1 h"), QT_TRANSLATE_NOOP("Said", "%1 d")};
    for (const char* unit : units)
        if (text.mid(space) == QLatin1String(unit + 2)) return translated(unit).arg(text.left(space));
    return {};
}

// Faults are written in a language of their own, which a person types as well. One that is not whole has no sentence (feed/text/fault_words.h).
bool isRule(const QString& text) {
    static const QRegularExpression rule(QStringLiteral("^(crash (before|after) |cut |delay |(drop|hold|duplicate) .* from .* to )"));
    return rule.match(text).hasMatch();
}

class SaidLanguage {
  public:
    // Built anew when the console has changed its language.
    void refresh() {
        const QString language = translated(language_of_these);
        if (language == m_language) return;
        m_language = language;
        m_words.clear();
        m_sentences.clear();
        m_known.clear();
        for (const SaidSentence& sentence : *saidSentences(language)) add(sentence.english, sentence.other);
        std::stable_sort(m_sentences.begin(), m_sentences.end(), [](const Sentence& a, const Sentence& b) { return a.rank() > b.rank(); });
    }

    bool english() const { return m_language == QLatin1String(language_of_these); }

    QString of(const QString& text, int depth = 0) {
        if (const auto known = m_known.constFind(text); known != m_known.constEnd()) return *known;
        const QString other = found(text, depth);
        if (m_known.size() > known_max) m_known.clear();
        m_known.insert(text, other);
        return other;
    }

  private:
    void add(const QString& text, const QString& other) {
        if (Sentence sentence = sentenceOf(text, other); sentence.own.isEmpty()) m_words.insert(text, other);
        else m_sentences.push_back(std::move(sentence));
    }

    QString found(const QString& text, int depth) {
        if (const auto word = m_words.constFind(text); word != m_words.constEnd()) return *word;
        if (const QString time = lengthOfTime(text); !time.isEmpty()) return time;
        static const QRegularExpression ofRecord(QStringLiteral("^([A-Z]*) \\(record (\\d+)\\)$"));  // "COMMIT (record 14)"
        if (const auto found = ofRecord.match(text); found.hasMatch()) return found.captured(1) + translated(record).arg(found.captured(2));
        if (areNames(text)) return QString(text).replace(QLatin1String(" and "), translated(conjunction)).replace(QLatin1String(", "), translated(conjunction));
        if (const QString fault = faultText(text); !fault.isEmpty()) return fault;
        if (depth >= depth_max || isRule(text)) return text;
        for (const Sentence& sentence : m_sentences) {
            auto gaps = gapsOf(sentence, text);
            if (!gaps) continue;
            for (qsizetype i = 0; i < gaps->size(); ++i) (*gaps)[i] = sentence.own[i] ? reasonText((*gaps)[i].toStdString()) : of((*gaps)[i], depth + 1);
            return filled(sentence.other, *gaps);
        }
        static const QRegularExpression titled(QStringLiteral("^([A-Z][\\w-]{0,12} \\()([^()]+)\\)$"));  // "T (Coordinator)"
        if (const auto node = titled.match(text); node.hasMatch()) return node.captured(1) + of(node.captured(2), depth + 1) + u')';
        return joined(text, depth);
    }

    // Several remarks in a row, each known by itself.
    QString joined(const QString& text, int depth) {
        static constexpr const char* marks[] = {QT_TRANSLATE_NOOP("Said", "; "), QT_TRANSLATE_NOOP("Said", ": "), QT_TRANSLATE_NOOP("Said", ", ")};
        for (qsizetype at = 1; at + 2 < text.size(); ++at)
            for (const char* mark : marks) {
                if (text[at + 1] != u' ' || text[at] != QLatin1Char(mark[0])) continue;
                const QString before = text.left(at), after = text.mid(at + 2), first = of(before, depth + 1), second = of(after, depth + 1);
                if (first != before || second != after) return first + translated(mark) + second;
            }
        return text;
    }

    QString m_language = QLatin1String(language_of_these);
    QHash<QString, QString> m_words, m_known;
    std::vector<Sentence> m_sentences;
};

}  // namespace

QString said(const QString& text) {
    thread_local SaidLanguage language;
    language.refresh();
    return language.english() || text.isEmpty() ? text : language.of(text);
}

QString said(std::string_view text) { return said(qs(text)); }

QString listed(const QStringList& parts) { return parts.join(QCoreApplication::translate("Said", ", ")); }

}  // namespace indoubt::console::feed
