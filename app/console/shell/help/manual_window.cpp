// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/help/manual_window.h"

#include <QAbstractTextDocumentLayout>
#include <QCheckBox>
#include <QFile>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QShortcut>
#include <QSplitter>
#include <QStyledItemDelegate>
#include <QSvgRenderer>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

constexpr int manualImageWidth = 680;

// Qt joins listings that follow each other, and drops their titles.
QString withSeparateListings(QString markdown) {
    static const QRegularExpression titled(QStringLiteral("^```(\\w+) title=\"([^\"]+)\".*$"), QRegularExpression::MultilineOption);
    static const QRegularExpression adjacent(QStringLiteral("^```\\n\\s*(<!--.*-->\\s*)*```"), QRegularExpression::MultilineOption);
    return markdown.replace(titled, QStringLiteral("**\\2**\n\n```\\1")).replace(adjacent, QStringLiteral("```\n\n&nbsp;\n\n```"));
}

// Qt reads Markdown, but gives headings no anchors, and tables and code no style.
class ManualPage : public QTextBrowser {
  public:
    ManualPage() { document()->setDocumentMargin(20); }

    QVariant loadResource(int type, const QUrl& name) override {
        if (type != QTextDocument::ImageResource)
            return withSeparateListings(QString::fromUtf8(QTextBrowser::loadResource(type, name).toByteArray()));
        const QString path = u':' + source().resolved(name).path();
        QImage image = QImage(path).convertedTo(QImage::Format_RGB32);
        if (QSvgRenderer drawing; path.endsWith(QLatin1String(".svg")) && drawing.load(path)) {
            image = QImage(drawing.defaultSize() * 2, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            drawing.render(&painter);
        }
        const qreal ratio = devicePixelRatioF();
        if (image.width() > manualImageWidth * ratio)
            image = image.scaledToWidth(qRound(manualImageWidth * ratio), Qt::SmoothTransformation);
        image.setDevicePixelRatio(ratio);
        return image;
    }

  protected:
    void doSetSource(const QUrl& url, QTextDocument::ResourceType /*type*/) override {
        if (!url.isRelative() && url.scheme() != QLatin1String("qrc")) return;
        const QUrl target = source().resolved(url);
        QTextBrowser::doSetSource(target, QTextDocument::MarkdownResource);
        applyStyle();  // Qt reads a styled page again, even for a link within it.
        if (!target.hasFragment()) return;
        // This finishes the layout, which is otherwise done in steps, and would move the heading.
        document()->documentLayout()->blockBoundingRect(document()->lastBlock());
        (void)document()->pageCount();
        scrollToAnchor(target.fragment());
    }

  public:
    void backward() override {
        QTextBrowser::backward();
        applyStyle();
    }
    void forward() override {
        QTextBrowser::forward();
        applyStyle();
    }

  private:
    // Underlines the links, and makes an image share the width with the other columns of its table.
    static void styleFragments(const QTextBlock& block, int columns) {
        for (const QTextLayout::FormatRange& range : block.textFormats()) {
            QTextCursor cursor(block);
            cursor.setPosition(block.position() + range.start);
            cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
            QTextCharFormat format = range.format;
            if (!format.anchorHref().isEmpty()) format.setFontUnderline(true);
            if (format.isImageFormat() && columns > 1) format.setProperty(QTextFormat::ImageWidth, qreal{manualImageWidth} / columns);
            if (format != range.format) cursor.setCharFormat(format);
        }
    }

    void applyStyle() {
        const theme::Tokens& tokens = theme::tokensOf(this);
        QTextCursor cursor(document());
        cursor.beginEditBlock();
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            cursor.setPosition(block.position());
            if (format.hasProperty(QTextFormat::BlockCodeLanguage)) {
                format.setBackground(tokens.panel);
                format.setNonBreakableLines(false);
            } else if (!cursor.currentTable()) {
                format.setTopMargin(format.headingLevel() > 0 ? 16 : block.textList() ? 2 : 8);
                format.setBottomMargin(block.textList() ? 2 : 8);
            }
            cursor.setBlockFormat(format);
            styleFragments(block, cursor.currentTable() ? cursor.currentTable()->columns() : 1);
            if (format.headingLevel() == 0) continue;
            QTextCharFormat anchor;
            anchor.setAnchor(true);
            anchor.setAnchorNames({anchorOf(block.text())});
            cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
            cursor.mergeCharFormat(anchor);
        }
        for (QTextFrame* frame : document()->rootFrame()->childFrames()) {
            auto* table = qobject_cast<QTextTable*>(frame);
            if (!table) continue;
            QTextTableFormat format = table->format();
            format.setBorder(0.5);
            format.setBorderCollapse(false);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setCellSpacing(0);
            format.setBorderBrush(tokens.border);
            format.setCellPadding(5);
            format.setTopMargin(8);
            table->setFormat(format);
        }
        cursor.endEditBlock();
    }
};

constexpr int excerptRole = Qt::AccessibleDescriptionRole;

// Draws a search result as its title above its excerpt.
class ExcerptDelegate : public QStyledItemDelegate {
  public:
    explicit ExcerptDelegate(QListWidget* list) : QStyledItemDelegate(list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto document = laidOut(index);
        return document ? document->size().toSize() : QStyledItemDelegate::sizeHint(option, index);
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto document = laidOut(index);
        if (!document) return QStyledItemDelegate::paint(painter, option, index);
        m_list->style()->drawControl(QStyle::CE_ItemViewItem, &option, painter, m_list);
        QAbstractTextDocumentLayout::PaintContext context;
        context.palette.setBrush(QPalette::Text,
                                 option.state.testFlag(QStyle::State_Selected) ? option.palette.highlightedText() : option.palette.text());
        painter->save();
        painter->translate(option.rect.topLeft());
        document->documentLayout()->draw(painter, context);
        painter->restore();
    }

  private:
    // Null for a row without an excerpt.
    std::unique_ptr<QTextDocument> laidOut(const QModelIndex& index) const {
        const QString excerpt = index.data(excerptRole).toString();
        if (excerpt.isEmpty()) return nullptr;
        auto document = std::make_unique<QTextDocument>();
        document->setDocumentMargin(6);
        document->setTextWidth(m_list->viewport()->width());
        QTextCursor cursor(document.get());
        QTextCharFormat format;
        format.setFont(theme::font(theme::TextRole::Strong));
        cursor.insertText(index.data().toString(), format);
        format.setFont(theme::font(theme::TextRole::Small));
        cursor.insertText(u'\n' + excerpt, format);
        return document;
    }

    QListWidget* m_list;
};

// The links of the manual's first page, below their headings.
QList<ManualEntry> tableOfContents(bool withInternals) {
    static const QRegularExpression item(QStringLiteral("^## (.+)$|\\[([^\\]]+)\\]\\(([^)#]+)\\)"), QRegularExpression::MultilineOption);
    QFile file(manualFolder() + QStringLiteral("README.md"));
    QList<ManualEntry> entries;
    if (!file.open(QIODevice::ReadOnly)) return entries;
    for (auto found = item.globalMatch(QString::fromUtf8(file.readAll())); found.hasNext();) {
        const auto match = found.next();
        if (match.captured(1) == u"Internals" && !withInternals) break;
        if (match.hasCaptured(1))
            entries << ManualEntry{QStringLiteral("README.md"), anchorOf(match.captured(1)), match.captured(1)};
        else if (!entries.isEmpty())
            entries << ManualEntry{match.captured(3), {}, match.captured(2).left(1).toUpper() + match.captured(2).mid(1)};
    }
    return entries;
}

}  // namespace

ManualWindow::ManualWindow(QWidget* parent)
    : QWidget(parent, Qt::Window),
      m_search(new QLineEdit),
      m_internals(new QCheckBox(tr("Include internals"))),
      m_list(new QListWidget),
      m_page(new ManualPage) {
    setObjectName("manual");
    setProperty("needsNoCluster", true);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Manual"));
    resize(QSize(1100, 760).boundedTo(parent->size()));
    m_search->setObjectName("manual.search");
    m_search->setAccessibleName(tr("Search the manual"));
    m_search->setPlaceholderText(tr("Search the manual (in English)"));
    m_search->setClearButtonEnabled(true);
    m_list->setObjectName("manual.list");
    m_list->setAccessibleName(tr("Contents and results"));
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setWordWrap(true);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setItemDelegate(new ExcerptDelegate(m_list));
    m_internals->setObjectName("manual.internals");
    m_page->setObjectName("manual.page");
    m_page->setAccessibleName(tr("Page of the manual"));
    m_page->setFrameShape(QFrame::NoFrame);
    auto* back = widgets::iconButton(theme::Glyph::ChevronLeft, tr("Previous page"));
    back->setEnabled(false);
    auto* side = new QWidget;
    auto* column = theme::padded<QVBoxLayout>(side, {8, 8, 8, 8}, 8);
    auto* head = new QHBoxLayout;
    head->addWidget(back);
    head->addWidget(m_search, 1);
    column->addLayout(head);
    column->addWidget(m_list, 1);
    column->addWidget(m_internals);
    auto* splitter = new QSplitter;
    splitter->addWidget(side);
    splitter->addWidget(m_page);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({320, 780});
    theme::tight<QHBoxLayout>(this)->addWidget(splitter);

    connect(back, &QPushButton::clicked, m_page, &QTextBrowser::backward);
    connect(m_page, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(m_search, &QLineEdit::textChanged, this, &ManualWindow::listEntries);
    connect(m_internals, &QCheckBox::toggled, this, &ManualWindow::listEntries);
    connect(m_search, &QLineEdit::returnPressed, this, [this] {
        m_list->setCurrentRow(0);
        m_list->setFocus();
    });
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0 && row < m_entries.size()) showEntry(m_entries[row]);
    });
    connect(m_page, &QTextBrowser::sourceChanged, this, &ManualWindow::markOpenPage);
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, m_search, qOverload<>(&QWidget::setFocus));
    for (const auto key : {QKeySequence::Cancel, QKeySequence::Close})
        connect(new QShortcut(key, this), &QShortcut::activated, this, &QWidget::close);
    listEntries();
}

void ManualWindow::open(QWidget* window, const QString& place) {
    auto* manual = window->findChild<ManualWindow*>();
    if (!manual) manual = new ManualWindow(window);
    manual->show();
    manual->showEntry(manualEntryFor(place));
    manual->raise();
    manual->activateWindow();
    manual->m_search->setFocus();
}

void ManualWindow::showEntry(const ManualEntry& entry) {
    QUrl url(QStringLiteral("qrc") + manualFolder() + entry.page);
    if (!entry.anchor.isEmpty()) url.setFragment(entry.anchor);
    m_page->setSource(url);
}

void ManualWindow::listEntries() {
    constexpr qsizetype resultsMax = 100;
    const bool searching = !m_search->text().trimmed().isEmpty();
    m_entries = searching ? searchManual(m_search->text(), m_internals->isChecked()) : tableOfContents(m_internals->isChecked());
    const qsizetype total = m_entries.size();
    if (searching) m_entries = m_entries.mid(0, resultsMax);
    m_list->clear();
    for (const ManualEntry& entry : std::as_const(m_entries)) {
        auto* item = new QListWidgetItem(entry.title);
        item->setData(excerptRole, entry.excerpt);
        if (!searching && !entry.anchor.isEmpty()) item->setFont(theme::font(theme::TextRole::Strong));
        m_list->addItem(item);  // Changing an item that is in the list lays out all rows again.
    }
    if (total == 0 || total > m_entries.size())
        (new QListWidgetItem(total == 0 ? tr("No results") : tr("%1 more results; add a word").arg(total - m_entries.size()), m_list))
            ->setFlags({});
    markOpenPage();
}

void ManualWindow::markOpenPage() {
    if (!m_search->text().trimmed().isEmpty()) return;
    const QString open = m_page->source().path();
    const auto isOpen = [&open](const ManualEntry& entry) { return open.endsWith(u'/' + entry.page); };
    if (m_list->currentRow() >= 0 && isOpen(m_entries[m_list->currentRow()])) return;
    const auto entry = std::ranges::find_if(m_entries, isOpen);
    const QSignalBlocker blocker(m_list);
    m_list->setCurrentRow(entry == m_entries.end() ? -1 : static_cast<int>(entry - m_entries.begin()));
}

}  // namespace indoubt::console::shell
