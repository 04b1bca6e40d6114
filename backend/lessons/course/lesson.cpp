// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/lesson.h"

#include <algorithm>
#include <set>

#include "base/limits.h"
#include "base/utf8.h"
#include "engine/commit/machine.h"
#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/challenge.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/playback.h"
#include "verify/simulation/scenario_messages.h"
#include "view/filter/filter.h"

namespace indoubt::lessons {

namespace {

constexpr int answers_min = 2, answers_max = 9;  // the keys 1 to 9 choose one
constexpr int expectations_max = 100;            // of one page
constexpr std::size_t text_bytes_max = 4096;

enum class Presence : std::uint8_t { optional, required };

// Copies the texts of a file into a lesson, and keeps the first error.
class TextReader {
  public:
    explicit TextReader(const TextFile& file) : m_file(file) {}

    void fail(const FieldPath& path, const Text& cause) {
        if (!m_error) m_error = m_file.invalid(path, cause);
    }
    const std::optional<base::Error>& error() const { return m_error; }

    std::string text(const FieldPath& path, const std::string& given, Presence presence) {
        const std::string& field = path.back().field;
        if (given.empty() && presence == Presence::required) fail(path, msg("\"%1\" is missing", field));
        if (given.size() > text_bytes_max) fail(path, msg("\"%1\" is longer than %2 bytes", field, text_bytes_max));
        if (!base::valid_utf8(given)) fail(path, msg("\"%1\" contains an escape sequence that is not valid UTF-8", field));
        return given;
    }

    // A translation must have every text that the original has.
    void translate(const FieldPath& path, const std::string& given, std::string& original) {
        original = text(path, given, original.empty() ? Presence::optional : Presence::required);
    }
    void forbid(const FieldPath& path, bool present) {
        if (present) fail(path, msg("a translation contains only texts; remove \"%1\"", path.back().field));
    }

  private:
    const TextFile& m_file;
    std::optional<base::Error> m_error;
};

Question read_question(TextReader& reader, const FieldPath& path, const v1::Lesson::Question& given) {
    Question question{reader.text(path / FieldStep{"ask"}, given.ask(), Presence::required), {}};
    if (given.answers_size() < answers_min || given.answers_size() > answers_max) {
        reader.fail(path, msg("a question needs %1 to %2 answers", answers_min, answers_max));
        return question;
    }
    for (const auto& answer : given.answers()) {
        const FieldPath at = path / FieldStep{"answers", question.answers.size()};
        question.answers.push_back({reader.text(at / FieldStep{"text"}, answer.text(), Presence::required),
                                    reader.text(at / FieldStep{"why"}, answer.why(), Presence::optional), answer.correct()});
    }
    if (std::ranges::none_of(question.answers, &Answer::correct))
        reader.fail(path, msg("the question has no correct answer; add \"correct: true\" to one"));
    return question;
}

std::vector<simulation::PlannedExpectation> read_expectations(TextReader& reader, const FieldPath& path,
                                                              const google::protobuf::RepeatedPtrField<v1::Scenario::Expectation>& given,
                                                              const simulation::ScenarioPlan& plan) {
    std::vector<simulation::PlannedExpectation> expectations;
    if (given.size() > expectations_max)
        reader.fail(path / FieldStep{"expect", expectations_max}, msg("a page can have at most %1 expectations", expectations_max));
    for (const auto& message : given) {
        const auto expectation = simulation::expectation_of(plan, message);
        if (const Text cause = expectation ? why_not_judged(message) : expectation.error().message; !cause.empty()) {
            reader.fail(path / FieldStep{"expect", expectations.size()}, cause);
            break;
        }
        expectations.push_back(*expectation);
    }
    return expectations;
}

Challenge read_challenge(TextReader& reader, const v1::Lesson::Challenge& given, const Lesson& lesson) {
    const FieldPath path{{"challenge"}};
    Challenge challenge{{}, read_expectations(reader, path, given.expect(), lesson.scenario), lesson.pages.size(), given.immediately()};
    if (given.expect().empty()) reader.fail(path, msg("\"%1\" is missing", "expect"));
    for (const auto& allowance : given.allow()) {
        const FieldPath at = path / FieldStep{"allow", challenge.allowed.size()};
        if (std::ranges::count(restricted_moves, allowance.move(), &RestrictedMove::name) == 0)
            reader.fail(at, msg("the move must be crash, restart, partition, heal, report, drop, duplicate, vote, order or pay"));
        if (!challenge.allowed.emplace(allowance.move(), allowance.times() == 0 ? lesson_moves_max : allowance.times()).second)
            reader.fail(at, msg("the move \"%1\" is listed twice", allowance.move()));
    }
    return challenge;
}

Page read_page(TextReader& reader, const FieldPath& path, const v1::Lesson::Page& given, const simulation::ScenarioPlan& plan) {
    Page page;
    page.id = reader.text(path / FieldStep{"id"}, given.id(), Presence::required);
    const bool advances = !given.moves().empty() || !given.until().empty();
    page.say = reader.text(path / FieldStep{"say"}, given.say(), advances ? Presence::optional : Presence::required);
    page.until = reader.text(path / FieldStep{"until"}, given.until(), Presence::optional);
    if (!reader.error() && page.until != until_quiet && page.until != until_end)
        if (const auto filter = view::Filter::parse(page.until); !filter)
            reader.fail(path / FieldStep{"until"}, msg("invalid filter: %1", filter.error().message));
    for (const auto& message : given.moves()) {
        const auto move = simulation::move_of(plan, message);
        if (!move) {
            reader.fail(path / FieldStep{"moves", page.moves.size()}, move.error().message);
            break;
        }
        page.moves.push_back(*move);
    }
    if (given.has_question()) page.question = read_question(reader, path / FieldStep{"question"}, given.question());
    page.expectations = read_expectations(reader, path, given.expect(), plan);
    return page;
}

base::Result<simulation::ScenarioPlan> read_scenario(const v1::Lesson& given, const TextFile& file) {
    if (!given.has_scenario())
        return file.invalid({}, msg("the lesson has no scenario; if this file is a translation, open the lesson that it belongs to"));
    v1::Scenario scenario = given.scenario();
    if (!scenario.moves().empty()) return file.invalid({{"scenario"}, {"moves"}}, msg("in a lesson, \"%1\" belongs to a page", "moves"));
    if (!scenario.expect().empty()) return file.invalid({{"scenario"}, {"expect"}}, msg("in a lesson, \"%1\" belongs to a page", "expect"));
    // The explorer's rules apply to a scenario that has moves. The stepper never makes a plan's own moves, so any move will do.
    if (given.explored()) scenario.add_moves()->set_heal(true);
    simulation::ScenarioElement wrong;
    // The name is part of the trace, which must not change when the file is renamed.
    auto plan = simulation::plan_of(scenario, std::string(base::beginning(given.title(), base::limits::text_bytes_max)), {}, &wrong);
    if (!plan) return file.invalid({{"scenario"}, {wrong.field, static_cast<std::size_t>(std::max(wrong.index, 0))}}, plan.error().message);
    return plan;
}

base::Result<Lesson> read_lesson(std::shared_ptr<const v1::Lesson> given, const TextFile& file, const std::string& name) {
    Lesson lesson;
    lesson.name = name;
    lesson.language = "en";
    if (given->has_solution()) {
        std::vector<const google::protobuf::FieldDescriptor*> fields;
        v1::Lesson::GetReflection()->ListFields(*given, &fields);
        if (fields.size() > 1) return file.invalid({{fields.front()->name()}}, msg("a file with a solution can have no other field"));
        lesson.source = std::make_shared<const LessonSource>(LessonSource{file, std::move(given), false});
        return lesson;
    }
    lesson.suspicion = given->suspicion();
    lesson.minutes = given->minutes();
    lesson.compare_with = given->compare_with();
    TextReader reader(file);
    lesson.title = reader.text({{"title"}}, given->title(), Presence::required);
    lesson.summary = reader.text({{"summary"}}, given->summary(), Presence::optional);
    lesson.cites = reader.text({{"cites"}}, given->cites(), Presence::optional);
    if (const auto other = commit::find_protocol(lesson.compare_with); !other && !lesson.compare_with.empty())
        reader.fail({{"compare_with"}}, other.error().message);
    if (reader.error()) return *reader.error();
    auto plan = read_scenario(*given, file);
    if (!plan) return plan.error();
    lesson.scenario = std::move(plan).value();

    if (given->pages().empty()) return file.invalid({}, msg("a lesson needs at least one page"));
    std::set<std::string> ids;
    std::size_t moves = 0;
    for (const auto& page : given->pages()) {
        const FieldPath path{{"pages", lesson.pages.size()}};
        moves += static_cast<std::size_t>(page.moves_size());
        if (moves > lesson_moves_max || lesson.pages.size() == lesson_moves_max) return file.invalid(path, move_limit_text());
        lesson.pages.push_back(read_page(reader, path, page, lesson.scenario));
        if (!ids.insert(page.id()).second) reader.fail(path / FieldStep{"id"}, msg("the page id \"%1\" is used twice", page.id()));
        if (reader.error()) return *reader.error();
    }
    if (given->has_challenge()) lesson.challenge = read_challenge(reader, given->challenge(), lesson);
    if (reader.error()) return *reader.error();
    lesson.source = std::make_shared<const LessonSource>(LessonSource{file, std::move(given), false});
    return lesson;
}

void translate_page(TextReader& reader, const FieldPath& path, const v1::Lesson::Page& given, Page& page) {
    reader.forbid(path / FieldStep{"moves"}, !given.moves().empty());
    reader.forbid(path / FieldStep{"until"}, !given.until().empty());
    reader.forbid(path / FieldStep{"expect"}, !given.expect().empty());
    reader.translate(path / FieldStep{"say"}, given.say(), page.say);
    const FieldPath at = path / FieldStep{"question"};
    if (!page.question) {
        if (given.has_question()) reader.fail(at, msg("the lesson has no question on page \"%1\"", page.id));
        return;
    }
    auto& answers = page.question->answers;
    if (static_cast<std::size_t>(given.question().answers_size()) != answers.size())
        return reader.fail(at, msg("page \"%1\" needs a question with %2 answers, as in the lesson", page.id, answers.size()));
    reader.translate(at / FieldStep{"ask"}, given.question().ask(), page.question->ask);
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& answer = given.question().answers(static_cast<int>(i));
        const FieldPath answer_at = at / FieldStep{"answers", i};
        reader.forbid(answer_at / FieldStep{"correct"}, answer.correct());
        reader.translate(answer_at / FieldStep{"text"}, answer.text(), answers[i].text);
        reader.translate(answer_at / FieldStep{"why"}, answer.why(), answers[i].why);
    }
}

}  // namespace

Text locate(const Lesson& lesson, FieldPath path, const Text& cause) {
    if (!lesson.source) return lesson.name + ": " + cause;
    if (lesson.challenge && lesson.source->message->has_solution()) {
        const bool is_move = !path.empty() && path.front().field == "pages" && path.front().index >= lesson.challenge->pages;
        path = is_move ? FieldPath{{"solution"}, {"moves", path.front().index - lesson.challenge->pages}} : FieldPath{{"solution"}};
    }
    if (lesson.source->is_scenario && !path.empty()) path.erase(path.begin());
    if (lesson.source->is_scenario && path.empty()) return lesson.source->file.name() + ": " + cause;
    return lesson.source->file.locate(path, cause);
}

Text move_limit_text() { return msg("a lesson can have at most %1 pages and %1 moves", lesson_moves_max); }

Text why_not_judged(const v1::Scenario::Expectation& given) {
    const auto needs = [](const char* field, const char* other) {
        return msg("\"%1\" is only checked together with \"%2\"", field, other);
    };
    const bool has_amount = !given.balance().empty() || !given.on_hold().empty();
    if (has_amount && given.account().empty()) return needs(given.balance().empty() ? "on_hold" : "balance", "account");
    if (!has_amount && !given.account().empty()) return msg("\"account\" needs \"balance\" or \"on_hold\"");
    if (!given.state().empty() && given.node().empty()) return needs("state", "node");

    struct PaymentField {
        const char* name;
        bool present, allows_node;
    };
    bool checks_something = has_amount || !given.violates().empty() || !given.client().empty();
    for (const PaymentField& field : {PaymentField{"outcome", !given.outcome().empty(), false},
                                      {"refusal", !given.refusal().empty(), false},
                                      {"cost", given.has_cost(), false},
                                      {"state", !given.state().empty(), true},
                                      {"blocked", !given.blocked().empty(), true},
                                      {"heuristic", !given.heuristic().empty(), true},
                                      {"order_refused", !given.order_refused().empty(), true}}) {
        if (!field.present) continue;
        if (given.reference().empty()) return needs(field.name, "reference");
        if (!field.allows_node && !given.node().empty())
            return msg("\"%1\" describes the whole payment and cannot be combined with \"node\"", field.name);
        checks_something = true;
    }
    return checks_something ? Text() : msg("the expectation checks nothing; add a field such as \"outcome\" or \"state\"");
}

std::string lesson_name(const std::string& path) {
    std::string name = path.substr(path.find_last_of('/') + 1);
    for (const std::string_view suffix : {".textproto", ".lesson", ".scenario"})
        if (name.ends_with(suffix)) name.resize(name.size() - suffix.size());
    return name;
}

// The content decides what a file is, not its name: the two messages have no field in common.
base::Result<Lesson> parse_lesson(std::string_view textproto, const std::string& file_name) {
    auto file = TextFile::decode(textproto, file_name);
    if (!file) return file.error();
    auto lesson = std::make_shared<v1::Lesson>();
    const auto as_lesson = file->parse(*lesson);
    if (as_lesson) return read_lesson(std::move(lesson), *file, lesson_name(file_name));

    const auto lesson_stopped_at = file->stopped_at();
    v1::Scenario scenario;
    const auto as_scenario = file->parse(scenario);
    if (as_scenario) return lesson_of_scenario(scenario, *file, lesson_name(file_name));
    const bool is_scenario =
        file->stopped_at() == lesson_stopped_at ? file_name.ends_with(".scenario.textproto") : file->stopped_at() > lesson_stopped_at;
    return is_scenario ? as_scenario.error() : as_lesson.error();
}

base::Result<Lesson> translated(Lesson lesson, std::string_view textproto, const std::string& file_name, const std::string& language) {
    auto file = TextFile::decode(textproto, file_name);
    if (!file) return file.error();
    v1::Lesson given;
    if (const auto parsed = file->parse(given); !parsed) return parsed.error();
    TextReader reader(*file);
    reader.forbid({{"minutes"}}, given.minutes() != 0);
    reader.forbid({{"compare_with"}}, !given.compare_with().empty());
    reader.forbid({{"scenario"}}, given.has_scenario());
    reader.forbid({{"explored"}}, given.explored());
    reader.forbid({{"suspicion"}}, given.suspicion());
    reader.forbid({{"cites"}}, !given.cites().empty());
    reader.forbid({{"challenge"}}, given.has_challenge());
    reader.forbid({{"solution"}}, given.has_solution());
    reader.translate({{"title"}}, given.title(), lesson.title);
    reader.translate({{"summary"}}, given.summary(), lesson.summary);
    std::set<std::string> ids;
    for (const auto& page : given.pages()) {
        const FieldPath path{{"pages", ids.size()}};
        const std::string id = reader.text(path / FieldStep{"id"}, page.id(), Presence::required);
        const auto original = std::ranges::find(lesson.pages, id, &Page::id);
        if (original == lesson.pages.end())
            reader.fail(path / FieldStep{"id"}, msg("the lesson has no page \"%1\"", id));
        else if (!ids.insert(id).second)
            reader.fail(path / FieldStep{"id"}, msg("the page id \"%1\" is used twice", id));
        else
            translate_page(reader, path, page, *original);
        if (reader.error()) return *reader.error();
    }
    for (std::size_t i = 0; i < lesson.pages.size(); ++i)
        if (!ids.contains(lesson.pages[i].id))
            reader.fail({{"pages", std::min(i, std::max<std::size_t>(ids.size(), 1) - 1)}},
                        msg("the translation of page \"%1\" is missing", lesson.pages[i].id));
    if (reader.error()) return *reader.error();
    lesson.language = language;
    return lesson;
}

}  // namespace indoubt::lessons
