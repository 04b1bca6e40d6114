// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/other_language.h"

namespace indoubt::console::feed {

std::shared_ptr<const OtherLanguage> OtherLanguage::ofConsole() {
    static const auto known = std::make_shared<const OtherLanguage>(readTranslations(QStringLiteral("indoubt_zh_CN")));
    return known;
}

OtherLanguage::OtherLanguage(const QList<Translation>& texts) {
    for (const Translation& one : texts) {
        m_there.add(one.english, one.other);
        m_back.add(one.other, one.english);
    }
}

QString OtherLanguage::of(const QString& text) const { return (m_there.of(text) + m_back.of(text)).join(u' '); }

void OtherLanguage::Dictionary::add(const QString& text, const QString& other) {
    constexpr qsizetype gap_size = 2, said_least = 2;  // a pattern that is almost all placeholders would match anything
    Sentence sentence{{}, {}, other, text.size()};
    qsizetype from = 0, said = 0;
    const auto take = [&](qsizetype end) {
        sentence.pieces << text.mid(from, end - from);
        said += sentence.pieces.last().trimmed().size();
    };
    for (qsizetype at = text.indexOf(u'%'); at >= 0 && at + 1 < text.size(); at = text.indexOf(u'%', at + 1)) {
        if (text[at + 1] < u'0' || text[at + 1] > u'9') continue;
        take(at);
        sentence.gaps << text.mid(at, gap_size);
        from = at + gap_size;
    }
    take(text.size());
    if (!sentence.gaps.isEmpty()) {
        if (said >= said_least) m_sentences << sentence;
    } else if (!m_words.contains(text, other)) {
        m_words.insert(text, other);
    }
}

QStringList OtherLanguage::Dictionary::of(const QString& text) const {
    QStringList found = m_words.values(text);
    if (!found.isEmpty()) return found;
    qsizetype most = 0;  // prefer the pattern with the most literal text
    for (const Sentence& sentence : m_sentences) {
        if (sentence.size < most || !text.startsWith(sentence.pieces.first()) || !text.endsWith(sentence.pieces.last())) continue;
        const QStringList whole = filled(sentence, text);
        if (whole.isEmpty()) continue;
        if (sentence.size > most) found.clear();
        most = sentence.size;
        found << whole;
    }
    found.removeDuplicates();
    return found;
}

// Matches from the end, with each literal piece as late as possible and no placeholder empty. An argument may have several translations
// itself, such as the name of a place in "Open %1".
QStringList OtherLanguage::Dictionary::filled(const Sentence& sentence, const QString& text) const {
    QStringList whole{sentence.other};
    qsizetype end = text.size() - sentence.pieces.last().size();  // of the placeholder
    for (qsizetype i = sentence.gaps.size() - 1; i >= 0; --i) {
        const QString& piece = sentence.pieces[i];
        if (end < 1) return {};
        const qsizetype at = i == 0 ? 0 : QStringView(text).first(end - 1).lastIndexOf(piece), begin = at + piece.size();
        if (at < 0 || begin >= end) return {};
        const QString gap = text.mid(begin, end - begin);
        QStringList more;
        for (const QString& one : std::as_const(whole))
            for (const QString& known : m_words.contains(gap) ? m_words.values(gap) : QStringList{gap})
                more << QString(one).replace(sentence.gaps[i], known);
        whole = more;
        end = at;
    }
    return whole;
}

}  // namespace indoubt::console::feed
