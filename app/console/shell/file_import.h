// SPDX-License-Identifier: GPL-3.0-or-later
// Opens payment files that are dropped on the window or chosen in a dialog, and reports on them while another place is in front.
#pragma once
#include "shell/workspace.h"

namespace indoubt::console::shell {

class FileImport : public QObject {
    Q_OBJECT
  public:
    FileImport(imports::FileRun& file, const ClusterConnection& cluster, Workspace& workspace);  // a child of the workspace
    void chooseFile();
    bool hasFile() const { return m_file.stage() != imports::Stage::None; }

  private:
    imports::FileRun& m_file;
    Workspace& m_workspace;
};

}  // namespace indoubt::console::shell
