// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// What can be measured of the design, in the running program: the edges of every place's grid at 1440 x 900, and that nothing flat has a
// colour of its own. Both checks are shown something that they have to refuse.
#include <QPainter>

#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using console::theme::Tokens;

class ShellDesignTest : public QObject {
    Q_OBJECT

    // Tokens, the bands, a chart's 12 % over what lies below it, and the lock rail's 45 %.
    static QSet<QRgb> allowed(const Tokens& t) {
        QSet<QRgb> colours;
        const auto add = [&](const QColor& colour) { colours << (colour.rgb() | 0xff000000U); };
        const QList<QColor> states{t.active, t.inDoubt, t.blocked, t.committed, t.aborted, t.heuristic};
        const QList<QColor> grounds{t.surface, t.panel, t.selection, t.divider, t.border};
        for (const auto& colour : {t.surface, t.panel, t.border, t.divider, t.fieldEdge, t.buttonEdge, t.buttonPressed, t.selection, t.selectionIdle, t.rowHover, t.track, t.text, t.muted, t.faint, t.accent, t.accentHover,
                                   t.accentPressed, t.onAccent, t.disabled, t.onDisabled, t.blockedTint, t.inDoubtTint, t.activeTint})
            add(colour);
        for (const auto environment : {console::theme::Environment::Sandbox, console::theme::Environment::Test, console::theme::Environment::Drill, console::theme::Environment::Production}) {
            const auto band = t.band(environment);
            for (const auto& colour : {band.fill, band.plate, band.onPlate, band.text, band.muted, band.line}) add(colour);
        }
        const auto over = [&](const QColor& ground, const QColor& above) {
            QImage one(1, 1, QImage::Format_RGB32);
            one.fill(ground);
            QPainter(&one).fillRect(0, 0, 1, 1, above);
            return one.pixelColor(0, 0);
        };
        for (const auto& state : states) {
            add(state);
            for (const auto& ground : grounds) {
                add(over(ground, t.chartFill(state)));
                for (const auto& other : states) add(over(over(ground, t.chartFill(state)), t.chartFill(other)));
            }
        }
        for (const auto& ground : grounds) add(over(ground, t.lock));
        return colours;
    }
    // Colours that fill a square of seven pixels somewhere and are none of these: "#E2F2ED at 560,224".
    static QStringList strayColours(const QImage& image, const QSet<QRgb>& fine) {
        constexpr int side = 7;
        const QImage rgb = image.convertToFormat(QImage::Format_RGB32);
        QHash<QRgb, QPoint> stray;
        std::vector<int> high(static_cast<std::size_t>(rgb.width()), 0);  // rows of one colour that end here
        for (int y = 0; y < rgb.height(); ++y) {
            const auto* line = reinterpret_cast<const QRgb*>(rgb.constScanLine(y));
            const auto* above = reinterpret_cast<const QRgb*>(rgb.constScanLine(std::max(0, y - 1)));
            int wide = 0;
            for (int x = 0; x < rgb.width(); ++x) {
                auto& rows = high[static_cast<std::size_t>(x)];
                rows = y > 0 && line[x] == above[x] ? rows + 1 : 1;
                wide = rows >= side && x > 0 && line[x] == line[x - 1] ? wide + 1 : rows >= side ? 1 : 0;
                const QRgb colour = line[x] | 0xff000000U;
                if (wide >= side && !fine.contains(colour) && !stray.contains(colour)) stray.insert(colour, {x, y});
            }
        }
        QStringList found;
        for (auto it = stray.begin(); it != stray.end(); ++it) found << QStringLiteral("%1 at %2,%3").arg(QColor(it.key()).name()).arg(it->x()).arg(it->y());
        return found;
    }

    // An edge of a part, and where it belongs.
    struct Edge {
        const char* part;
        enum Side { Left, Right, Top, Bottom } side;
        int at;
    };
    static QStringList movedEdges(QWidget& window, const QList<Edge>& edges) {
        QStringList moved;
        for (const auto& edge : edges) {
            QWidget* widget = nullptr;
            for (auto* one : window.findChildren<QWidget*>(QLatin1String(edge.part)))
                if (one->isVisible()) widget = one;
            if (!widget) {
                moved << QStringLiteral("%1 is not there").arg(QLatin1String(edge.part));
                continue;
            }
            const QRect box(widget->mapTo(&window, QPoint(0, 0)), widget->size());
            const int at = edge.side == Edge::Left ? box.x() : edge.side == Edge::Right ? box.x() + box.width() : edge.side == Edge::Top ? box.y() : box.y() + box.height();
            if (std::abs(at - edge.at) > 2) moved << QStringLiteral("%1: edge %2 at %3, not %4").arg(QLatin1String(edge.part)).arg(edge.side).arg(at).arg(edge.at);
        }
        return moved;
    }
    static QList<Edge> gridOf(const QString& place) {
        using E = Edge;
        if (place == QLatin1String("watch")) return {{"causesPane", E::Left, 72}, {"causesPane", E::Right, 472}, {"clusterPane", E::Top, 143}, {"clusterPane", E::Right, 472}, {"causesPane", E::Bottom, 900}, {"liveTimeline", E::Right, 1440}, {"paymentsPane", E::Top, 446}, {"paymentsTable", E::Top, 478}, {"paymentsPane", E::Bottom, 900}};  // below the alert's bar, which is always there
        if (place == QLatin1String("desk")) return {{"queuesPane", E::Left, 72}, {"queuesPane", E::Right, 368}, {"timelinePanel", E::Top, 128}, {"timelineCanvas", E::Top, 160}, {"advicePane", E::Left, 1160}, {"advicePane", E::Right, 1440}};
        if (place == QLatin1String("timeline")) return {{"paymentHead", E::Top, 56}, {"paymentHead", E::Bottom, 128}, {"timelineCanvas", E::Top, 160}, {"timelineEvents", E::Right, 884}, {"timelineEvents", E::Top, 560}};
        if (place == QLatin1String("log")) return {{"logTable", E::Top, 163}, {"logTable", E::Bottom, 539}, {"factView", E::Right, 558}, {"recordTextView", E::Left, 559}};
        return {};
    }

  private slots:
    void every_place_stands_on_the_grid_and_uses_no_colour_of_its_own() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().navigator->run(QStringLiteral("traffic.start"));
        const auto reply = console.client().submit(tests::story_payment("INV-2041"), std::nullopt, client::Wait::applied);
        QVERIFY(reply.ok());
        QVERIFY(console.until(reply->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        QTest::qWait(3000);
        QStringList wrong;
        for (const bool dark : {false, true}) {
            console::theme::Theme::installed()->setChoice(dark ? console::theme::ThemeChoice::Dark : console::theme::ThemeChoice::Light);
            const auto fine = allowed(dark ? Tokens::darkTokens() : Tokens::light());
            for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab", "admin"}) {
                console.context().navigator->openPayment(QString::fromLatin1(place), reply->xid);
                if (const auto rows = console.feed().rows().rows_of(reply->xid); !rows.empty()) console.context().selection->selectEvent(console.feed().rows().event(rows.back()).ref(), reply->xid);
                QTest::qWait(1200);
                const QString name = QStringLiteral("%1, %2: ").arg(QLatin1String(place), dark ? QStringLiteral("dark") : QStringLiteral("light"));
                for (const auto& one : strayColours(console.window().grab().toImage(), fine)) wrong << name + one;
                for (const auto& one : movedEdges(console.window(), gridOf(QString::fromLatin1(place)))) wrong << name + one;
            }
        }
        console::theme::Theme::installed()->setChoice(console::theme::ThemeChoice::Light);
        QVERIFY2(wrong.isEmpty(), qPrintable(u'\n' + wrong.join(u'\n')));
    }

    void a_strange_colour_and_a_moved_edge_would_be_seen() {
        const auto fine = allowed(Tokens::light());
        QImage image(200, 100, QImage::Format_RGB32);
        image.fill(Tokens::light().surface);
        QCOMPARE(strayColours(image, fine), QStringList());
        QPainter painter(&image);
        painter.fillRect(20, 20, 6, 60, QColor(0x12, 0x34, 0x56));  // thinner than what counts as flat
        QCOMPARE(strayColours(image, fine), QStringList());
        painter.fillRect(40, 20, 8, 8, QColor(0x12, 0x34, 0x56));
        QCOMPARE(strayColours(image, fine), QStringList{QStringLiteral("#123456 at 46,26")});

        QWidget window;
        window.resize(400, 200);
        auto* part = new QWidget(&window);
        part->setObjectName(QStringLiteral("part"));
        part->setGeometry(72, 0, 100, 100);
        window.show();
        QCOMPARE(movedEdges(window, {{"part", Edge::Left, 74}, {"part", Edge::Right, 170}}), QStringList());
        QCOMPARE(movedEdges(window, {{"part", Edge::Left, 75}, {"other", Edge::Left, 0}}).size(), 2);
    }
};

INDOUBT_TEST(ShellDesignTest);
#include "shell_design_test.moc"
