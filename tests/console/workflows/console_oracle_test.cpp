// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=600
// Compares Watch, its export, the Desk's search and the palette with a plain list of what this test submitted and did. The service and the
// console each keep ten finished payments in memory, so nearly every row comes from the read model.
#include <QFile>
#include <QRegularExpression>
#include <QSettings>
#include <QSignalSpy>
#include <QStringList>
#include <QTemporaryDir>
#include <QWidget>
#include <algorithm>
#include <functional>
#include <memory>
#include <random>
#include <tuple>
#include <vector>

#include "feed/actions/csv_file.h"
#include "feed/actions/payments_file.h"
#include "places/desk/queue_model.h"
#include "places/watch/payments_model.h"
#include "shell/palette.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class ConsoleOracleTest : public QObject {
    Q_OBJECT
    using Model = console::watch::PaymentsModel;
    static constexpr int patienceMs = 60'000;

    struct Entry {
        int number = 0;
        QString reference, debtor, claimedBy;
        std::int64_t minor = 0;
        base::Xid xid;
        bool committed = false, watched = false;
    };
    struct Question {
        QString text;
        std::function<bool(const Entry&)> holds;
    };

    static QString decimal(std::int64_t minor) { return QStringLiteral("%1.%2").arg(minor / 100).arg(minor % 100, 2, 10, QChar(u'0')); }
    static QString line(const QString& reference, const QString& amount, const QString& state, const QString& claimedBy) {
        return QStringList{reference, amount, state, claimedBy}.join(u'|');
    }
    static QStringList lines(const std::vector<Entry>& entries, const char* paid = "paid", const char* failed = "failed") {
        QStringList all;
        for (const Entry& one : entries) all << line(one.reference, decimal(one.minor), one.committed ? paid : failed, one.claimedBy);
        return all;
    }
    static QStringList xids(const std::vector<Entry>& entries) {
        QStringList all;
        for (const Entry& one : entries) all << QString::fromStdString(one.xid.text());
        return all;
    }
    std::size_t below(std::size_t end) { return m_random() % end; }
    Entry& anyEntry() { return m_entries[below(m_entries.size())]; }

    std::vector<Entry> newestFirst(const Question& question) const {
        std::vector<Entry> found;
        std::copy_if(m_entries.rbegin(), m_entries.rend(), std::back_inserter(found), question.holds);
        return found;
    }

    Question randomTerm() {
        const Entry one = anyEntry(), other = anyEntry();
        const std::int64_t low = std::min(one.minor, other.minor), high = std::max(one.minor, other.minor);
        const QString part = one.reference.mid(3, 4), name = one.debtor.right(3);
        const std::vector<Question> terms{
            {"state:committed", [](const Entry& e) { return e.committed; }},
            {"state:aborted", [](const Entry& e) { return !e.committed; }},
            {"amount>" + decimal(low), [=](const Entry& e) { return e.minor > low; }},
            {"amount:" + decimal(low) + ".." + decimal(high) + "EUR", [=](const Entry& e) { return low <= e.minor && e.minor <= high; }},
            {"ref:" + part, [=](const Entry& e) { return e.reference.contains(part); }},
            {one.reference, [=](const Entry& e) { return e.number == one.number; }},
            {"party:" + name, [=](const Entry& e) { return e.debtor.contains(name); }},
            {"xid:" + QString::fromStdString(one.xid.text()), [=](const Entry& e) { return e.number == one.number; }},
            {"claimed:ben", [](const Entry& e) { return e.claimedBy == "ben"; }},
            {"claimed:me", [](const Entry& e) { return e.claimedBy == "ana"; }},
            {"claimed:none", [](const Entry& e) { return e.claimedBy.isEmpty(); }},
            {"is:watched", [](const Entry& e) { return e.watched; }},
        };
        return terms[below(terms.size())];
    }
    Question randomFilter(int depth = 2) {
        const std::size_t shape = depth == 0 ? 0 : below(4);
        if (shape == 0) return randomTerm();
        const Question a = randomFilter(depth - 1);
        if (shape == 1) return {"not (" + a.text + ")", [=](const Entry& e) { return !a.holds(e); }};
        const Question b = randomFilter(depth - 1);
        if (shape == 2) return {"(" + a.text + ") and (" + b.text + ")", [=](const Entry& e) { return a.holds(e) && b.holds(e); }};
        return {"(" + a.text + ") or (" + b.text + ")", [=](const Entry& e) { return a.holds(e) || b.holds(e); }};
    }

    void start() {
        auto options = m_cluster.options();
        options.memory_payments = 10;
        options.prepare_timeout_ms = 600'000;
        QVERIFY(m_cluster.start(options).ok());
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->feed.setPaymentsMax(10);
        m_parts->session.setPerson("ana", console::feed::Role::Owner);
        for (const Entry& one : m_entries) m_parts->session.watch(one.xid, one.watched);
        const std::shared_ptr<client::OperatorClient> borrowed(std::shared_ptr<void>(), &m_cluster.client());
        m_parts->executor.setClient(borrowed);
        m_parts->feed.attach(borrowed);
        m_model = std::make_unique<Model>(m_parts->context);
        QTRY_VERIFY_WITH_TIMEOUT(m_parts->feed.view().nodes().size() == 4 && !m_parts->feed.reading(), patienceMs);
    }
    void stop() {
        m_model.reset();
        if (m_parts) m_parts->feed.detach();
        m_parts.reset();
        m_cluster.stop();
    }

    void work(int payments) {
        const QStringList debtors{"Mara Lindholm", "Ines Varga", "王小明", "Tom Okoye"};
        for (int i = 0; i < payments; ++i) {
            Entry one;
            one.number = static_cast<int>(m_entries.size()) + 1;
            one.reference = QStringLiteral("INV-Z%1Q").arg(one.number * 37 % 1000, 3, 10, QChar(u'0'));
            one.debtor = debtors[static_cast<qsizetype>(below(4))];
            one.committed = below(5) != 0;
            one.minor = static_cast<std::int64_t>(100 + 10 * below(60)) + (one.committed ? 0 : 900'000);  // more than the balance
            auto payment = tests::story_payment(one.reference.toStdString(), one.minor, 10);
            payment.debtor.name = one.debtor.toStdString();
            const auto reply = m_cluster.client().submit(payment, std::nullopt, client::Wait::applied);
            QVERIFY(reply.ok());
            QCOMPARE(reply->outcome == events::Outcome::commit, one.committed);
            one.xid = reply->xid;
            m_entries.push_back(one);
            QCoreApplication::processEvents();
        }
        for (int i = 0; i < 8; ++i) {
            Entry& one = anyEntry();
            client::OrderRequest action;
            action.xid = one.xid;
            action.action = one.claimedBy.isEmpty() ? client::Action::claim : client::Action::release_claim;
            action.actor = !one.claimedBy.isEmpty() ? one.claimedBy.toStdString() : below(2) == 0 ? "ana" : "ben";
            QVERIFY(m_cluster.client().order(action).ok());
            one.claimedBy = one.claimedBy.isEmpty() ? QString::fromStdString(action.actor) : QString();
            Entry& other = anyEntry();
            other.watched = !other.watched;
            m_parts->session.watch(other.xid, other.watched);
        }
    }

    // Scrolls through the list as an operator would, and returns the rows that were visible.
    QStringList scrollThroughWatch() {
        constexpr int visible = 25;
        QStringList seen;
        for (int first = 0;; first += visible) {
            m_model->showTo(first + visible - 1, first);
            if (!QTest::qWaitFor([this] { return m_model->settled(); }, patienceMs)) return {m_model->notice()};
            for (int row = first; row < std::min(first + visible, m_model->rowCount()); ++row) {
                const auto cell = [&](int column) { return m_model->index(row, column).data().toString(); };
                seen << line(cell(Model::Reference), cell(Model::Amount).remove(u',').remove(" EUR"), cell(Model::State),
                             cell(Model::Claimed));
            }
            if (first + visible >= m_model->rowCount()) return seen;
        }
    }

    void compareWatch(const Question& question) {
        std::vector<Entry> expected = newestFirst(question);
        const std::vector<int> columns{Model::Started, Model::Amount, Model::Reference};
        const console::widgets::ColumnSort sort{columns[below(columns.size())], below(2) == 0};
        const auto key = [&](const Entry& e) {
            return std::tuple(sort.column == Model::Reference ? e.reference : QString(), sort.column == Model::Amount ? e.minor : 0,
                              e.number);
        };
        std::ranges::sort(expected, [&](const Entry& a, const Entry& b) { return sort.down ? key(b) < key(a) : key(a) < key(b); });
        m_model->setSort(sort);
        m_model->setFilter(question.text);
        QCOMPARE(scrollThroughWatch(), lines(expected));
        QCOMPARE(m_model->total().value_or(~0ULL), std::uint64_t{expected.size()});
        QCOMPARE(m_model->notice(), QString());
    }

    void compareExport(const Question& question) {
        QWidget window;
        QFile file(m_directory.filePath("payments.csv"));
        QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        console::feed::saveCsv(m_parts->context, &window, file.fileName(), console::feed::paymentsTable(m_parts->context, question.text));
        QVERIFY(said.wait(patienceMs));
        QVERIFY2(!said.front().at(1).toBool() && file.open(QIODevice::ReadOnly), qPrintable(said.front().front().toString()));
        // The reason of an abort is quoted, and may contain commas.
        QStringList rows = QString::fromUtf8(file.readAll()).remove(QRegularExpression("\"[^\"]*\"")).trimmed().split("\r\n"), exported;
        const QStringList heads = rows.takeFirst().split(u',');
        for (const QString& row : rows) {
            const auto cell = [&](const char* head) { return row.split(u',').value(heads.indexOf(QLatin1String(head))); };
            exported << line(cell("reference"), cell("amount"), cell("state"), cell("claimed_by"));
        }
        QCOMPARE(exported, lines(newestFirst(question), "committed", "aborted"));  // CSV keeps the released words.
    }

    void compareDesk(const Question& question) {
        const std::vector<Entry> expected = newestFirst(question);
        console::desk::QueueModel queue(m_parts->context, nullptr);
        queue.setFilter(question.text);
        queue.showTo(10'000);
        QTRY_VERIFY_WITH_TIMEOUT(queue.settled(), patienceMs);
        const auto listed = [&] {
            QStringList all;
            for (int row = 0; row < queue.rowCount(); ++row) all << QString::fromStdString(queue.xidAt(row).text());
            return all;
        };
        QTRY_COMPARE_WITH_TIMEOUT(listed(), xids(expected), patienceMs);
        QCOMPARE(std::size_t{queue.matching()}, expected.size());
    }

    void comparePalette(const Question& typed) {
        constexpr qsizetype shown = 12;
        console::shell::PaymentProvider palette(m_parts->context);
        const auto listed = [&] {
            QStringList all;
            for (const auto& item : palette.search(typed.text))
                if (item.enabled) all << item.id;
            return all;
        };
        // Among the 100 newest matches, those with the typed name come first.
        std::vector<Entry> expected = newestFirst(typed);
        expected.resize(std::min<std::size_t>(expected.size(), 100));
        std::ranges::stable_partition(expected, [&](const Entry& e) { return e.debtor.endsWith(typed.text); });
        QTRY_COMPARE_WITH_TIMEOUT(listed(), xids(expected).mid(0, shown), patienceMs);
    }

    void compareAll() {
        const auto idle = [this] {
            const auto open = m_cluster.client().list("is:open", 1);
            return open && open->complete_until.exact() && open->matched == std::uint64_t{0};
        };
        QTRY_VERIFY_WITH_TIMEOUT(idle(), patienceMs);
        const Question everything{"amount>0", [](const Entry&) { return true; }};
        // The list has stayed open while the payments arrived.
        m_model->showTo(10'000);
        QTRY_COMPARE_WITH_TIMEOUT(m_model->rowCount(), static_cast<int>(m_entries.size()), patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_model->total().value_or(0), std::uint64_t{m_entries.size()}, patienceMs);
        for (int i = 0; i < 12 && !QTest::currentTestFailed(); ++i) {
            const Question question = i == 0 ? everything : randomFilter();
            qInfo("%s", qPrintable(question.text));
            compareWatch(question);
            compareExport(question);
            compareDesk(question);
            const Entry one = anyEntry();
            const QString word = i % 2 == 0 ? one.reference : one.debtor.section(u' ', -1);
            const bool holder = word == "Lindholm";  // of the account that every payment debits
            comparePalette({word, [&](const Entry& e) { return holder || e.reference == word || e.debtor.endsWith(word); }});
        }
        m_model->setSort({});
        m_model->setFilter({});
    }

  private slots:
    void initTestCase() { QSettings().clear(); }
    void cleanupTestCase() {
        stop();
        QSettings().clear();
    }

    void every_list_equals_what_was_submitted_and_done() {
        const std::vector<std::function<void()>> steps{
            [this] { start(); },
            [this] { work(150); },
            [this] { compareAll(); },
            [this] { QVERIFY2(m_parts->feed.view().size() < 40, QByteArray::number(m_parts->feed.view().size())); },
            [this] { stop(); },
            [this] { start(); },
            [this] { compareAll(); },
            [this] { work(80); },
            [this] { compareAll(); },
        };
        for (const auto& step : steps)
            if (!QTest::currentTestFailed()) step();
    }

  private:
    std::mt19937 m_random{7};      // NOLINT(cert-msc32-c,cert-msc51-cpp): a failure must be reproducible.
    std::vector<Entry> m_entries;  // oldest first
    QTemporaryDir m_directory;
    tests::LiveCluster m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
    std::unique_ptr<Model> m_model;
};

INDOUBT_TEST(ConsoleOracleTest);
#include "console_oracle_test.moc"
