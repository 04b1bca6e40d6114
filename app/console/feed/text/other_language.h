// SPDX-License-Identifier: GPL-3.0-or-later
// What a text of the console is called in the other language, so that whoever learned a command in one finds it in the other. Any thread.
#pragma once
#include <QList>
#include <QMultiHash>
#include <QString>
#include <QStringList>
#include <memory>

#include "feed/text/localized.h"

namespace indoubt::console::feed {

class OtherLanguage {
  public:
    // From all texts of the console. The first call reads them: not on the GUI thread.
    static std::shared_ptr<const OtherLanguage> ofConsole();

    explicit OtherLanguage(const QList<Translation>& texts);
    // "Restart T" -> "重启 T", "重启 T" -> "Restart T", whatever the console speaks; several, with blanks between, where one text means
    // several. Empty: it is not known.
    QString of(const QString& text) const;

  private:
    // One direction: whole texts by themselves, and those with gaps, "Restart %1".
    class Dictionary {
      public:
        void add(const QString& text, const QString& other);
        QStringList of(const QString& text) const;

      private:
        struct Sentence {
            QStringList pieces;  // what stands around its gaps; one more than those
            QStringList gaps;    // "%1"
            QString other;
            qsizetype size;
        };
        QStringList filled(const Sentence& sentence, const QString& text) const;
        QMultiHash<QString, QString> m_words;
        QList<Sentence> m_sentences;
    };
    Dictionary m_there, m_back;
};

}  // namespace indoubt::console::feed
