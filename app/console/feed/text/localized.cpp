// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/localized.h"

#include <QCoreApplication>
#include <QFile>
#include <QHash>
#include <QXmlStreamReader>
#include <map>
#include <mutex>
#include <span>

#include "events/display_text.h"
#include "feed/text/fault_words.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

using MessagePatterns = QHash<base::MessageId, std::string>;

// Returns null if the console speaks English. A catalog is read on its first use and never changes afterwards.
const MessagePatterns* translatedPatterns() {
    const QString language = QCoreApplication::translate("Said", "en");  // The translation names the catalog, such as "zh_CN".
    if (language == QLatin1String("en")) return nullptr;
    static std::mutex mutex;
    static std::map<QString, MessagePatterns> catalogs;
    const std::lock_guard lock(mutex);
    const auto [catalog, added] = catalogs.try_emplace(language);
    if (added)
        for (const auto& [english, other] : readTranslations(QStringLiteral("messages_") + language))
            catalog->second.insert(base::message_id(english.toStdString()), other.toStdString());
    return &catalog->second;
}

// The command line keeps these released words.
constexpr Rewording console_words[] = {
    {"undetermined", translatable("outcome unknown")},
    {"open the review, or run `indoubtctl recovery show`", translatable("open the review")},
    {"open the positions, or run `indoubtctl settle positions`", translatable("open the positions")},
    {"check the channel with `indoubtctl channel test`", translatable("test the channel in Admin > Integrations")},
    {"already committed", translatable("already paid")},
    {"already aborted", translatable("already failed")},
    {"it had already committed", translatable("it had already been paid")},
    {"it had already aborted", translatable("it had already failed")},
    {"it had already aborted: %1", translatable("it had already failed: %1")}};

class MessageCatalog : public base::Catalog {
  public:
    explicit MessageCatalog(std::span<const Rewording> rewordings) : m_rewordings(rewordings) {}

    std::optional<std::string> pattern(base::MessageId id, std::string_view english) const override {
        for (const auto rewordings : {m_rewordings, std::span<const Rewording>(console_words)})
            for (const auto& [original, replacement] : rewordings)
                if (id == base::message_id(original))
                    return m_patterns ? m_patterns->value(base::message_id(replacement), replacement) : std::string(replacement);
        if (const auto shown = events::display_pattern(id))
            return m_patterns ? m_patterns->value(base::message_id(*shown), std::string(*shown)) : std::string(*shown);
        if (!m_patterns) return std::string();  // only its arguments may be reworded
        std::string found = id == base::fault_rule_id ? faultText(exact(english)).toStdString() : m_patterns->value(id);
        return found.empty() ? std::nullopt : std::optional(std::move(found));
    }

  private:
    const MessagePatterns* m_patterns = translatedPatterns();
    std::span<const Rewording> m_rewordings;
};

}  // namespace

QString localized(const Text& text, std::initializer_list<Rewording> rewordings) {
    return qs(text.ids().empty() ? text.english() : base::render(text, MessageCatalog(rewordings)));
}

std::unique_ptr<base::Catalog> messageCatalog() { return std::make_unique<MessageCatalog>(std::span<const Rewording>()); }

QString listed(const QStringList& parts) { return parts.join(QCoreApplication::translate("Said", ", ")); }

QList<Translation> readTranslations(const QString& name) {
    QFile file(QStringLiteral(":/i18n/%1.ts").arg(name));
    if (!file.open(QIODevice::ReadOnly)) return {};
    QList<Translation> translations;
    QString english;
    for (QXmlStreamReader xml(&file); !xml.atEnd();) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == QLatin1String("source")) english = xml.readElementText();
        if (xml.name() != QLatin1String("translation")) continue;
        if (const QString other = xml.readElementText(); !other.isEmpty()) translations << Translation{english, other};
    }
    return translations;
}

}  // namespace indoubt::console::feed
