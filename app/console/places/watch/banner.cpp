// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/banner.h"

#include <QLayout>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <cmath>

#include "feed/queries/request_reader.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

namespace {

constexpr int banner_height = 56, banner_line = 24, banner_gap = 14, banner_links = 4;
constexpr int strip_step = 3, strip_labels = 62, strip_width = 60 * strip_step + strip_labels;

QFont shareFont() {
    QFont font = theme::font(theme::TextRole::Counter);
    font.setPixelSize(26);
    return font;
}

// Returns the room that is left.
QRectF drawPiece(QPainter& painter, QRectF room, const QFont& font, const QColor& ink, const QString& text) {
    if (room.width() < 40) return room;
    const QString shown = theme::elidedTabular(font, text, room.width());
    painter.setFont(font);
    painter.setPen(ink);
    theme::drawTabular(painter, room, Qt::AlignLeft | Qt::AlignVCenter, shown);
    room.setLeft(room.left() + theme::tabularWidth(font, shown) + 10);
    return room;
}

}  // namespace

Banner::Banner(const feed::Context& context, const feed::RequestReader& reader, QWidget* parent)
    : AlertBar(parent), m_context(context), m_reader(reader) {
    setObjectName(QStringLiteral("alertBar"));
    setFixedHeight(banner_height);
    widgets::describe(this, QAccessible::AlertMessage, [this] { return toolTip(); });
    for (int i = 0; i <= banner_links; ++i) {
        QPushButton* link = widgets::linkButton({}, this);
        link->setObjectName(i < banner_links ? QStringLiteral("failureReason.%1").arg(i) : QStringLiteral("moreReasons"));
        link->hide();
        m_links << link;
        if (i < banner_links) connect(link, &QPushButton::clicked, this, [this, i] { emit filterWanted(m_parts.value(i).filter); });
    }
    connect(m_links.last(), &QPushButton::clicked, this, [this] {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const Part& part : std::as_const(m_parts))
            menu->addAction(widgets::buttonText(part.text), this, [this, filter = part.filter] { emit filterWanted(filter); })
                ->setEnabled(!part.filter.isEmpty());
        menu->popup(m_links.last()->mapToGlobal(m_links.last()->rect().bottomLeft()));
    });
    setCalm({});
}

QSize Banner::sizeHint() const { return {AlertBar::sizeHint().width(), banner_height}; }

QString Banner::headline() const {
    return m_requests->answered < rpcs::RequestHealth::requests_min ? tr("requests failed in the last minute")
                                                                    : tr("of requests failed in the last minute");
}

QString Banner::totals() const {
    QStringList pieces;
    if (m_context.feed->isPast()) pieces << tr("live figures", "while the other panes show the past");
    if (m_requests->answered >= rpcs::RequestHealth::requests_min)
        pieces << tr("%1 of %2").arg(feed::countText(m_requests->failed), feed::countText(m_requests->answered));
    std::map<base::Currency, std::int64_t> sums;
    for (const base::Amount& amount : m_requests->failed_amounts) sums[amount.currency] = amount.minor;
    if (!sums.empty()) pieces << feed::amountsText(sums);
    return pieces.join(QStringLiteral(" · "));
}

// Open requests and refused connections are outside the share. They stand after its most frequent reason, so that they are always seen.
QList<Banner::Part> Banner::parts() const {
    QList<Part> all;
    if (m_requests)
        for (const rpcs::FailureReason& reason : m_requests->reasons)
            all << Part{
                tr("%1 %2", "a number of requests and why they failed").arg(feed::countText(reason.requests), feed::localized(reason.text)),
                feed::exact(reason.filter)};
    const qsizetype second = std::min<qsizetype>(1, all.size());
    if (m_requests && m_requests->connections_refused > 0)
        all.insert(second,
                   {feed::counted(m_requests->connections_refused, tr("1 connection was refused"), tr("%1 connections were refused")), {}});
    const std::uint32_t stuck = m_context.feed->reading() ? 0 : m_context.feed->newest().counters(m_context.feed->liveHlc()).stuck;
    if (stuck > 0)
        all.insert(second, {feed::counted(stuck, tr("1 payment is stuck"), tr("%1 payments are stuck")), QStringLiteral("is:stuck")});
    return all;
}

// Whatever does not lead: the problem, or the requests.
QString Banner::lastWords() const {
    if (leads()) return strongText();
    if (!m_requests) return m_reader.asked() ? tr("The number of failed requests is unknown.") : QString();
    if (m_requests->answered == 0) return tr("No requests were answered in the last minute.");
    return feed::counted(m_requests->answered, tr("The only request of the last minute succeeded."),
                         tr("All %1 requests answered in the last minute succeeded."));
}

void Banner::refresh(bool affectsCustomers) {
    m_affectsCustomers = affectsCustomers;
    m_requests = m_reader.requests() ? std::optional(*m_reader.requests()) : std::nullopt;
    if (std::ranges::none_of(m_links, widgets::isHandOn)) m_parts = parts();  // A link must not change while the user aims at it.
    placeParts();
    QStringList lines;
    if (leads()) lines << QStringLiteral("%1 %2").arg(feed::failedShare(*m_requests), headline()) << totals();
    for (const Part& part : std::as_const(m_parts)) lines << part.text;
    if (!leads()) lines << lastWords();
    lines.removeAll(QString());
    setAccessibleDescription(lines.join(QStringLiteral("; ")));
    setToolTip((lines << text().trimmed()).join(u'\n').trimmed());
    update();
}

int Banner::textLeft() const {
    return leads() ? 16 + static_cast<int>(std::ceil(theme::tabularWidth(shareFont(), feed::failedShare(*m_requests)))) + banner_gap : 44;
}

bool Banner::hasStrip() const { return m_requests && m_requests->answered > 0 && width() >= 1100; }

int Banner::textEnd() const { return wordsEnd() - (hasStrip() ? strip_width + banner_gap : 0); }

void Banner::placeParts() {
    layout()->activate();
    constexpr int top = banner_height - banner_line - 4, room_for_more = 70;
    // The worst problem keeps its place, however many reasons there are.
    const int problem = leads() && m_namesCause && !isCalm()
                            ? static_cast<int>(theme::tabularWidth(theme::font(theme::TextRole::Body), lastWords())) + 1
                            : 0;
    const int partsEnd = textEnd() - std::min(problem, (textEnd() - textLeft()) * 45 / 100);
    int x = textLeft(), shown = 0;
    for (int i = 0; i <= banner_links; ++i) {
        QPushButton* link = m_links[i];
        const bool more = i == banner_links;
        link->setText(more ? tr("%1 more").arg(m_parts.size() - shown) : widgets::buttonText(m_parts.value(i).text));
        link->setAccessibleName(link->text());
        const int end = partsEnd - (i + 1 < m_parts.size() ? room_for_more : 0);
        const bool visible = more ? shown < m_parts.size() : i == shown && i < m_parts.size() && x + link->sizeHint().width() <= end;
        const bool leadsSomewhere = more || !m_parts.value(i).filter.isEmpty();
        if (!visible || !leadsSomewhere) widgets::restFocus(link);
        link->setGeometry(x, top, visible ? link->sizeHint().width() : 0, banner_line);
        link->setVisible(visible && leadsSomewhere);
        x += visible ? link->width() + banner_gap : 0;
        shown += visible ? 1 : 0;
    }
    m_partsEnd = x;
}

void Banner::resizeEvent(QResizeEvent* event) {
    AlertBar::resizeEvent(event);
    refresh(m_affectsCustomers);
}

void Banner::paintEvent(QPaintEvent*) {
    using theme::TextRole;
    QPainter painter(this);
    const theme::Tokens& t = theme::tokensOf(this);
    const rpcs::RequestLevel level = m_requests ? m_requests->level : rpcs::RequestLevel::normal;
    const bool critical = level == rpcs::RequestLevel::critical || (!isCalm() && m_affectsCustomers);
    paintFrame(painter, critical ? Level::Critical : !isCalm() || level == rpcs::RequestLevel::warning ? Level::Warning : Level::Calm);
    const QRect first(textLeft(), 5, textEnd() - textLeft(), banner_line);
    if (leads()) {
        drawPiece(painter, QRectF(16, 0, width(), height() - 1), shareFont(), t.text, feed::failedShare(*m_requests));
        const QRectF rest = drawPiece(painter, first, theme::font(TextRole::Name), t.text, headline());
        drawPiece(painter, rest, theme::font(TextRole::Body), t.muted, totals());
    } else if (!text().trimmed().isEmpty()) {
        theme::paintGlyph(painter, glyph(), QRectF(16, first.center().y() - 7, 16, 16), t, isCalm() ? t.muted : QColor());
        paintWords(painter, first);
    }
    const QFont body = theme::font(TextRole::Body);
    for (int i = 0; i < banner_links; ++i)
        if (const QPushButton* link = m_links[i]; link->isHidden() && link->width() > 0 && i < m_parts.size())
            drawPiece(painter, link->geometry().adjusted(0, 0, banner_gap, 0), body, t.text, m_parts[i].text);
    const QRectF last(m_partsEnd, m_links.first()->y(), textEnd() - m_partsEnd, banner_line);
    if ((leads() && m_namesCause && !isCalm()) || theme::tabularWidth(body, lastWords()) <= last.width())
        drawPiece(painter, last, body, leads() ? t.text : t.muted, lastWords());
    if (hasStrip()) paintStrip(painter);
}

// One column for each second: successes rise from the middle, and failures hang from it.
void Banner::paintStrip(QPainter& painter) const {
    const theme::Tokens& t = theme::tokensOf(this);
    constexpr qreal middle = 22, reach = 15;
    const qreal left = wordsEnd() - strip_width + strip_labels, span = strip_width - strip_labels;
    std::uint32_t most = 1;
    for (const rpcs::RequestSecond& second : m_requests->seconds) most = std::max({most, second.succeeded, second.failed});
    const auto heightOf = [most](std::uint32_t count) { return count == 0 ? 0 : std::max(2.0, std::round(reach * count / most)); };
    qreal x = left;
    for (const rpcs::RequestSecond& second : m_requests->seconds) {
        painter.fillRect(QRectF(x, middle - heightOf(second.succeeded), strip_step - 1, heightOf(second.succeeded)), t.committed);
        painter.fillRect(QRectF(x, middle + 1, strip_step - 1, heightOf(second.failed)), t.blocked);
        x += strip_step;
    }
    painter.fillRect(QRectF(left, middle, span, 1), t.border);
    painter.setFont(theme::font(theme::TextRole::Axis));
    painter.setPen(t.muted);
    const QRectF label(left - strip_labels, middle - reach, strip_labels - 5, reach), axis(left, middle + reach + 2, span, 14);
    painter.drawText(label, Qt::AlignRight | Qt::AlignVCenter, tr("succeeded"));
    painter.drawText(label.translated(0, reach), Qt::AlignRight | Qt::AlignVCenter, tr("failed"));
    painter.drawText(axis, Qt::AlignLeft | Qt::AlignVCenter, tr("60 s ago"));
    painter.drawText(axis, Qt::AlignRight | Qt::AlignVCenter, tr("now"));
}

}  // namespace indoubt::console::watch
