// SPDX-License-Identifier: GPL-3.0-or-later
// A click on a column header sorts the list, a second click reverses it, and a third restores the default order.
#include <QHeaderView>
#include <QSettings>

#include "feed/filter/filter_language.h"
#include "places/desk/queue_model.h"
#include "places/watch/payments_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "view/script.h"

using namespace indoubt;

class FeedSortTest : public QObject {
    Q_OBJECT
    static QStringList references(const QAbstractItemModel& model, int column) {
        QStringList all;
        for (int row = 0; row < model.rowCount(); ++row) all << model.index(row, column).data().toString();
        return all;
    }

  private slots:
    void init() {
        QSettings().clear();
        m_parts = std::make_unique<console::shell::Parts>();
        tests::Script script;
        std::uint64_t number = 0;
        for (const auto& [reference, minor] : {std::pair{"b-1", 50000}, std::pair{"C-1", 9900}, std::pair{"A-1", 120000}})
            script.commit(script.xid(++number), script.payment(reference, minor));
        m_parts->feed.inject(std::move(script.log));
        QTRY_COMPARE(m_parts->feed.view().size(), std::size_t{3});
    }
    void cleanup() { m_parts.reset(); }

    void header_clicks_sort_the_payments() {
        using M = console::watch::PaymentsModel;
        console::watch::PaymentsPane pane(m_parts->context);
        pane.resize(1368, 500);
        pane.show();
        auto* head = pane.table()->horizontalHeader();
        const auto press = [&](int column) {
            QTest::mouseClick(head->viewport(), Qt::LeftButton, {}, {head->sectionViewportPosition(column) + 20, head->height() / 2});
        };
        const auto shown = [&] { return references(*pane.model(), M::Reference); };
        const QStringList own{QStringLiteral("A-1"), QStringLiteral("C-1"), QStringLiteral("b-1")};
        QTRY_COMPARE(shown(), own);
        press(M::Amount);
        QTRY_COMPARE(shown(), (QStringList{QStringLiteral("C-1"), QStringLiteral("b-1"), QStringLiteral("A-1")}));
        QVERIFY(pane.model()->headerData(M::Amount, Qt::Horizontal, Qt::DisplayRole).toString().endsWith(u'↑'));
        press(M::Amount);
        QTRY_COMPARE(shown(), (QStringList{QStringLiteral("A-1"), QStringLiteral("b-1"), QStringLiteral("C-1")}));
        press(M::Amount);
        QTRY_COMPARE(shown(), own);
        press(M::Reference);
        QTRY_COMPARE(shown(), (QStringList{QStringLiteral("A-1"), QStringLiteral("b-1"), QStringLiteral("C-1")}));  // case-insensitive
    }

    void desk_search_results_sort_by_amount() {
        using M = console::desk::QueueModel;
        M queue(m_parts->context, nullptr);
        queue.setFilter(QStringLiteral("amount>1"));
        QTRY_COMPARE(queue.rowCount(), 3);
        queue.setSort(console::widgets::ColumnSort{M::OnHold, true});
        QTRY_COMPARE(references(queue, M::Reference), (QStringList{QStringLiteral("A-1"), QStringLiteral("b-1"), QStringLiteral("C-1")}));
        queue.setSort({});
        QTRY_COMPARE(references(queue, M::Reference), (QStringList{QStringLiteral("A-1"), QStringLiteral("C-1"), QStringLiteral("b-1")}));
    }

  private:
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(FeedSortTest);
#include "feed_sort_test.moc"
