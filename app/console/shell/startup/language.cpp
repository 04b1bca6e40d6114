// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/language.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QTranslator>

// Of a static library: nobody else asks for it. Outside of any namespace, as the macro wants it.
static void bringTranslations() { Q_INIT_RESOURCE(indoubt_i18n); }

namespace indoubt::console::shell {

namespace {

const QString languageKey = QStringLiteral("view/language");
Language currentLanguage = Language::English;

// Both live as long as the application and hold nothing while English is spoken.
QTranslator* translator(const QString& name) {
    auto* app = QCoreApplication::instance();
    auto* known = app->findChild<QTranslator*>(name, Qt::FindDirectChildrenOnly);
    if (known) return known;
    auto* made = new QTranslator(app);
    made->setObjectName(name);
    return made;
}

void use(QTranslator* translator, bool there) {
    QCoreApplication::removeTranslator(translator);
    if (there) QCoreApplication::installTranslator(translator);
}

}  // namespace

QString nameOf(Language language) {
    switch (language) {
        case Language::System: return QStringLiteral("system");
        case Language::English: return QStringLiteral("en");
        case Language::Chinese: return QStringLiteral("zh_CN");
    }
    return {};
}

std::optional<Language> languageNamed(const QString& name) {
    for (const auto language : {Language::System, Language::English, Language::Chinese})
        if (name == nameOf(language)) return language;
    return std::nullopt;
}

Language rememberedLanguage() { return languageNamed(QSettings().value(languageKey).toString()).value_or(Language::System); }
void rememberLanguage(Language language) { QSettings().setValue(languageKey, nameOf(language)); }

Language resolved(Language language) {
    if (language != Language::System) return language;
    for (const QString& name : QLocale::system().uiLanguages()) {
        const QLocale locale(name);
        if (locale.language() == QLocale::English) return Language::English;
        // Whoever reads traditional characters is not given simplified ones unasked.
        if (locale.language() == QLocale::Chinese && locale.script() == QLocale::SimplifiedHanScript) return Language::Chinese;
    }
    return Language::English;
}

Language spokenLanguage() { return currentLanguage; }

void speak(Language language) {
    currentLanguage = resolved(language);
    bringTranslations();
    const bool chinese = resolved(language) == Language::Chinese;
    auto* qt = translator(QStringLiteral("translator.qt"));
    auto* own = translator(QStringLiteral("translator.indoubt"));
    use(qt, chinese && qt->load(QStringLiteral("qtbase_zh_CN"), QLibraryInfo::path(QLibraryInfo::TranslationsPath)));
    use(own, chinese && own->load(QStringLiteral(":/i18n/indoubt_zh_CN.qm")));
}

}  // namespace indoubt::console::shell
