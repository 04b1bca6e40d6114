// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/fact_list.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QScrollArea>
#include <QTimer>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/whole_text.h"

namespace indoubt::console::xa {

using theme::TextRole;
using widgets::Ink;

Line Line::code(const QString& label, const std::string& exact) { return {Kind::Code, feed::qs(exact), label, {}, feed::exact(exact)}; }

class FactList::Row : public QWidget {
  public:
    Row(Line::Kind kind, bool first, QWidget* parent) : QWidget(parent) {
        using Kind = Line::Kind;
        constexpr int label_width = 112;
        const int above = first ? 0 : kind == Kind::Heading ? 14 : kind == Kind::Title ? 4 : 0;
        auto* layout = theme::padded<QHBoxLayout>(this, {0, above, 0, 0}, 8);
        m_glyph = new widgets::GlyphLabel(theme::Glyph::None, theme::grid::glyph, this);
        const TextRole role = kind == Kind::Heading  ? TextRole::Caps
                              : kind == Kind::Title  ? TextRole::Strong
                              : kind == Kind::Code   ? TextRole::Mono
                              : kind == Kind::Remark ? TextRole::Small
                                                     : TextRole::Body;
        m_text = new widgets::WholeText(role, kind == Kind::Heading || kind == Kind::Remark ? Ink::Muted : Ink::Text, this);
        m_label = new widgets::WholeText(TextRole::Body, Ink::Muted, this);
        for (auto* label : {m_text, m_label}) label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        layout->addWidget(m_glyph, 0, Qt::AlignTop);
        if (kind == Kind::Title) {
            m_text->setWordWrap(false);
            layout->addWidget(m_text);
            layout->addWidget(m_label, 1);
        } else {
            m_label->setFixedWidth(label_width);
            m_label->setVisible(kind == Kind::Fact || kind == Kind::Code);
            layout->addWidget(m_label);
            layout->addWidget(m_text, 1);
        }
        if (kind == Kind::Code) addCopyButton(layout);
    }

    void showLine(const Line& line) {
        m_glyph->setGlyph(line.glyph);
        m_glyph->setVisible(line.glyph != theme::Glyph::None);
        m_text->setText(line.text);
        m_label->setText(line.label);
        m_copied = line.copied;
        if (m_copy) m_copy->setAccessibleName(FactList::tr("Copy: %1").arg(line.label));
    }

  private:
    void addCopyButton(QHBoxLayout* layout) {
        constexpr int confirmation_ms = 1500;
        m_text->setFont(theme::copyable(m_text->font()));
        m_copy = widgets::iconButton(theme::Glyph::Copy, FactList::tr("Copy"), this);
        m_copy->setObjectName(QStringLiteral("xa.copy"));
        layout->addWidget(m_copy, 0, Qt::AlignTop);
        for (auto* label : {m_text, m_label}) label->setContentsMargins(0, 4, 0, 0);
        connect(m_copy, &QPushButton::clicked, this, [this] {
            widgets::copyText(m_copied);
            m_copy->setIcon(theme::glyphIcon(theme::Glyph::Check));
            QTimer::singleShot(confirmation_ms, this, [this] { m_copy->setIcon(theme::glyphIcon(theme::Glyph::Copy)); });
        });
    }

    widgets::GlyphLabel* m_glyph;
    widgets::WholeText *m_text, *m_label;
    QPushButton* m_copy = nullptr;
    QString m_copied;
};

FactList::FactList(const char* name, QWidget* parent) : QWidget(parent), m_layout(theme::padded<QVBoxLayout>(this, {14, 10, 14, 10}, 5)) {
    setObjectName(QLatin1String(name));
}

void FactList::setLines(const QList<Line>& lines) {
    for (int i = 0; i < lines.size(); ++i) {
        const bool exists = i < m_lines.size();
        if (exists && lines[i] == m_lines[i]) continue;
        if (!exists || lines[i].kind != m_lines[i].kind) {
            if (exists) delete m_rows.takeAt(i);
            m_rows.insert(i, new Row(lines[i].kind, i == 0, this));
            m_layout->insertWidget(i, m_rows[i]);
        }
        m_rows[i]->showLine(lines[i]);
        m_rows[i]->show();
    }
    while (m_rows.size() > lines.size()) delete m_rows.takeLast();
    m_lines = lines;
}

QScrollArea* FactList::scrolled(const QString& accessibleName) {
    auto* area = new QScrollArea(parentWidget());
    area->setAccessibleName(accessibleName);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(this);
    m_layout->addStretch(1);
    return area;
}

void FactList::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const theme::Tokens& tokens = theme::tokensOf(this);
    painter.fillRect(rect(), m_warning ? tokens.blockedTint : tokens.surface);
}

}  // namespace indoubt::console::xa
