// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/inspector.h"

#include <QGridLayout>
#include <QPainter>
#include <QVBoxLayout>
#include <algorithm>
#include <map>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

constexpr int inspectorWidth = 490;

// A record of a log: filled if it is on disk, and dashed if a crash would erase it.
class RecordBox : public widgets::WholeText {
  public:
    RecordBox(const char* name, const QString& words, bool onDisk, QWidget* parent)
        : WholeText(theme::TextRole::Body, widgets::Ink::Text, parent), m_onDisk(onDisk) {
        setObjectName(QLatin1String(name));
        setFont(projectorFont());
        setContentsMargins(4, 1, 4, 1);
        setText(words);
    }

  protected:
    void paintEvent(QPaintEvent* event) override {
        const theme::Tokens& tokens = theme::tokensOf(this);
        QPainter painter(this);
        painter.setPen(m_onDisk ? QPen(tokens.muted) : QPen(tokens.inDoubt, 1, Qt::DashLine));
        painter.setBrush(m_onDisk ? tokens.selection : tokens.surface);
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
        painter.end();
        WholeText::paintEvent(event);
    }

  private:
    bool m_onDisk;
};

}  // namespace

Inspector::Inspector(QWidget* parent) : QScrollArea(parent) {
    setObjectName(QStringLiteral("lesson.inspector"));
    setAccessibleName(tr("Inspector"));
    setWidgetResizable(true);
    setFixedWidth(inspectorWidth);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    hide();
}

void Inspector::inspect(const simulation::Stepper& stepper, base::NodeId node, std::optional<std::size_t> send) {
    auto* contents = new QWidget;
    m_lines = theme::padded<QVBoxLayout>(contents, {8, 0, 8, 8}, 2);
    const auto lanes = stepper.situation().lanes();
    const auto& situation = *std::ranges::find(lanes, node, &simulation::NodeSituation::node);
    if (send) addLines(lessons::message_lines(stepper.trace()[*send]));
    if (situation.role != simulation::NodeSituation::Role::participant) addReplicas(lessons::replica_table(stepper));
    addLines(lessons::node_lines(stepper, situation));
    m_lines->addStretch();
    setWidget(contents);
    contents->setBackgroundRole(QPalette::Base);
}

void Inspector::addReplicas(const lessons::ReplicaTable& table) {
    if (table.replicas.empty()) return;
    addLines({{lessons::InspectorLine::Kind::heading, table.heading}});
    auto* grid = theme::tight<QGridLayout>(nullptr, 3);
    m_lines->addLayout(grid);
    const auto addName = [&](const QString& text, int row, int column) {
        auto* label = projectorLabel("inspector.name", projectorFont(), nullptr);
        label->setText(text);
        label->setWordWrap(false);
        label->setAlignment(Qt::AlignCenter);
        grid->addWidget(label, row, column);
    };
    int column = 0;
    for (const auto& replica : table.replicas) {
        addName(feed::qs(replica.node.name()) + u'\n' + feed::localized(replica.round), 0, ++column);
        grid->setColumnStretch(column, 1);
    }
    for (const auto& slot : table.rows) {
        const int row = grid->rowCount();
        addName(feed::qs(slot.name), row, column = 0);
        for (const auto& cell : slot.cells) {
            ++column;
            if (cell.value.empty()) continue;
            auto* box =
                new RecordBox("inspector.entry", feed::localized(cell.value) + u'\n' + feed::localized(cell.round), cell.on_disk, nullptr);
            box->setFont(projectorFont(cell.on_majority));
            box->setWordWrap(false);
            box->setContentsMargins(1, 1, 1, 1);
            box->setAlignment(Qt::AlignCenter);
            grid->addWidget(box, row, column);
        }
    }
}

void Inspector::addLines(const std::vector<lessons::InspectorLine>& lines) {
    using enum lessons::InspectorLine::Kind;
    for (const lessons::InspectorLine& line : lines) {
        widgets::WholeText* label = line.kind == record
                                        ? new RecordBox("inspector.record", {}, line.on_disk, nullptr)
                                        : projectorLabel(line.kind == heading ? "inspector.heading" : "inspector.line", {}, nullptr);
        label->setInk(line.kind == muted ? widgets::Ink::Muted : widgets::Ink::Text);
        label->setFont(projectorFont(line.forced || line.kind == heading));
        label->setText(feed::localized(line.text));
        if (line.kind == heading) m_lines->addSpacing(6);
        m_lines->addWidget(label);
    }
}

}  // namespace indoubt::console::teaching
