// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/completion_popup.h"

#include <QCompleter>
#include <QEvent>
#include <QPainter>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

namespace {
constexpr int popupWidth = 446, headHigh = 26, footHigh = 26, mostChoices = 7;
}

class CompletionPopup::Delegate : public QStyledItemDelegate {
  public:
    explicit Delegate(CompletionPopup& popup) : QStyledItemDelegate(&popup), m_popup(popup) {}
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {0, grid::popupRow}; }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QPainter& p = *painter;
        const theme::Tokens& t = theme::tokensOf(m_popup.m_field);
        const Completion item = m_popup.m_list.items.value(index.row());
        const QRect box = option.rect;
        p.fillRect(box, t.surface);
        if (index == m_popup.currentIndex()) {
            p.fillRect(box, t.selection);
            p.fillRect(QRect(box.left(), box.top(), 2, box.height()), t.accent);
        }
        const QRect cells = box.adjusted(10, 0, -10, 0);
        theme::drawText(p, cells, Qt::AlignVCenter | Qt::AlignLeft, item.text, TextRole::Mono, t.text);
        const int column = std::max(100, QFontMetrics(p.font()).horizontalAdvance(item.text) + 16);
        p.setFont(theme::font(TextRole::Small));
        const QString count = item.count < 0 ? QString() : theme::groupedNumber(item.count);
        const int right = static_cast<int>(theme::tabularWidth(p.font(), count)) + 12;
        p.setPen(t.muted);
        p.drawText(cells.adjusted(column, 0, -right, 0), Qt::AlignVCenter | Qt::AlignLeft,
                   QFontMetrics(p.font()).elidedText(item.meaning, Qt::ElideRight, cells.width() - column - right));
        p.setPen(item.count == 0 ? t.muted : t.text);
        theme::drawTabular(p, cells, Qt::AlignVCenter | Qt::AlignRight, count);
    }

  private:
    const CompletionPopup& m_popup;
};

// The completer owns the popup. The filter language has already chosen the suggestions, so the completer shows them all.
CompletionPopup::CompletionPopup(FilterField* field) : m_field(field), m_completer(new QCompleter(field)), m_rows(new QStandardItemModel(m_completer)) {
    m_completer->setModel(m_rows);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_completer->setMaxVisibleItems(mostChoices);
    m_completer->setWrapAround(false);
    m_completer->setWidget(field);
    m_completer->setPopup(this);
    setItemDelegate(new Delegate(*this));
    setAccessibleName(tr("Suggestions"));
    setFrameShape(QFrame::NoFrame);
    setEditTriggers(NoEditTriggers);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setViewportMargins(1, headHigh + 1, 1, footHigh + 1);
    setMouseTracking(true);
    connect(this, &QAbstractItemView::entered, this, &QAbstractItemView::setCurrentIndex);
    connect(m_completer, qOverload<const QModelIndex&>(&QCompleter::activated), this, [this](const QModelIndex& index) { emit taken(index.row()); });
}

int CompletionPopup::visibleRows() const { return std::min<int>(mostChoices, static_cast<int>(m_list.items.size())); }

void CompletionPopup::show(const CompletionList& list, int cursorX) {
    const QString before = m_list.items.value(current()).text;
    m_list = list;
    m_rows->clear();
    int chosen = 0;  // Counts that arrive later must not move the choice.
    for (const Completion& item : list.items) {
        if (item.text == before) chosen = m_rows->rowCount();
        QStringList spoken{item.text, item.meaning};
        if (item.count >= 0) spoken << theme::groupedNumber(item.count);
        m_rows->appendRow(new QStandardItem(spoken.join(QLatin1String(", "))));
    }
    setFixedSize(popupWidth, headHigh + visibleRows() * grid::popupRow + footHigh + 2);
    m_completer->complete(QRect(cursorX, 0, popupWidth, m_field->height() + 4));
    setCurrentIndex(model()->index(chosen, 0));
    QWidget::update();
}

QString CompletionPopup::footText() const {
    if (m_list.noun.isEmpty()) return {};
    const int all = std::max(m_list.all, static_cast<int>(m_list.items.size())), seen = visibleRows();
    return seen == all ? QStringLiteral("%1 %2").arg(all).arg(m_list.noun) : tr("%1 of %2 %3").arg(seen).arg(all).arg(m_list.noun);
}

bool CompletionPopup::event(QEvent* event) {
    if (event->type() == QEvent::Paint) {
        paintFrame();
        return true;
    }
    if (event->type() == QEvent::Hide) emit closed();
    return QListView::event(event);
}

// The margins around the rows.
void CompletionPopup::paintFrame() {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(m_field);
    p.fillRect(rect(), t.surface);
    const QRect inner = rect().adjusted(1, 1, -1, -1);

    const QRect head(inner.left(), inner.top(), inner.width(), headHigh);
    const QRect words = head.adjusted(10, 0, -10, 0);
    theme::drawText(p, words, Qt::AlignVCenter | Qt::AlignLeft, m_list.subject, TextRole::AxisStrong, t.text);
    const int after = m_list.subject.isEmpty() ? 0 : QFontMetrics(p.font()).horizontalAdvance(m_list.subject) + 5;
    theme::drawText(p, words.adjusted(after, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, m_list.hint, TextRole::Axis, t.muted);
    p.drawText(words, Qt::AlignVCenter | Qt::AlignRight, m_list.right);

    const QRect foot(inner.left(), inner.bottom() + 1 - footHigh, inner.width(), footHigh);
    p.fillRect(foot, t.panel);
    p.fillRect(QRect(foot.left(), foot.top(), foot.width(), 1), t.divider);
    qreal x = foot.left() + 10;
    const auto key = [&](const QString& name) {
        const QSizeF size = KeyHint::size(name);
        KeyHint::paint(p, QRectF(x, foot.center().y() - size.height() / 2 + 1, size.width(), size.height()), name, t);
        x += size.width() + 5;
    };
    const auto say = [&](const QString& text) {
        theme::drawText(p, QRectF(x, foot.top(), 120, foot.height()), Qt::AlignVCenter | Qt::AlignLeft, text, TextRole::Axis, t.muted);
        x += QFontMetricsF(p.font()).horizontalAdvance(text) + 14;
    };
    key(QStringLiteral("↑"));
    key(QStringLiteral("↓"));
    say(tr("select"));
    key(tr("Tab"));
    say(tr("insert"));
    theme::drawText(p, foot.adjusted(10, 0, -10, 0), Qt::AlignVCenter | Qt::AlignRight, footText(), TextRole::Axis, t.muted);

    p.setPen(QPen(t.fieldEdge, 1));
    p.setBrush(Qt::NoBrush);
    p.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
}

}  // namespace indoubt::console::widgets
