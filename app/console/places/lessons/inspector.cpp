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

QString roundText(bool isTerm, std::uint64_t round) { return feed::localized(isTerm ? msg("term %1", round) : msg("ballot %1", round)); }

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
    const auto& situation = *std::ranges::find(stepper.situation().nodes, node, &simulation::NodeSituation::node);
    if (send) addMessage(stepper.trace()[*send]);
    if (situation.role != simulation::NodeSituation::Role::participant) addReplicas(stepper);
    addNode(situation, stepper.inspect(node));
    m_lines->addStretch();
    setWidget(contents);
    contents->setBackgroundRole(QPalette::Base);
}

void Inspector::addMessage(const events::Event& send) {
    const events::Message& message = *send.message();
    addHeading(
        tr("%1 from %2 to %3").arg(feed::qs(events::word(message.kind)), feed::qs(message.from.name()), feed::qs(message.to.name())));
    const std::vector<Text> details = simulation::message_details(send);
    if (!details.empty()) addLine(feed::localized(base::join(details)));
}

void Inspector::addReplicas(const simulation::Stepper& stepper) {
    const commit::Declared& protocol = commit::declared_of(stepper.plan().setup.protocol.name);
    if (!protocol.replicates && !protocol.acceptors) return;
    addHeading(protocol.replicates ? tr("Raft logs (bold: stored on a majority)") : tr("Accepted votes (bold: stored on a majority)"));
    auto* grid = theme::tight<QGridLayout>(nullptr, 3);
    m_lines->addLayout(grid);
    const auto addName = [&](const QString& text, int row, int column) {
        auto* label = projectorLabel("inspector.name", projectorFont(), nullptr);
        label->setText(text);
        label->setWordWrap(false);
        label->setAlignment(Qt::AlignCenter);
        grid->addWidget(label, row, column);
    };
    std::map<simulation::ReplicatedSlot, std::map<int, simulation::ReplicatedValue>> rows;
    int column = 0;
    for (const simulation::NodeSituation& node : stepper.situation().nodes) {
        if (node.role == simulation::NodeSituation::Role::participant) continue;
        addName(feed::qs(node.node.name()) + u'\n' + roundText(protocol.replicates, node.term + node.ballot), 0, ++column);
        grid->setColumnStretch(column, 1);
        for (const auto& [slot, value] : stepper.inspect(node.node).replicated) rows[slot][column] = value;
    }
    for (const auto& [slot, values] : rows) {
        const int row = grid->rowCount();
        addName(protocol.replicates ? QString::number(slot.index) : feed::qs(slot.instance), row, 0);
        for (const auto& [at, value] : values) {
            const QString words = feed::localized(value.value) + u'\n' + roundText(protocol.replicates, value.round);
            auto* box = new RecordBox("inspector.entry", words, value.on_disk, nullptr);
            const auto copies = std::ranges::count_if(values, [&, &wanted = value](const auto& other) { return other.second == wanted; });
            box->setFont(projectorFont(value.on_disk && 2 * copies > column));
            box->setWordWrap(false);
            box->setContentsMargins(1, 1, 1, 1);
            box->setAlignment(Qt::AlignCenter);
            grid->addWidget(box, row, at);
        }
    }
}

void Inspector::addNode(const simulation::NodeSituation& node, const simulation::NodeDetails& details) {
    const QString name = feed::qs(node.node.name());
    addHeading(tr("Log of %1").arg(name));
    if (details.log.empty()) addLine(tr("No records"), true);
    for (const simulation::LogLine& line : details.log) {
        const QString state = line.forced ? (line.on_disk ? tr("forced") : tr("being forced"))
                                          : (line.on_disk ? tr("not forced, on disk") : tr("not forced, only in memory"));
        auto* box = new RecordBox("inspector.record", feed::localized(line.text) + QStringLiteral(" · ") + state, line.on_disk, nullptr);
        box->setFont(projectorFont(line.forced));
        m_lines->addWidget(box);
    }
    if (!node.up) return addLine(tr("%1 is down. It will restart from this log alone.").arg(name), true);
    if (node.role == simulation::NodeSituation::Role::participant) addList(tr("Locks"), details.locks, tr("No locks"));
    addList(tr("A crash would erase"), details.erased_by_crash, tr("Nothing that the protocol needs"));
}

void Inspector::addHeading(const QString& text) {
    auto* label = projectorLabel("inspector.heading", projectorFont(true), nullptr);
    label->setText(text);
    m_lines->addSpacing(6);
    m_lines->addWidget(label);
}

void Inspector::addLine(const QString& text, bool muted) {
    auto* label = projectorLabel("inspector.line", projectorFont(), nullptr);
    label->setInk(muted ? widgets::Ink::Muted : widgets::Ink::Text);
    label->setText(text);
    m_lines->addWidget(label);
}

void Inspector::addList(const QString& heading, const std::vector<Text>& lines, const QString& ifEmpty) {
    addHeading(heading);
    if (lines.empty()) addLine(ifEmpty, true);
    for (const Text& line : lines) addLine(feed::localized(line));
}

}  // namespace indoubt::console::teaching
