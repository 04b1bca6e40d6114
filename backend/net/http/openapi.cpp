// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/openapi.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <google/protobuf/descriptor.pb.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/check.h"
#include "rpcs/table.h"

namespace indoubt::http {
namespace {

namespace pb = google::protobuf;
using Json = nlohmann::ordered_json;

template <class Descriptor>
std::string comment_of(const Descriptor& descriptor) {
    pb::SourceLocation location;
    descriptor.GetSourceLocation(&location);
    std::string text = absl::StrReplaceAll(location.leading_comments + location.trailing_comments, {{"\n", " "}});
    absl::RemoveExtraAsciiWhitespace(&text);
    return text;
}

// Collects the schemas of the messages and enums that are referred to.
class Schemas {
  public:
    template <class Descriptor>
    Json reference(const Descriptor& type) {
        const std::string name = absl::StrReplaceAll(type.full_name().substr(type.file()->package().size()), {{".", ""}});
        if (const auto [entry, added] = m_schemas.try_emplace(name); added) entry->second = schema_of(type);
        return {{"$ref", "#/components/schemas/" + name}};
    }
    const std::map<std::string, Json>& all() const { return m_schemas; }

  private:
    static Json schema_of(const pb::EnumDescriptor& type) {
        Json schema{{"type", "string"}};
        std::string description = comment_of(type) + "\n";
        for (int i = 0; i < type.value_count(); ++i) {
            schema["enum"].push_back(type.value(i)->name());
            description += "\n- `" + type.value(i)->name() + "`: " + comment_of(*type.value(i));
        }
        schema["description"] = description;
        return schema;
    }

    Json schema_of(const pb::Descriptor& type) {
        Json properties = Json::object();
        for (int i = 0; i < type.field_count(); ++i) {
            const pb::FieldDescriptor& field = *type.field(i);
            const bool serves_translation = field.type() == pb::FieldDescriptor::TYPE_BYTES && field.name().ends_with("_ids");
            if (serves_translation) continue;
            Json schema = field.is_map() ? Json{{"type", "object"}, {"additionalProperties", value_of(*field.message_type()->map_value())}}
                          : field.is_repeated() ? Json{{"type", "array"}, {"items", value_of(field)}}
                                                : value_of(field);
            if (schema.contains("$ref")) schema = {{"allOf", Json::array({schema})}};  // In OpenAPI 3.0, a reference has no description.
            schema["description"] = comment_of(field);
            properties[field.json_name()] = schema;
        }
        return {{"type", "object"}, {"description", comment_of(type)}, {"properties", properties}};
    }

    Json value_of(const pb::FieldDescriptor& field) {
        using Field = pb::FieldDescriptor;
        switch (field.cpp_type()) {
            case Field::CPPTYPE_MESSAGE:
                return reference(*field.message_type());
            case Field::CPPTYPE_ENUM:
                return reference(*field.enum_type());
            case Field::CPPTYPE_BOOL:
                return {{"type", "boolean"}};
            case Field::CPPTYPE_INT32:
            case Field::CPPTYPE_UINT32:
                return {{"type", "integer"}, {"format", "int64"}};
            case Field::CPPTYPE_INT64:
            case Field::CPPTYPE_UINT64:
                return {{"type", "string"}, {"format", field.cpp_type_name()}};
            case Field::CPPTYPE_FLOAT:
            case Field::CPPTYPE_DOUBLE:
                return {{"type", "number"}, {"format", field.cpp_type_name()}};
            case Field::CPPTYPE_STRING:
                break;
        }
        return field.type() == Field::TYPE_BYTES ? Json{{"type", "string"}, {"format", "byte"}} : Json{{"type", "string"}};
    }

    std::map<std::string, Json> m_schemas;
};

std::string policy_text(const rpcs::Policy& policy) {
    using rpcs::Right;
    static const std::map<unsigned, std::string> names{
        {Right::act, "act"},       {Right::approve, "approve"},   {Right::administer, "administer"}, {Right::resolve, "resolve"},
        {Right::submit, "submit"}, {Right::accounts, "accounts"}, {Right::publish, "publish"}};
    std::string alternatives;
    for (const auto& [right, name] : names)
        if ((policy.permission & right) != 0) alternatives += (alternatives.empty() ? "`" : " or `") + name + "`";
    const std::string caller = policy.permission == Right::look    ? "It needs no permission."
                               : policy.permission == Right::owner ? "It needs the owner's token."
                                                                   : "It normally needs the permission " + alternatives + ".";
    return caller + (policy.retry == rpcs::Retry::safe ? " It is safe to repeat." : " Before you repeat it, check whether it took effect.");
}

void describe(const pb::MethodDescriptor& method, Schemas& schemas, Json& operation) {
    operation["tags"] = Json::array({operation.is_null() ? "Operations" : "Payments"});
    operation["operationId"] = method.name();
    const std::string comment = comment_of(method);
    operation["summary"] = comment.substr(0, std::min(comment.find(". "), comment.size()) + 1);
    operation["description"] = comment + "\n\n" + policy_text(*rpcs::policy_of(method.name()));
    operation["requestBody"]["required"] = true;
    operation["requestBody"]["content"]["application/json"]["schema"] = schemas.reference(*method.input_type());
    operation["responses"]["200"]["description"] = comment_of(*method.output_type());
    operation["responses"]["200"]["content"]["application/json"]["schema"] = schemas.reference(*method.output_type());
    for (const char* status : {"4XX", "default"}) operation["responses"][status]["$ref"] = "#/components/responses/CallError";
}

// Turns "account_change" or "payment.committed" into the name of a schema, such as "EventAccountChange".
std::string event_schema_name(const std::string& words) {
    std::string name = "Event";
    for (const absl::string_view word : absl::StrSplit(words, absl::ByAnyChar("._"), absl::SkipEmpty()))
        name += absl::ascii_toupper(static_cast<unsigned char>(word.front())) + std::string(word.substr(1));
    return name;
}

// Rewrites a JSON Schema of draft 2020-12 in the older dialect of OpenAPI 3.0.
Json in_openapi_dialect(const Json& schema) {
    Json result = Json::object();
    for (const auto& [keyword, value] : schema.items()) {
        if (keyword == "$ref") {
            const std::string path = value;
            Json reference{{"$ref", "#/components/schemas/" + event_schema_name(path.substr(path.rfind('/') + 1)) + "Data"}};
            if (schema.size() == 1) return reference;
            result["allOf"].push_back(std::move(reference));
        } else if (keyword == "const" || keyword == "enum") {
            result["type"] = "string";
            result["enum"] = value.is_array() ? value : Json::array({value});
        } else if (keyword == "examples") {
            result["example"] = value.front();
        } else if (keyword == "properties") {
            for (const auto& [name, property] : value.items()) result[keyword][name] = in_openapi_dialect(property);
        } else {
            result[keyword] = value.is_object() ? in_openapi_dialect(value) : value;
        }
    }
    return result;
}

// The feed's schema selects the data by `if` and `then`, which become the alternatives of "AnyEvent".
void describe_events(Json& schemas) {
    const auto add = [&](const std::string& name, Json schema) {
        INDOUBT_CHECK(!schemas.contains(name), "the schemas of events and messages have different names");
        schemas[name] = std::move(schema);
        return Json{{"$ref", "#/components/schemas/" + name}};
    };
    Json feed = Json::parse(feed_schema());
    for (const auto& [name, schema] : feed["$defs"].items()) add(event_schema_name(name) + "Data", in_openapi_dialect(schema));
    const Json cases = feed["allOf"];
    for (const char* keyword : {"$schema", "$comment", "$defs", "allOf"}) feed.erase(keyword);
    const Json envelope = add("CloudEvent", in_openapi_dialect(feed));
    Json any{{"description", "An event of a known type. Ignore other types."}, {"discriminator", {{"propertyName", "type"}}}};
    for (const Json& one : cases) {
        const std::string type = one["if"]["properties"]["type"]["const"];
        Json own = one["then"];
        own["properties"].update(one["if"]["properties"]);
        const Json reference =
            add(event_schema_name(type.substr(type.find('.'))), {{"allOf", Json::array({envelope, in_openapi_dialect(own)})}});
        any["oneOf"].push_back(reference);
        any["discriminator"]["mapping"][type] = reference["$ref"];
    }
    add("AnyEvent", any);
}

std::string generate_description() {
    pb::FileDescriptorSet files;
    pb::DescriptorPool pool;
    files.ParseFromString(std::string(descriptors_with_comments()));
    for (const pb::FileDescriptorProto& file : files.file()) pool.BuildFile(file);
    const pb::ServiceDescriptor* service = pool.FindServiceByName("indoubt.v1.OperatorService");
    INDOUBT_CHECK(service != nullptr, "the embedded descriptors contain the service");

    Json document = Json::parse(openapi_base());
    const auto operation = [&](const std::string& method) -> Json& {
        return document["paths"]["/" + service->full_name() + "/" + method]["post"];
    };
    const Json examples = std::exchange(document["paths"], Json::object());
    for (const auto& [method, requests] : examples.items())
        operation(method)["requestBody"]["content"]["application/json"]["examples"] = requests;
    Schemas schemas;
    for (int i = 0; i < service->method_count(); ++i)
        if (const auto& method = *service->method(i); !method.client_streaming() && !method.server_streaming())
            describe(method, schemas, operation(method.name()));
    operation("SetSubscription")["callbacks"]["event"] = document["components"]["callbacks"]["Webhook"];
    document["components"].erase("callbacks");
    Json& all = document["components"]["schemas"];
    for (const auto& [name, schema] : schemas.all()) {
        const Json constraints = std::exchange(all[name], schema);
        if (!constraints.is_null()) all[name].merge_patch(constraints);
    }
    describe_events(all);
    return document.dump(1) + "\n";
}

}  // namespace

const std::string& openapi_description() {
    static const std::string description = generate_description();
    return description;
}

}  // namespace indoubt::http
