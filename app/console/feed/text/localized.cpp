// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/localized.h"

#include <QCoreApplication>
#include <QHash>

#include "feed/text/fault_words.h"
#include "feed/text/said_sentences.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

// The translation of this text names the catalog, such as "zh_CN".
constexpr const char* english_catalog = QT_TRANSLATE_NOOP("Said", "en");

class MessageCatalog : public base::Catalog {
  public:
    void load(const QString& language) {
        if (language == m_language) return;
        m_language = language;
        m_patterns.clear();
        for (const SaidSentence& entry : *saidSentences(language))
            m_patterns.insert(base::message_id(entry.english.toStdString()), entry.other.toStdString());
    }

    std::optional<std::string> pattern(base::MessageId id, std::string_view english) const override {
        std::string found = id == base::fault_rule_id ? faultText(exact(english)).toStdString() : m_patterns.value(id);
        return found.empty() ? std::nullopt : std::optional(std::move(found));
    }

  private:
    QString m_language;
    QHash<base::MessageId, std::string> m_patterns;
};

}  // namespace

QString localized(const Text& text) {
    const QString language = QCoreApplication::translate("Said", english_catalog);
    if (language == QLatin1String(english_catalog)) return qs(text.english());
    thread_local MessageCatalog catalog;
    catalog.load(language);
    return qs(base::render(text, catalog));
}

QString listed(const QStringList& parts) { return parts.join(QCoreApplication::translate("Said", ", ")); }

}  // namespace indoubt::console::feed
