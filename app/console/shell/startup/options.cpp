// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/options.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include "base/limits.h"
#include "client/api/running.h"
#include "cluster/config/options.h"
#include "engine/commit/machine.h"

namespace indoubt::console::shell {

namespace {
struct OptionTexts {
    Q_DECLARE_TR_FUNCTIONS(Options)
};
constexpr int memory_mb_min = 300, memory_mb_max = 1'000'000;
base::Error wrong(const QString& text) { return base::invalid_argument(base::verbatim(text.toStdString())); }
}  // namespace

QString defaultDataDirectory() { return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/indoubt/sandbox"); }

QString freeDataDirectory(const QString& name) {
    static const QRegularExpression unfit(QStringLiteral("[^\\p{L}\\p{N}]+"));
    const QString plain = name.toLower().split(unfit, Qt::SkipEmptyParts).join(u'-').left(40);
    const QString stem = QFileInfo(defaultDataDirectory()).path() + QStringLiteral("/clusters/") + (plain.isEmpty() ? QStringLiteral("cluster") : plain);
    QString path = stem;
    for (int number = 2; QFileInfo::exists(path); ++number) path = stem + u'-' + QString::number(number);
    return path;
}

Options optionsToChoose(const Options& current) {
    Options options;
    options.memoryMb = current.memoryMb;
    options.role = current.role;
    options.choose = true;
    return options;
}

Options optionsFor(const client::SavedContext& saved, const Options& current) {
    Options options = optionsToChoose(current);
    options.choose = false;
    options.saved = saved;
    if (const auto running = client::connection_of(saved)) {
        options.connectTarget = QString::fromStdString(running->target);
        options.tokenFile = QString::fromStdString(running->token_file);
        options.clusterFile = QString::fromStdString(running->cluster_file);
    } else {
        options.dataDirectory = QString::fromStdString(saved.data_directory);
    }
    return options;
}

QString nameOf(theme::ThemeChoice choice) {
    return QLatin1String(choice == theme::ThemeChoice::Light ? "light" : choice == theme::ThemeChoice::Dark ? "dark" : "system");
}

theme::Environment environmentOf(const std::string& name) {
    if (name == "sandbox") return theme::Environment::Sandbox;
    if (name == "drill") return theme::Environment::Drill;
    return name == "test" ? theme::Environment::Test : theme::Environment::Production;
}

base::Result<Options> parseOptions(const QStringList& arguments) {
    QCommandLineParser parser;
    parser.setApplicationDescription(OptionTexts::tr("Indoubt: run distributed payments, watch them commit, and resolve the ones that "
                                                     "get stuck."));
    const QCommandLineOption help({QStringLiteral("h"), QStringLiteral("help")}, OptionTexts::tr("Show this help.")), version(QStringLiteral("version"), OptionTexts::tr("Show the version."));
    const QCommandLineOption data(QStringLiteral("data"), OptionTexts::tr("Data directory of the bundled cluster."), QStringLiteral("DIR"));
    const QCommandLineOption connect(QStringLiteral("connect"), OptionTexts::tr("Connect to a running cluster at HOST:PORT or unix:PATH "
                                                                                "(default: $INDOUBT_CONNECT)."), QStringLiteral("TARGET"));
    const QCommandLineOption token(QStringLiteral("token-file"), OptionTexts::tr("Token file for --connect. It must be readable only by "
                                                                                 "its owner (default: $INDOUBT_TOKEN_FILE)."), QStringLiteral("FILE"));
    const QCommandLineOption participants(QStringLiteral("participants"), OptionTexts::tr("Number of participants in the bundled "
                                                                                          "cluster, 1 to 16."), QStringLiteral("N"), QStringLiteral("3"));
    const QCommandLineOption protocol(QStringLiteral("protocol"), OptionTexts::tr("Default commit protocol of the bundled cluster: "
                                                                                  "2pc-pa, paxos-commit, ... (default: the data "
                                                                                  "directory's setting, or 2pc-pa)."), QStringLiteral("NAME"), QStringLiteral("2pc-pa"));
    const QCommandLineOption cooperative(QStringLiteral("cooperative"), OptionTexts::tr("Use cooperative termination: in-doubt branches "
                                                                                        "also ask each other for the decision."));
    const QCommandLineOption faults(QStringLiteral("faults"), OptionTexts::tr("Number of failures to tolerate, 0 to 2. Replicated "
                                                                              "protocols use 2F+1 acceptors or replicas (default: the "
                                                                              "data directory's setting, or 0)."), QStringLiteral("F"), QStringLiteral("0"));
    const QCommandLineOption role(QStringLiteral("role"), OptionTexts::tr("Initial view by role: operator (Watch), support (Desk) or "
                                                                          "trainer (Lab). With --databases, viewer makes the window read-only."), QStringLiteral("ROLE"));
    const QCommandLineOption theme(QStringLiteral("theme"), OptionTexts::tr("Colour theme: light, dark or system."), QStringLiteral("THEME"));
    const QCommandLineOption language(QStringLiteral("language"), OptionTexts::tr("Language: en, zh_CN (Simplified Chinese) or system."), QStringLiteral("LANGUAGE"));
    const QCommandLineOption environment(QStringLiteral("environment"), OptionTexts::tr("Environment of the bundled cluster: sandbox, "
                                                                                        "test, drill or production (default: the data directory's setting, or sandbox)."), QStringLiteral("NAME"), QStringLiteral("sandbox"));
    const QCommandLineOption name(QStringLiteral("cluster"), OptionTexts::tr("Connect with TLS to the gateways in this cluster file (default: $INDOUBT_CLUSTER). "
                                                                             "A value that does not end in .json names the bundled cluster."), QStringLiteral("FILE"));
    const QCommandLineOption story(QStringLiteral("first-payment"), OptionTexts::tr("Start with the guided tour."));
    const QCommandLineOption memory(QStringLiteral("memory"), OptionTexts::tr("Memory budget of the console in MB, at least %1. A "
                                                                              "bundled cluster gets the same amount again. Older data "
                                                                              "is read from disk on demand.").arg(memory_mb_min), QStringLiteral("MB"), QStringLiteral("600"));
    const QCommandLineOption databases(QStringLiteral("databases"), OptionTexts::tr("Show stuck transactions in your own PostgreSQL, MySQL and "
                                                                                    "MariaDB servers."));
    parser.addOptions({databases, help, version, data, connect, token, participants, protocol, cooperative, faults, role, theme, language, environment, name, story, memory});

    parser.addPositionalArgument(QStringLiteral("invitation"), OptionTexts::tr("An invitation to a shared cluster."), QStringLiteral("[FILE.invitation]"));
    if (!parser.parse(arguments)) return wrong(parser.errorText());
    Options options;
    QStringList files = parser.positionalArguments();
    options.choose = !files.isEmpty() && files.first().endsWith(QLatin1String(".invitation"));
    if (options.choose) options.invitation = QFileInfo(files.takeFirst()).absoluteFilePath();
    if (!files.isEmpty()) return wrong(OptionTexts::tr("unexpected argument '%1'").arg(files.first()));
    options.help = parser.isSet(help);
    options.version = parser.isSet(version);
    options.helpText = parser.helpText();
    options.dataDirectory = parser.value(data);
    options.connectTarget = parser.value(connect);
    options.tokenFile = parser.value(token);
    (parser.value(name).endsWith(QLatin1String(".json")) ? options.clusterFile : options.clusterName) = parser.value(name);
    options.databases = parser.isSet(databases);
    options.environmentGiven = parser.isSet(environment);
    options.ownCluster = options.databases;
    for (const auto* shape : {&data, &participants, &protocol, &cooperative, &faults, &environment, &name, &story}) options.ownCluster = options.ownCluster || parser.isSet(*shape);
    if (options.choose && (options.ownCluster || parser.isSet(connect))) return wrong(OptionTexts::tr("an invitation cannot be used with options that name another cluster"));
    options.freshStory = parser.isSet(story);
    options.participantsGiven = parser.isSet(participants);
    bool number = false;
    options.participants = parser.value(participants).toInt(&number);
    if (!number || options.participants < 1 || options.participants > base::limits::participants_max)
        return wrong(OptionTexts::tr("--participants must be a number from 1 to %1, not '%2'").arg(base::limits::participants_max).arg(parser.value(participants)));
    options.protocol = parser.value(protocol).toStdString();
    options.cooperative = parser.isSet(cooperative);
    options.protocolGiven = parser.isSet(protocol);
    const auto known = commit::find_protocol(options.protocol);
    if (!known.ok()) return wrong(OptionTexts::tr("--protocol: %1").arg(QString::fromStdString(known.error().message.english())));
    if (!(*known)->payments) return wrong(OptionTexts::tr("--protocol: '%1' is a counterexample for the Lab and cannot be used for "
                                                          "payments").arg(parser.value(protocol)));
    options.faultsGiven = parser.isSet(faults);
    options.faults = parser.value(faults).toInt(&number);
    if (!number || options.faults < 0 || options.faults > cluster::faults_max)
        return wrong(OptionTexts::tr("--faults must be a number from 0 to %1, not '%2'").arg(cluster::faults_max).arg(parser.value(faults)));
    options.memoryMb = parser.value(memory).toInt(&number);
    if (!number || options.memoryMb < memory_mb_min || options.memoryMb > memory_mb_max)
        return wrong(OptionTexts::tr("--memory must be a number of megabytes from %1 to %2, not '%3'").arg(memory_mb_min).arg(memory_mb_max).arg(parser.value(memory)));
    options.role = parser.value(role);
    const bool viewer = options.databases && options.role == QLatin1String("viewer");
    if (!options.role.isEmpty() && !viewer && !QStringList{QStringLiteral("operator"), QStringLiteral("support"), QStringLiteral("trainer")}.contains(options.role))
        return wrong(OptionTexts::tr("--role must be operator, support or trainer, not '%1'").arg(options.role));
    if (parser.isSet(theme)) {
        const QString choice = parser.value(theme);
        options.themeGiven = true;
        if (choice == QLatin1String("light")) options.theme = theme::ThemeChoice::Light;
        else if (choice == QLatin1String("dark")) options.theme = theme::ThemeChoice::Dark;
        else if (choice != QLatin1String("system")) return wrong(OptionTexts::tr("--theme must be light, dark or system, not '%1'").arg(choice));
    }
    if (parser.isSet(language)) {
        const auto chosen = languageNamed(parser.value(language));
        if (!chosen) return wrong(OptionTexts::tr("--language must be en, zh_CN or system, not '%1'").arg(parser.value(language)));
        options.language = *chosen;
        options.languageGiven = true;
    }
    options.environment = parser.value(environment);
    if (!QStringList{QStringLiteral("sandbox"), QStringLiteral("test"), QStringLiteral("drill"), QStringLiteral("production")}.contains(options.environment))
        return wrong(OptionTexts::tr("--environment must be sandbox, test, drill or production, not '%1'").arg(options.environment));
    if (!options.connectTarget.isEmpty() && !options.dataDirectory.isEmpty()) return wrong(OptionTexts::tr("--connect and --data cannot be used together: a running cluster has its own data directory"));
    const bool local = options.databases || !options.dataDirectory.isEmpty();
    if (local && !options.clusterFile.isEmpty()) return wrong(OptionTexts::tr("a cluster file cannot be used with --data or --databases"));
    if (!local && !parser.isSet(name)) options.clusterFile = qEnvironmentVariable(client::cluster_variable);
    if (const auto shell = client::named_by_shell(); shell && options.remote().isEmpty() && options.dataDirectory.isEmpty()) {
        options.connectTarget = QString::fromStdString(shell->target);
        if (options.tokenFile.isEmpty()) options.tokenFile = QString::fromStdString(shell->token_file);
    }
    return options;
}

}  // namespace indoubt::console::shell
