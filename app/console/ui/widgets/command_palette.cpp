// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/command_palette.h"

#include <QAbstractListModel>
#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>
#include <utility>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

namespace {

// How many rows an arrow or page key moves the choice in a list; 0 for any other key.
int rowsMovedBy(int key, int page) {
    return key == Qt::Key_Down ? 1 : key == Qt::Key_Up ? -1 : key == Qt::Key_PageDown ? page : key == Qt::Key_PageUp ? -page : 0;
}
constexpr int paletteWidth = 640, fieldHigh = 40, mostRows = 12, mostPerProvider = 50;

// 3: it is a word of the text, 2: a word begins so, 1: it stands within one, 0: nowhere.
int placeOf(const QString& word, const QString& text) {
    int best = 0;
    for (qsizetype at = text.indexOf(word, 0, Qt::CaseInsensitive); at >= 0; at = text.indexOf(word, at + 1, Qt::CaseInsensitive)) {
        const qsizetype end = at + word.size();
        const bool begins = at == 0 || !text[at - 1].isLetterOrNumber(), ends = end == text.size() || !text[end].isLetterOrNumber();
        best = std::max(best, begins && ends ? 3 : begins ? 2 : 1);
    }
    return best;
}

// The least that holds of every word typed.
int placeOfAll(const QString& query, const QString& text) {
    int least = 3;
    for (const QString& word : query.split(u' ', Qt::SkipEmptyParts)) least = std::min(least, placeOf(word, text));
    return least;
}

}  // namespace

static bool isHan(const QString& query) { return !query.isEmpty() && query[0].script() == QChar::Script_Han; }
static int leastOfWord(const QString& query) { return isHan(query) ? 2 : 3; }  // a Chinese word has two signs

static int placeOfName(const QString& query, const PaletteItem& item) {
    if (!item.acts) return std::max({placeOfAll(query, item.text), placeOfAll(query, item.also), placeOfAll(query, item.said)});
    if (query.size() < leastOfWord(query)) return 0;
    // The words as they stand there: "Pay the open payment file" is not called "open file", and "Suspend T" is not called "end". Chinese words have
    // no blanks between them.
    const int name = std::max(placeOf(query, item.text), placeOf(query, item.also));
    return name >= 2 || isHan(query) ? name : 0;
}

int matchScore(const QString& query, const QString& text) {
    int score = 0;
    for (const QString& word : query.split(u' ', Qt::SkipEmptyParts)) {
        const int place = placeOf(word, text);
        if (place == 0) return -1;
        score += 16 * place;
    }
    // The whole word beats the same letters in a longer text.
    return std::max(0, score - static_cast<int>(std::min<qsizetype>(40, std::max<qsizetype>(0, text.size() - query.size()))) / 4);
}

class PaletteModel : public QAbstractListModel {
  public:
    struct Row {
        PaletteProvider* provider;  // nullptr: nothing
        PaletteItem item;
        bool heading;
    };
    using QAbstractListModel::QAbstractListModel;
    QList<Row> rows;
    void set(QList<Row> next) {
        beginResetModel();
        rows = std::move(next);
        endResetModel();
    }
    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override {
        const Row& row = rows[index.row()];
        if (role == Qt::DisplayRole) return row.item.text;
        if (role == Qt::AccessibleTextRole)
            return QStringList{row.item.text, row.item.enabled ? row.item.detail : row.item.why, row.item.key}.join(QStringLiteral(", "));
        return {};
    }
    Qt::ItemFlags flags(const QModelIndex& index) const override {
        const Row& row = rows[index.row()];
        if (row.heading) return Qt::ItemNeverHasChildren;
        return Qt::ItemIsSelectable | Qt::ItemNeverHasChildren | (row.item.enabled ? Qt::ItemIsEnabled : Qt::NoItemFlags);
    }
};

namespace {

class PaletteDelegate : public QStyledItemDelegate {
  public:
    PaletteDelegate(PaletteModel* model, QObject* parent) : QStyledItemDelegate(parent), m_model(model) {}
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {200, grid::popupRow}; }
    void paint(QPainter* p, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const theme::Tokens& t = theme::tokensOf(option.widget);
        const PaletteModel::Row& row = m_model->rows[index.row()];
        const QRect box = option.rect;
        if (row.heading) {
            p->fillRect(box, t.surface);
            theme::drawText(*p, box.adjusted(12, 4, -12, 0), Qt::AlignVCenter | Qt::AlignLeft, row.item.text.toUpper(), TextRole::Caps, t.muted);
            return;
        }
        const bool chosen = (option.state & QStyle::State_Selected) != 0;
        p->fillRect(box, chosen ? t.selection : t.surface);
        if (chosen) p->fillRect(QRect(box.left(), box.top(), 2, box.height()), t.accent);
        QColor ink = row.item.enabled ? QColor() : t.onDisabled;
        if (row.item.glyph != theme::Glyph::None)
            theme::paintGlyph(*p, row.item.glyph, QRectF(box.left() + 12, box.top() + 5, 16, 16), t, ink);
        QRect words = box.adjusted(36, 0, -12, 0);
        if (!row.item.key.isEmpty()) {
            const QSizeF size = KeyHint::size(row.item.key);
            KeyHint::paint(*p, QRectF(words.right() - size.width(), box.center().y() - size.height() / 2 + 1, size.width(), size.height()),
                           row.item.key, t);
            words.setRight(words.right() - static_cast<int>(size.width()) - 8);
        }
        p->setFont(theme::font(TextRole::Reference));
        const bool notice = row.item.id.isEmpty();
        p->setPen(row.item.enabled ? t.text : notice ? t.muted : t.onDisabled);
        const QString text = QFontMetricsF(p->font()).elidedText(row.item.text, Qt::ElideRight, words.width());
        theme::drawTabular(*p, words, Qt::AlignVCenter | Qt::AlignLeft, text);
        words.setLeft(words.left() + static_cast<int>(theme::tabularWidth(p->font(), text)) + 12);
        p->setFont(theme::font(TextRole::Small));
        p->setPen(t.muted);
        const QString detail = row.item.enabled ? row.item.detail : row.item.why;
        if (words.width() > 20)
            theme::drawTabular(*p, words, Qt::AlignVCenter | Qt::AlignLeft,
                               QFontMetricsF(p->font()).elidedText(detail, Qt::ElideRight, words.width()));
    }

  private:
    PaletteModel* m_model;
};

}  // namespace

CommandPalette::CommandPalette(QWidget* window)
    : QFrame(window), m_query(new QLineEdit(this)), m_list(new QListView(this)), m_model(new PaletteModel(this)) {
    setObjectName(QStringLiteral("palette"));
    setAccessibleName(tr("Search and commands"));
    auto* layout = theme::padded<QVBoxLayout>(this, {1, 1, 1, 1}, 0);
    m_query->setObjectName(QStringLiteral("palette.query"));
    m_query->setAccessibleName(tr("Search and commands"));
    m_query->setPlaceholderText(tr("Name, amount, reference, account or command"));
    m_query->setFrame(false);
    m_query->setFixedHeight(fieldHigh);
    m_query->setTextMargins(36, 0, 12, 0);
    m_query->installEventFilter(this);
    m_list->setObjectName(QStringLiteral("palette.list"));
    m_list->setAccessibleName(tr("Results"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new PaletteDelegate(m_model, m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformItemSizes(true);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    layout->addWidget(m_query);
    layout->addSpacing(1);
    layout->addWidget(m_list);
    connect(m_query, &QLineEdit::textChanged, this, &CommandPalette::search);
    connect(m_list, &QListView::clicked, this, [this](const QModelIndex& index) {
        m_list->setCurrentIndex(index);
        take();
    });
    window->installEventFilter(this);
    hide();
}

void CommandPalette::addProvider(PaletteProvider* provider) { m_providers << provider; }

int CommandPalette::rows() const {
    return static_cast<int>(
        std::count_if(m_model->rows.begin(), m_model->rows.end(), [](const auto& row) { return !row.heading && row.provider != nullptr; }));
}

void CommandPalette::open(const QString& query) {
    if (!isVisible()) m_returnFocus = QApplication::focusWidget();
    {
        const QSignalBlocker quiet(m_query);
        m_query->setText(query);
    }
    search(query);
    show();
    raise();
    m_query->setFocus(Qt::OtherFocusReason);
    m_query->end(false);
}

void CommandPalette::refresh() {
    if (!isVisible()) return;
    list(m_query->text(), true);
    if (m_enterWaits) enter();
}

void CommandPalette::search(const QString& query) {
    m_moved = m_enterWaits = false;
    list(query, false);
}

void CommandPalette::list(const QString& query, bool keep) {
    const QString wanted = query.trimmed();
    QString before;
    if (m_list->currentIndex().isValid()) before = m_model->rows[m_list->currentIndex().row()].item.id;
    const auto remark = [](const QString& text) { return PaletteModel::Row{nullptr, {{}, text, {}, {}, theme::Glyph::None, false, {}}, false}; };
    QList<PaletteModel::Row> rows, first;
    bool meant = false;  // something found is called so: a customer, a reference
    for (PaletteProvider* provider : m_providers) {
        QList<PaletteItem> items = provider->search(wanted);
        bool called = false;
        if (provider->ranked())
            meant = meant || std::any_of(items.begin(), items.end(), [&](const PaletteItem& item) {
                        return item.enabled && placeOfAll(wanted, item.text + u' ' + item.detail) >= 2;
                    });
        if (!provider->ranked() && !wanted.isEmpty()) {
            QList<std::pair<int, PaletteItem>> scored;
            for (PaletteItem& item : items) {
                const int place = placeOfName(wanted, item);
                called = called || (wanted.size() >= leastOfWord(wanted) && place >= (meant ? 3 : 2));
                // What a thing is called counts twice what is said about it.
                const int name = matchScore(wanted, item.text), also = std::max(matchScore(wanted, item.also), matchScore(wanted, item.said)),
                          detail = matchScore(wanted, item.detail);
                const int score = std::max({name < 0 ? -1 : name * 2 + 1, also < 0 ? -1 : also * 2, detail});
                if (score >= 0) scored.append({item.acts && place == 0 ? 0 : score, std::move(item)});  // below all that Enter may take
            }
            std::stable_sort(scored.begin(), scored.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
            items.clear();
            for (auto& [score, item] : scored) items << std::move(item);
        }
        if (items.isEmpty()) continue;
        // An action that is called so stands before payments in which the word merely occurs somewhere. Half a word that begins a customer's
        // name as well means the customer.
        auto& into = called ? first : rows;
        into.append({provider, {.id = {}, .text = provider->heading(), .detail = {}, .key = {}, .why = {}}, true});
        const qsizetype shown = std::min<qsizetype>(items.size(), mostPerProvider);
        for (qsizetype i = 0; i < shown; ++i) into.append({provider, items[i], false});
        if (shown < items.size()) into << remark(tr("%1 more; keep typing to narrow the results").arg(items.size() - shown));
    }
    rows = first + rows;
    if (rows.isEmpty()) rows << remark(tr("No results"));
    m_model->set(rows);
    int choice = -1, fallback = -1;
    for (int i = 0; i < rows.size(); ++i) {
        if (rows[i].heading || !rows[i].item.enabled) continue;
        // Enter runs nothing that is not called so: what is said about an action finds it, and the arrows choose it.
        if (rows[i].item.yields && fallback < 0) fallback = i;
        if (choice < 0 && !rows[i].item.yields && (rows[i].provider->ranked() || placeOfName(wanted, rows[i].item) > 0)) choice = i;
        if (!before.isEmpty() && rows[i].item.id == before && (wanted.isEmpty() || (keep && m_moved))) choice = i;
    }
    if (choice < 0) choice = fallback;
    m_list->setCurrentIndex(choice < 0 ? QModelIndex() : m_model->index(choice));
    if (choice == 1) m_list->scrollToTop();
    place();
}

// Enter waits for the answers that may change the first entry, so its effect does not depend on how fast they come.
void CommandPalette::enter() {
    const QString wanted = m_query->text().trimmed();
    const PaletteModel::Row* row = m_list->currentIndex().isValid() ? &m_model->rows[m_list->currentIndex().row()] : nullptr;
    const bool named = row != nullptr && row->provider != nullptr && !row->provider->ranked() && wanted.size() >= leastOfWord(wanted) &&
                       placeOfName(wanted, row->item) == 3;
    m_enterWaits = !m_moved && !named && std::ranges::any_of(m_providers, &PaletteProvider::searching);
    if (m_enterWaits) return;
    // An uncertain entry must be chosen, with the arrows or a second Enter.
    if (row == nullptr || !row->item.uncertain || std::exchange(m_moved, true)) take();
}

void CommandPalette::take() {
    const QModelIndex index = m_list->currentIndex();
    if (!index.isValid()) return;
    const PaletteModel::Row row = m_model->rows[index.row()];
    if (row.heading || !row.item.enabled || row.provider == nullptr) return;
    dismiss();
    row.provider->choose(row.item.id);
}

void CommandPalette::dismiss() {
    if (!isVisible()) return;
    // Hiding takes the focus away, which would look like a click elsewhere: take the way back first.
    const QPointer<QWidget> back = m_returnFocus;
    m_returnFocus = nullptr;
    hide();
    if (back != nullptr) back->setFocus(Qt::PopupFocusReason);
    else if (QWidget* next = window()->focusWidget()) next->clearFocus();  // Qt has passed the focus on, perhaps to a button that acts.
    emit closed();
}

void CommandPalette::place() {
    QWidget* window = parentWidget();
    const int width = std::min(paletteWidth, window->width() - 24);
    const int shown = std::min<int>(mostRows, m_model->rowCount());
    const int height = std::min(fieldHigh + shown * grid::popupRow + 9, window->height() - grid::band - 8);
    setGeometry((window->width() - width) / 2, grid::band - 4, width, height);
}

bool CommandPalette::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parentWidget()) {
        if (event->type() == QEvent::Resize && isVisible()) place();
        return false;
    }
    if (watched != m_query) return false;
    if (event->type() == QEvent::FocusOut && static_cast<QFocusEvent*>(event)->reason() != Qt::PopupFocusReason) {
        // A click elsewhere closes it and keeps the focus that it chose.
        m_returnFocus = nullptr;
        dismiss();
        return false;
    }
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) {
        event->accept();
        return true;
    }
    if (event->type() != QEvent::KeyPress) return false;
    auto* key = static_cast<QKeyEvent*>(event);
    const auto move = [this](int by) {
        m_moved = true;
        m_enterWaits = false;
        int row = m_list->currentIndex().row();
        for (int left = std::abs(by); left > 0; --left) {
            int next = row + (by > 0 ? 1 : -1);
            while (next >= 0 && next < m_model->rowCount() && (m_model->flags(m_model->index(next)) & Qt::ItemIsEnabled) == 0)
                next += by > 0 ? 1 : -1;
            if (next < 0 || next >= m_model->rowCount()) break;
            row = next;
        }
        if (row >= 0) m_list->setCurrentIndex(m_model->index(row));
    };
    if (const int by = rowsMovedBy(key->key(), mostRows - 2)) {
        move(by);
        return true;
    }
    switch (key->key()) {
        case Qt::Key_Return:
        case Qt::Key_Enter:
            enter();
            return true;
        case Qt::Key_Tab:
        case Qt::Key_Backtab:
            return true;
        case Qt::Key_Escape:
            dismiss();
            return true;
        default:
            return false;
    }
}

void CommandPalette::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    p.setPen(QPen(t.accent, 1));
    p.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    p.fillRect(QRect(1, fieldHigh + 1, width() - 2, 1), t.divider);
    theme::paintGlyph(p, theme::Glyph::Search, QRectF(13, 13, 16, 16), t);
}

}  // namespace indoubt::console::widgets
