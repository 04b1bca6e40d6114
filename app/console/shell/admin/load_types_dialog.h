// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a file of payment types, previews what it changes, and loads it into the cluster.
#pragma once
#include "feed/actions/job_dialog.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::shell {

QString legsText(const std::string& line);  // a line of the file without the type's name

class LoadTypesDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    LoadTypesDialog(const feed::Context& context, QWidget* parent);

  private:
    void forgetPreview();
    void preview();
    void load();

    QLineEdit *m_file, *m_reason;
    widgets::CellsModel* m_changes;
    std::optional<std::string> m_text;  // What was previewed is loaded, even if the file has changed since.
};

}  // namespace indoubt::console::shell
