// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/alert_bar.h"

#include <QAccessible>
#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QTextLayout>
#include <QTimer>
#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

AlertBar::AlertBar(QWidget* parent)
    : QWidget(parent),
      m_remark(new TextLabel({}, TextRole::Small, Ink::Muted)),
      m_acknowledge(secondaryButton(tr("Acknowledge"), nullptr, true)),
      m_open(primaryButton(tr("Open"))) {
    setFixedHeight(grid::alert);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    letFocusRest(this);
    describe(this, QAccessible::AlertMessage, [this] { return (text() + u' ' + (m_calm ? QString() : m_remark->text())).trimmed(); });
    theme::setCompact(m_open);
    auto* layout = theme::padded<QHBoxLayout>(this, {0, 0, grid::cellPad, 1}, 8);
    layout->addStretch(1);
    layout->addWidget(m_remark);
    layout->addWidget(m_acknowledge);
    layout->addWidget(m_open);
    m_acknowledge->setObjectName(QStringLiteral("acknowledge"));
    connect(m_acknowledge, &QPushButton::clicked, this, &AlertBar::acknowledged);
    connect(m_open, &QPushButton::clicked, this, &AlertBar::opened);
}

void AlertBar::setText(const QString& strong, const QString& words, const QString& remark, theme::Glyph glyph) {
    const bool isNew = m_strong.isEmpty();
    m_calm = false;
    m_acknowledge->setVisible(m_buttons);
    m_open->setVisible(m_buttons);
    m_strong = strong;
    m_words = words;
    m_glyph = glyph;
    if (m_remark->text() != remark) m_remark->setText(remark);
    setAccessibleName(strong + QLatin1Char(' ') + words);
    makeRoom();
    if (isNew) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
    update();
}

void AlertBar::leaveButtons() {
    restFocus(m_acknowledge);
    restFocus(m_open);
}

void AlertBar::setCalm(const QString& words, theme::Glyph glyph) {
    leaveButtons();
    m_calm = true;
    m_glyph = glyph;
    m_strong.clear();
    m_words = words;
    m_acknowledge->hide();
    m_open->hide();
    m_remark->hide();
    setAccessibleName(words);
    makeRoom();
    update();
}

int AlertBar::calmRoom() const {
    const int control = m_control && !m_control->isHidden() ? m_control->sizeHint().width() + 2 * grid::cellPad : 0;
    return std::max(0, width() - 56 - control);
}

void AlertBar::addRight(QWidget* control) {
    m_control = control;
    layout()->addWidget(control);
}

// What is wrong goes before since when the bar says so.
void AlertBar::makeRoom() {
    if (m_calm) return setToolTip(theme::tabularWidth(theme::font(TextRole::Body), m_words) > calmRoom() ? m_words : QString());
    const double words = 44 + theme::tabularWidth(theme::font(TextRole::Strong), m_strong) + 6 + theme::tabularWidth(theme::font(TextRole::Body), m_words) + 12;
    const int control = m_control && !m_control->isHidden() ? m_control->sizeHint().width() + 8 : 0;
    const int buttons = control + (m_acknowledge->isHidden() ? 8 : m_acknowledge->sizeHint().width() + m_open->sizeHint().width() + 3 * 8);
    m_remark->setVisible(!m_remark->text().isEmpty() && words + m_remark->sizeHint().width() + buttons <= width());
    setToolTip(m_remark->isVisibleTo(this) ? QString() : m_strong + u' ' + m_words + u' ' + m_remark->text());
}

void AlertBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    makeRoom();
}

void AlertBar::setButtonsVisible(bool visible) {
    m_buttons = visible;
    if (!visible) leaveButtons();
    m_acknowledge->setVisible(visible);
    m_open->setVisible(visible);
}

QSize AlertBar::sizeHint() const { return {800, grid::alert}; }

void AlertBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    paintFrame(p, m_calm ? Level::Calm : Level::Critical);
    if (m_calm && m_words.isEmpty()) return;
    theme::paintGlyph(p, m_glyph, QRectF(16, (height() - 17) / 2.0, 16, 16), t, m_calm ? t.muted : QColor());
    paintWords(p, QRect(44, 0, wordsEnd() - 44, height() - 1));
}

int AlertBar::wordsEnd() const {
    return (m_remark->isVisible() ? m_remark->x() : !m_acknowledge->isHidden() ? m_acknowledge->x() : m_control && !m_control->isHidden() ? m_control->x() : width()) - 12;
}

void AlertBar::paintFrame(QPainter& p, Level level) const {
    const theme::Tokens& t = theme::tokensOf(this);
    const QColor edge = level == Level::Critical ? t.blocked : level == Level::Warning ? t.inDoubt : t.border;
    p.fillRect(rect(), level == Level::Critical ? t.blockedTint : level == Level::Warning ? t.inDoubtTint : t.surface);
    if (level != Level::Calm) p.fillRect(QRect(0, 0, 3, height()), edge);
    p.fillRect(QRect(0, height() - 1, width(), 1), edge);
}

void AlertBar::paintWords(QPainter& p, QRect room) const {
    const theme::Tokens& t = theme::tokensOf(this);
    p.setPen(m_calm ? t.muted : t.text);
    if (!m_calm) {
        p.setFont(theme::font(TextRole::Strong));
        const QString strong = theme::elidedTabular(p.font(), m_strong, room.width());
        theme::drawTabular(p, room, Qt::AlignVCenter | Qt::AlignLeft, strong);
        room.setLeft(room.left() + static_cast<int>(theme::tabularWidth(p.font(), strong)) + 6);
    }
    p.setFont(theme::font(TextRole::Body));
    if (room.width() > 20) theme::drawTabular(p, room, Qt::AlignVCenter | Qt::AlignLeft, theme::elidedTabular(p.font(), m_words, room.width()));
}

namespace {

// Lines as they are read. One may begin with a time and two blanks: what has no room goes on below its words, and not below the time.
class NoticeLines {
  public:
    explicit NoticeLines(const QString& text) : m_font(theme::font(TextRole::Body)) {
        constexpr int longest_time = 24;
        for (const QString& line : text.split(u'\n')) {
            const auto blanks = line.indexOf(QStringLiteral("  "));
            const bool timed = blanks > 0 && blanks <= longest_time;
            m_lines.append({timed ? line.left(blanks) : QString(), timed ? line.mid(blanks + 2) : line});
            if (timed) m_lead = std::max(m_lead, theme::tabularWidth(m_font, m_lines.last().first) + 10);
        }
    }
    int width() const {
        double longest = 0;
        for (const auto& [time, words] : m_lines) longest = std::max(longest, theme::tabularWidth(m_font, words));
        return static_cast<int>(std::ceil(m_lead + longest)) + 1;
    }
    int rows(int width) const { return draw(nullptr, QPointF(), width); }
    // Returns how many rows they take.
    int draw(QPainter* painter, QPointF at, int width) const {
        const double high = QFontMetricsF(m_font).lineSpacing();
        int rows = 0;
        for (const auto& [time, words] : m_lines) {
            if (painter) theme::drawTabular(*painter, QRectF(at.x(), at.y() + rows * high, m_lead, high), Qt::AlignVCenter | Qt::AlignLeft, time);
            QTextLayout layout(words, m_font);
            layout.beginLayout();
            for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine(), ++rows) {
                line.setLineWidth(std::max(1.0, width - m_lead));
                line.setPosition(QPointF(m_lead, rows * high));
            }
            layout.endLayout();
            if (painter) layout.draw(painter, at);
        }
        return std::max(rows, 1);
    }

  private:
    QFont m_font;
    QList<std::pair<QString, QString>> m_lines;
    double m_lead = 0;
};

}  // namespace

Notice::Notice(QWidget* host)
    : QWidget(host),
      m_action(linkButton({}, this)),
      m_close(iconButton(theme::Glyph::Close, tr("Dismiss"), this)),
      m_timer(new QTimer(this)) {
    hide();
    describe(this, QAccessible::Notification);
    m_timer->setSingleShot(true);
    connect(m_timer, &QTimer::timeout, this, &QWidget::hide);
    connect(m_close, &QPushButton::clicked, this, [this] {
        hide();
        emit dismissed();
    });
    connect(m_action, &QPushButton::clicked, this, [this] {
        hide();
        emit actionTriggered();
    });
    host->installEventFilter(this);
}

void Notice::say(const QString& text, theme::Glyph glyph, const QString& action) {
    put(text, glyph, action);
    m_timer->start(6000 + std::max(0, static_cast<int>(text.size()) - 80) * 60);
}

void Notice::keep(const QString& text, theme::Glyph glyph, const QString& action) {
    m_timer->stop();
    put(text, glyph, action);
}

void Notice::standOver(Notice* other) {
    m_under = other;
    other->installEventFilter(this);
}

void Notice::put(const QString& text, theme::Glyph glyph, const QString& action) {
    m_text = text;
    m_glyph = glyph;
    m_action->setText(buttonText(action));
    m_action->setAccessibleName(action);
    m_action->setVisible(!action.isEmpty());
    setAccessibleName(text);
    place();
    show();
    raise();
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

void Notice::place() {
    const QFontMetricsF metrics(theme::font(TextRole::Body));
    const int action = m_action->text().isEmpty() ? 0 : m_action->sizeHint().width() + 10;
    const NoticeLines text(m_text);
    const int around = 36 + (action > 0 ? 42 + action : 30);
    constexpr int widest = 860;  // a line that is read at a glance; the rail and the panes' ends stay free
    int width = std::min({around + text.width(), widest, parentWidget()->width() - 24});
    // A reason is read to its end: what is longer than a line takes more of them, and those are about as long as each other.
    const int lines = text.rows(width - around);
    if (lines > 1)
        for (int least = around + 200; width - least > 8;) {
            const int middle = (least + width) / 2;
            (text.rows(middle - around) <= lines ? width : least) = middle;
        }
    const int height = lines <= 1 ? 36 : static_cast<int>(std::ceil(lines * metrics.lineSpacing())) + 18;
    const int foot = m_under && !m_under->isHidden() ? m_under->y() - 8 : parentWidget()->height() - 12;
    setGeometry((parentWidget()->width() - width) / 2, foot - height, width, height);
    m_close->move(width - 30, 6);
    if (action > 0) m_action->setGeometry(width - 34 - action, 6, action - 10, 24);
}

void Notice::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    theme::paint::box(p, rect(), t.surface, t.fieldEdge, grid::cardRadius + 0.5);
    theme::paintGlyph(p, m_glyph, QRectF(12, 10, 16, 16), t);
    p.setFont(theme::font(TextRole::Body));
    p.setPen(t.text);
    const int end = m_action->text().isEmpty() ? m_close->x() : m_action->x() - 8;
    const NoticeLines text(m_text);
    const double high = text.rows(end - 36) * QFontMetricsF(p.font()).lineSpacing();
    text.draw(&p, QPointF(36, (height() - high) / 2), end - 36);
}

void Notice::hideEvent(QHideEvent* event) {
    restFocus(this);
    QWidget::hideEvent(event);
}

bool Notice::eventFilter(QObject* watched, QEvent* event) {
    const auto type = event->type();
    const bool moved = watched == parentWidget() ? type == QEvent::Resize : type == QEvent::Show || type == QEvent::Hide || type == QEvent::Move;
    if (moved && !isHidden()) place();  // also while the window is still being built
    return QWidget::eventFilter(watched, event);
}

}  // namespace indoubt::console::widgets
