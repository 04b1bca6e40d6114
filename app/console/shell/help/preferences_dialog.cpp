// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/help/preferences_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QVBoxLayout>

#include "base/version.h"
#include "shell/startup/options.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::shell {

PreferencesDialog::PreferencesDialog(const feed::Context& context, Language language, QWidget* parent)
    : DialogFrame(tr("Preferences"), parent) {
    setObjectName("preferences");
    setAttribute(Qt::WA_DeleteOnClose);
    // Each choice is a command, which runs if the choice has changed.
    using Choices = std::initializer_list<std::pair<const char*, QString>>;
    const auto addChoice = [&](const QString& prefix, const QString& label, const QString& current, Choices choices) {
        auto* box = addControl(label, new QComboBox);
        box->setObjectName("preferences." + prefix);
        for (const auto& [name, text] : choices) box->addItem(text, QLatin1String(name));
        box->setCurrentIndex(box->findData(current));
        connect(this, &QDialog::accepted, this, [=] {
            if (box->currentData() != current) context.navigator->run(prefix + u'.' + box->currentData().toString());
        });
    };
    addChoice(QStringLiteral("theme"), tr("Theme"), nameOf(theme::Theme::installed()->choice()),
              {{"system", tr("as the system")}, {"light", tr("light")}, {"dark", tr("dark")}});
    addChoice(QStringLiteral("language"), tr("Language"), nameOf(language),
              {{"system", tr("as the system")}, {"en", QStringLiteral("English")}, {"zh_CN", QStringLiteral("简体中文")}});
    addChoice(QStringLiteral("zone"), tr("Show times in"), QLatin1String(context.session->zone() == feed::Zone::Utc ? "utc" : "local"),
              {{"local", tr("local time")}, {"utc", QStringLiteral("UTC")}});
    auto* letters = new QCheckBox(tr("Enable single-letter shortcuts in the timeline and lists"), this);
    letters->setObjectName("preferences.letters");
    letters->setChecked(context.session->singleKeys());
    body()->addWidget(letters);
    connect(this, &QDialog::accepted, this, [context, letters] { context.session->setSingleKeys(letters->isChecked()); });
    setFirstFocus(findChild<QComboBox*>());
    setActButton(tr("Save"), false);
    setEnterActs(true);
    actButton()->setObjectName("preferences.save");
    connect(this, &DialogFrame::acted, this, &QDialog::accept);
}

void showAbout(QWidget* window) {
    const QString licence = PreferencesDialog::tr(
                                "It is free software under the GNU General Public License, version 3 or later, and comes with no "
                                "warranty. It uses Qt %1.")
                                .arg(QLatin1String(qVersion()));
    widgets::inform(window, "about", PreferencesDialog::tr("About Indoubt"),
                    widgets::Markup::of(QStringLiteral("<b>Indoubt %1</b><br>%2<br><br>%3"), QString(QLatin1String(base::version_text())),
                                        PreferencesDialog::tr("An operations console for distributed payment transactions."), licence));
}

}  // namespace indoubt::console::shell
