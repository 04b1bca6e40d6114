// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/users_file.h"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <memory>

#include "base/reason_code.h"
#include "base/text.h"
#include "indoubt/v1/people.pb.h"
#include "net/security/files.h"
#include "service/access/application_check.h"
#include "service/convert/convert.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

constexpr std::uint32_t users_file_version = 2;  // Version 1 has no applications.
constexpr std::size_t file_bytes_max = 1u << 20, hash_digits = 64;

base::Error damaged(const std::filesystem::path& file, const Text& why) {
    return base::data_loss(
        msg("the users file %1 is damaged: %2. Restore it from a copy, or remove it, which leaves only the owner token and disables "
            "four-eyes approval",
            file.string(), why));
}

Text fault_of(const v1::PeopleFile& file) {
    for (const auto& known : file.people()) {
        if (known.person().name().empty()) return msg("a user has no name");
        if (known.token_hash().size() != hash_digits) return msg("%1 has no token", known.person().name());
    }
    for (const auto& amount : file.second_above())
        if (!base::Currency::parse_any(amount.currency())) return msg("\"%1\" is not a currency", amount.currency());
    return {};
}

}  // namespace

base::Result<Users::State> read_users_file(const std::filesystem::path& directory) {
    const auto path = directory / storage::users_file;
    std::error_code code;
    if (directory.empty() || !std::filesystem::exists(path, code)) return Users::State();
    const auto content = security::read_private_file(path, file_bytes_max, security::Holds::settings);
    if (!content) return content.error();
    v1::PeopleFile file;
    google::protobuf::util::JsonParseOptions options;
    options.ignore_unknown_fields = true;  // so that a newer file is reported as newer, not as damaged
    const auto parsed = google::protobuf::util::JsonStringToMessage(*content, &file, options);
    if (!parsed.ok()) return damaged(path, base::verbatim(std::string(parsed.message())));
    if (file.version() > users_file_version)
        return base::failed_precondition(msg("%1 was written by a newer version; start the cluster with that version", path.string()),
                                         base::ReasonCode::data_too_new);
    if (file.version() == 0) return damaged(path, msg("the version is missing"));
    if (const Text fault = fault_of(file); !fault.empty()) return damaged(path, fault);
    Users::State state;
    for (const auto& known : file.people())
        state.people.push_back({from_message(known.person()),
                                known.token_hash(),
                                {known.invitation_hash(), known.invitation_expires_ns(), known.invitation_used()}});
    for (const auto& amount : file.second_above())
        state.second_above.push_back({amount.minor(), *base::Currency::parse_any(amount.currency())});
    for (const auto& known : file.applications()) {
        auto application = from_message(known.application());
        const auto valid = application ? check_application(*application) : application.error();
        if (!valid) return damaged(path, valid.error().message);
        if (known.token_hash().size() != hash_digits) return damaged(path, msg("%1 has no token", application->name));
        state.applications.push_back({std::make_shared<const rpcs::Application>(std::move(application).value()), known.token_hash()});
    }
    std::ranges::sort(state.applications, {}, [](const Users::KnownApplication& known) { return known.application->name; });
    return state;
}

base::Result<> write_users_file(Host& host, const Users::State& state) {
    v1::PeopleFile file;
    file.set_version(users_file_version);
    for (const auto& known : state.people) {
        auto* out = file.add_people();
        out->set_token_hash(known.token_hash);
        out->set_invitation_hash(known.invitation.secret_hash);
        out->set_invitation_expires_ns(known.invitation.expires_ns);
        out->set_invitation_used(known.invitation.used);
        to_message(known.person, *out->mutable_person());
    }
    for (const events::Amount& amount : state.second_above) to_message(amount, *file.add_second_above());
    for (const auto& known : state.applications) {
        auto* out = file.add_applications();
        out->set_token_hash(known.token_hash);
        to_message(*known.application, *out->mutable_application());
    }
    std::string text;
    google::protobuf::util::JsonPrintOptions options;
    options.add_whitespace = true;
    const auto printed = google::protobuf::util::MessageToJsonString(file, &text, options);
    if (!printed.ok()) return base::invalid_argument(base::verbatim("person.name: " + std::string(printed.message())));
    return host.save_setting(storage::users_file, text);
}

}  // namespace indoubt::operators
