// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that the JSON of payments and events contains every field in their field lists.
#include "cli/common/json_fields.h"

#include "cli/common/json.h"
#include "support/random_fields.h"
#include "support/test_main.h"
#include "view/export/fields.h"

using namespace indoubt;

namespace {

// Walks the field list of a struct and looks for each field that has a value in the struct's JSON.
struct Missing : events::ByType<Missing> {
    const cli::Json& json;
    QStringList keys;

    explicit Missing(const cli::Json& made) : json(made) {}

    void optional_kind(int number, const char* name, const auto& x, int, const auto& always) {
        if (always()) field(number, name, x);
    }
    template <class T>
    void payload(int number, const char* name, const events::Payload& x) {
        const auto* held = std::get_if<std::shared_ptr<const T>>(&x);
        if (held && *held) inside(number, name, **held);
    }
    template <class T>
    void field(int, const char* name, const T& x) {
        if constexpr (std::is_enum_v<T> && !requires { word(x); }) return;  // has no text form; another key carries it
        if (x == T{}) return;
        need(name);
    }
    void field(int, const char*, const events::NoteFacts&) {}  // "action" and "reason" say the same
    void field(int, const char* name, const base::Amount& x) {
        if (!x.currency.empty()) need(std::string(name) + "_minor"), need("currency");
    }
    template <class T>
    void field(int, const char* name, const std::vector<T>& x) {
        if (!x.empty()) need(name);
    }
    template <class T>
    void field(int number, const char* name, const std::shared_ptr<const T>& x) {
        if (x) inside(number, name, *x);
    }

  private:
    void need(const std::string& key) {
        if (!json.contains(key)) keys << QString::fromStdString(key);
    }
    template <class T>
    void inside(int, const char* name, const T& x) {
        need(name);
        if (!json.contains(name)) return;
        Missing inner(json[name]);
        visit_fields(inner, x);
        for (const QString& key : inner.keys) keys << QString(name) + '.' + key;
    }
};

// The keys of the first release have names of their own.
cli::Json under_its_own_names(cli::Json json, std::initializer_list<std::pair<const char*, const char*>> names) {
    for (const auto& [name, key] : names) json[name] = json.at(key);
    return json;
}

template <class T>
QString missing_of(const T& value, const cli::Json& json) {
    Missing missing(json);
    visit_fields(missing, value);
    return missing.keys.join(' ');
}

}  // namespace

class JsonFieldsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_payment_shows_every_field() {
        tests::RandomFields random(1);
        for (int i = 0; i < 200; ++i) {
            view::Transaction tx;
            tx.payment = std::make_shared<const events::Payment>(random.make<events::Payment>());
            cli::Json shown = cli::detail_json(tx, 0, {});
            QVERIFY(!shown.contains("due_at_ns"));
            QCOMPARE(shown["due_at"], cli::nullable(tx.payment->due_at_ns));
            shown["due_at_ns"] = shown["due_at"];  // the one field with a key of another name
            QCOMPARE(missing_of(*tx.payment, shown), QString());
        }
        events::Payment payment;
        payment.execution_date = "2026-12-24";
        view::Transaction dated;
        dated.payment = std::make_shared<const events::Payment>(payment);
        QCOMPARE(cli::detail_json(dated, 0, {})["execution_date"], "2026-12-24");
        QVERIFY(cli::detail_json({}, 0, {}).contains("execution_date"));  // the key is there for every payment
        QVERIFY(!cli::detail_json(dated, 0, {}).contains("by"));          // but the user is omitted if there is none, as in lists
    }

    void a_payment_outcome_shows_every_field() {
        tests::RandomFields random(3);
        std::size_t branches = 0;
        for (int i = 0; i < 200; ++i) {
            const auto tx = random.make<view::Transaction>();
            cli::Json shown = under_its_own_names(
                cli::detail_json(tx, 0, {}),
                {{"begun_hlc", "begun_at"}, {"decided_hlc", "decided_at"}, {"ended_hlc", "ended_at"}, {"look_again_ns", "look_again_at"}});
            for (const char* count : {"events", "messages", "forced_writes", "repeats", "traced"}) shown[count] = shown["counts"][count];
            if (tx.request) shown["request"] = under_its_own_names(shown["request"], {{"commit", "force"}, {"asked_hlc", "asked_at"}});
            shown["payment"] = under_its_own_names(shown, {{"due_at_ns", "due_at"}});  // its fields are at the top level
            QCOMPARE(missing_of(tx, shown), QString());
            for (std::size_t branch = 0; branch < tx.branches.size(); ++branch, ++branches)
                QCOMPARE(missing_of(tx.branches[branch], shown["branches"][branch]), QString());
        }
        QVERIFY(branches > 100);
        view::Transaction claimed;
        claimed.claimed_by = "Ana";
        QCOMPARE(cli::to_json(claimed, 0, {})["claimed_by"], "Ana");  // in lists, too
    }

    void an_account_shows_every_field() {
        tests::RandomFields random(4);
        for (int i = 0; i < 200; ++i) {
            const auto row = random.make<view::AccountRow>();
            QCOMPARE(missing_of(row, under_its_own_names(cli::to_json(row), {{"changed_hlc", "changed_at"},
                                                                             {"known_hlc", "known_since"},
                                                                             {"opened", "known_from_opening"},
                                                                             {"unopened", "opening_lost"}})),
                     QString());
        }
    }

    void an_event_shows_every_field_and_all_that_it_carries() {
        tests::RandomFields random(2);
        for (int i = 0; i < 2000; ++i) {
            const auto event = random.make<events::Event>();
            QCOMPARE(missing_of(event, cli::to_json(event)), QString());
        }
    }

    void a_forgotten_field_is_found() {
        events::Payment payment;
        payment.execution_date = "2026-12-24";
        QCOMPARE(missing_of(payment, cli::Json::object()), QStringLiteral("execution_date"));
    }
};

INDOUBT_TEST(JsonFieldsTest);
#include "json_fields_test.moc"
