// SPDX-License-Identifier: GPL-3.0-or-later
// Filtering payments by who has claimed them.
#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;
using view::Filter;

namespace {

// The owners of the payments that a filter matches, among these users and the unclaimed payment.
QString claimed_by_whom(const std::string& text, std::string_view actor,
                        std::initializer_list<const char*> people = {"ana", "ben", "Mariana", ""}) {
    const auto filter = Filter::parse(text);
    if (!filter) return QString::fromStdString(filter.error().message);
    view::FilterContext context;
    context.actor = actor;
    QStringList found;
    for (const char* owner : people) {
        view::Transaction payment;
        payment.claimed_by = owner;
        if (filter->matches(payment, context)) found << (*owner ? owner : "-");
    }
    return found.join(u' ');
}

}  // namespace

class FilterClaimedTest : public QObject {
    Q_OBJECT
  private slots:
    void it_finds_the_claims_of_a_user_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("found");
        const auto row = [](const char* text, const char* found) { QTest::newRow(text) << QString::fromUtf8(text) << QString(found); };
        row("claimed:me", "ana");
        row("claimed:ME", "ana");
        row("claimed:none", "-");
        row("claimed:me,none", "ana -");
        row("-claimed:none", "ana ben Mariana");
        row("claimed:*", "ana ben Mariana");
        row("claimed:ana", "ana");  // does not match users whose names only contain it
        row("claimed:Ben", "ben");
        row("claimed:*ana", "ana Mariana");
        row("claimed:mari*", "Mariana");
        row("claimed:*ria*", "Mariana");
        row("claim:ben", "ben");
        row("claimed_by:ben", "ben");
        row("认领：ben", "ben");
        row("认领人:none", "-");
    }
    void it_finds_the_claims_of_a_user() {
        QFETCH(QString, text);
        QFETCH(QString, found);
        const std::string typed = text.toStdString();
        QCOMPARE(claimed_by_whom(typed, "ana"), found);
        QCOMPARE(claimed_by_whom(Filter::parse(typed)->to_text(), "ana"), found);
        // The service does not know the current user, so the client puts the name into the filter.
        QCOMPARE(claimed_by_whom(view::filter_naming(typed, "ana"), ""), found);
    }
    void a_part_of_a_name_is_enough_and_quotes_mean_one_person_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("found");
        const auto row = [](const char* text, const char* found) { QTest::newRow(text) << QString::fromUtf8(text) << QString(found); };
        row("claimed:ben", "Ben/Ben Roth/Jo-Ben Li");
        row("claimed:roth", "Ben Roth/Anna Rothe");
        row("claimed:\"Ben Roth\"", "Ben Roth");
        row("claimed:\"ben\"", "Ben");
        row("claimed:me", "Ben");
        row("claimed:\"Ben R*\"", "Ben Roth");
        row("claimed:en", "");
    }
    void a_part_of_a_name_is_enough_and_quotes_mean_one_person() {
        QFETCH(QString, text);
        QFETCH(QString, found);
        const std::string typed = text.toStdString();
        const auto people = {"Ben", "Ben Roth", "Anna Rothe", "Jo-Ben Li", "Ruben"};
        const auto whose = [&](const std::string& filter, std::string_view actor) {
            QStringList all;
            for (const char* one : people)
                if (!claimed_by_whom(filter, actor, {one}).isEmpty()) all << QString(one);
            return all.join(u'/');
        };
        QCOMPARE(whose(typed, "Ben"), found);
        QCOMPARE(whose(Filter::parse(typed)->to_text(), "Ben"), found);
        QCOMPARE(whose(view::filter_naming(typed, "Ben"), ""), found);
    }
    void only_claims_of_me_are_named() {
        for (const char* text : {"", "is:mine", "party:me", "me", "claimed:none", "claimed:\"me", "claimed:me is:open ("})
            QCOMPARE(view::filter_naming(text, "ana"), std::string(text));
        QCOMPARE(view::filter_naming("is:open (claimed:ben,me or me)", "Ana Ruiz"),
                 std::string("is:open (claimed:ben,\"Ana Ruiz\" or me)"));
        QCOMPARE(view::filter_naming("claimed:me", ""), std::string("claimed:me"));
    }
    void a_filter_that_cannot_match_is_rejected_with_a_suggestion() {
        for (const auto& [text, says] : {std::pair{"claimed:nobody", "claimed:none"},
                                         {"claimed:mine", "claimed:me"},
                                         {"claimed>ana", "claimed is a text"},
                                         {"claimed:", "a value is missing"},
                                         {"owner:ana", "did you mean claimed?"}}) {
            const auto filter = Filter::parse(text);
            QVERIFY2(!filter.ok() && filter.error().message.find(says) != std::string::npos, text);
        }
    }
    void completion_offers_me_and_none() {
        const auto offered = view::complete_filter("claimed:", 8, nullptr);
        QCOMPARE(offered.candidates.size(), std::size_t{2});
        QCOMPARE(offered.candidates[0].text, std::string("me"));
        QCOMPARE(offered.candidates[1].text, std::string("none"));
    }
};

INDOUBT_TEST(FilterClaimedTest);
#include "filter_claimed_test.moc"
