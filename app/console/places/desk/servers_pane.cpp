// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/servers_pane.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "base/text.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"
#include "view/advice/evidence.h"

namespace indoubt::console::desk {

// An id has no blanks: it may go on in the next line after any letter. The button beside it copies it as it is.
static QString breakable(const QString& command) {
    QString text;
    for (const QChar letter : command) {
        text += letter;
        if (!letter.isHighSurrogate()) text += QChar(0x200b);
    }
    return text;
}

constexpr int between_questions_ms = 3'000;

using feed::qs;
using theme::TextRole;
using widgets::Ink;

ServersPane::ServersPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("serversPane"));
    setAccessibleName(tr("State of this transaction on each server"));
    theme::tight<QVBoxLayout>(this);
    connect(&m_again, &QTimer::timeout, this, [this] {
        if (isVisible() && !m_held.empty() && m_context.feed->isLive()) m_context.feed->wantTrace(m_held);
    });
    m_again.start(between_questions_ms);
}

// Why a server tells nothing, as it was said when it went silent.
static QString silence(const view::View& view, base::NodeId server) {
    const auto* row = view.node(server);
    return ServersPane::tr("%1 Its prepared transactions remain prepared.")
        .arg(sentenceOf(row && !row->why_down.empty() ? row->why_down : msg("the server is not responding")));
}

// Ages go on between two answers of a server.
QList<ServersPane::Line> ServersPane::linesOf(const view::Transaction& t, const std::vector<events::Event>& events) const {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const auto evidence = advice::evidence_at_servers(events);
    QList<Line> lines;
    for (const auto& branch : t.branches) {
        const auto there = std::ranges::find_if(evidence, [&](const auto& one) { return one.node == branch.node; });
        const bool reached = advice::reached(view, branch.node), prepared = branch.in_doubt();
        const QString asked =
            there == evidence.end()
                ? QString()
                : tr("queried at %1").arg(feed::timeText(there->hlc, m_context.session->zone(), feed::Precision::Seconds));
        lines << Line{Line::Kind::Server, feed::nodeTitle(view, branch.node), prepared ? asked : QString(), qs(branch.node.name())};
        if (!prepared)
            lines << Line{Line::Kind::Words, tr("state"), feed::localized(base::term(branch.state())), {}};
        else if (!reached)
            lines << Line{Line::Kind::Words, tr("state"), silence(view, branch.node), {}};
        else if (there == evidence.end())
            lines << Line{Line::Kind::Words, tr("state"), tr("Querying the server..."), {}};
        if (!prepared || there == evidence.end()) continue;
        for (const events::AtServer& one : there->branches) {
            for (const auto& fact : advice::facts_of(one, t.decision, now - there->hlc)) {
                using Kind = advice::ServerFact::Kind;
                lines << Line{fact.kind == Kind::command ? Line::Kind::Command : Line::Kind::Words,
                              feed::localized(fact.name),
                              feed::localized(fact.text),
                              {}};
            }
        }
    }
    return lines;
}

void ServersPane::showFor(const view::Transaction& transaction, const std::vector<events::Event>& events) {
    const bool held = std::ranges::any_of(transaction.branches, [](const auto& b) { return b.in_doubt(); });
    m_held = held ? transaction.xid : base::Xid{};
    const QList<Line> lines = linesOf(transaction, events);
    if (lines == m_lines) return;
    const auto alike = [](const Line& a, const Line& b) {
        return a.kind == b.kind && a.name == b.name && a.plate == b.plate && (a.kind != Line::Kind::Command || a.text == b.text);
    };
    const bool same = std::equal(lines.begin(), lines.end(), m_lines.begin(), m_lines.end(), alike);
    m_lines = lines;
    if (!same) return build(lines);  // else somebody may be at a button, or have selected a text
    for (qsizetype i = 0; i < lines.size(); ++i)
        if (lines[i].kind != Line::Kind::Command && m_texts[i]->text() != lines[i].text) m_texts[i]->setText(lines[i].text);
}

void ServersPane::build(const QList<Line>& lines) {
    delete m_page;
    m_texts.clear();
    m_page = new QWidget(this);
    auto* grid = new QGridLayout(m_page);
    grid->setContentsMargins(theme::grid::cellPad, 4, theme::grid::pad, theme::grid::pad);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnMinimumWidth(0, 92);
    grid->setColumnStretch(1, 1);
    QPushButton* first = nullptr;
    int row = 0;
    for (const Line& line : lines) {
        const bool server = line.kind == Line::Kind::Server, command = line.kind == Line::Kind::Command;
        auto* text = new widgets::TextLabel(line.text,
                                            command  ? TextRole::Mono
                                            : server ? TextRole::Small
                                                     : TextRole::Body,
                                            server ? Ink::Muted : Ink::Text, m_page);
        m_texts << text;
        if (server) {
            auto* head = new QHBoxLayout;
            head->setContentsMargins(0, row == 0 ? 4 : 12, 0, 2);
            head->setSpacing(8);
            head->addWidget(new widgets::Plate(line.plate, m_page));
            head->addWidget(new widgets::TextLabel(line.name, TextRole::Strong, Ink::Text, m_page));
            head->addStretch();
            head->addWidget(text);
            grid->addLayout(head, row++, 0, 1, 3);
            continue;
        }
        text->setWordWrap(true);
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        if (command) {
            text->setFont(theme::copyable(text->font()));  // "==" stays two signs
            text->setText(breakable(line.text));
            text->setTextInteractionFlags(Qt::NoTextInteraction);
            text->setAccessibleName(line.text);
        }
        grid->addWidget(new widgets::TextLabel(line.name, TextRole::Body, Ink::Muted, m_page), row, 0, Qt::AlignLeft | Qt::AlignTop);
        grid->addWidget(text, row, 1, command ? Qt::AlignVCenter : Qt::AlignTop);
        if (command) {
            auto* copy = widgets::secondaryButton(tr("Copy"), m_page, true);
            copy->setObjectName(QStringLiteral("copyCommand"));
            copy->setAccessibleName(tr("Copy %1").arg(line.text));
            connect(copy, &QPushButton::clicked, this, [this, words = line.text] {
                widgets::copyText(words);
                m_context.navigator->say(tr("Copied. Apply the same outcome on every server. Changes appear here within seconds."));
            });
            grid->addWidget(copy, row, 2, Qt::AlignRight | Qt::AlignTop);
            if (!first) first = copy;
        }
        ++row;
    }
    grid->setRowStretch(row, 1);
    setFocusProxy(first);
    layout()->addWidget(m_page);
    m_page->show();
}

}  // namespace indoubt::console::desk
