// SPDX-License-Identifier: GPL-3.0-or-later
// view::result_of() alone says whether a payment was paid, and one function parses requests in JSON. No code bypasses them.
#include <QRegularExpression>
#include <QtTest>
#include <algorithm>
#include <functional>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "view/fold/outcomes/result.h"

using namespace indoubt::tests::architecture;

namespace {

template <class T>
concept CanBeCompared = requires(T a, T b) {
    a == b;
}
|| requires(T a, T b) { a != b; };
static_assert(!CanBeCompared<indoubt::view::PaymentResult> && CanBeCompared<indoubt::view::PaymentState>);

struct ReaderRule {
    QString refused;  // a regular expression over one line
    QString instead;
    QStringList exempt;  // beginnings of paths
};

// Add a file only if it executes, diagnoses or displays the commit protocol itself.
QStringList protocol_code() {
    return {// The protocols, their checkers, and the fold that derives a payment's state.
            "backend/engine/", "backend/verify/", "backend/events/fields.h", "backend/view/fold/apply/", "backend/view/fold/causes/",
            "backend/view/fold/outcomes/", "backend/view/fold/transaction.", "backend/view/fold/accounts/external.cpp",
            "backend/view/export/fields.h", "backend/view/queries/request_rows.cpp", "backend/service/hub/",
            "backend/service/history/payment_rows.cpp", "backend/storage/read_model/schema.cpp", "backend/service/alerts/rule_trial.cpp",
            // XA transactions of other managers, which have no result beside their decision.
            "backend/xa/", "backend/cluster/xa/", "backend/client/report/databases.cpp", "backend/client/report/xa_advice.cpp",
            "app/cli/xa/", "app/cli/tx/show_xa.cpp", "app/console/places/xa/",
            // Operator actions on a transaction, and advice about them.
            "backend/service/actions/orders.cpp", "backend/service/actions/earlier_actions.cpp",
            "backend/service/history/forgotten_branches.cpp", "backend/view/advice/closing.cpp", "backend/view/advice/customer.cpp",
            "backend/view/advice/evidence.cpp", "backend/view/advice/remedy.cpp", "backend/view/advice/whole_outcome.cpp",
            "backend/view/audit/order_result.cpp", "backend/client/batch/run.cpp", "backend/client/batch/summary.cpp",
            "app/cli/common/compensation.cpp", "app/cli/tx/advise.cpp", "app/console/places/desk/advice_",
            "app/console/places/desk/what_if_pane.cpp", "app/console/places/desk/compensate_dialog.cpp",
            "app/console/places/desk/outcome_check.cpp", "app/console/places/desk/what_if.cpp",
            // Displays and filters of votes, decisions, protocol states and waits.
            "backend/view/timeline/", "backend/view/queries/votes.cpp", "backend/view/queries/waited.cpp",
            "backend/view/queries/payment_status.cpp", "backend/view/filter/filter_match.cpp", "backend/view/fold/tables/flow_series.cpp",
            "backend/view/summary/forced.cpp", "backend/view/summary/wait_reasons.cpp", "backend/client/report/own_decisions.cpp",
            "backend/client/report/payment.cpp", "app/cli/common/json.cpp", "app/console/places/lab/",
            "app/console/places/timeline/lane_state.cpp", "app/console/places/timeline/timeline_panel.cpp",
            "app/console/places/watch/votes_cell.cpp", "app/console/shell/tour/first_run.cpp",
            // Filters that are output. They use the shorter `state:` wherever it selects the same payments.
            "backend/client/report/day_sections.cpp", "backend/alerts/rules/rule.cpp"};
}

QList<ReaderRule> reader_rules() {
    return {{R"((\.|->)decision\b|PaymentState::(commit|abort)|using enum (view::)?PaymentState|\bstat(e|us):[a-z,-]*(commit|abort))",
             "view::result_of(), or the filter result:", protocol_code()},
            {"JsonStringToMessage",
             "http::parse_json_request()",
             {"backend/net/http/json_request.cpp", "backend/service/convert/users_file.cpp"}}};
}

// An exemption that nothing needs any more is reported too, if `whole` says that this is the whole tree.
QStringList bypasses(const QVector<SourceFile>& tree, bool whole) {
    QStringList wrong;
    for (const ReaderRule& rule : reader_rules()) {
        const QRegularExpression refused(rule.refused);
        QStringList unused = whole ? rule.exempt : QStringList();
        for (const SourceFile& file : tree) {
            if (!file.path.startsWith("app/") && !file.path.startsWith("backend/")) continue;
            const auto exemption = std::ranges::find_if(rule.exempt, [&](const QString& start) { return file.path.startsWith(start); });
            for (int i = 0; i < file.lines.size(); ++i) {
                const auto found = refused.match(file.lines[i].section("//", 0, 0));
                if (!found.hasMatch()) continue;
                if (exemption != rule.exempt.end())
                    unused.removeAll(*exemption);
                else
                    wrong << QString("%1:%2 says %3; use %4").arg(file.path, QString::number(i + 1), found.captured(0), rule.instead);
            }
        }
        for (const QString& start : unused) wrong << start + " no longer needs its exemption";
    }
    return wrong;
}

}  // namespace

class OneResultTest : public QObject {
    Q_OBJECT
  private slots:
    void no_reader_asks_the_decision_or_parses_a_request_itself() {
        const QStringList wrong = bypasses(read_tree(indoubt::tests::in_source({})), true);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void each_rule_can_fail() {
        for (const char* line : {"if (tx.decision == Outcome::commit)", "paid = row->decision != Outcome::abort;",
                                 "return tx.state == view::PaymentState::committed;",
                                 "case PaymentState::aborting:", R"(client.list("type:trade state:committing,committed");)",
                                 R"(filter + " state:blocked,aborted")", "util::JsonStringToMessage(body, &request);"})
            QCOMPARE(bypasses({{"backend/service/payments/x.cpp", {line}}}, false).size(), 1);
        QCOMPARE(bypasses({{"backend/service/payments/x.cpp", {R"(if (view::is_paid(tx)) list("result:paid");)"}}}, false), QStringList());
        QCOMPARE(bypasses({{"backend/engine/commit/x.cpp", {"if (tx.decision == Outcome::commit)"}}}, false), QStringList());
    }
};

INDOUBT_TEST(OneResultTest);
#include "one_result_test.moc"
