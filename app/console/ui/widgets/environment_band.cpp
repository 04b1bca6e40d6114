// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/environment_band.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/metrics.h"
#include "ui/theme/paths.h"
#include "ui/theme/style.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::Environment;
using theme::TextRole;

// Looks like a field and is a door: the palette opens over it and takes what was typed.
class SearchButton : public QAbstractButton {
    Q_OBJECT
  public:
    explicit SearchButton(QWidget* parent) : QAbstractButton(parent) {
        setObjectName(QStringLiteral("band.search"));
        setText(tr("Find a payment, account or command"));
        setAccessibleName(tr("Search and commands"));
        setAccessibleDescription(text());
        setCursor(Qt::IBeamCursor);
        setFocusPolicy(Qt::StrongFocus);
    }

  signals:
    void typed(const QString& text);

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        theme::paint::box(p, rect(), t.surface, t.fieldEdge, theme::grid::radius);
        theme::paintGlyph(p, theme::Glyph::Search, QRectF(9, (height() - 16) / 2.0, 16, 16), t);
        p.setFont(theme::font(TextRole::Small));
        p.setPen(t.muted);
        const QSizeF key = KeyHint::size(tr("Ctrl K"));
        const QRectF keyBox(width() - key.width() - 4, (height() - key.height()) / 2, key.width(), key.height());
        const QRectF words(29, 0, keyBox.left() - 36, height());
        p.drawText(words, Qt::AlignVCenter | Qt::AlignLeft,
                   QFontMetrics(p.font()).elidedText(text(), Qt::ElideRight, static_cast<int>(words.width())));
        KeyHint::paint(p, keyBox, tr("Ctrl K"), t);
    }
    void keyPressEvent(QKeyEvent* event) override {
        const QString text = event->text();
        const bool plain = (event->modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == 0;
        if (plain && !text.isEmpty() && text.at(0).isPrint() && !text.at(0).isSpace()) {
            emit typed(text);
            return;
        }
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
            emit typed({});
            return;
        }
        QAbstractButton::keyPressEvent(event);
    }
};

namespace {

QFont plateFont() {
    QFont f = theme::font(TextRole::Caps);
    f.setPixelSize(12);
    f.setWeight(QFont::Bold);
    return f;
}

int platePainted(QPainter& p, const QRect& area, const QString& word, const QColor& fill, const QColor& ink) {
    p.setFont(plateFont());
    const int plate = QFontMetrics(p.font()).horizontalAdvance(word) + 26;
    p.fillRect(QRect(area.left(), area.top(), plate, area.height()), fill);
    p.setPen(ink);
    p.drawText(QRect(area.left() + 1, area.top(), plate, area.height()), Qt::AlignCenter, word);
    return plate;
}

// The name, and a chevron if there is a menu, in the colours of the band.
class PersonButton : public QPushButton {
  public:
    explicit PersonButton(EnvironmentBand* band) : QPushButton(band), m_band(band) {
        setObjectName(QStringLiteral("band.person"));
        theme::setButtonKind(this, theme::ButtonKind::Quiet);
    }
    QString name;
    QSize sizeHint() const override {
        return {QFontMetrics(theme::font(TextRole::Strong)).horizontalAdvance(name) + (menu() != nullptr ? 22 : 4) + 8, 24};
    }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::BandColours band = theme::tokensOf(this).band(m_band->environment());
        theme::drawText(p, rect().adjusted(4, 0, -4, 0), Qt::AlignVCenter | Qt::AlignLeft, name, TextRole::Strong, band.text);
        if (menu() != nullptr)
            theme::paintGlyph(p, theme::Glyph::ChevronDown, QRectF(width() - 20, height() / 2.0 - 7.5, 16, 16), theme::tokensOf(this),
                              band.text);
    }

  private:
    EnvironmentBand* m_band;
};

class ProblemButton : public QPushButton {
  public:
    explicit ProblemButton(QWidget* band) : QPushButton(band) {
        setObjectName(QStringLiteral("band.problem"));
        setFocusPolicy(Qt::TabFocus);
    }
    QSize sizeHint() const override { return {QFontMetrics(theme::font(TextRole::Strong)).horizontalAdvance(accessibleName()) + 18, 24}; }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        theme::paint::box(p, rect(), t.blocked, {}, theme::grid::radius);
        p.setFont(theme::font(TextRole::Strong));
        p.setPen(t.surface);
        p.drawText(rect(), Qt::AlignCenter, p.fontMetrics().elidedText(accessibleName(), Qt::ElideRight, width() - 12));
    }
};

Chip* activityChip(EnvironmentBand* band, const char* name, theme::Glyph glyph) {
    auto* chip = new Chip({}, glyph, band);
    chip->setObjectName(QLatin1String(name));
    chip->setPressable(true);
    chip->setToolTip(EnvironmentBand::tr("Show in Watch"));
    chip->hide();
    QObject::connect(chip, &QAbstractButton::clicked, band, &EnvironmentBand::activityClicked);
    return chip;
}

QPushButton* timeButton(EnvironmentBand* band, const char* name) {
    auto* button = new QPushButton(band);
    button->setObjectName(QLatin1String(name));
    button->setIconSize({16, 16});
    button->setFocusPolicy(Qt::TabFocus);
    theme::setCompact(button);
    button->hide();
    return button;
}

class BellButton : public QPushButton {
  public:
    explicit BellButton(EnvironmentBand* band) : QPushButton(band), m_band(band) {
        setObjectName(QStringLiteral("band.news"));
        theme::setButtonKind(this, theme::ButtonKind::Quiet);
    }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        theme::paintGlyph(p, theme::Glyph::Bell, QRectF(4, 4, 16, 16), t, t.band(m_band->environment()).text);
    }

  private:
    EnvironmentBand* m_band;
};

void stripes(QPainter& p, const QRectF& box, const QColor& colour) {
    const theme::Saved saved(p);
    p.setClipRect(box);
    for (qreal x = box.left() - box.height(); x < box.right() + box.height(); x += 14)
        p.fillPath(theme::polygon({{x, box.bottom()}, {x + 7, box.bottom()}, {x + 7 + box.height(), box.top()}, {x + box.height(), box.top()}}), colour);
}

}  // namespace

EnvironmentBand::EnvironmentBand(QWidget* parent)
    : QWidget(parent),
      m_traffic(activityChip(this, "band.traffic", theme::Glyph::Play)),
      m_faults(activityChip(this, "band.faults", theme::Glyph::FaultTag)),
      m_search(new SearchButton(this)),
      m_problem(new ProblemButton(this)),
      m_live(timeButton(this, "band.live")),
      m_pause(timeButton(this, "band.pause")),
      m_notifications(new BellButton(this)),
      m_person(new PersonButton(this)) {
    setFixedHeight(theme::grid::band);
    describe(this, QAccessible::ToolBar);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(m_search, &QAbstractButton::clicked, this, [this] { emit searchRequested({}); });
    connect(m_search, &SearchButton::typed, this, &EnvironmentBand::searchRequested);
    connect(m_notifications, &QAbstractButton::clicked, this, &EnvironmentBand::notificationsRequested);
    m_notifications->setAccessibleName(tr("Notifications, including dismissed ones"));
    m_notifications->setToolTip(m_notifications->accessibleName());
    connect(m_problem, &QAbstractButton::clicked, this, &EnvironmentBand::activityClicked);
    connect(m_live, &QAbstractButton::clicked, this, &EnvironmentBand::liveRequested);
    connect(m_pause, &QAbstractButton::clicked, this, &EnvironmentBand::pauseToggled);
    m_problem->hide();
    m_notifications->hide();
    m_person->hide();
}

void EnvironmentBand::setNotificationsVisible(bool visible) {
    m_notifications->setVisible(visible);
    place();
}

QString EnvironmentBand::environmentWord(Environment environment) {
    switch (environment) {
        case Environment::Sandbox:
            return tr("SANDBOX");
        case Environment::Drill:
            return tr("DRILL");
        case Environment::Test:
            return tr("TEST");
        case Environment::Production:
            return tr("PRODUCTION");
    }
    return {};
}

void EnvironmentBand::setEnvironment(Environment environment) {
    m_environment = environment;
    m_unknown.clear();
    nameIt();
    place();
}

void EnvironmentBand::setUnknown(const QString& word) {
    m_unknown = word;
    nameIt();
    place();
}

void EnvironmentBand::setSearchVisible(bool visible) {
    m_search->setVisible(visible);
    update();
}

void EnvironmentBand::nameIt() {
    setAccessibleName(m_unknown.isEmpty() ? tr("Environment: %1 %2").arg(environmentWord(m_environment), m_cluster) : tr("Environment unknown: %1").arg(m_cluster));
}

void EnvironmentBand::setCluster(const QString& name, const QString& detail) {
    m_cluster = name;
    m_detail = detail;
    nameIt();
    place();
}

void EnvironmentBand::setActivity(const Activity& activity) {
    if (activity == m_activity) return;
    m_activity = activity;
    for (const auto& [chip, text] : {std::pair{m_traffic, activity.traffic}, {m_faults, activity.faults}}) {
        chip->setText(text);
        chip->setAccessibleName(text);
    }
    m_problem->setAccessibleName(activity.problem);
    m_problem->setToolTip(activity.allProblems);
    setAccessibleDescription(activity.problem);
    place();
}

void EnvironmentBand::setTime(const Time& time) {
    if (time == m_time) return;
    m_time = time;
    m_live->setText(time.word);
    m_live->setAccessibleName(time.word);
    m_live->setIcon(theme::glyphIcon(time.glyph));
    m_live->setToolTip(time.toolTip);
    m_pause->setIcon(theme::glyphIcon(time.paused ? theme::Glyph::Play : theme::Glyph::Pause));
    m_pause->setAccessibleName(time.paused ? tr("Resume") : tr("Pause view"));
    m_pause->setToolTip(time.paused ? tr("Resume (F8)") : tr("Pause the view, or go back in time (F8)"));
    for (QPushButton* button : {m_live, m_pause}) button->setVisible(!time.word.isEmpty());
    place();
}

void EnvironmentBand::setPerson(const QString& name) {
    auto* person = static_cast<PersonButton*>(m_person);
    person->name = name;
    person->setAccessibleName(tr("User: %1").arg(name));
    person->setToolTip(tr("You are working as %1. Your actions are recorded under this name.").arg(name));
    person->setVisible(!name.isEmpty());
    place();
}

void EnvironmentBand::setPersonMenu(QMenu* menu) {
    m_person->setMenu(menu);
    m_person->setFocusPolicy(menu != nullptr ? Qt::StrongFocus : Qt::NoFocus);
    place();
}

int EnvironmentBand::paintPlate(QPainter& p, const QRect& area, Environment environment, const theme::Tokens& t) {
    const theme::BandColours band = t.band(environment);
    return platePainted(p, area, environmentWord(environment), band.plate, band.onPlate);
}

QSize EnvironmentBand::sizeHint() const { return {853, theme::grid::band}; }

// A drill keeps its striped end free of words.
int EnvironmentBand::rightInset() const { return m_environment == Environment::Drill && m_unknown.isEmpty() ? 104 : 8; }

// The search field is centred while there is room. It shrinks first, then the problem does, and then traffic and faults are left out.
void EnvironmentBand::place() {
    constexpr int gap = 8, searchLeast = 150, problemLeast = 110, problemMost = 380;
    int right = width() - rightInset();
    const auto putRight = [&right](QWidget* part, int partWidth, int before) {
        if (part->isHidden()) return;
        part->setGeometry(right - partWidth, 4, partWidth, 24);
        right -= partWidth + before;
    };
    putRight(m_person, m_person->sizeHint().width(), 4);
    putRight(m_notifications, 24, 4);
    right -= 4;
    putRight(m_pause, 24, 2);
    putRight(m_live, m_live->sizeHint().width(), gap);

    const int plate = QFontMetrics(plateFont()).horizontalAdvance(m_unknown.isEmpty() ? environmentWord(m_environment) : m_unknown) + 26;
    const int problem = m_activity.problem.isEmpty() ? 0 : std::min(m_problem->sizeHint().width(), problemMost) + gap;
    const int needed = searchLeast + std::min(problem, problemLeast);
    const int name = std::min(QFontMetrics(theme::font(TextRole::Strong)).horizontalAdvance(m_cluster), 200);
    int left = std::max(std::min(plate + 20 + name + 12, right - needed), plate + 80);
    for (Chip* chip : {m_faults, m_traffic}) {
        const int room = chip->sizeHint().width() + gap;
        chip->setVisible(!chip->text().isEmpty() && left + room + needed <= right);
        if (!chip->isHidden()) left += room;
    }
    const int usual = std::clamp(width() * 440 / 1440, 200, 560), centred = (width() - usual) / 2;
    const int from = std::max(left, std::min(centred, right - problem - searchLeast));
    const int to = std::min(right, std::max(from + searchLeast, std::min(centred + usual, right - problem)));
    m_search->setGeometry(from, 4, to - from, 24);
    const int shown = std::min(problem, right - to) - gap;
    m_problem->setVisible(shown >= 40);
    putRight(m_problem, shown, gap);
    right = from - gap;
    for (Chip* chip : {m_faults, m_traffic}) putRight(chip, chip->sizeHint().width(), gap);
    m_wordsEnd = right;
    update();
}

void EnvironmentBand::resizeEvent(QResizeEvent*) { place(); }

void EnvironmentBand::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    theme::BandColours band = t.band(m_environment);
    if (!m_unknown.isEmpty()) band = {t.panel, t.muted, t.surface, t.text, t.muted, t.border};
    p.fillRect(rect(), band.fill);
    if (rightInset() > 8) stripes(p, QRectF(width() - 96, 0, 96, height()), band.plate);
    const int line = m_environment == Environment::Production && m_unknown.isEmpty() && t.dark ? 2 : 1;
    p.fillRect(QRect(0, height() - line, width(), line), band.line);

    const QRect edge(0, 0, width(), height() - line);
    const int plate = m_unknown.isEmpty() ? paintPlate(p, edge, m_environment, t) : platePainted(p, edge, m_unknown, band.plate, band.onPlate);

    // Words between the plate and the search field; a long name shortens, the plate never.
    QRect room(plate + 20, 0, m_wordsEnd - plate - 20, height() - line);
    p.setFont(theme::font(TextRole::Strong));
    p.setPen(band.text);
    const QString name = QFontMetrics(p.font()).elidedText(m_cluster, Qt::ElideRight, room.width());
    p.drawText(room, Qt::AlignVCenter | Qt::AlignLeft, name);
    room.setLeft(room.left() + QFontMetrics(p.font()).horizontalAdvance(name) + 8);
    p.setFont(theme::font(TextRole::Body));
    p.setPen(band.muted);
    // The last parts matter most, so whole parts are left out from the front.
    const QFontMetrics metrics(p.font());
    const QString dot = QStringLiteral(" · ");
    QString shown = m_detail;
    while (metrics.horizontalAdvance(shown) > room.width() && shown.contains(dot)) shown = shown.section(dot, 1);
    if (room.width() > 24) p.drawText(room, Qt::AlignVCenter | Qt::AlignLeft, metrics.elidedText(shown, Qt::ElideRight, room.width()));
}

}  // namespace indoubt::console::widgets

#include "environment_band.moc"
