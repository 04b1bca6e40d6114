// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/charset.h"

#include <iconv.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <map>
#include <memory>

#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::base {
namespace {

using namespace std::string_view_literals;

struct Encoding {
    std::string_view labels;  // separated by spaces; only lower-case letters and digits
    const char* iconv;
    const char* name;
};

// As in browsers (encoding.spec.whatwg.org), a name that is commonly used for a superset selects that superset. The list is fixed because
// the names come from files, and iconv would load any module that they name.
constexpr Encoding encodings[] = {
    {" utf8 ascii usascii ", "UTF-8", "UTF-8"},
    {" utf16 utf16le ucs2 iso106461 ", "UTF-16LE", "UTF-16"},
    {" utf16be ", "UTF-16BE", "UTF-16"},
    {" utf32 utf32le ", "UTF-32LE", "UTF-32"},
    {" utf32be ", "UTF-32BE", "UTF-32"},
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
    {" windows1252 cp1252 ansi iso88591 latin1 ", "CP1252", "windows-1252"},
    {" windows1253 cp1253 ", "CP1253", "windows-1253"},
    {" windows1254 cp1254 ", "CP1254", "windows-1254"},
    {" windows1255 cp1255 ", "CP1255", "windows-1255"},
    {" windows1256 cp1256 ", "CP1256", "windows-1256"},
    {" windows1257 cp1257 ", "CP1257", "windows-1257"},
    {" windows1258 cp1258 ", "CP1258", "windows-1258"},
    {" windows874 cp874 tis620 ", "CP874", "windows-874"},
    {" cp437 ibm437 ", "CP437", "DOS (437)"},
    {" cp850 ibm850 ", "CP850", "DOS (850)"},
    {" cp852 ibm852 ", "CP852", "DOS (852)"},
    {" cp866 ibm866 ", "CP866", "DOS (866)"},
    {" macintosh macroman xmacroman ", "MACINTOSH", "Mac Roman"},
    {" koi8r ", "KOI8-R", "KOI8-R"},
    {" koi8u ", "KOI8-U", "KOI8-U"},
    {" gb2312 gbk cp936 gb18030 ", "GB18030", "GB18030"},
    {" big5 big5hkscs cp950 ", "BIG5-HKSCS", "Big5"},
    {" shiftjis windows31j cp932 ", "CP932", "Shift_JIS"},
    {" eucjp ", "EUC-JP", "EUC-JP"},
    {" euckr ksc56011987 cp949 ", "CP949", "EUC-KR"},
};

const Encoding* find_encoding(std::string_view name) {
    std::string label = " ";
    for (const char c : lower(name))
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) label += c;
    label += ' ';
    const auto* found = std::ranges::find_if(encodings, [&](const Encoding& one) { return one.labels.contains(label); });
    return found == std::end(encodings) ? nullptr : found;
}

// Opening a converter loads a library, which takes longer than converting a small file, so each thread keeps its converters.
iconv_t converter_for(const char* from, const char* to) {
    struct Close {
        void operator()(iconv_t converter) const { ::iconv_close(converter); }
    };
    thread_local std::map<std::pair<std::string_view, std::string_view>, std::unique_ptr<std::remove_pointer_t<iconv_t>, Close>> kept;
    const auto [found, is_new] = kept.try_emplace({from, to});
    if (is_new)
        // NOLINTNEXTLINE(performance-no-int-to-ptr): the standard has it so
        if (const iconv_t opened = ::iconv_open(to, from); opened != reinterpret_cast<iconv_t>(-1)) found->second.reset(opened);
    if (found->second) ::iconv(found->second.get(), nullptr, nullptr, nullptr, nullptr);  // resets its state
    return found->second.get();
}

// On failure, `out` has the text before the first character that cannot be converted.
bool convert_text(std::string_view bytes, const char* from, const char* to, std::string& out) {
    const iconv_t converter = converter_for(from, to);
    if (converter == nullptr) return false;
    std::array<char, 1 << 12> chunk;             // NOLINT(cppcoreguidelines-pro-type-member-init): iconv fills it
    char* in = const_cast<char*>(bytes.data());  // iconv only moves the pointer
    for (std::size_t left = bytes.size();;) {
        const bool flushes = left == 0;  // windows-1255 and windows-1258 hold back a letter that an accent may follow.
        char* end = chunk.data();
        std::size_t room = chunk.size();
        const bool failed =
            ::iconv(converter, flushes ? nullptr : &in, &left, &end, &room) == static_cast<std::size_t>(-1) && errno != E2BIG;
        out.append(chunk.data(), end);
        if (failed || flushes) return !failed;
    }
}

// Letters of one byte make no valid UTF-8 by chance. Chinese, Japanese and Korean ones may, for a word or two, but hardly as sequences of
// three bytes.
bool is_saved_as_utf8(std::string_view bytes, const Encoding& declared) {
    if (bytes.contains('\0') || !valid_utf8(bytes)) return false;
    const auto begins_three_bytes = [](char c) { return (c & 0xf0) == 0xe0; };
    return !"GB18030 BIG5-HKSCS CP932 EUC-JP CP949"sv.contains(declared.iconv) || std::ranges::any_of(bytes, begins_three_bytes);
}

std::string normalised(std::string_view text, utf8proc_option_t form) {
    const unsigned char first_changed = form == UTF8PROC_COMPOSE ? 0xcc : 0x80;  // Everything below U+0300 is composed.
    if (std::ranges::all_of(text, [first_changed](unsigned char c) { return c < first_changed; })) return std::string(text);
    utf8proc_uint8_t* result = nullptr;
    const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &result,
                                   static_cast<utf8proc_option_t>(UTF8PROC_STABLE | form));
    const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owned(result, &std::free);
    return size < 0 ? std::string(text) : std::string(reinterpret_cast<const char*>(result), static_cast<std::size_t>(size));
}

}  // namespace

Result<> check_encoding(std::string_view name) {
    if (find_encoding(name)) return Ok{};
    return invalid_argument(msg("unknown encoding \"%1\"", beginning(name, 40)));
}

Result<std::string> decode_text(std::string_view bytes, std::string_view declared) {
    constexpr std::pair<std::string_view, std::string_view> marks[] = {{"\xef\xbb\xbf", "utf8"},
                                                                       {"\xff\xfe\0\0"sv, "utf32le"},
                                                                       {"\0\0\xfe\xff"sv, "utf32be"},
                                                                       {"\xff\xfe", "utf16le"},
                                                                       {"\xfe\xff", "utf16be"}};
    const auto* mark = std::ranges::find_if(marks, [bytes](const auto& one) { return bytes.starts_with(one.first); });
    if (mark != std::end(marks)) {
        bytes.remove_prefix(mark->first.size());
        declared = mark->second;
    }
    const Encoding* encoding = find_encoding(declared.empty() ? "utf8" : declared);
    if (!encoding) return invalid_argument(msg("%1: %2", msg("line %1", 1), check_encoding(declared).error().message));
    const bool has_wide_mark = mark != std::end(marks) && declared != "utf8";
    if (!has_wide_mark && is_saved_as_utf8(bytes, *encoding)) return std::string(bytes);
    std::string text;
    // glibc accepts some sequences that are not valid UTF-8.
    if (convert_text(bytes, encoding->iconv, "UTF-8", text) && !text.contains('\0') && valid_utf8(text)) return text;
    text.resize(std::min(text.find('\0'), text.size()));
    const auto line = 1 + std::ranges::count(text, text.contains('\n') ? '\n' : '\r');
    return invalid_argument(msg("%1: %2", msg("line %1", line), msg("the text is not valid %1", encoding->name)));
}

Result<std::string> decode_unicode(std::string_view bytes) {
    auto text = decode_text(bytes);
    return text ? std::move(text) : invalid_argument(msg("%1; save the file as UTF-8", text.error().message));
}

std::optional<std::string> encode_text(std::string_view utf8, std::string_view encoding) {
    const Encoding* found = find_encoding(encoding);
    std::string bytes;
    return found && convert_text(utf8, "UTF-8", found->iconv, bytes) ? std::optional(std::move(bytes)) : std::nullopt;
}

std::optional<std::string> decode_exactly(std::string_view bytes, std::string_view encoding) {
    const Encoding* found = find_encoding(encoding);
    std::string text;
    return found && convert_text(bytes, found->iconv, "UTF-8", text) ? std::optional(std::move(text)) : std::nullopt;
}

std::string composed(std::string_view text) { return normalised(text, UTF8PROC_COMPOSE); }
std::string decomposed(std::string_view text) { return normalised(text, UTF8PROC_DECOMPOSE); }

char32_t without_accents(char32_t letter) {
    std::array<utf8proc_int32_t, 4> parts{};
    const auto count =
        utf8proc_decompose_char(static_cast<utf8proc_int32_t>(letter), parts.data(), parts.size(), UTF8PROC_DECOMPOSE, nullptr);
    return count > 1 && parts[0] >= 'A' && parts[0] < 0x80 ? static_cast<char32_t>(parts[0]) : letter;
}

}  // namespace indoubt::base
