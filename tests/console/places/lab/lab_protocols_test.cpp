// SPDX-License-Identifier: GPL-3.0-or-later
// The Lab's pages on protocols: diagrams that come from the machines, costs, the selected payment lit, and the explorer at hand.
#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSpinBox>
#include <QStyleOptionComboBox>
#include <QtTest>
#include <algorithm>
#include <map>

#include "console/feed/feed_support.h"
#include "console/support/painted_text.h"
#include "places/lab/explore_page.h"
#include "places/lab/lab_place.h"
#include "places/lab/phase_canvas.h"
#include "places/lab/protocol_page.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using namespace indoubt::console;
using commit::Phase;

namespace {

using Steps = std::vector<simulation::explore::PhaseStep>;

// "preparing > aborted: NO, time-out (prepare)"
QStringList words_of(const Steps& steps) {
    QStringList words;
    for (const auto& step : steps) {
        QStringList inputs;
        for (const auto& input : step.inputs) inputs << QString::fromStdString(input);
        words << QString("%1 > %2: %3").arg(QString::fromLatin1(commit::word(step.from).data()), QString::fromLatin1(commit::word(step.to).data()), inputs.join(", "));
    }
    words.sort();
    return words;
}

}  // namespace

class LabProtocolsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        QVERIFY(m_fed.start());
        m_place = std::make_unique<lab::LabPlace>(m_fed.context());
        m_place->resize(1368, 828);
        m_place->show();
        m_place->activate();
        QVERIFY(QTest::qWaitForWindowExposed(m_place.get()));
    }
    void cleanupTestCase() { m_place.reset(); }

    void the_diagrams_of_presumed_abort_are_what_its_machines_do() {
        const auto found = simulation::explore::phase_diagram({{"2pc-pa", false}});
        QVERIFY(found.ok());
        QCOMPARE(words_of(found->coordinator), (QStringList{
            "committing > committed: ACK",
            "none > committing: restart",
            "none > preparing: payment",
            "preparing > aborted: NO, timeout (prepare)",
            "preparing > committed: READ-ONLY",
            "preparing > committing: READ-ONLY, YES"}));
        QCOMPARE(words_of(found->participant), (QStringList{
            "active > aborted: ABORT, local vote NO",
            "active > prepared: local vote YES",
            "active > read-only: local vote READ-ONLY",
            "none > active: PREPARE",
            "none > prepared: restart",
            "prepared > aborted: ABORT",
            "prepared > committed: COMMIT"}));
    }

    void a_walk_that_is_stopped_is_not_complete() {
        const auto found = simulation::explore::phase_diagram({{"2pc-pa", false}}, [] { return false; });
        QVERIFY(found.ok());
        QVERIFY(!found->complete);
        QVERIFY(!simulation::explore::phase_diagram({{"4pc", false}}).ok());
    }

    // Names of messages are the same in every language; all that is written small is a word.
    void the_diagrams_speak_the_language_of_the_console() {
        shell::speak(shell::Language::Chinese);
        const auto english = qScopeGuard([] { shell::speak(shell::Language::English); });
        static const QRegularExpression word(QStringLiteral("[a-z]{3,}"));
        QStringList wrong;
        bool timeOut = false;
        for (const auto& one : commit::protocols()) {
            const auto& found = diagram(one.name);
            QVERIFY(!found.coordinator.empty() && !found.participant.empty());
            for (const auto* steps : {&found.coordinator, &found.participant}) {
                lab::PhaseCanvas canvas(QStringLiteral("diagram"));
                canvas.setSteps(*steps);
                canvas.resize(1368, canvas.sizeHint().height());
                canvas.show();
                for (const auto& text : tests::paintedTexts(canvas)) {
                    if (word.match(text.text).hasMatch()) wrong << QString::fromLatin1(one.name.data()) + QStringLiteral(": ") + text.text;
                    timeOut = timeOut || text.text.contains(QStringLiteral("超时"));
                }
                wrong << tests::spoiltTexts(canvas);
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        QVERIFY(timeOut);
    }

    void no_arrow_writes_over_a_phase_or_another_arrow() {
        QStringList wrong;
        for (const auto& one : commit::protocols()) {
            const auto& found = diagram(one.name);
            QVERIFY(!found.coordinator.empty() && !found.participant.empty());
            for (const auto* steps : {&found.coordinator, &found.participant}) {
                lab::PhaseCanvas canvas(QStringLiteral("diagram"));
                canvas.setSteps(*steps);
                QMap<Phase, QStringList> lit;
                for (const auto& step : *steps) lit[step.to] = QStringList{"A", "B", "C"};
                canvas.setLit(lit);
                canvas.resize(canvas.minimumSizeHint());
                canvas.show();
                for (const QString& text : tests::spoiltTexts(canvas)) wrong << QString::fromLatin1(one.name.data()) + QStringLiteral(": ") + text;
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void no_label_of_an_arrow_reads_as_a_count() {
        lab::PhaseCanvas canvas(QStringLiteral("diagram"));
        canvas.setSteps(diagram("2pc-pa").participant);
        canvas.resize(canvas.minimumSizeHint());
        canvas.show();
        const auto texts = tests::paintedTexts(canvas);
        QVERIFY(!texts.empty());
        for (const auto& text : texts) QVERIFY2(!text.text.front().isDigit(), qPrintable(text.text));
    }

    void every_protocol_has_its_words() {
        for (const auto& one : commit::protocols()) {
            const auto& words = one.explained;
            QVERIFY2(words.rules.size() >= 2 && !words.blocks.empty() && !words.breaks.empty(), one.name.data());
        }
    }

    void the_pages_are_reached_by_keys_and_a_protocol_is_chosen_there() {
        auto* pages = m_place->findChild<widgets::SegmentedControl*>(QStringLiteral("labPages"));
        pages->setFocus();
        QTest::keyClick(pages, Qt::Key_Right);
        QCOMPARE(pages->currentIndex(), int(lab::LabPlace::Protocols));
        auto* page = m_place->findChild<lab::ProtocolPage*>();
        QVERIFY(page->isVisible());
        auto* coordinator = m_place->findChild<lab::PhaseCanvas*>(QStringLiteral("protocol.coordinator"));
        QTRY_COMPARE_WITH_TIMEOUT(coordinator->steps().size(), 6u, 20000);
        auto* choice = combo("protocol.choice");
        choice->setFocus();
        while (page->protocol() != QLatin1String("3pc-quorum")) {
            const int before = choice->currentIndex();
            QTest::keyClick(choice, Qt::Key_Down);
            QVERIFY(choice->currentIndex() > before);
        }
        auto* participant = m_place->findChild<lab::PhaseCanvas*>(QStringLiteral("protocol.participant"));
        QTRY_VERIFY_WITH_TIMEOUT(!participant->box(Phase::pre_aborted).isEmpty(), 20000);
        QVERIFY(!coordinator->box(Phase::pre_committed).isEmpty());
        QCOMPARE(table("protocol.arrows")->rowCount(), static_cast<int>(coordinator->steps().size() + participant->steps().size()));
        page->setProtocol(QStringLiteral("2pc-pa"));
        QTRY_COMPARE_WITH_TIMEOUT(coordinator->steps().size(), 6u, 20000);
    }

    void costs_are_counted_beside_the_formula() {
        auto* page = m_place->findChild<lab::ProtocolPage*>();
        page->setProtocol(QStringLiteral("2pc-pa"));
        page->activate();
        auto* costs = table("protocol.costs");
        QTRY_COMPARE_WITH_TIMEOUT(cell(costs, 0, 1), QStringLiteral("12 / 3 / 7"), 20000);  // 4N, 3, 2N+1
        QTest::keyClick(m_place->findChild<QSpinBox*>(QStringLiteral("protocol.participants")), Qt::Key_Down);
        QTRY_COMPARE_WITH_TIMEOUT(cell(costs, 0, 1), QStringLiteral("8 / 3 / 5"), 20000);
        for (int row = 0; row < costs->rowCount(); ++row) {
            const QString formula = cell(costs, row, 2);  // where it says nothing of delays there is a dash
            QVERIFY(formula.contains(u'–') || formula == cell(costs, row, 1));
            QCOMPARE(cell(costs, row, 3), QStringLiteral("yes"));
        }
        page->setProtocol(QStringLiteral("x-majority-2pc"));
        QTRY_COMPARE_WITH_TIMEOUT(costs->rowCount(), 1, 20000);
        QCOMPARE(costs->index(0, 0).data().toString(), QStringLiteral("No cost formula for this protocol."));
        page->setProtocol(QStringLiteral("2pc-pa"));
    }

    void the_selected_payment_is_lit_where_it_runs_this_protocol() {
        auto* page = m_place->findChild<lab::ProtocolPage*>();
        page->setProtocol(QStringLiteral("2pc-pa"));
        auto* coordinator = m_place->findChild<lab::PhaseCanvas*>(QStringLiteral("protocol.coordinator"));
        auto* participant = m_place->findChild<lab::PhaseCanvas*>(QStringLiteral("protocol.participant"));
        const auto xid = m_fed.pay("LIT-1");
        QVERIFY(m_fed.untilKnown(xid));
        m_fed.selection().selectPayment(xid);
        QTRY_COMPARE_WITH_TIMEOUT(coordinator->lit().value(Phase::committed), QStringList{"T"}, 5000);
        QCOMPARE(participant->lit().value(Phase::committed), (QStringList{"A", "B", "C"}));
        // Of a node that does not answer it is only said where it stood.
        const auto* said = m_place->findChild<QLabel*>(QStringLiteral("protocol.payment"));
        QVERIFY(!said->text().contains(QStringLiteral("last known state")));
        QVERIFY(m_fed.cluster().client().node(base::NodeId::of("T"), client::NodeAction::crash, "test").ok());
        QTRY_VERIFY2_WITH_TIMEOUT(said->text().contains(QStringLiteral("last known state is shown for T")), qPrintable(said->text()), 5000);
        QVERIFY(coordinator->accessibleDescription().contains(QStringLiteral("T: last known")));
        QVERIFY(m_fed.cluster().client().node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_VERIFY_WITH_TIMEOUT(!said->text().contains(QStringLiteral("last known state")), 5000);
        page->setProtocol(QStringLiteral("3pc"));
        QVERIFY(coordinator->lit().isEmpty() && participant->lit().isEmpty());
        QVERIFY(m_place->findChild<QLabel*>(QStringLiteral("protocol.payment"))->text().contains(QStringLiteral("2pc-pa")));
        page->setProtocol(QStringLiteral("2pc-pa"));
    }

    void every_protocol_is_read_whole_in_the_list_and_when_chosen() {
        for (const QSize size : {QSize(1208, 648), QSize(1368, 828)}) {
            m_place->resize(size);
            m_place->openPage(lab::LabPlace::Explore);
            auto* choice = combo("explore.choice");
            if (!choice->isVisible()) m_place->findChild<QPushButton*>(QStringLiteral("explore.showSettings"))->click();
            QTest::qWait(0);
            choice->showPopup();
            QTest::qWait(0);
            auto* list = choice->view();
            const int room = list->viewport()->width(), was = choice->currentIndex();
            for (int i = 0; i < choice->count(); ++i) QVERIFY2(list->sizeHintForIndex(choice->model()->index(i, 0)).width() <= room, qPrintable(QStringLiteral("%1: %2 of %3").arg(choice->itemText(i)).arg(list->sizeHintForIndex(choice->model()->index(i, 0)).width()).arg(room)));
            choice->hidePopup();
            QStyleOptionComboBox option;
            option.initFrom(choice);
            const int field = choice->style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, choice).width();
            for (int i = 0; i < choice->count(); ++i) {
                choice->setCurrentIndex(i);
                QVERIFY2(choice->fontMetrics().horizontalAdvance(choice->currentData().toString()) <= field, qPrintable(choice->itemText(i)));
                QCOMPARE(choice->toolTip(), choice->itemText(i));  // its title may not have the room
            }
            choice->setCurrentIndex(was);
        }
    }

    void a_counter_example_shows_its_violation_with_every_step_data() {
        QTest::addColumn<QString>("protocol");
        for (const auto& one : commit::protocols())
            if (!one.payments) QTest::newRow(one.name.data()) << QString::fromLatin1(one.name.data(), static_cast<qsizetype>(one.name.size()));
    }
    // In the budget that comes with it.
    void a_counter_example_shows_its_violation_with_every_step() {
        QFETCH(QString, protocol);
        m_place->openPage(lab::LabPlace::Explore);
        auto* choice = combo("explore.choice");
        choice->setCurrentIndex(choice->findData(protocol));
        QTest::mouseClick(m_place->findChild<QPushButton*>(QStringLiteral("explore.start")), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().startsWith(QStringLiteral("Violated: ")), qPrintable(verdict()));
        QVERIFY(verdict().contains(cell(table("explore.findings"), 0, 1)));
        auto* steps = table("explore.steps");
        QCOMPARE(QStringLiteral("%1 steps").arg(steps->rowCount()), cell(table("explore.findings"), 0, 2));
        QVERIFY(steps->rowCount() > 3 && steps->rowCount() <= 25);
        QVERIFY(!cell(steps, steps->rowCount() - 1, 1).isEmpty());
    }

    void a_way_that_may_not_be_the_shortest_says_so() {
        const auto says = [&](const QString& words) {
            const auto labels = page()->findChildren<QLabel*>();
            const auto heads = page()->findChildren<widgets::PaneHead*>();
            return std::any_of(labels.begin(), labels.end(), [&](const QLabel* label) { return label->text().contains(words); }) ||
                   std::any_of(heads.begin(), heads.end(), [&](const widgets::PaneHead* head) { return head->remark().contains(words); });
        };
        auto* states = m_place->findChild<QSpinBox*>(QStringLiteral("explore.states"));
        auto* shortest = m_place->findChild<QCheckBox*>(QStringLiteral("explore.shortest"));
        const int before = states->value();
        states->setValue(30);  // thousand: too few to come there breadth first
        explore(QStringLiteral("x-quorum-commit-3pc"), 3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().startsWith(QStringLiteral("Violated: ")), qPrintable(verdict()));
        QVERIFY(says(QStringLiteral("A shorter trace may exist")) && says(QStringLiteral("may not be the shortest")));
        QVERIFY(m_place->findChild<QPushButton*>(QStringLiteral("explore.replay"))->isEnabled());

        shortest->setChecked(true);
        explore(QStringLiteral("x-quorum-commit-3pc"), 3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().contains(QStringLiteral("INCOMPLETE: the limit")), qPrintable(verdict()));
        shortest->setChecked(false);
        states->setValue(before);

        explore(QStringLiteral("x-majority-2pc"), 3, 0);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY(says(QStringLiteral("the shortest possible")) && !says(QStringLiteral("A shorter trace may exist")));
    }

    void a_safe_protocol_is_complete_within_its_budget_and_who_is_blocked_is_named() {
        explore(QStringLiteral("2pc-pa"), 1, 1);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().startsWith(QStringLiteral("No violations. The search is complete within this budget")), qPrintable(verdict()));
        QCOMPARE(cell(table("explore.findings"), 0, 1), QStringLiteral("A, unblocked by: restart of T"));
        QVERIFY(table("explore.steps")->rowCount() > 3);  // and how it comes to that
        QStringList steps;
        for (int row = 0; row < table("explore.steps")->rowCount(); ++row) steps << cell(table("explore.steps"), row, 1);
        QVERIFY2(steps.join(u'\n').contains(QStringLiteral("T crashes")) && steps.contains(QStringLiteral("A votes YES")), qPrintable(steps.join(u'\n')));
        QVERIFY(m_place->findChild<QPushButton*>(QStringLiteral("explore.replay"))->isEnabled());
    }

    void a_run_that_its_bound_ends_says_that_it_is_not_complete() {
        m_place->findChild<QSpinBox*>(QStringLiteral("explore.states"))->setValue(1);
        combo("explore.detector")->setCurrentIndex(1);
        explore(QStringLiteral("3pc"), 2, 1);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().contains(QStringLiteral("INCOMPLETE: the limit")), qPrintable(verdict()));
    }

    void cancel_ends_a_long_run_and_says_so() {
        m_place->findChild<QSpinBox*>(QStringLiteral("explore.states"))->setValue(400'000);
        combo("explore.detector")->setCurrentIndex(1);
        explore(QStringLiteral("3pc"), 4, 3);
        auto* progress = m_place->findChild<QLabel*>(QStringLiteral("explore.progress"));
        QTRY_VERIFY_WITH_TIMEOUT(progress->text().contains(QStringLiteral("/s, depth")), 30000);
        QVERIFY(page()->running());
        auto* cancel = m_place->findChild<QPushButton*>(QStringLiteral("explore.cancel"));
        QTest::mouseClick(cancel, Qt::LeftButton);
        QVERIFY(!cancel->isEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(!page()->running(), 30000);
        QVERIFY2(verdict().startsWith(QStringLiteral("Search cancelled and INCOMPLETE")), qPrintable(verdict()));
        QVERIFY(m_place->findChild<QPushButton*>(QStringLiteral("explore.start"))->isEnabled());
        combo("explore.detector")->setCurrentIndex(0);
    }

  private:
    // Each is walked through once.
    static const simulation::explore::PhaseDiagram& diagram(std::string_view protocol) {
        static std::map<std::string, simulation::explore::PhaseDiagram, std::less<>> known;
        auto found = known.find(protocol);
        if (found == known.end()) {
            auto walked = simulation::explore::phase_diagram({{std::string(protocol), false}});
            found = known.emplace(protocol, walked ? std::move(*walked) : simulation::explore::PhaseDiagram{}).first;
        }
        return found->second;
    }
    lab::ExplorePage* page() { return m_place->findChild<lab::ExplorePage*>(); }
    QComboBox* combo(const char* name) { return m_place->findChild<QComboBox*>(QLatin1String(name)); }
    QAbstractItemModel* table(const char* name) { return m_place->findChild<widgets::DataTable*>(QLatin1String(name))->model(); }
    static QString cell(QAbstractItemModel* model, int row, int column) { return model->index(row, column).data().toString(); }
    QString verdict() { return m_place->findChild<QLabel*>(QStringLiteral("explore.verdict"))->text(); }
    void explore(const QString& protocol, int participants, int crashes) {
        m_place->openPage(lab::LabPlace::Explore);
        auto* choice = combo("explore.choice");
        choice->setCurrentIndex(choice->findData(protocol));
        m_place->findChild<QSpinBox*>(QStringLiteral("explore.participants"))->setValue(participants);
        m_place->findChild<QSpinBox*>(QStringLiteral("explore.faults"))->setValue(0);
        for (const char* name : {"explore.crashes", "explore.restarts"}) m_place->findChild<QSpinBox*>(QLatin1String(name))->setValue(crashes);
        QTest::mouseClick(m_place->findChild<QPushButton*>(QStringLiteral("explore.start")), Qt::LeftButton);
        QVERIFY(page()->running());
    }
    tests::FedCluster m_fed;
    std::unique_ptr<lab::LabPlace> m_place;
};

INDOUBT_TEST(LabProtocolsTest);
#include "lab_protocols_test.moc"
