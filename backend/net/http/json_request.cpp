// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/json_request.h"

#include <absl/strings/ascii.h>
#include <google/protobuf/util/json_util.h>

#include <cmath>
#include <nlohmann/json.hpp>
#include <set>

#include "base/utf8.h"
#include "indoubt/v1/operator.pb.h"
#include "net/http/plain_json.h"

namespace indoubt::http {
namespace {

constexpr int json_depth_max = 32;

// Some libraries write every number as 1250.0 or 1.25E7, but 120.00 is a price in major units.
bool has_two_decimals(const std::string& number) {
    const std::size_t point = number.find('.'), end = std::min(number.find_first_of("eE"), number.size());
    const long exponent = end < number.size() ? std::strtol(&number[end + 1], nullptr, 10) : 0;
    return point < end && static_cast<long>(end - point - 1) - 2 >= exponent;
}

// Protobuf's parser accepts sloppy JSON, and lets the second of two equal keys win.
class StrictJson final : public nlohmann::json_sax<nlohmann::json> {
  public:
    const Text& problem() const { return m_problem; }
    bool names_amount() const { return m_names_amount; }

    bool start_object(std::size_t) override {
        m_keys.emplace_back();
        m_in_map = m_last_key == "metadata";
        return m_keys.size() <= json_depth_max || fail(msg("the request is nested more than %1 levels deep", json_depth_max));
    }
    bool end_object() override {
        m_keys.pop_back();
        m_in_map = false;
        return true;
    }
    bool start_array(std::size_t size) override { return start_object(size); }
    bool end_array() override { return end_object(); }
    // A field has two names, such as idempotency_key and idempotencyKey. The keys of a map are compared as they are.
    bool key(std::string& name) override {
        m_last_key = m_in_map ? name : absl::AsciiStrToLower(name);
        if (!m_in_map) std::erase(m_last_key, '_');
        m_names_amount = m_names_amount || (!m_in_map && m_last_key == "amount");
        return m_keys.back().insert(m_last_key).second || fail(msg("the field \"%1\" is given twice", base::beginning(name, 100)));
    }
    bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception&) override {
        return fail(msg("the request is not valid JSON at byte %1", position));
    }
    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(number_integer_t) override { return true; }
    bool number_unsigned(number_unsigned_t) override { return true; }
    bool number_float(number_float_t value, const std::string& text) override {
        constexpr double first_inexact = 0x1p53;
        return check_minor_units(text, std::abs(value) < first_inexact);
    }
    bool string(std::string& text) override { return check_minor_units(text, true); }
    bool binary(binary_t&) override { return true; }

  private:
    bool check_minor_units(const std::string& number, bool exact) {
        if (m_in_map || !m_last_key.ends_with("minor") || (exact && !has_two_decimals(number))) return true;
        return fail(msg("%1 is not an amount in minor units; write an integer, such as 12000 for 120.00 EUR", base::beginning(number, 40)));
    }
    bool fail(Text problem) {
        m_problem = std::move(problem);
        return false;
    }

    std::vector<std::set<std::string>> m_keys;
    std::string m_last_key;
    bool m_in_map = false, m_names_amount = false;
    Text m_problem;
};

// The parser appends an excerpt of the input on further lines, which may hold personal data.
std::string parser_message(const std::string& full) {
    const std::string_view first = base::beginning(std::string_view(full).substr(0, full.find('\n')), 300);
    return base::valid_utf8(first) ? std::string(first) : std::string();
}

// The field has no presence, so the message cannot tell an absent limit from 0.
void fill_absent_limits(nlohmann::json& lines) {
    if (lines.is_array())
        for (nlohmann::json& line : lines) fill_absent_limits(line);
    if (!lines.is_object()) return;
    nlohmann::json& limit = lines[lines.contains("limit_minor") ? "limit_minor" : "limitMinor"];
    if (limit.is_null()) limit = -1;
}

bool takes_everything(const google::protobuf::Message& request) {
    const auto* submit = dynamic_cast<const v1::SubmitRequest*>(&request);
    return submit && !submit->payment().follows().empty() && !submit->payment().has_amount();
}

}  // namespace

base::Result<> parse_json_request(std::string_view body, google::protobuf::Message& request) {
    const bool opens_accounts = request.GetDescriptor() == v1::OpenAccountsRequest::descriptor();
    if (!opens_accounts && parse_plain_json(body, request) && !takes_everything(request)) return base::Ok{};
    request.Clear();
    if (body.starts_with("\xEF\xBB\xBF")) body.remove_prefix(3);
    if (body.empty()) return base::Ok{};
    StrictJson strict;
    if (!nlohmann::json::sax_parse(body, &strict)) return base::invalid_argument(strict.problem());
    std::string completed;
    if (opens_accounts) {
        auto json = nlohmann::json::parse(body);
        if (json.contains("lines")) fill_absent_limits(json["lines"]);
        body = completed = json.dump();
    }
    if (const auto parsed = google::protobuf::util::JsonStringToMessage({body.data(), body.size()}, &request); !parsed.ok())
        return base::invalid_argument(
            msg("the body is not a valid %1: %2", request.GetTypeName(), parser_message(parsed.message().as_string())));
    if (takes_everything(request) && strict.names_amount())
        return base::invalid_argument(
            msg("payment.amount: must not be null; give an amount, or omit the field to use the full remaining amount"));
    return base::Ok{};
}

}  // namespace indoubt::http
