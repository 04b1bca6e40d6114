// SPDX-License-Identifier: GPL-3.0-or-later
// The command line of `indoubt`. Bad usage is an Error with the sentence for stderr; the program then ends with exit code 2.
#pragma once
#include <QString>
#include <QStringList>

#include "base/result.h"
#include "client/api/contexts.h"
#include "shell/startup/language.h"
#include "ui/theme/theme.h"

namespace indoubt::console::shell {

struct Options {
    QString dataDirectory;            // empty: the person's own data directory
    QString connectTarget;            // "unix:PATH" or "HOST:PORT"; empty: the bundled cluster
    QString tokenFile;
    QString clusterFile;              // of a cluster on several hosts
    QString invitation;               // a file to offer in the Connect dialog
    bool ownCluster = true;           // asked for by an option, so that no running one is offered instead
    int participants = 3;             // 1..16; without --participants: as in the data directory
    bool participantsGiven = false;
    bool protocolGiven = false;
    std::string protocol = "2pc-pa";  // of payments that name none; a cluster that --connect reaches has its own
    bool cooperative = false;
    int faults = 0;                   // F: 2F+1 managers; without --faults: as in the data directory
    bool faultsGiven = false;
    QString role;                     // "operator", "support", "trainer", or with `databases` "viewer"; empty: owner, as last time
    theme::ThemeChoice theme = theme::ThemeChoice::System;
    bool themeGiven = false;
    Language language = Language::System;
    bool languageGiven = false;
    QString environment = QStringLiteral("sandbox");
    QString clusterName;              // empty: by environment
    int memoryMb = 600;               // what the console keeps in memory; older history is asked from the cluster
    bool freshStory = false;          // show the guided first payment even if it was done
    bool databases = false;           // open the window for XA transactions
    bool environmentGiven = false;
    bool choose = false;              // list the clusters instead of opening one
    std::optional<client::SavedContext> saved;  // the saved connection that these options open
    bool help = false, version = false;
    QString helpText;
    QString remote() const { return connectTarget.isEmpty() ? clusterFile : connectTarget; }  // empty: the bundled cluster
};
base::Result<Options> parseOptions(const QStringList& arguments);
// The options that open another cluster in the same window.
Options optionsFor(const client::SavedContext& saved, const Options& current);
Options optionsToChoose(const Options& current);
QString defaultDataDirectory();
QString freeDataDirectory(const QString& name);  // for a new cluster; it does not exist yet
theme::Environment environmentOf(const std::string& name);  // unknown: the one with the most care
QString nameOf(theme::ThemeChoice choice);                  // "system", "light", "dark"

}  // namespace indoubt::console::shell
