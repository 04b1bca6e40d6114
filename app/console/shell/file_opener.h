// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the files that are dropped on the window or chosen in a dialog, each according to its kind, and reports on an import while another
// place is in front.
#pragma once
#include "shell/workspace.h"

namespace indoubt::console::shell {

class ClusterSwitcher;

class FileOpener : public QObject {
    Q_OBJECT
  public:
    FileOpener(Parts& parts, const ClusterConnection& cluster, ClusterSwitcher& clusters,
               Workspace& workspace);  // a child of the workspace
    void chooseFile();
    bool hasFile() const { return m_parts.file.stage() != imports::Stage::None; }
    void openLessons(const QString& file = {});

  private:
    enum class Kind : std::uint8_t { Payments, Statement, Lesson, ClusterFile, DataDirectory, Backup };
    static Kind kindOf(const QString& path);  // reads the file's beginning
    void open(const QStringList& paths);
    void openAs(Kind kind, const QStringList& paths);

    Parts& m_parts;
    const ClusterConnection& m_cluster;
    ClusterSwitcher& m_clusters;
    Workspace& m_workspace;
};

}  // namespace indoubt::console::shell
