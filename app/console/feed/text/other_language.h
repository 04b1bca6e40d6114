// SPDX-License-Identifier: GPL-3.0-or-later
// Translates a console text into the other language, so that a command can be found by its name in either. Any thread.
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
    // Covers all texts of the console. The first call loads them, so do not make it on the GUI thread.
    static std::shared_ptr<const OtherLanguage> ofConsole();

    explicit OtherLanguage(const QList<Translation>& texts);
    // "Restart T" -> "重启 T" and "重启 T" -> "Restart T", whatever the console's language. Multiple translations are separated by spaces.
    // Empty if the text is unknown.
    QString of(const QString& text) const;

  private:
    // One direction of translation: exact texts, and patterns with placeholders such as "Restart %1".
    class Dictionary {
      public:
        void add(const QString& text, const QString& other);
        QStringList of(const QString& text) const;

      private:
        struct Sentence {
            QStringList pieces;  // the literal text around the placeholders; one more than `gaps`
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
