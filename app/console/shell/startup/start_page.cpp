// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/start_page.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QScrollArea>
#include <QVBoxLayout>

#include "base/reason_code.h"
#include "events/event.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/startup/findings_view.h"
#include "shell/startup/options.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

// Whom --connect was to reach. What stands in the way is on this side (the token), between, or over there.
StartFailure connectFailure(const base::Error& error, const QString& target) {
    using Code = base::ErrorCode;
    StartFailure failure;
    failure.elsewhere = StartPage::tr("Start a local cluster");
    if (error.reason == base::ReasonCode::api_level_differs) {
        failure.title = StartPage::tr("Not connected to %1").arg(target);
        failure.advice = StartPage::tr("Nothing was changed. Retry after the upgrade.");
        return failure;
    }
    if (target.endsWith(QLatin1String(".json"))) {
        failure.title = StartPage::tr("Not connected to %1").arg(target);
        failure.advice = StartPage::tr("You need the cluster file, its ca.pem and your token (--token-file). To test the hosts, run "
                                       "indoubtctl cluster check.");
        return failure;
    }
    const bool silent = error.code == Code::unavailable || error.code == Code::deadline_exceeded;
    failure.title = silent ? StartPage::tr("%1 is not responding").arg(target) : StartPage::tr("Not connected to %1").arg(target);
    if (silent) failure.advice = StartPage::tr("Check that the cluster is running and that the address is correct, then retry.");
    else if (error.code == Code::unauthenticated) failure.advice = StartPage::tr("Ask the cluster owner for a new invitation or token. If you are the "
                                                                                 "owner, specify the current token file with --token-file.");
    else if (error.code == Code::permission_denied) failure.advice = StartPage::tr("Only the owner of the token file can read it. Start "
                                                                                   "the console as that user.");
    else if (error.reason == base::ReasonCode::token_unavailable) failure.advice = StartPage::tr("Specify the cluster's token file with --token-file, or retry once the file exists.");
    else failure.advice = StartPage::tr("Nothing was changed. Check the address, then retry.");
    return failure;
}

}  // namespace

StartFailure startFailure(const base::Error& error, const QString& target, const QString& dataDirectory, bool running) {
    using Code = base::ErrorCode;
    if (!target.isEmpty()) return connectFailure(error, target);
    StartFailure failure;
    failure.title = StartPage::tr("The cluster failed to start");
    failure.elsewhere = StartPage::tr("Open another directory...");
    if (running) {
        failure.advice = StartPage::tr("Another Indoubt process is using this data directory. Connect to its cluster, or open another "
                                       "directory.");
        failure.watch = true;
    } else if (error.reason == base::ReasonCode::data_too_new) {
        failure.advice = StartPage::tr("This data was written by a newer version of Indoubt. Nothing was changed. Use that version, or "
                                       "open another directory.");
        failure.retry = false;
    } else if (error.code == Code::data_loss) {
        failure.advice = StartPage::tr("Nothing was changed. Make a copy of %1 first. A backup or another node's log may contain the "
                                       "missing data.").arg(dataDirectory);
    } else if (error.reason == base::ReasonCode::port_in_use) {
        failure.advice = StartPage::tr("Close the program that uses the port, then retry.");
        failure.elsewhere.clear();  // the same port waits there
    } else if (error.reason == base::ReasonCode::data_in_use || error.code == Code::already_exists) {
        failure.advice = StartPage::tr("Another Indoubt process is using this data directory. Close it and retry, or open another "
                                       "directory.");
    } else if (error.code == Code::resource_exhausted) {
        failure.advice = StartPage::tr("Free some disk space and retry. No acknowledged data is lost.");
    } else if (error.code == Code::permission_denied) {
        failure.advice = StartPage::tr("Check the owner and permissions of %1, or open another directory.").arg(dataDirectory);
    } else {
        failure.advice = StartPage::tr("Retry, or open another directory.");
    }
    return failure;
}

StartPage::StartPage(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("startPage"));
    auto* room = new QScrollArea(this);  // a long message, or many clusters, in a small window
    room->setObjectName(QStringLiteral("startPage.room"));
    room->setFrameShape(QFrame::NoFrame);
    room->setWidgetResizable(true);
    room->setFocusPolicy(Qt::NoFocus);
    theme::setBarOverMargin(room);
    theme::tight<QVBoxLayout>(this)->addWidget(room);
    auto* page = new QWidget(room);
    room->setWidget(page);
    auto* outer = new QVBoxLayout(page);
    outer->addStretch(2);
    auto* row = new QHBoxLayout;
    row->addStretch();
    // As wide as its texts: a long name above them would have their height reckoned for lines as long as itself.
    constexpr int texts_width = 560;
    auto* middle = new QWidget(page);
    middle->setFixedWidth(texts_width);
    auto* column = m_column = theme::tight<QVBoxLayout>(middle, 8);
    auto* head = new QHBoxLayout;
    m_glyph = new widgets::GlyphLabel(theme::Glyph::Clock, 20, this);
    m_title = widgets::wrappedLabel("startPage.title", theme::TextRole::Title, widgets::Ink::Text, this);
    head->addWidget(m_glyph, 0, Qt::AlignTop);
    head->addSpacing(8);
    head->addWidget(m_title, 1);
    m_words = widgets::wrappedLabel("startPage.words", theme::TextRole::Body, widgets::Ink::Text, this);
    m_advice = widgets::wrappedLabel("startPage.advice", theme::TextRole::Body, widgets::Ink::Muted, this);
    m_findings = new FindingsView(this);
    m_findings->hide();
    for (auto* label : {m_words, m_advice}) {
        label->setFixedWidth(texts_width);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    auto* buttons = new QHBoxLayout;
    m_watch = widgets::withAction(widgets::primaryButton(tr("Connect to the running cluster"), this), "startPage.watch", this, &StartPage::watchRequested);
    m_retry = widgets::withAction(widgets::primaryButton(tr("Retry"), this), "startPage.retry", this, &StartPage::retryRequested);
    m_elsewhere = widgets::withAction(widgets::secondaryButton({}, this), "startPage.elsewhere", this, &StartPage::elsewhereRequested);
    m_oneMore = widgets::withAction(widgets::secondaryButton(tr("Start the sandbox"), this), "startPage.oneMore", this, &StartPage::oneMoreRequested);
    for (QWidget* way : {m_watch, m_retry, m_elsewhere, m_oneMore}) buttons->addWidget(way);
    buttons->addStretch();
    column->addLayout(head);
    column->addWidget(m_words);
    column->addWidget(m_advice);
    column->addWidget(m_findings);
    column->addSpacing(8);
    column->addLayout(buttons);
    column->addWidget(m_commands = makeCommands());
    row->addWidget(middle);
    row->addStretch();
    outer->addLayout(row);
    outer->addStretch(3);
    showStarting({}, {});
}

void StartPage::showStarting(const QString& title, const QString& what) {
    m_failed = false;
    m_glyph->setGlyph(theme::Glyph::Clock);
    m_title->setText(title);
    m_words->setText(what);
    m_advice->setText({});
    m_advice->show();
    m_findings->hide();
    for (QWidget* way : {m_watch, m_retry, m_elsewhere, m_oneMore}) way->hide();
    m_commands->hide();
    endChoice();
}

// The button that was clicked may stand in it.
void StartPage::endChoice() {
    if (!m_running) return;
    m_running->hide();
    m_running->deleteLater();
    m_running = nullptr;
}

QWidget* StartPage::makeCommands() {
    auto* box = new QWidget(this);
    const auto add = [&](QHBoxLayout* row, const char* id, QPushButton* button) {
        row->addWidget(widgets::withAction(button, QStringLiteral("startPage.") + QLatin1String(id), this, [this, id] { emit commandRequested(QLatin1String(id)); }));
        return button;
    };
    auto *buttons = new QHBoxLayout, *links = new QHBoxLayout;
    add(buttons, "cluster.new", widgets::secondaryButton(tr("New cluster..."), box));
    add(buttons, "cluster.connect", widgets::secondaryButton(tr("Connect..."), box));
    m_allClusters = add(buttons, "cluster.close", widgets::secondaryButton(tr("All clusters"), box));
    add(links, "cluster.directory", widgets::linkButton(tr("Open a data directory"), box));
    add(links, "backup.restore", widgets::linkButton(tr("Restore a backup"), box));
    add(links, "databases.open", widgets::linkButton(tr("XA servers"), box));
    add(links, "lessons.open", widgets::linkButton(tr("Lessons"), box));
    links->setSpacing(16);
    auto* column = theme::tight<QVBoxLayout>(box, 12);
    for (auto* row : {buttons, links}) {
        row->addStretch();
        column->addLayout(row);
    }
    return box;
}

QPushButton* StartPage::addChoice(const KnownCluster& cluster, QGridLayout& rows, bool first) {
    const int row = rows.rowCount();
    const client::SavedContext& saved = cluster.context;
    const QString name = feed::localized(events::stored_name(saved.name));
    QStringList heading{name};
    if (!saved.environment.empty()) heading << widgets::EnvironmentBand::environmentWord(environmentOf(saved.environment));
    if (cluster.restoredCopy) heading << tr("restored copy");
    if (cluster.running) heading << tr("running");
    auto* words = theme::tight<QVBoxLayout>();
    words->addWidget(new widgets::ElidedLabel(heading.join(QStringLiteral(" · ")), theme::TextRole::Body, widgets::Ink::Text, m_running));
    const QString where = cluster.directory.empty() ? feed::qs(saved.location()) : tr("data in %1").arg(feed::qs(cluster.directory));
    auto* place = new widgets::ElidedLabel(where, theme::TextRole::Body, widgets::Ink::Muted, m_running);
    place->setElide(Qt::ElideMiddle);
    words->addWidget(place);
    const QString verb = cluster.running || saved.data_directory.empty() ? tr("Connect") : tr("Start");
    auto* open = first ? widgets::primaryButton(verb, m_running) : widgets::secondaryButton(verb, m_running);
    open->setObjectName(QStringLiteral("startPage.running.%1").arg(row));
    open->setAccessibleName(QStringLiteral("%1: %2, %3").arg(verb, name, where));
    open->setAutoDefault(true);  // Enter presses it.
    connect(open, &QPushButton::clicked, this, [this, saved] { emit chosen(saved); });
    rows.addLayout(words, row, 0);
    rows.addWidget(open, row, 1, Qt::AlignVCenter);
    if (cluster.saved) {
        auto* forget = widgets::iconButton(theme::Glyph::Close, tr("Remove %1 from this list; its data stays").arg(name), m_running);
        widgets::withAction(forget, QStringLiteral("startPage.forget.%1").arg(row), this, [this, saved] { emit forgetRequested(saved.name); });
        rows.addWidget(forget, row, 2, Qt::AlignVCenter);
    }
    return open;
}

void StartPage::showChoices(const KnownClusters& clusters, bool hasSandbox) {
    showStarting(tr("Open a cluster"), clusters.problem.empty() ? tr("Each cluster has its own banks, accounts and payments.")
                                                                : feed::errorText(base::data_loss(clusters.problem)));
    m_glyph->setGlyph(theme::Glyph::Watch);
    m_running = new QWidget(this);
    m_running->setFixedWidth(m_words->width());
    auto* rows = theme::padded<QGridLayout>(m_running, {0, 8, 0, 0}, 8);
    rows->setColumnStretch(0, 1);
    QPushButton* first = nullptr;
    for (const KnownCluster& cluster : clusters.list) {
        const bool isDefault = !first && !cluster.restoredCopy;
        if (auto* open = addChoice(cluster, *rows, isDefault); isDefault) first = open;
    }
    m_column->insertWidget(m_column->indexOf(m_words) + 1, m_running);
    m_running->show();
    m_oneMore->setVisible(!hasSandbox);
    m_allClusters->hide();
    m_commands->show();
    // The rows were created after the buttons below them.
    QList<QPushButton*> order = m_running->findChildren<QPushButton*>();
    order << m_oneMore << m_commands->findChildren<QPushButton*>();
    for (qsizetype i = 1; i < order.size(); ++i) setTabOrder(order[i - 1], order[i]);
    if (first || clusters.list.empty()) order.first()->setFocus();  // Enter must not open a restored copy.
}

void StartPage::showFailure(const base::Error& error, const QString& target, const QString& dataDirectory, bool running,
                            const rpcs::Findings& findings) {
    const auto failure = startFailure(error, target, dataDirectory, running);
    endChoice();
    m_oneMore->hide();
    m_allClusters->show();
    m_commands->show();
    m_failed = true;
    m_glyph->setGlyph(theme::Glyph::Crash);
    m_title->setText(failure.title);
    m_words->setText(feed::errorText(error));
    m_advice->setText(failure.advice);
    m_advice->setVisible(findings.empty());
    m_findings->setFindings(findings, error.message);
    m_elsewhere->setText(failure.elsewhere);
    m_watch->setVisible(failure.watch);
    m_retry->setVisible(failure.retry);
    theme::setButtonKind(m_retry, failure.watch ? theme::ButtonKind::Secondary : theme::ButtonKind::Primary);
    m_elsewhere->setVisible(!failure.elsewhere.isEmpty());
    (failure.watch ? m_watch : failure.retry ? m_retry : m_elsewhere)->setFocus();
}

}  // namespace indoubt::console::shell
