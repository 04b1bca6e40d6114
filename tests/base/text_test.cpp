// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text.h"

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "base/utf8.h"
#include "support/test_main.h"

namespace text_test {

using namespace indoubt;
using namespace std::string_literals;
using base::verbatim;

class TableCatalog : public base::Catalog {
  public:
    void add(std::string_view english, std::string translation) { m_patterns[base::message_id(english)] = std::move(translation); }

    std::optional<std::string> pattern(base::MessageId id, std::string_view english) const override {
        if (id == base::fault_rule_id) return "规则<" + std::string(english) + ">";
        const auto found = m_patterns.find(id);
        return found == m_patterns.end() ? std::nullopt : std::optional(found->second);
    }

  private:
    std::map<base::MessageId, std::string> m_patterns;
};

std::string chinese(const Text& text) {
    TableCatalog catalog;
    catalog.add("down", "宕机");
    catalog.add("%1 s", "%1 秒");
    catalog.add("no vote from %1 within %2", "%2内未收到 %1 的投票");
    catalog.add("%1; %2", "%1；%2");
    catalog.add("%1%2", "%2%1");
    catalog.add("%1 is %1", "%1就是%1");
    catalog.add("%1% of 100 %", "100 % 中的 %1%");
    catalog.add("%1 and %2", "%1和%2");
    catalog.add(", ", "、");
    return base::render(text, catalog);
}

// The model keeps a pattern as a list of pieces and renders both languages as it builds a tree. It never parses a pattern or an id.
struct Piece {
    std::string literal;
    std::size_t argument = 0;  // From 1; 0 for a literal.
};
using Pieces = std::vector<Piece>;

struct Sample {
    Text text;
    std::string english, translated;
};

class TreeModel {
  public:
    explicit TreeModel(std::uint64_t seed) : m_random(seed) {
        for (int number = 0; number < 12; ++number) {
            Form form;
            form.arguments = m_random.chance(100) ? 9 : m_random.below(4);
            form.english = pieces(form.arguments, {"", " ", "of ", "% ", "é"});
            form.english.insert(form.english.begin() + below(form.english.size() + 1), Piece{"<" + std::to_string(number) + ">"});
            if (m_random.chance(850)) {
                form.translated = pieces(form.arguments, {"", "的", "，", "% "});
                m_catalog.add(pattern_of(form.english), pattern_of(*form.translated));
                if (pattern_of(*form.translated).empty()) form.translated = form.english;  // an empty pattern keeps the English
            }
            m_forms.push_back(std::move(form));
        }
    }

    const base::Catalog& catalog() const { return m_catalog; }

    Sample sample(int depth) {
        if (depth == 0 || m_random.chance(250)) {
            const std::string data =
                one_of({"", "A", "%1", "%", "王小明", "🚲", pattern_of(m_forms.front().english), std::string(130, 'x')});
            return {verbatim(data), data, data};
        }
        if (m_random.chance(200)) {
            const Sample head = sample(depth - 1), tail = sample(depth - 1);
            return {head.text + tail.text, head.english + tail.english, head.translated + tail.translated};
        }
        const Form& form = m_forms[m_random.below(m_forms.size())];
        std::vector<Sample> a(9);
        for (std::size_t i = 0; i < form.arguments; ++i) a[i] = sample(depth - 1);
        const auto fill = [&a](const Pieces& list, std::string Sample::*language) {
            std::string out;
            for (const Piece& piece : list) out += piece.argument == 0 ? piece.literal : a[piece.argument - 1].*language;
            return out;
        };
        const std::string pattern = pattern_of(form.english), english = fill(form.english, &Sample::english);
        return {msg(pattern.c_str(), a[0].text, a[1].text, a[2].text, a[3].text, a[4].text, a[5].text, a[6].text, a[7].text, a[8].text),
                english, form.translated ? fill(*form.translated, &Sample::translated) : english};
    }

  private:
    struct Form {
        std::size_t arguments = 0;
        Pieces english;
        std::optional<Pieces> translated;
    };

    std::ptrdiff_t below(std::size_t bound) { return static_cast<std::ptrdiff_t>(m_random.below(bound)); }
    std::string one_of(const std::vector<std::string>& choices) { return choices[m_random.below(choices.size())]; }

    // Every argument appears, in a random order, and one of them may appear twice.
    Pieces pieces(std::size_t arguments, const std::vector<std::string>& literals) {
        Pieces list;
        const auto insert = [&](Piece piece) { list.insert(list.begin() + below(list.size() + 1), std::move(piece)); };
        for (std::size_t number = 1; number <= arguments; ++number) insert({"", number});
        if (arguments > 0 && m_random.chance(300)) insert({"", 1 + m_random.below(arguments)});
        for (int i = 0; i < 3; ++i) insert({one_of(literals)});
        return list;
    }

    static std::string pattern_of(const Pieces& list) {
        std::string pattern;
        for (const Piece& piece : list) pattern += piece.argument == 0 ? piece.literal : "%" + std::to_string(piece.argument);
        return pattern;
    }

    base::Prng m_random;
    std::vector<Form> m_forms;
    TableCatalog m_catalog;
};

// Applies every operation that reads ids.
bool survives(const Text& text, const base::Catalog& catalog) {
    for (const Text& derived : {text, text + text, text.substr(0), msg("%1; %2", text, text)})
        if (!base::valid_utf8(base::render(derived, catalog))) return false;
    return base::valid_utf8(chinese(text));
}

class TextTest : public QObject {
    Q_OBJECT
  private slots:
    void ids_and_their_encoding_are_pinned() {
        // The first two are published test vectors of FNV-1a.
        QCOMPARE(base::message_id("a"), 0xe40c292cU);
        QCOMPARE(base::message_id("foobar"), 0xbf9cf968U);
        QCOMPARE(base::message_id("%1 s"), 0xa20b1d9eU);
        QCOMPARE(msg("%1 s", 41).ids(), "\x9e\xbb\xac\x90\x0a\x00\x04\x01\x01\x00\x02"s);
    }

    void nested_messages_are_translated_and_reordered() {
        const Text text = msg("%1; %2", msg("no vote from %1 within %2", "B", msg("%1 s", 2)), msg("down"));
        QCOMPARE(text.english(), "no vote from B within 2 s; down"s);
        QCOMPARE(chinese(text), "2 秒内未收到 B 的投票；宕机"s);
        QCOMPARE(chinese(Text::decoded(text.english(), text.ids())), chinese(text));
    }

    void integers_keep_every_digit() {
        QCOMPARE(msg("%1; %2", std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::uint64_t>::max()).english(),
                 "-9223372036854775808; 18446744073709551615"s);
    }

    void an_argument_may_be_repeated_or_empty() {
        QCOMPARE(msg("%1 is %1", msg("down")).english(), "down is down"s);
        QCOMPARE(chinese(msg("%1 is %1", msg("down"))), "宕机就是宕机"s);
        QCOMPARE(chinese(msg("%1; %2", Text(), msg("down"))), "；宕机"s);
        QCOMPARE(chinese(msg("%1%2", "", msg("down")) + msg("%1%2", msg("down"), "") + msg("%1 s", 1)), "宕机宕机1 秒"s);
        QCOMPARE(msg("%1%2", "", "").ids(), ""s);
    }

    void a_percent_sign_without_an_argument_is_literal() {
        QCOMPARE(msg("%1% of 100 %", 5).english(), "5% of 100 %"s);
        QCOMPARE(chinese(msg("%1% of 100 %", 5)), "100 % 中的 5%"s);
        QCOMPARE(msg("%0 %1 %2", "a").english(), "%0 a %2"s);
    }

    void user_text_is_never_substituted_or_translated() {
        QCOMPARE(msg("%1; %2", "%2", "%1").english(), "%2; %1"s);
        QCOMPARE(chinese(msg("%1; %2", "%2", "%1")), "%2；%1"s);
        QCOMPARE(chinese(msg("%1; %2", "down", msg("down"))), "down；宕机"s);
        QCOMPARE(chinese(verbatim("down") + " " + msg("down") + " down"), "down 宕机 down"s);
    }

    void terms_and_fault_rules_are_whole_messages() {
        QCOMPARE(chinese(base::term("down")), "宕机"s);
        QCOMPARE(chinese(msg("%1; %2", base::fault_rule("drop %1"), "x")), "规则<drop %1>；x"s);
        QCOMPARE(chinese(base::fault_rule("")), ""s);
    }

    void an_unknown_message_stays_in_english_with_its_arguments() {
        QCOMPARE(chinese(msg("%1; %2", msg("node is %1", msg("down")), msg("down"))), "node is down；宕机"s);
    }

    void equality_ignores_ids() {
        QVERIFY(msg("down") == verbatim("down"));
        QVERIFY(msg("down") != msg("up"));
    }

    void substr_keeps_the_messages_that_lie_within_it() {
        const Text text = msg("%1; %2", msg("down"), msg("%1 s", 2));
        QCOMPARE(chinese(text.substr(0)), "宕机；2 秒"s);
        QCOMPARE(chinese(text.substr(0, 5)), "宕机;"s);
        QCOMPARE(chinese(text.substr(1)), "own; 2 秒"s);
        QCOMPARE(chinese(text.substr(text.size())), ""s);
    }

    void a_text_can_be_appended_to_itself() {
        Text text = msg("%1 s", 2);
        const Text& same = text;
        text += same;
        QCOMPARE(chinese(text), "2 秒2 秒"s);
    }

    void lists_have_translated_separators() {
        const Text a = verbatim("A"), down = msg("down");
        QCOMPARE(base::join({a, down, a}).english(), "A, down, A"s);
        QCOMPARE(chinese(base::join({a, down, a})), "A、宕机、A"s);
        QCOMPARE(base::join_and({a, a, down}).english(), "A, A and down"s);
        QCOMPARE(chinese(base::join_and({a, a, down})), "A、A和宕机"s);
        QCOMPARE(chinese(base::join_and({down})), "宕机"s);
        QVERIFY(base::join_and({}).empty());
    }

    void a_list_that_nests_once_per_item_is_translated_whole() {
        Text list = msg("down");
        std::string expected = "宕机";
        for (int i = 0; i < 200; ++i) {
            list = msg("%1; %2", list, msg("down"));
            expected += "；宕机";
        }
        QCOMPARE(chinese(list), expected);
    }

    void rendering_agrees_with_a_tree_model() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            TreeModel model(seed);
            for (int round = 0; round < 20; ++round) {
                const Sample sample = model.sample(3);
                QCOMPARE(sample.text.english(), sample.english);
                QCOMPARE(base::render(sample.text, model.catalog()), sample.translated);
                const Text framed = "前" + sample.text + msg("down");
                QCOMPARE(base::render(framed.substr("前"s.size(), sample.english.size()), model.catalog()), sample.translated);
            }
        }
    }

    void ids_that_do_not_fit_leave_the_text_in_english() {
        const std::string ids = msg("%1 s", 41).ids();
        QCOMPARE(chinese(Text::decoded("41", ids)), "41"s);
        QCOMPARE(chinese(Text::decoded("王小明", ids)), "王小明"s);
        for (std::size_t size = 0; size < ids.size(); ++size) QCOMPARE(chinese(Text::decoded("41 s", ids.substr(0, size))), "41 s"s);
    }

    void the_ids_of_another_message_cannot_change_what_a_text_says() {
        const Text seconds = msg("%1 s", 41);
        QVERIFY(chinese(seconds) != "41 s");
        QCOMPARE(chinese(Text::decoded("41 h", seconds.ids())), "41 h"s);
    }

    void ids_that_nest_without_end_give_a_bounded_result() {
        // Each entry claims the whole text as the argument of a pattern whose translation repeats it.
        TableCatalog catalog;
        catalog.add("%1", "%1就是%1");
        const std::string entry = msg("%1", "x").ids();
        QCOMPARE(base::render(Text::decoded("x", entry + entry), catalog), "x就是x就是x就是x"s);
        std::string ids;
        for (int i = 0; i < 100'000; ++i) ids += entry;
        QVERIFY(base::render(Text::decoded("x", ids), catalog).size() < 2000);
    }

    void damaged_ids_never_produce_invalid_utf8() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            TreeModel model(seed);
            base::Prng random(seed);
            const Text text = model.sample(3).text + msg("%1 is %1", "王小明");
            const auto byte = [&random] { return static_cast<char>(random.below(random.chance(700) ? 10 : 256)); };
            for (int round = 0; round < 30; ++round) {
                std::string changed = text.ids(), noise;
                changed[random.below(changed.size())] = byte();
                for (auto size = random.below(24); size > 0; --size) noise += byte();
                const std::string truncated = text.ids().substr(0, random.below(text.ids().size()));
                for (const std::string& ids : {changed, noise, truncated, model.sample(2).text.ids()})
                    QVERIFY2(survives(Text::decoded(text.english(), ids), model.catalog()), std::to_string(seed).c_str());
            }
        }
    }
};

}  // namespace text_test

using text_test::TextTest;
INDOUBT_TEST(TextTest);
#include "text_test.moc"
