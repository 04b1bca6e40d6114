// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/cause_rows.h"

#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/text/cause_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

static QString causeOf(const QWidget* row) { return row->property("cause").toString(); }

std::vector<view::Cause> stuckCauses(const feed::Feed& feed) {
    std::vector<view::Cause> causes = feed.causes();
    std::erase_if(causes, [](const view::Cause& cause) { return cause.kind == view::Cause::Kind::rule; });
    return causes;
}

CauseRows::CauseRows(const feed::Context& context, QWidget* parent)
    : QWidget(parent), m_context(context), m_more(new widgets::CountRow(theme::Glyph::More, {}, this)) {
    constexpr int indent = 20;
    theme::padded<QVBoxLayout>(this, {indent, 0, 0, 0}, 0)->addWidget(m_more);
    m_more->setObjectName(QStringLiteral("deskMoreCauses"));
    m_more->setCheckable(false);
    m_more->setDivider(false);
    m_more->hide();
    connect(m_more, &QAbstractButton::clicked, this, &CauseRows::list);
}

widgets::CountRow* CauseRows::addRow(const QString& key) {
    auto* row = new widgets::CountRow(theme::Glyph::None, {}, this);
    row->setObjectName(QStringLiteral("deskCause.") + key);
    row->setProperty("cause", key);
    row->setDivider(false);
    connect(row, &QAbstractButton::clicked, this, [this, key] { emit chosen(key); });
    return row;
}

int CauseRows::arrange(const std::vector<view::Cause>& causes, int room) {
    const int count = static_cast<int>(causes.size()), named = count <= room ? count : std::max(0, room - 1);
    auto* lines = static_cast<QVBoxLayout*>(layout());
    QList<widgets::CountRow*> unused = std::exchange(m_rows, {});
    for (int i = 0; i < named; ++i) {
        const QString key = feed::keyOf(causes[static_cast<std::size_t>(i)]);
        const auto known = std::ranges::find(unused, key, causeOf);
        auto* row = known == unused.end() ? addRow(key) : unused.takeAt(known - unused.begin());
        m_rows << row;
        if (lines->indexOf(row) == i) continue;
        lines->removeWidget(row);
        lines->insertWidget(i, row);
        row->show();
    }
    for (auto* row : unused) {
        widgets::restFocus(row);
        row->setObjectName({});
        row->hide();
        row->deleteLater();
    }
    const bool more = named < count && room > 0;
    if (!more) widgets::restFocus(m_more);
    m_more->setVisible(more);
    m_more->setText(named == 0 ? tr("%1 causes...").arg(count) : tr("%1 more causes...").arg(count - named));
    m_more->setValue({});
    return named + (more ? 1 : 0);
}

void CauseRows::describe(const std::vector<view::Cause>& causes, const QString& chosen) {
    for (auto* row : m_rows) {
        const auto cause = std::ranges::find(causes, causeOf(row), feed::keyOf);
        feed::CauseWords words;
        words.glyph = theme::Glyph::Check;
        words.title = tr("Resolved");
        if (cause != causes.end()) words = feed::headOf(m_context.feed->view(), *cause, m_context.feed->nowHlc(), *m_context.session);
        row->setGlyph(words.glyph);
        row->setText(words.title);
        row->setShortcut({});  // An ampersand in a name is not a mnemonic.
        row->setValue(cause == causes.end() || cause->payments.empty() ? QString() : feed::countText(cause->payments.size()));
        row->setToolTip(QStringList{words.title, words.allSize, words.due}.join(u'\n').trimmed());
        row->setChecked(causeOf(row) == chosen);
    }
}

// The list shows the causes as of when it opened. Choosing one shows its current payments.
void CauseRows::list() {
    auto* menu = widgets::popupMenu("causesMenu", this);
    menu->setAccessibleName(tr("Causes: choose one to select its payments"));
    for (const auto& cause : stuckCauses(*m_context.feed)) {
        const auto words = feed::headOf(m_context.feed->view(), cause, m_context.feed->nowHlc(), *m_context.session);
        const QString size =
            !cause.payments.empty() ? feed::counted(cause.payments.size(), tr("1 payment"), tr("%1 payments")) : words.size;
        const QString text = tr("%1: %2", "a cause, and how much waits for it").arg(words.title, size);
        auto* entry = menu->addAction(theme::glyphIcon(words.glyph), widgets::buttonText(text));
        entry->setObjectName(QStringLiteral("causesMenu.") + words.key);
        entry->setEnabled(!cause.payments.empty());
        connect(entry, &QAction::triggered, this, [this, key = words.key] { emit chosen(key); });
    }
    const auto entries = menu->actions();
    const auto first = std::ranges::find_if(entries, [](const QAction* entry) { return entry->isEnabled(); });
    if (first != entries.end()) menu->setActiveAction(*first);
    menu->popup(mapToGlobal(QPoint(0, height())));
}

}  // namespace indoubt::console::desk
