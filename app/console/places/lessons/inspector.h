// SPDX-License-Identifier: GPL-3.0-or-later
// A panel with what one node knows, the contents of one message, and the logs of all replicas side by side.
#pragma once
#include <QScrollArea>
#include <optional>

#include "verify/simulation/stepper.h"

class QVBoxLayout;

namespace indoubt::console::teaching {

class Inspector : public QScrollArea {
    Q_OBJECT
  public:
    explicit Inspector(QWidget* parent);
    // `send` is the message's event in the trace.
    void inspect(const simulation::Stepper& stepper, base::NodeId node, std::optional<std::size_t> send);

  private:
    void addMessage(const events::Event& send);
    void addReplicas(const simulation::Stepper& stepper);
    void addNode(const simulation::NodeSituation& node, const simulation::NodeDetails& details);
    void addHeading(const QString& text);
    void addLine(const QString& text, bool muted = false);
    void addList(const QString& heading, const std::vector<Text>& lines, const QString& ifEmpty);

    QVBoxLayout* m_lines = nullptr;
};

}  // namespace indoubt::console::teaching
