// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/counterparty.h"

#include <algorithm>
#include <array>

#include "base/account_number.h"
#include "base/hash.h"
#include "base/nearest.h"
#include "base/spelling.h"
#include "base/text.h"
#include "base/utf8.h"

namespace indoubt::statements {
namespace {

bool is_placeholder(std::string_view letters) { return is_listed(letters, " notprovided notavailable unknown nonref "); }

std::vector<std::string_view> name_parts(const Words& words) {
    auto parts = words.parts();
    std::erase_if(parts, [](std::string_view part) {
        return is_listed(part,
                         " mr mrs ms miss dr herr frau mme dhr mevr and und et en the ag bv co company corp corporation gmbh inc kg "
                         "limited llc ltd nv plc sa sarl sas spa srl ");
    });
    return parts;
}

}  // namespace

PartyAccount::PartyAccount(std::string_view written) {
    constexpr std::size_t field_bytes = 34;
    if (written.contains('*') || written.contains("XXXX")) {
        m_visible_end = base::spelled(written.substr(written.find_last_of("*X") + 1));
        std::erase_if(m_visible_end, [](char c) { return !is_digit(c); });
        return;
    }
    if (written.empty()) return;
    const std::string number = base::account_number(base::parts_of(written).number);
    m_iban = base::looks_like_iban(number);
    m_number = base::spelled(base::beginning(number, field_bytes));
    std::erase_if(m_number, [](char c) { return c == ' ' || c == '-' || c == '.'; });
    m_number.erase(0, m_number.find_first_not_of('0'));
    if (is_placeholder(m_number)) m_number.clear();
}

Agreement PartyAccount::compare(const PartyAccount& other) const {
    constexpr std::size_t digits_min = 5, bank_code_digits_min = 4;
    if (empty() || other.empty()) return Agreement::unknown;
    if (m_number == other.m_number) return Agreement::same;
    if (m_iban && other.m_iban) return Agreement::different;
    // A domestic number may follow a bank code, or be the end of an IBAN.
    const auto ends = [](const std::string& whole, const std::string& part) {
        return part.size() >= digits_min && whole.size() >= part.size() + bank_code_digits_min && whole.ends_with(part) &&
               is_digit(part[0]);
    };
    if (ends(m_number, other.m_number) || ends(other.m_number, m_number)) return Agreement::same;
    return m_iban == other.m_iban ? Agreement::different : Agreement::doubtful;
}

bool PartyAccount::is_surely(const PartyAccount& other) const {
    constexpr std::size_t distinctive_digits = 8;
    if (compare(other) != Agreement::same) return false;
    const auto& [part, whole] = std::minmax(m_number, other.m_number, [](const auto& a, const auto& b) { return a.size() < b.size(); });
    return part.size() == whole.size() || part.size() >= distinctive_digits || whole[whole.size() - part.size() - 1] == '0';
}

bool PartyAccount::hides_another(const PartyAccount& other) const {
    std::string digits(m_visible_end.size(), '0');  // Leading zeros were removed.
    std::ranges::copy_if(other.m_number, std::back_inserter(digits), is_digit);
    return !digits.ends_with(m_visible_end);
}

PartyName::PartyName(std::string_view written) : m_words(written) {
    if (is_placeholder(m_words.letters())) return;
    for (const std::string_view part : name_parts(m_words)) {
        m_parts.emplace_back(part);
        m_key += base::Hasher().add(part).value();
    }
}

std::vector<std::uint64_t> PartyName::keys_in(const Words& text) {
    constexpr std::size_t parts_max = 8, letters_min = 3;
    const auto parts = name_parts(text);
    std::vector<std::uint64_t> keys;
    for (std::size_t first = 0; first < parts.size(); ++first) {
        std::uint64_t key = 0;
        for (std::size_t i = first; i < std::min(parts.size(), first + parts_max); ++i) {
            key += base::Hasher().add(parts[i]).value();
            if (i > first || parts[i].size() >= letters_min) keys.push_back(key);
        }
    }
    return keys;
}

// Each part is in the other name, at least one of them in full and the rest as initials.
bool PartyName::abbreviates(const PartyName& other) const {
    std::vector<std::string_view> unused(other.m_parts.begin(), other.m_parts.end()), missing;
    const auto take = [&unused](const auto& fits) {
        const auto found = std::ranges::find_if(unused, fits);
        if (found == unused.end()) return false;
        unused.erase(found);
        return true;
    };
    for (const std::string& part : m_parts)
        if (!take([&](std::string_view one) { return one == part; })) missing.emplace_back(part);
    return missing.size() < m_parts.size() && std::ranges::all_of(missing, [&](std::string_view part) {
               return take(
                   [&](std::string_view one) { return one[0] == part[0] && !is_digit(one[0]) && (one.size() == 1 || part.size() == 1); });
           });
}

Agreement PartyName::compare(const PartyName& other) const {
    if (empty() || other.empty()) return Agreement::unknown;
    if (m_words.letters() == other.m_words.letters()) return Agreement::same;
    if (m_key == other.m_key) {
        // Mr and Mrs Berg are two people, and so are 王小明 and 王明小.
        const auto ours = m_words.parts(), theirs = other.m_words.parts();
        const bool titles_differ =
            ours.size() > m_parts.size() && theirs.size() > other.m_parts.size() && !std::ranges::is_permutation(ours, theirs);
        return titles_differ || has_unspaced_words() ? Agreement::similar : Agreement::same;
    }
    // Many people share a part of a name, and Christian may or may not be the beginning of Christiane.
    if (abbreviates(other) || other.abbreviates(*this) || m_words.is_cut_from(other.m_words)) return Agreement::similar;
    const auto is_latin = [](const PartyName& name) { return static_cast<unsigned char>(name.m_parts[0][0]) < 0x80; };
    return is_latin(*this) == is_latin(other) ? Agreement::different : Agreement::doubtful;
}

bool PartyName::has_unspaced_words() const {
    return std::ranges::any_of(m_parts,
                               [](const std::string& part) { return static_cast<unsigned char>(part[0]) >= 0xe3; });  // from U+3000
}

NameCheck check_name(std::string_view name, std::string_view holder) {
    constexpr std::size_t mistyped_letters_min = 7;
    const PartyName given(name), known(holder);
    const Agreement agreement = given.compare(known);
    if (agreement == Agreement::unknown) return NameCheck::unchecked;
    if (agreement == Agreement::same) return NameCheck::match;
    const std::string& letters = given.words().letters();
    const bool mistyped = letters.size() >= mistyped_letters_min && !base::nearest(letters, {known.words().letters()}).empty();
    return agreement == Agreement::similar || mistyped ? NameCheck::close_match : NameCheck::no_match;
}

Text other_name_text(std::string_view name, std::string_view holder) {
    constexpr std::size_t bytes_shown = 70;
    return msg("the account belongs to %1, not to %2", base::beginning(holder, bytes_shown), base::beginning(name, bytes_shown));
}

std::string_view word(NameCheck check) {
    constexpr std::array words{translatable("not checked"), translatable("match"), translatable("close match"), translatable("no match")};
    return words.at(static_cast<std::size_t>(check));
}

}  // namespace indoubt::statements
