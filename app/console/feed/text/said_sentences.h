// SPDX-License-Identifier: GPL-3.0-or-later
// The sentences of the backend that `said` knows, with their translations, from resources/i18n/said_*.ts. That file alone lists them.
//
// %1, %2 stand for what varies, in the order in which it stands in the English sentence. %L2 is what people have chosen, a reference, an
// account, a name, a reason: it stays as it is, even where it looks like a word of ours.
#pragma once
#include <QList>
#include <QString>
#include <memory>

namespace indoubt::console::feed {

struct SaidSentence {
    QString group;  // what it is about: "checks"
    QString english, other;
};
using SaidSentences = std::shared_ptr<const QList<SaidSentence>>;

// The texts of the console itself, from indoubt_*.ts.
SaidSentences consoleTexts(const QString& language);
// "zh_CN"; empty where there is no such file. Read when it is first asked for. Any thread.
SaidSentences saidSentences(const QString& language);

}  // namespace indoubt::console::feed
