// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/plain_json.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace indoubt::http {
namespace {

using google::protobuf::Message;
using google::protobuf::Reflection;
using Field = google::protobuf::FieldDescriptor;

// Types such as Timestamp have forms of their own.
bool is_ordinary_message(const Field& field) {
    return field.cpp_type() == Field::CPPTYPE_MESSAGE && field.message_type()->file()->package() != "google.protobuf";
}

class PlainReader final : public nlohmann::json_sax<nlohmann::json> {
  public:
    explicit PlainReader(Message& root) : m_root(root) {}

    bool start_object(std::size_t) override {
        constexpr std::size_t depth_max = 8;
        if (m_open.empty()) return open(m_root);
        const Object& parent = m_open.back();
        const Field& field = *parent.field;
        if (m_open.size() >= depth_max || parent.map || !is_ordinary_message(field)) return false;
        if (field.is_map()) return !parent.in_array && field.name() == "metadata" && open(*parent.message, &field);
        if (field.is_repeated() != parent.in_array) return false;
        const Reflection& access = *parent.message->GetReflection();
        return open(parent.in_array ? *access.AddMessage(parent.message, &field) : *access.MutableMessage(parent.message, &field));
    }
    bool end_object() override {
        m_open.pop_back();
        return true;
    }
    bool start_array(std::size_t) override {
        Object& object = m_open.back();
        return object.field->is_repeated() && !object.field->is_map() && !std::exchange(object.in_array, true);
    }
    bool end_array() override { return std::exchange(m_open.back().in_array, false); }

    bool key(std::string& name) override {
        constexpr std::size_t keys_max = 64;
        Object& object = m_open.back();
        if (!object.map) {
            const auto& type = *object.message->GetDescriptor();
            const Field* field = type.FindFieldByCamelcaseName(name);
            object.field = field && field->json_name() == name ? field : type.FindFieldByName(name);
            if (!object.field || object.field->real_containing_oneof()) return false;
        }
        const std::string& unique = object.map ? name : object.field->name();
        if (object.keys.size() >= keys_max || std::ranges::count(object.keys, unique) > 0) return false;
        object.keys.push_back(unique);
        return true;
    }

    bool string(std::string& text) override {
        const Object& object = m_open.back();
        if (object.map) return add_entry(object, text);
        if (object.field->type() == Field::TYPE_STRING) return store(&Reflection::SetString, &Reflection::AddString, std::move(text));
        if (object.field->type() == Field::TYPE_ENUM) {
            const auto* value = object.field->enum_type()->FindValueByName(text);
            return value != nullptr && store(&Reflection::SetEnum, &Reflection::AddEnum, value);
        }
        std::int64_t number = 0;
        std::from_chars(text.data(), text.data() + text.size(), number);
        return std::to_string(number) == text && number_integer(number);
    }
    bool number_integer(std::int64_t number) override {
        const Field::CppType type = m_open.back().field->cpp_type();
        if (type == Field::CPPTYPE_INT64) return store(&Reflection::SetInt64, &Reflection::AddInt64, number);
        if (type == Field::CPPTYPE_UINT64 && number >= 0) return store(&Reflection::SetUInt64, &Reflection::AddUInt64, number);
        if (type == Field::CPPTYPE_INT32 && std::in_range<std::int32_t>(number))
            return store(&Reflection::SetInt32, &Reflection::AddInt32, static_cast<std::int32_t>(number));
        return type == Field::CPPTYPE_UINT32 && std::in_range<std::uint32_t>(number) &&
               store(&Reflection::SetUInt32, &Reflection::AddUInt32, number);
    }
    bool number_unsigned(std::uint64_t number) override {
        return std::in_range<std::int64_t>(number) && number_integer(static_cast<std::int64_t>(number));
    }
    bool boolean(bool value) override {
        return m_open.back().field->type() == Field::TYPE_BOOL && store(&Reflection::SetBool, &Reflection::AddBool, value);
    }
    bool null() override { return false; }
    bool number_float(double, const std::string&) override { return false; }
    bool binary(binary_t&) override { return false; }
    bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) override { return false; }

  private:
    struct Object {
        Message* message;
        const Field* field;  // that of the last key, or the map
        bool map;
        bool in_array = false;
        std::vector<std::string> keys = {};
    };

    bool open(Message& message, const Field* map = nullptr) {
        m_open.push_back({&message, map, map != nullptr});
        return true;
    }
    static bool add_entry(const Object& object, const std::string& value) {
        const auto& type = *object.field->message_type();
        if (type.map_key()->type() != Field::TYPE_STRING || type.map_value()->type() != Field::TYPE_STRING) return false;
        Message* entry = object.message->GetReflection()->AddMessage(object.message, object.field);
        entry->GetReflection()->SetString(entry, type.map_key(), object.keys.back());
        entry->GetReflection()->SetString(entry, type.map_value(), value);
        return true;
    }
    template <class Value>
    using Setter = void (Reflection::*)(Message*, const Field*, Value) const;
    template <class Value>
    bool store(Setter<Value> set, Setter<Value> add, std::type_identity_t<Value> value) {
        const Object& object = m_open.back();
        if (object.field->is_repeated() != object.in_array) return false;
        (object.message->GetReflection()->*(object.in_array ? add : set))(object.message, object.field, std::move(value));
        return true;
    }

    Message& m_root;
    std::vector<Object> m_open;
};

bool print_value(const Message& message, const Field& field, std::string& json) {
    const Reflection& access = *message.GetReflection();
    const auto add = [&json](const std::string& value, bool quoted) {
        json += quoted ? '"' + value + '"' : value;
        return std::ranges::all_of(value, [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\' && c != '<' && c != '>'; });
    };
    switch (field.cpp_type()) {
        case Field::CPPTYPE_INT32:
            return add(std::to_string(access.GetInt32(message, &field)), false);
        case Field::CPPTYPE_UINT32:
            return add(std::to_string(access.GetUInt32(message, &field)), false);
        case Field::CPPTYPE_INT64:
            return add(std::to_string(access.GetInt64(message, &field)), true);
        case Field::CPPTYPE_UINT64:
            return add(std::to_string(access.GetUInt64(message, &field)), true);
        case Field::CPPTYPE_BOOL:
            return add(access.GetBool(message, &field) ? "true" : "false", false);
        case Field::CPPTYPE_STRING:
            return field.type() == Field::TYPE_STRING && add(access.GetString(message, &field), true);
        case Field::CPPTYPE_ENUM: {
            const auto* value = field.enum_type()->FindValueByNumber(access.GetEnumValue(message, &field));
            return value != nullptr && add(value->name(), true);
        }
        default:
            return is_ordinary_message(field) && print_plain_json(access.GetMessage(message, &field), json);
    }
}

}  // namespace

// The lexer would skip a byte order mark, and take a zero byte for the end.
bool parse_plain_json(std::string_view json, Message& message) {
    PlainReader reader(message);
    if (json.starts_with('{') && json.find('\0') == std::string_view::npos && nlohmann::json::sax_parse(json, &reader)) return true;
    message.Clear();
    return false;
}

bool print_plain_json(const Message& message, std::string& json) {
    std::vector<const Field*> fields;
    message.GetReflection()->ListFields(message, &fields);
    json += '{';
    for (const Field* field : fields) {
        json.append(field == fields.front() ? "\"" : ",\"").append(field->json_name()).append("\":");
        if (field->is_repeated() || !print_value(message, *field, json)) return false;
    }
    json += '}';
    return true;
}

}  // namespace indoubt::http
