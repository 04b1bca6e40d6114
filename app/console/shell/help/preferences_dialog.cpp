// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/help/preferences_dialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QMessageBox>

#include "base/version.h"
#include "shell/startup/options.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

PreferencesDialog::PreferencesDialog(const feed::Context& context, Language language, QWidget* parent) : QDialog(parent) {
    setObjectName("preferences");
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Preferences"));
    setMinimumWidth(440);
    auto* form = theme::padded<QFormLayout>(this, {20, 16, 20, 16}, 10);
    // Each choice is a command, which runs if the choice has changed.
    using Choices = std::initializer_list<std::pair<const char*, QString>>;
    const auto addChoice = [&](const QString& prefix, const QString& label, const QString& current, Choices choices) {
        auto* box = new QComboBox(this);
        box->setObjectName("preferences." + prefix);
        box->setAccessibleName(label);
        for (const auto& [name, text] : choices) box->addItem(text, QLatin1String(name));
        box->setCurrentIndex(box->findData(current));
        form->addRow(label, box);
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
    form->addRow(letters);
    connect(this, &QDialog::accepted, this, [context, letters] { context.session->setSingleKeys(letters->isChecked()); });
    auto* buttons = new QDialogButtonBox(this);
    auto* save = widgets::primaryButton(tr("Save"));
    save->setObjectName("preferences.save");
    buttons->addButton(widgets::secondaryButton(tr("Cancel")), QDialogButtonBox::RejectRole);
    buttons->addButton(save, QDialogButtonBox::AcceptRole);
    save->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    form->addRow(buttons);
}

void showAbout(QWidget* window) {
    auto* box = new QMessageBox(window);
    box->setObjectName("about");
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(widgets::titleText(PreferencesDialog::tr("About Indoubt")));
    box->setIconPixmap(QApplication::windowIcon().pixmap(64));
    box->setTextInteractionFlags(Qt::TextSelectableByMouse);
    box->setText(QStringLiteral("Indoubt ") + QLatin1String(base::version_text()));
    box->setInformativeText(
        PreferencesDialog::tr("An operations console for distributed payment transactions.") + QStringLiteral("\n\n") +
        PreferencesDialog::tr("It is free software under the GNU General Public License, version 3 or later, and comes with no "
                              "warranty. It uses Qt %1.")
            .arg(QLatin1String(qVersion())));
    box->addButton(PreferencesDialog::tr("Close"), QMessageBox::RejectRole);
    box->open();
}

}  // namespace indoubt::console::shell
