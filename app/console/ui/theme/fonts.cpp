// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/fonts.h"

#include <QFontDatabase>
#include <QGlyphRun>
#include <QHash>
#include <QPainter>
#include <QPaintEngine>
#include <QRawFont>
#include <QTextLayout>
#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace indoubt::console::theme {
namespace {

struct Families {
    QStringList sans, mono;  // each with the one that stands in for characters it lacks
};

// Asked once: the set of installed fonts does not change while the program runs.
const Families& families() {
    static const Families found = [] {
        Families f;
        const QStringList have = QFontDatabase::families();
        const auto pick = [&](const QStringList& wanted, QFontDatabase::SystemFont other) {
            for (const QString& name : wanted)
                if (have.contains(name)) return name;
            return QFontDatabase::systemFont(other).family();
        };
        f.sans << pick({QStringLiteral("Inter"), QStringLiteral("Inter Variable")}, QFontDatabase::GeneralFont);
        f.mono << pick({QStringLiteral("JetBrains Mono NL"), QStringLiteral("JetBrains Mono")}, QFontDatabase::FixedFont);
        // Neither has Chinese. Left to the system, the stand-in may change from one character to the next, and be a Japanese one.
        for (const char* name : {"Noto Sans CJK SC", "Source Han Sans SC", "WenQuanYi Micro Hei"}) {
            if (!have.contains(QLatin1String(name))) continue;
            f.sans << QLatin1String(name);
            f.mono << QLatin1String(name);
            break;
        }
        return f;
    }();
    return found;
}

struct RoleType {
    TextRole role;
    int px;
    QFont::Weight weight;
    bool mono = false;
    double spacing = 0;
};

constexpr RoleType roleTypes[] = {
    {TextRole::Body, 13, QFont::Normal},
    {TextRole::Reference, 13, QFont::Medium},
    {TextRole::Strong, 13, QFont::DemiBold},
    {TextRole::Small, 12, QFont::Normal},
    {TextRole::SmallStrong, 12, QFont::DemiBold},
    {TextRole::Head, 11, QFont::Medium},
    {TextRole::Axis, 11, QFont::Normal},
    {TextRole::AxisStrong, 11, QFont::DemiBold},
    {TextRole::Caps, 11, QFont::DemiBold, false, 0.66},
    {TextRole::Name, 15, QFont::DemiBold},
    {TextRole::Parties, 15, QFont::Normal},
    {TextRole::Title, 18, QFont::DemiBold},
    {TextRole::Counter, 20, QFont::DemiBold},
    {TextRole::Mono, 12, QFont::Normal, true},
    {TextRole::MonoStrong, 12, QFont::DemiBold, true},
};
static_assert(std::size(roleTypes) == static_cast<std::size_t>(TextRole::MonoStrong) + 1);

QFont fontOf(const RoleType& type) {
    QFont f;
    f.setFamilies(type.mono ? families().mono : families().sans);
    f.setPixelSize(type.px);
    f.setWeight(type.weight);
    f.setHintingPreference(QFont::PreferNoHinting);
    // Grey antialiasing on every screen: coloured fringes would be colours that no token knows.
    f.setStyleStrategy(static_cast<QFont::StyleStrategy>(QFont::PreferAntialias | QFont::NoSubpixelAntialias));
    if (type.mono) f.setFixedPitch(true);
    if (type.spacing > 0) f.setLetterSpacing(QFont::AbsoluteSpacing, type.spacing);
    return f;
}

// Words as they were shaped once: a list repaints the same ones many times a second, and shaping is most of what a text costs.
struct Shaped {
    QList<QGlyphRun> runs;
    qreal width = 0, ascent = 0;
};

// Digits and the marks between them, with the width each takes; of a font whose characters are all as wide, every one of ASCII. And the
// words met lately. One per font in use, per thread that paints.
class Cells {
  public:
    explicit Cells(const QFont& made) : font(made), raw(QRawFont::fromFont(made)), metrics(made), cell(metrics.horizontalAdvance(QLatin1Char('0'))), plain(!made.underline() && !made.overline() && !made.strikeOut()) {
        constexpr std::string_view numeric("0123456789.,:+-");
        for (char mark = ' '; mark < 127; ++mark) {
            if (!made.fixedPitch() && numeric.find(mark) == std::string_view::npos) continue;
            const auto at = static_cast<size_t>(mark);
            const QList<quint32> index = raw.glyphIndexesForString(QString(QLatin1Char(mark)));
            if (index.isEmpty() || index.first() == 0) continue;
            glyph[at] = index.first();
            const qreal natural = metrics.horizontalAdvance(QLatin1Char(mark));
            const bool digit = mark >= '0' && mark <= '9';
            advance[at] = digit ? cell : natural;
            shift[at] = digit ? (cell - natural) / 2 : 0;
        }
    }
    bool has(QChar c) const { return c.unicode() < 128 && glyph[c.unicode()] != 0; }
    Shaped shaped(const QString& text) const {
        if (const auto found = m_young.constFind(text); found != m_young.constEnd()) return *found;
        Shaped made;
        if (const auto old = m_old.constFind(text); old != m_old.constEnd()) {
            made = *old;
        } else {
            QTextLayout layout(text, font);
            layout.beginLayout();
            const QTextLine line = layout.createLine();
            layout.endLayout();
            made = {layout.glyphRuns(), metrics.horizontalAdvance(text), line.ascent()};
        }
        if (m_young.size() >= words_max) m_old = std::exchange(m_young, {});
        m_young.insert(text, made);
        return made;
    }

    const QFont font;
    const QRawFont raw;
    const QFontMetricsF metrics;
    const qreal cell;
    const bool plain;   // no line under or through it, which belongs to no glyph
    std::array<quint32, 128> glyph{};
    std::array<qreal, 128> advance{}, shift{};

  private:
    static constexpr qsizetype words_max = 1500;
    mutable QHash<QString, Shaped> m_young, m_old;  // what was not asked for while one filled goes with the other
};

const Cells& cellsOf(const QFont& font) {
    thread_local std::vector<std::unique_ptr<Cells>> known;  // a dozen: compared quicker than a name for each is made
    for (const auto& one : known)
        if (one->font == font) return *one;
    if (known.size() > 100) known.clear();  // only a program that zooms type without end comes here
    known.push_back(std::make_unique<Cells>(font));
    return *known.back();
}

// Whether any of it is written from right to left: its order is that of the whole, so it is not split.
bool fromRightToLeft(QStringView text) {
    return std::any_of(text.begin(), text.end(), [](QChar c) { return c.unicode() >= 0x590 && (c.direction() == QChar::DirR || c.direction() == QChar::DirAL); });
}

// Splits into runs of cells (numbers) and other runs; the latter keep their shaping and kerning.
template <typename Number, typename Other>
void runs(const Cells& cells, QStringView text, Number number, Other other) {
    if (fromRightToLeft(text)) return other(text.toString());
    qsizetype from = 0;
    while (from < text.size()) {
        const bool digits = cells.has(text[from]);
        qsizetype to = from + 1;
        while (to < text.size() && cells.has(text[to]) == digits) ++to;
        if (digits)
            number(text.mid(from, to - from));
        else
            other(text.mid(from, to - from).toString());
        from = to;
    }
}

qreal widthOf(const Cells& c, const QString& text) {
    qreal width = 0;
    runs(c, text,
        [&](QStringView digits) {
            for (const QChar d : digits) width += c.advance[d.unicode()];
        },
        [&](const QString& run) { width += c.shaped(run).width; });
    return width;
}

thread_local int copyable_texts = 0;

}  // namespace

QFont copyable(QFont font) {
    font.setStyleStrategy(static_cast<QFont::StyleStrategy>(font.styleStrategy() | QFont::PreferNoShaping));
    return font;
}

CopyableText::CopyableText() { ++copyable_texts; }
CopyableText::~CopyableText() { --copyable_texts; }

QFont font(TextRole role) {
    // Copies share their font engine, which a new font would have to look up first.
    thread_local std::array<std::optional<QFont>, std::size(roleTypes)> made;
    std::optional<QFont>& f = made.at(static_cast<std::size_t>(role));
    if (!f) f = fontOf(*std::ranges::find(roleTypes, role, &RoleType::role));
    return copyable_texts > 0 ? copyable(*f) : *f;
}

qreal tabularWidth(const QFont& font, const QString& text) { return widthOf(cellsOf(font), text); }

QString elidedTabular(const QFont& font, const QString& text, qreal room, Qt::TextElideMode mode) {
    const qreal width = tabularWidth(font, text);
    if (width <= room + 0.5) return text;
    const QFontMetricsF metrics(font);  // it does not know that digits in columns are wider
    return metrics.elidedText(text, mode, room - std::max(0.0, width - metrics.horizontalAdvance(text)));
}

qreal drawTabularAt(QPainter& painter, QPointF baseline, const QString& text) {
    const Cells& c = cellsOf(painter.font());
    // A picture of lines and letters (SVG) keeps its words as words.
    const bool raster = c.plain && painter.paintEngine() != nullptr && painter.paintEngine()->type() == QPaintEngine::Raster;
    if (!raster && c.font.fixedPitch()) {
        painter.drawText(baseline, text);
        return widthOf(c, text);
    }
    qreal x = baseline.x();
    runs(c, text,
        [&](QStringView digits) {
            // One glyph run for a whole number: a list of amounts repaints within a frame.
            QVarLengthArray<quint32, 24> glyphs;
            QVarLengthArray<QPointF, 24> positions;
            for (const QChar d : digits) {
                glyphs.append(c.glyph[d.unicode()]);
                positions.append(QPointF(x - baseline.x() + c.shift[d.unicode()], 0));
                x += c.advance[d.unicode()];
            }
            QGlyphRun run;
            run.setRawFont(c.raw);
            run.setRawData(glyphs.constData(), positions.constData(), static_cast<int>(glyphs.size()));
            painter.drawGlyphRun(baseline, run);
        },
        [&](const QString& run) {
            const Shaped words = c.shaped(run);
            if (raster)
                for (const QGlyphRun& glyphs : words.runs) painter.drawGlyphRun(QPointF(x, baseline.y() - words.ascent), glyphs);
            else painter.drawText(QPointF(x, baseline.y()), run);
            x += words.width;
        });
    return x - baseline.x();
}

void drawTabular(QPainter& painter, const QRectF& box, int alignment, const QString& text) {
    if (text.isEmpty()) return;
    const Cells& c = cellsOf(painter.font());
    const QFontMetricsF& metrics = c.metrics;
    qreal x = box.left();
    if ((alignment & (Qt::AlignRight | Qt::AlignHCenter)) != 0) {
        const qreal room = box.width() - widthOf(c, text);
        x += (alignment & Qt::AlignRight) ? room : room / 2;
    }
    qreal y = box.top() + metrics.ascent();
    if (alignment & Qt::AlignBottom)
        y = box.bottom() - metrics.descent();
    else if (alignment & Qt::AlignVCenter)
        y = box.top() + (box.height() - metrics.height()) / 2 + metrics.ascent();
    // A baseline on a whole pixel keeps rows alike at every scale.
    drawTabularAt(painter, QPointF(x, std::round(y)), text);
}

void drawTabular(QPainter& painter, const QRectF& box, int alignment, const QString& text, TextRole role, const QColor& ink) {
    painter.setFont(font(role));
    painter.setPen(ink);
    drawTabular(painter, box, alignment, text);
}

void drawText(QPainter& painter, const QRectF& box, int alignment, const QString& text, TextRole role, const QColor& ink) {
    painter.setFont(font(role));
    painter.setPen(ink);
    painter.drawText(box, alignment, text);
}

QString groupedNumber(qint64 value) {
    QString text = QString::number(value);
    const int first = value < 0 ? 1 : 0;
    for (int at = static_cast<int>(text.size()) - 3; at > first; at -= 3) text.insert(at, QLatin1Char(','));
    return text;
}

}  // namespace indoubt::console::theme
