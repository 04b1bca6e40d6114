// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of `indoubtctl doctor`, in the console's language. Commands are never wrapped, because that could change their meaning.
#pragma once
#include <QCoreApplication>
#include <QWidget>

#include "rpcs/examination.h"

namespace indoubt::console::shell {

class FindingsView : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(indoubt::console::shell::FindingsView)
  public:
    explicit FindingsView(QWidget* parent);
    void setFindings(const rpcs::Findings& findings, const Text& alreadyShown = {});

  private:
    void addCommands(const std::vector<std::string>& commands);
};

}  // namespace indoubt::console::shell
