// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/type_registry.h"

#include <filesystem>
#include <utility>

#include "base/limits.h"
#include "base/strings.h"
#include "base/text.h"
#include "net/security/files.h"
#include "service/host/act_parts.h"
#include "service/host/operator_notes.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

// The built-in types give the card scheme's fee to C. Where there is no such participant, the last one stands for the scheme.
static void name_the_scheme(types::Type& type, const events::ClusterShape& shape) {
    for (types::LegRule& rule : type.legs) {
        if (rule.place.of != types::Place::Of::named || shape.participates(rule.place.node)) continue;
        for (const auto& member : shape.members)
            if (shape.participates(member.node)) rule.place.node = member.node;
    }
}

TypeRegistry::TypeRegistry(Host& host) : m_host(host), m_path(host.data_file(storage::types_file)), m_started_ns(host.now_ns()) {
    reload();  // now, because the file was compared with the logs just before
}

void TypeRegistry::reload() {
    std::lock_guard lock(m_mutex);
    m_loaded.reset();
    m_all.reset();
    (void)read();
}

Result<types::Book> TypeRegistry::read() {
    if (m_loaded) return *m_loaded;
    std::error_code code;
    if (m_path.empty() || !std::filesystem::exists(m_path, code)) return *(m_loaded = types::Book());
    const auto text = security::read_private_file(m_path, types::file_bytes_max, security::Holds::settings);
    auto loaded = text ? types::read_types(*text, types::built_in()) : Result<types::Book>(text.error());
    if (!loaded)
        return base::data_loss(msg("the payment types in %1 cannot be read: %2; load a valid file with `indoubtctl type load`", m_path,
                                   loaded.error().message));
    return *(m_loaded = std::move(loaded).value());
}

Result<types::Book> TypeRegistry::book() {
    const auto all = shared_book();
    return all ? Result<types::Book>(**all) : all.error();
}

Result<std::shared_ptr<const types::Book>> TypeRegistry::shared_book(bool may_wait) {
    const auto lock = may_wait ? std::unique_lock(m_mutex) : std::unique_lock(m_mutex, std::try_to_lock);
    if (!lock) return std::shared_ptr<const types::Book>();
    if (m_all) return m_all;
    const auto loaded = read();
    if (!loaded) return loaded.error();
    types::Book all = types::with_built_in(*loaded);
    for (types::Type& type : all.types)
        if (!loaded->find(type.name)) name_the_scheme(type, m_host.facts().shape);
    return m_all = std::make_shared<const types::Book>(std::move(all));
}

bool TypeRegistry::is_loaded(std::string_view type) {
    std::lock_guard lock(m_mutex);
    return m_loaded && m_loaded->find(type);
}

Result<> TypeRegistry::load(const std::string& text, events::OperatorNote by) {
    auto loaded = types::read_types(text, types::built_in());
    if (!loaded) return loaded.error();
    const std::string names = base::join(loaded->types, ", ", &types::Type::name);
    by.action = msg("load types: %1", base::beginning(names, base::limits::text_bytes_max));
    if (auto possible = m_host.check_settings(); !possible) return possible;
    if (const auto written = write_down(m_host, {}, nullptr, std::move(by)); !written) return written.error();
    std::lock_guard lock(m_mutex);
    if (auto kept = m_host.save_setting(storage::types_file, text); !kept) return kept;
    m_loaded = std::move(loaded).value();
    m_all.reset();
    return base::Ok{};
}

}  // namespace indoubt::operators
