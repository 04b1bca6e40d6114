// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/acknowledged.h"

#include <QSettings>
#include <algorithm>

#include "view/fold/view.h"

namespace indoubt::console::watch {
namespace {

constexpr std::size_t kept_most = 200;

// "1700000000000000000 cut-link.T.B"
std::map<std::string, std::int64_t> kept(const QString& key) {
    std::map<std::string, std::int64_t> when;
    const QStringList lines = QSettings().value(key).toStringList();
    for (const QString& line : lines)
        if (const auto blank = line.indexOf(u' '); blank > 0) when[line.mid(blank + 1).toStdString()] = line.left(blank).toLongLong();
    return when;
}

}  // namespace

void Acknowledged::read(const view::View& view) {
    const auto* shape = view.shape();
    const QString key = shape ? QStringLiteral("acknowledged/%1").arg(shape->tag(), 8, 16, QLatin1Char('0')) : QString();
    if (key == m_key) return;
    m_key = key;
    m_when = kept(key);
}

// Matches by location instead of by id, because a view with less history may date the same cause slightly later.
bool Acknowledged::has(const view::View& view, const view::Cause& cause) {
    read(view);
    const auto found = m_when.find(cause.place());
    return found != m_when.end() && cause.since_hlc <= found->second;
}

void Acknowledged::add(const view::View& view, const view::Cause& cause) {
    read(view);
    if (!m_key.isEmpty())
        for (const auto& [place, when] : kept(m_key)) m_when[place] = std::max(m_when[place], when);  // another window may have added some
    m_when[cause.place()] = std::max(view.last_hlc(), cause.since_hlc);
    const auto sooner = [](const auto& a, const auto& b) { return a.second < b.second; };
    while (m_when.size() > kept_most) m_when.erase(std::min_element(m_when.begin(), m_when.end(), sooner));
    if (m_key.isEmpty()) return;
    QStringList lines;
    for (const auto& [place, when] : m_when) lines << QString::number(when) + u' ' + QString::fromStdString(place);
    QSettings().setValue(m_key, lines);
}

}  // namespace indoubt::console::watch
