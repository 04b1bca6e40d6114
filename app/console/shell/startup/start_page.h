// SPDX-License-Identifier: GPL-3.0-or-later
// What the window shows before there is a cluster: which ones can be opened, that it starts, or why it does not and what to do about it.
#pragma once
#include <QWidget>
#include <vector>

#include "base/result.h"
#include "rpcs/examination.h"
#include "shell/startup/known_clusters.h"
#include "ui/widgets/fwd.h"

class QGridLayout;
class QPushButton;
class QVBoxLayout;

namespace indoubt::console::shell {

// What a person needs beside the error's own words: what it means here, what is safe, and what can be done. Only ways out that
// exist are offered: a running cluster has no directory of ours, and what a newer version wrote does not open on a second try.
class FindingsView;

struct StartFailure {
    QString title, advice, elsewhere;   // elsewhere: the label of the other way out; empty: there is none
    bool retry = true, watch = false;   // watch: who holds the data runs, and can be looked at from here
};
// `target`: what --connect was given; empty: the bundled cluster in `dataDirectory`, where `running`: another console or daemon is.
StartFailure startFailure(const base::Error& error, const QString& target, const QString& dataDirectory, bool running = false);

class StartPage : public QWidget {
    Q_OBJECT
  public:
    explicit StartPage(QWidget* parent = nullptr);
    void showStarting(const QString& title, const QString& what);
    void showFailure(const base::Error& error, const QString& target, const QString& dataDirectory, bool running = false,
                     const rpcs::Findings& findings = {});
    void showChoices(const KnownClusters& clusters, bool hasSandbox);  // `hasSandbox`: one of them has the sandbox's data directory
    bool failed() const { return m_failed; }

  signals:
    void retryRequested();
    void watchRequested();       // connect to the cluster that runs on the data
    void elsewhereRequested();   // another data directory, or the bundled cluster instead of a remote one
    void chosen(const indoubt::client::SavedContext& cluster);
    void forgetRequested(const std::string& name);
    void commandRequested(const QString& id);
    void oneMoreRequested();

  private:
    void endChoice();
    QWidget* makeCommands();
    QPushButton* addChoice(const KnownCluster& cluster, QGridLayout& rows, bool first);
    widgets::GlyphLabel* m_glyph;
    widgets::TextLabel *m_title, *m_words, *m_advice;
    FindingsView* m_findings;
    QPushButton *m_watch, *m_retry, *m_elsewhere, *m_oneMore;
    QWidget* m_running = nullptr;  // a row for each cluster that can be chosen
    QWidget* m_commands = nullptr;
    QPushButton* m_allClusters = nullptr;
    QVBoxLayout* m_column;
    bool m_failed = false;
};

}  // namespace indoubt::console::shell
