// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/pasted_names.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "events/references.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/filter/filter.h"

namespace indoubt::console::desk {
namespace {

// Follow-ups inherit the references of their original, which is the one that such a name means.
bool hasPastedName(const view::Transaction& row, const std::string& name) {
    if (name == row.xid.text() || name == row.xid.short_text()) return true;
    return row.payment &&
           (row.payment->idempotency_key == name || (row.payment->follows.empty() && events::is_named(row.payment->refs, name)));
}

base::Result<> checkPastedNames(client::OperatorClient& client, const QStringList& names, const std::string& filter) {
    std::vector<view::TransactionPtr> found;
    const auto listed = client.export_payments({.filter = filter, .scope = view::Scope::payments}, [&](const auto& rows) {
        found.append_range(rows);
        return true;
    });
    if (!listed) return listed.error();
    for (const QString& typed : names) {
        const std::string name = typed.toStdString();
        const auto count = std::ranges::count_if(found, [&](const auto& row) { return hasPastedName(*row, name); });
        if (count == 0) return base::not_found(msg("no payment has exactly the name %1", name));
        if (count > 1) return base::failed_precondition(msg("%1 payments have the name %2; use their keys or XIDs", count, name));
    }
    return base::Ok{};
}

}  // namespace

void findPastedNames(const feed::Context& context, QObject* receiver, const QString& lines,
                     const std::function<void(const QString&)>& then) {
    static constexpr qsizetype names_max = 1000;
    QStringList names = lines.split(u'\n');
    for (QString& name : names) name = name.trimmed();
    names.removeAll(QString());
    const std::string filter = view::filter_of_names(names.join(u'\n').toStdString());
    const auto check = [names, filter](client::OperatorClient& client) -> base::Result<> {
        if (names.size() > names_max) return base::invalid_argument(msg("a list can name at most %1 payments", names_max));
        return checkPastedNames(client, names, filter);
    };
    context.executor->run(receiver, {}, check, [context, filter, then](const base::Result<>& checked) {
        if (!checked) context.navigator->say(feed::errorText(checked.error()), true);
        then(checked ? feed::qs(filter) : QString());
    });
}

}  // namespace indoubt::console::desk
