// SPDX-License-Identifier: GPL-3.0-or-later
// Text has a contrast of at least 4.5 to 1 in both themes.
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTextBrowser>
#include <QtTest>
#include <memory>

#include "console/support/contrast.h"
#include "console/ui/theme/theme_gallery.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using namespace indoubt::console;

class ThemeContrastTest : public QObject {
    Q_OBJECT
    using Colours = QList<std::pair<const char*, QColor>>;
    static QStringList tooFaint(const Colours& inks, const Colours& grounds) {
        QStringList faint;
        for (const auto& [inkName, ink] : inks)
            for (const auto& [groundName, ground] : grounds)
                if (const double ratio = tests::contrastRatio(ink, ground); ratio < tests::text_contrast_least)
                    faint << QStringLiteral("%1 on %2: %3").arg(inkName, groundName).arg(ratio, 0, 'f', 2);
        return faint;
    }
    static const theme::Tokens& tokens() { return theme::tokensOf(nullptr); }

  private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("dark");
        QTest::newRow("light") << false;
        QTest::newRow("dark") << true;
    }
    void init() {
        QFETCH_GLOBAL(bool, dark);
        theme::Theme::install(*qApp, dark ? theme::ThemeChoice::Dark : theme::ThemeChoice::Light);
    }
    void cleanupTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void the_formula_gives_the_published_ratios() {
        QCOMPARE(qRound(100 * tests::contrastRatio(Qt::black, Qt::white)), 2100);
        QCOMPARE(qRound(100 * tests::contrastRatio(Qt::white, QColor(0x77, 0x77, 0x77))), 448);
    }

    void every_pair_of_tokens_is_legible() {
        const theme::Tokens& t = tokens();
        QStringList faint =
            tooFaint({{"text", t.text}, {"muted", t.muted}, {"link", t.accent}, {"hovered link", t.accentHover}, {"vote", t.active}},
                     {{"surface", t.surface},
                      {"panel", t.panel},
                      {"selected row", t.selection},
                      {"idle selection", t.selectionIdle},
                      {"hovered row", t.rowHover},
                      {"pressed button", t.buttonPressed},
                      {"red tint", t.blockedTint},
                      {"amber tint", t.inDoubtTint},
                      {"blue tint", t.activeTint}});
        faint += tooFaint({{"button text", t.onAccent}}, {{"primary", t.accent}, {"hovered", t.accentHover}, {"pressed", t.accentPressed}});
        // The ratio is symmetric, so this also covers words in the surface colour on pills, tags and the bars of lanes.
        faint += tooFaint({{"in doubt", t.inDoubt},
                           {"blocked", t.blocked},
                           {"committed", t.committed},
                           {"aborted", t.aborted},
                           {"heuristic", t.heuristic}},
                          {{"surface", t.surface}});
        using enum theme::Environment;
        for (const theme::Environment environment : {Sandbox, Test, Drill, Production}) {
            const theme::BandColours band = t.band(environment);
            faint += tooFaint({{"cluster name", band.text}, {"details", band.muted}}, {{"band", band.fill}});
            faint += tooFaint({{"environment", band.onPlate}}, {{"plate", band.plate}});
        }
        QVERIFY2(faint.isEmpty(), qPrintable(faint.join(u'\n')));
    }

    void selected_text_stands_out_from_unselected_text() {
        QWidget window;
        for (const QWidget* field : std::initializer_list<QWidget*>{new QLineEdit(&window), new QPlainTextEdit(&window),
                                                                    new QTextBrowser(&window), new QLabel(&window)}) {
            field->ensurePolished();
            const QPalette& colours = field->palette();
            const QStringList faint = tooFaint(
                {{"selected text", colours.color(QPalette::HighlightedText)}, {"field", tokens().surface}, {"panel", tokens().panel}},
                {{"selection", colours.color(QPalette::Highlight)}});
            QVERIFY2(faint.isEmpty(), qPrintable(faint.join(u'\n')));
        }
    }

    void every_painted_text_of_the_gallery_is_legible() {
        const theme::Tokens& t = tokens();
        const std::unique_ptr<QWidget> sheet(new gallery::Sheet(t)), controls(gallery::makeControls(t)),
            window(gallery::makeWindow(t, theme::Environment::Production));
        window->resize(1440, 900);
        controls->resize(720, 420);
        QStringList faint;
        for (QWidget* part : {sheet.get(), controls.get(), window.get()}) faint += tests::faintTexts(*part, t);
        QVERIFY2(faint.isEmpty(), qPrintable(faint.join(u'\n')));
    }

    void a_faint_text_would_be_found() {
        QLabel label(QStringLiteral("faint words"));
        QVERIFY(tests::faintTexts(label, tokens()).isEmpty());
        QPalette colours;
        colours.setColor(QPalette::WindowText, tokens().buttonEdge);
        label.setPalette(colours);
        QCOMPARE(tests::faintTexts(label, tokens()).size(), 1);
    }
};

INDOUBT_TEST(ThemeContrastTest);
#include "theme_contrast_test.moc"
