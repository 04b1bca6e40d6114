// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/charset.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/utf8.h"
#include "payments/files/encoding_guess.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using base::invalid_argument;
using base::Result;

struct Encoding {
    std::string_view labels;  // separated by spaces; only lower-case letters and digits
    const char* iconv;
    const char* name;
};
// Maps declared encoding names to encodings. As in browsers (encoding.spec.whatwg.org), a name that is commonly used for a superset selects
// that superset. The list is fixed because the names come from files, and iconv would load any module that they name.
constexpr Encoding encodings[] = {
    {" utf8 ascii usascii ", "UTF-8", "UTF-8"},
    {" utf16 utf16le ucs2 iso106461 ", "UTF-16LE", "UTF-16"},
    {" utf16be ", "UTF-16BE", "UTF-16"},
    {" utf32 utf32le ", "UTF-32LE", "UTF-32"},
    {" utf32be ", "UTF-32BE", "UTF-32"},
    {" iso88591 latin1 ", "ISO-8859-1", "ISO-8859-1"},
    {" iso88592 latin2 ", "ISO-8859-2", "ISO-8859-2"},
    {" iso88593 ", "ISO-8859-3", "ISO-8859-3"},
    {" iso88594 ", "ISO-8859-4", "ISO-8859-4"},
    {" iso88595 ", "ISO-8859-5", "ISO-8859-5"},
    {" iso88596 ", "ISO-8859-6", "ISO-8859-6"},
    {" iso88597 ", "ISO-8859-7", "ISO-8859-7"},
    {" iso88598 ", "ISO-8859-8", "ISO-8859-8"},
    {" iso88599 latin5 ", "ISO-8859-9", "ISO-8859-9"},
    {" iso885910 ", "ISO-8859-10", "ISO-8859-10"},
    {" iso885913 ", "ISO-8859-13", "ISO-8859-13"},
    {" iso885914 ", "ISO-8859-14", "ISO-8859-14"},
    {" iso885915 latin9 ", "ISO-8859-15", "ISO-8859-15"},
    {" iso885916 ", "ISO-8859-16", "ISO-8859-16"},
    {" windows1250 cp1250 ", "CP1250", "windows-1250"},
    {" windows1251 cp1251 ", "CP1251", "windows-1251"},
    {" windows1252 cp1252 ansi ", "CP1252", "windows-1252"},
    {" windows1253 ", "CP1253", "windows-1253"},
    {" windows1254 ", "CP1254", "windows-1254"},
    {" windows1255 ", "CP1255", "windows-1255"},
    {" windows1256 ", "CP1256", "windows-1256"},
    {" windows1257 ", "CP1257", "windows-1257"},
    {" windows1258 ", "CP1258", "windows-1258"},
    {" cp437 ibm437 ", "CP437", "DOS (437)"},
    {" cp850 ibm850 ", "CP850", "DOS (850)"},
    {" cp852 ibm852 ", "CP852", "DOS (852)"},
    {" cp866 ibm866 ", "CP866", "DOS (866)"},
    {" macintosh macroman xmacroman ", "MACINTOSH", "Mac Roman"},
    {" koi8r ", "KOI8-R", "KOI8-R"},
    {" koi8u ", "KOI8-U", "KOI8-U"},
    {" gb2312 gbk cp936 gb18030 ", "GB18030", "GB18030"},
    {" big5 big5hkscs ", "BIG5-HKSCS", "Big5"},
    {" shiftjis windows31j ", "CP932", "Shift_JIS"},
    {" eucjp ", "EUC-JP", "EUC-JP"},
    {" euckr ksc56011987 ", "CP949", "EUC-KR"},
};

const Encoding* find_encoding(std::string_view name) {
    std::string label;
    for (const char c : base::lower(name))
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) label += c;
    const auto found = std::ranges::find_if(encodings, [&](const Encoding& one) { return lists_word(one.labels, label); });
    return found == std::end(encodings) ? nullptr : found;
}

std::size_t line_of(std::string_view text, std::size_t offset) {
    return 1 + static_cast<std::size_t>(std::ranges::count(text.substr(0, offset), '\n'));
}

// Opening a converter loads a library, which takes longer than converting a small file, so each thread caches its converters.
iconv_t converter_from(const char* encoding) {
    struct Close {
        void operator()(iconv_t converter) const { ::iconv_close(converter); }
    };
    using Converter = std::unique_ptr<std::remove_pointer_t<iconv_t>, Close>;
    thread_local std::map<std::string, Converter> kept;
    const auto [found, is_new] = kept.try_emplace(encoding);
    if (is_new)
        // NOLINTNEXTLINE(performance-no-int-to-ptr): the standard has it so
        if (const iconv_t opened = ::iconv_open("UTF-8", encoding); opened != reinterpret_cast<iconv_t>(-1)) found->second.reset(opened);
    if (found->second) ::iconv(found->second.get(), nullptr, nullptr, nullptr, nullptr);  // resets its state
    return found->second.get();
}

// On failure, `bad_at` is the first byte that is invalid in this encoding.
bool converted(std::string_view bytes, const char* encoding, std::string& out, std::size_t& bad_at) {
    bad_at = 0;
    const iconv_t converter = converter_from(encoding);
    if (converter == nullptr) return false;
    out.clear();
    out.reserve(bytes.size() + bytes.size() / 8);
    std::array<char, 1 << 16> chunk;
    char* in = const_cast<char*>(bytes.data());  // iconv only moves the pointer
    std::size_t left = bytes.size();
    while (left > 0) {
        char* to = chunk.data();
        std::size_t room = chunk.size();
        const bool done = ::iconv(converter, &in, &left, &to, &room) != static_cast<std::size_t>(-1);
        const int why = errno;
        out.append(chunk.data(), chunk.size() - room);
        if (!done && why != E2BIG) {
            bad_at = bytes.size() - left;
            return false;
        }
    }
    return true;
}

Result<DecodedText> as_utf8(std::string_view bytes, const Text& declared = {}) {
    if (base::valid_utf8(bytes)) return DecodedText{std::string(bytes), "UTF-8", ""};
    std::size_t from = 0;
    for (std::size_t end = 0; end < bytes.size(); from = end + 1) {
        end = std::min(bytes.find('\n', from), bytes.size());
        if (!base::valid_utf8(bytes.substr(from, end - from))) break;
    }
    return error_at(line_of(bytes, from),
                    declared.empty() ? msg("not valid %1", "UTF-8") : msg("not valid %1 (declared %2)", "UTF-8", declared));
}

Result<DecodedText> as_wide(std::string_view bytes, const char* encoding, const char* name) {
    DecodedText text{"", name, ""};
    std::size_t bad_at = 0;
    if (!converted(bytes, encoding, text.utf8, bad_at))
        return error_at(line_of(text.utf8, text.utf8.size()), msg("the file is invalid or truncated %1 text; save it as UTF-8", name));
    if (text.utf8.starts_with("\xef\xbb\xbf")) text.utf8.erase(0, 3);
    return text;
}

// Decodes the text if a byte-order mark or its zero bytes reveal the encoding. Otherwise returns nothing.
std::optional<Result<DecodedText>> decode_marked(std::string_view bytes) {
    using namespace std::string_view_literals;
    if (bytes.starts_with("\xef\xbb\xbf")) return as_utf8(bytes.substr(3), msg("by its byte order mark"));
    if (bytes.starts_with("\xff\xfe\0\0"sv)) return as_wide(bytes, "UTF-32LE", "UTF-32");
    if (bytes.starts_with("\0\0\xfe\xff"sv)) return as_wide(bytes, "UTF-32BE", "UTF-32");
    if (bytes.starts_with("\xff\xfe")) return as_wide(bytes, "UTF-16LE", "UTF-16");
    if (bytes.starts_with("\xfe\xff")) return as_wide(bytes, "UTF-16BE", "UTF-16");
    if (bytes.find('\0') == bytes.npos) return std::nullopt;
    // Separators, digits and line ends are ASCII in any language, so in UTF-16 their zero bytes are all at even or all at odd offsets.
    std::size_t zeros[2] = {0, 0};
    for (std::size_t i = 0; i < bytes.size(); ++i) zeros[i % 2] += bytes[i] == '\0';
    if (zeros[1] > bytes.size() / 16 && zeros[1] / 4 > zeros[0]) return as_wide(bytes, "UTF-16LE", "UTF-16");
    if (zeros[0] > bytes.size() / 16 && zeros[0] / 4 > zeros[1]) return as_wide(bytes, "UTF-16BE", "UTF-16");
    return error_at(line_of(bytes, bytes.find('\0')), msg("the file is not text: it contains NUL bytes; save it as UTF-8 text"));
}

}  // namespace

Result<DecodedText> decode_declared(std::string_view bytes, std::string_view declared) {
    if (auto marked = decode_marked(bytes)) return std::move(*marked);
    if (declared.empty()) return as_utf8(bytes);
    const Text named = base::verbatim(declared.substr(0, 40));
    const Encoding* encoding = find_encoding(declared);
    if (!encoding) return error_at(1, msg("unknown encoding \"%1\"; save the file as UTF-8", named));
    // A text without zero bytes is not UTF-16, whatever it declares. Some programs declare their in-memory encoding.
    if (std::string_view(encoding->iconv).starts_with("UTF-")) return as_utf8(bytes, named);
    const char* source = encoding->iconv;
    const bool windows = encoding->name == std::string_view("ISO-8859-1") &&
                         std::any_of(bytes.begin(), bytes.end(), [](char c) { return (c & 0xe0) == 0x80; });
    // 0x80 to 0x9f are printable in windows-1252, but not in ISO-8859-1
    DecodedText text{"", windows ? "windows-1252" : encoding->name, ""};
    std::size_t bad_at = 0;
    if (converted(bytes, windows ? "CP1252" : source, text.utf8, bad_at)) return text;
    return error_at(line_of(bytes, bad_at), msg("not valid %1 (declared %2); save the file as UTF-8", text.encoding, named));
}

Result<DecodedText> decode_guessed(std::string_view bytes) {
    if (auto marked = decode_marked(bytes)) return std::move(*marked);
    if (base::valid_utf8(bytes)) return DecodedText{std::string(bytes), "UTF-8", ""};
    // The guess uses a few lines. The whole file must then be valid in that encoding.
    const std::string sample = lines_beyond_ascii(bytes);
    const bool chinese = looks_chinese(sample);
    if (partly_utf8(sample, chinese))
        return invalid_argument(msg("%1, although other lines are; save the whole file as UTF-8", as_utf8(bytes).error().message));
    std::vector<std::pair<std::int64_t, const Encoding*>> likely;
    // Classic Mac OS files end their lines with CR. In other files that encoding is rare, and would read the Windows apostrophe in "Jan's"
    // as a letter.
    const bool old_mac = bytes.find('\n') == bytes.npos && bytes.find('\r') != bytes.npos;
    constexpr std::int64_t rare = 3;
    for (const char* name : {"windows1252", old_mac ? "macintosh" : "cp850", old_mac ? "cp850" : "macintosh", "windows1251"}) {
        std::string text;
        std::size_t bad_at = 0;
        const Encoding* encoding = find_encoding(name);
        if (chinese || !converted(sample, encoding->iconv, text, bad_at)) continue;
        const std::int64_t score = likeness_to_words(text) - (!old_mac && name == std::string_view("macintosh") ? rare : 0);
        if (score >= 0) likely.emplace_back(score, encoding);
    }
    if (chinese) likely.emplace_back(0, find_encoding("gb18030"));
    std::stable_sort(likely.begin(), likely.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
    for (const auto& [score, encoding] : likely) {
        DecodedText text{"", encoding->name, ""};
        std::size_t bad_at = 0;
        if (!converted(bytes, encoding->iconv, text.utf8, bad_at)) continue;
        text.guessed_by = first_word_beyond_ascii(text.utf8, " ,;\t\r\n\"|", 40);
        return text;
    }
    const Text where = as_utf8(bytes).error().message;  // "line 3: not valid UTF-8"
    return invalid_argument(msg("%1, and no other encoding could be detected; save the file as UTF-8", where));
}

}  // namespace indoubt::workload
