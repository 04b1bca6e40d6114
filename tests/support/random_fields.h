// SPDX-License-Identifier: GPL-3.0-or-later
// Fills any struct that has a field list with random values, so that property tests cover every member and every kind. The codec accepts
// each value.
#pragma once
#include "base/limits.h"
#include "base/prng.h"
#include "events/fields.h"
#include "events/lock_blockers.h"

namespace indoubt::tests {

class RandomFields : public events::ByType<RandomFields> {
  public:
    static constexpr bool fills = true;
    explicit RandomFields(std::uint64_t seed) : m_random(seed) {}
    base::Prng& random() { return m_random; }

    template <class T>
    T make() {
        T x;
        ++m_depth;
        do {
            visit_fields(*this, x);
        } while (lacks_something(x));
        --m_depth;
        return x;
    }

    // The words of the vocabulary that bound a value.
    template <class E>
    void kind(int, const char*, E& x, int most) {
        x = static_cast<E>(m_random.between(1, most));
    }
    template <class E>
    void optional_kind(int, const char*, E& x, int most, const auto&) {
        x = static_cast<E>(m_random.between(1, most));
    }
    template <class E>
    void word(int, const char*, E& x, int most) {
        x = static_cast<E>(m_random.between(0, most == 255 ? 2 : most));
    }
    void name(int, const char*, std::string& x) { x = some_text(base::limits::text_bytes_max); }
    void beginning(int, const char*, std::string& x) {
        x = some_text(maybe() ? base::limits::text_bytes_max : base::limits::reference_bytes_max);
    }
    void text(int, const char*, std::string& x) { x = some_text(base::limits::reason_bytes_max); }
    void name(int, const char*, Text& x) { x = some_message(base::limits::text_bytes_max); }
    void text(int, const char*, Text& x) { x = some_message(base::limits::reason_bytes_max); }
    void texts(int number, const char* field, auto& x) {
        x.resize(m_random.below(3));
        for (auto& one : x) name(number, field, one);
    }
    template <class T>
    void optional(int, const char*, std::optional<T>& x) {
        x.reset();
        if (maybe()) set(x.emplace());
    }
    void bytes(int, const char*, std::string& x) {
        x.clear();
        if (maybe())
            for (std::uint64_t i = m_random.below(40); i > 0; --i) x += static_cast<char>(m_random.next());
    }

    template <class T>
    void field(int, const char*, T& x) {
        set(x);
    }

  private:
    bool maybe() { return m_random.chance(500); }

    template <class T>
    static bool lacks_something(const T& x) {
        if constexpr (requires { missing(x); })
            return missing(x) != nullptr;
        else
            return false;
    }

    template <class T>
    void set(T& x) {
        x = maybe() ? T{} : make<T>();
    }
    template <class T>
    void set(std::vector<T>& list) {
        list.clear();
        for (std::uint64_t i = m_depth > 4 ? 0 : m_random.below(4); i > 0; --i) list.push_back(make<T>());
    }
    template <class T>
    void set(std::shared_ptr<const T>& x) {
        x = m_depth > 4 || maybe() ? nullptr : std::make_shared<const T>(make<T>());
    }
    void set(events::Payload& x) {
        switch (m_random.below(4)) {
            case 1:
                x = std::make_shared<const events::Message>(make<events::Message>());
                break;
            case 2:
                x = std::make_shared<const events::Record>(make<events::Record>());
                break;
            case 3:
                x = std::make_shared<const events::Note>(make<events::Note>());
                break;
            default:
                x = {};
                break;
        }
    }
    void set(events::LockBlockers& x) {
        x.xids.clear();
        for (std::uint64_t i = m_random.below(4); i > 0; --i) x.xids.push_back(make<base::Xid>());
        x.count = x.xids.empty() ? 0 : x.xids.size() + m_random.below(3);
    }
    // One entry at most, because generated classes write a map in any order. They also write an empty key or value, which we omit.
    void set(events::Metadata& x) {
        x.clear();
        if (maybe()) x.push_back({"key" + std::to_string(m_random.below(9)), "v" + some_text(base::limits::text_bytes_max - 1)});
    }
    void set(bool& x) { x = maybe(); }
    void set(std::uint32_t& x) { x = static_cast<std::uint32_t>(m_random.next()) >> m_random.below(32); }
    void set(std::uint64_t& x) { x = maybe() ? m_random.below(9) : m_random.next() >> m_random.below(64); }
    void set(std::int64_t& x) {
        switch (m_random.below(6)) {
            case 0:
                x = 0;
                break;
            case 1:
                x = INT64_MAX;
                break;
            case 2:
                x = INT64_MIN;
                break;
            case 3:
                x = m_random.between(-200, 200);
                break;
            default:
                x = static_cast<std::int64_t>(m_random.next()) >> m_random.below(64);
                break;
        }
    }
    void set(base::NodeId& x) {
        static constexpr std::string_view names[] = {"", "T", "A", "B", "C", "B12", "frankfrt", "x-1"};
        x = base::NodeId::of(names[m_random.below(std::size(names))]);
    }
    void set(base::Currency& x) {
        static constexpr std::string_view codes[] = {"EUR", "USD", "JPY", "KWD"};
        x = base::Currency::of(codes[m_random.below(std::size(codes))]);
    }
    Text some_message(std::size_t most) {
        const std::string english = some_text(most);
        return english.size() % 2 == 0 ? base::verbatim(english) : msg("%1", english);
    }
    std::string some_text(std::size_t most) {
        static constexpr std::string_view pieces[] = {"a",    "Z",          "0",  " ",  "-",  "Müller", "ß",           "€",
                                                      "日本", "\U0001F600", "\"", "\\", "\n", "DE37",   "INV-2026-118"};
        std::string out;
        if (maybe()) return out;
        for (std::size_t wanted = m_random.below(most); out.size() < wanted;) {
            const std::string_view piece = pieces[m_random.below(std::size(pieces))];
            if (out.size() + piece.size() > most) break;
            out += piece;
        }
        return out;
    }

    base::Prng m_random;
    int m_depth = 0;
};

}  // namespace indoubt::tests
