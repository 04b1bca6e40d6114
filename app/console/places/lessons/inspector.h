// SPDX-License-Identifier: GPL-3.0-or-later
// A panel with what one node knows, the contents of one message, and the logs of all replicas side by side.
#pragma once
#include <QScrollArea>
#include <optional>

#include "lessons/course/inspector_contents.h"

class QVBoxLayout;

namespace indoubt::console::teaching {

class Inspector : public QScrollArea {
    Q_OBJECT
  public:
    explicit Inspector(QWidget* parent);
    // `send` is the message's event in the trace.
    void inspect(const simulation::Stepper& stepper, base::NodeId node, std::optional<std::size_t> send);

  private:
    void addReplicas(const lessons::ReplicaTable& table);
    void addLines(const std::vector<lessons::InspectorLine>& lines);

    QVBoxLayout* m_lines = nullptr;
};

}  // namespace indoubt::console::teaching
