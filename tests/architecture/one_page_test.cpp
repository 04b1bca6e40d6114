// SPDX-License-Identifier: GPL-3.0-or-later
// Every link to a payment opens its page on the Desk. Only these files may lead to the expanded timeline instead.
#include <QRegularExpression>
#include <QtTest>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

namespace {

QStringList links_past_the_page(const QVector<SourceFile>& tree) {
    // The Expand button, and two links to a single event.
    const QStringList expanding{"places/timeline/timeline_panel.cpp", "places/log/log_actions.cpp", "feed/invariants/invariants_badge.cpp"};
    const QRegularExpression link(R"(.*\bopen(Payment)?\(.*"timeline".*)");
    QStringList wrong;
    for (const SourceFile& file : tree)
        if (file.path.startsWith("app/console/") && !expanding.contains(file.path.section('/', 2)) && file.lines.indexOf(link) >= 0)
            wrong << file.path;
    return wrong;
}

}  // namespace

class OnePageTest : public QObject {
    Q_OBJECT
  private slots:
    void every_link_to_a_payment_leads_to_its_page() {
        QCOMPARE(links_past_the_page(read_tree(indoubt::tests::in_source({}))).join(' '), QString());
    }

    void the_rule_can_fail() {
        QCOMPARE(links_past_the_page({{"app/console/places/money/x.cpp", {R"(navigator->openPayment(QStringLiteral("timeline"), xid);)"}}})
                     .size(),
                 1);
    }
};

INDOUBT_TEST(OnePageTest);
#include "one_page_test.moc"
