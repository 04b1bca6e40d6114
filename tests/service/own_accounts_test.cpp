// SPDX-License-Identifier: GPL-3.0-or-later
// A bank's own accounts exist when a payment needs them.
#include "service/accounts/own_accounts.h"
#include "service/fake_host.h"
#include "support/test_main.h"

using namespace indoubt;
using base::Currency;
using base::NodeId;

namespace {

// Opens accounts as a participant does: each name has one currency.
class OpeningHost : public tests::FakeHost {
  public:
    int asked = 0;
    base::Result<> open_accounts(NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote&,
                                 operators::AnswerCallback answer) override {
        ++asked;
        const auto known = hub().with_view([&](const view::View& view) { return view.account(node, lines.front().name()); });
        runtime::OutAnswer out;
        if (known && known->currency != lines.front().currency) {
            out.code = base::ErrorCode::failed_precondition;
            out.text = "kept in another currency";
        } else if (!known) {
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::account;
            record->accounts = std::move(lines);
            events::Event event;
            event.node = node;
            event.kind = events::EventKind::append;
            event.lsn = 1;
            event.payload = events::RecordPtr(std::move(record));
            feed({event});
        }
        answer(out);
        return base::Ok{};
    }
};

}  // namespace

class OwnAccountsTest : public QObject {
    Q_OBJECT
  private slots:
    void an_own_account_is_opened_once() {
        OpeningHost host;
        const NodeId c = NodeId::of("C");
        QCOMPARE(*operators::own_account(host, c, "fees", Currency::of("EUR")), std::string("C/fees"));
        QCOMPARE(*operators::own_account(host, c, "fees", Currency::of("EUR")), std::string("C/fees"));
        QCOMPARE(host.asked, 1);
    }
    void another_currency_has_an_account_of_its_own() {
        OpeningHost host;
        const NodeId c = NodeId::of("C");
        QCOMPARE(*operators::own_account(host, c, "fees", Currency::of("EUR")), std::string("C/fees"));
        QCOMPARE(*operators::own_account(host, c, "fees", Currency::of("USD")), std::string("C/fees-USD"));
        QCOMPARE(*operators::own_account(host, c, "fees", Currency::of("USD")), std::string("C/fees-USD"));
        QCOMPARE(host.hub().with_view([&](const view::View& view) { return view::own_account(view, c, "fees", Currency::of("JPY")); }),
                 std::string());
    }
    void each_has_the_kind_that_its_name_says() {
        const auto kind = [](const char* purpose) { return view::own_line(NodeId::of("A"), purpose, Currency::of("EUR")).kind; };
        QCOMPARE(kind("reserved"), events::AccountKind::own);
        QCOMPARE(kind("outside"), events::AccountKind::outside);
        QCOMPARE(kind("at-D"), events::AccountKind::mirror);
        QCOMPARE(kind("for-B"), events::AccountKind::settlement);
    }
};

INDOUBT_TEST(OwnAccountsTest);
#include "own_accounts_test.moc"
