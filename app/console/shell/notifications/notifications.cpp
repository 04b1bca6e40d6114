// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/notifications.h"

#include <QApplication>
#include <QEvent>
#include <QSettings>
#include <QShortcut>
#include <algorithm>

#include "feed/text/wording.h"
#include "shell/notifications/notification_list.h"
#include "shell/notifications/taken_over.h"
#include "ui/widgets/alert_bar.h"

namespace indoubt::console::shell {

namespace {

constexpr std::size_t lines_most = 2, kept_most = 1000, read_most = 100;
constexpr int letters_most = 240;  // per line; the payment shows the full remark
constexpr const char* openKey = "Ctrl+Shift+N";

QString inOneLine(const QString& text) {
    if (text.size() <= letters_most) return text;
    const auto blank = text.lastIndexOf(u' ', letters_most);  // no word is cut in two
    return text.left(blank > letters_most / 2 ? blank : letters_most).trimmed() + QStringLiteral("...");
}

QStringList textsOf(const std::vector<base::Xid>& payments) {
    QStringList texts;
    for (const auto& xid : payments) texts << feed::qs(xid.text());
    return texts;
}

std::vector<base::Xid> paymentsIn(const QString& texts) {
    std::vector<base::Xid> payments;
    for (const QString& text : texts.split(u' '))
        if (const auto xid = base::Xid::parse(text.toStdString()); xid.ok()) payments.push_back(*xid);
    return payments;
}

std::vector<Notifications::Line> linesAt(const QString& key) {
    std::vector<Notifications::Line> lines;
    const QStringList kept = QSettings().value(key).toStringList();
    for (const QString& one : kept)
        if (auto payments = paymentsIn(one.section(u'\t', 1, 1)); !payments.empty())
            lines.push_back({one.section(u'\t', 0, 0).toLongLong(), std::move(payments), one.section(u'\t', 2)});
    return lines;
}

void keepAt(const QString& key, const std::vector<Notifications::Line>& lines) {
    QStringList texts;
    for (const auto& line : lines) texts << QString::number(line.hlc) + u'\t' + textsOf(line.payments).join(u' ') + u'\t' + line.text;
    QSettings().setValue(key, texts);
}

QString readKey(const QString& unreadKey) { return QStringLiteral("read/") + unreadKey.section(u'/', 1); }

}  // namespace

Notifications::Notifications(const feed::Context& context, QWidget* host)
    : QObject(host), m_context(context), m_notice(new widgets::Notice(host)), m_escape(new QShortcut(Qt::Key_Escape, m_notice)) {
    m_notice->setObjectName(QStringLiteral("news"));
    connect(context.navigator, &feed::Navigator::notificationsRequested, this,
            [this](const QString& text, const base::Xid& xid, std::int64_t hlc) {
                tell({hlc, {xid}, text});
            });
    const auto look = [this] {
        if (!m_context.feed->connected() || m_context.feed->reading()) return;
        if (const auto* shape = m_context.feed->newest().shape()) recall(shape->tag());
    };
    connect(context.feed, &feed::Feed::secondPassed, this, look);
    connect(context.session, &feed::Session::personChanged, this, [this, look] {
        look();
        if (!m_key.isEmpty()) recall(m_cluster);  // even if the cluster is unreachable, another user's notifications must not stay visible
    });
    connect(m_notice, &widgets::Notice::actionTriggered, this, [this] { open(); });
    connect(m_notice, &widgets::Notice::dismissed, this, &Notifications::close);
    connect(m_escape, &QShortcut::activated, this, &Notifications::close);  // while it is visible
    context.commands->add(
        this, {QStringLiteral("news.open"), tr("Open the current notification"),
               tr("a payment that was taken over, was resolved or needs approval"), QLatin1String(openKey), theme::Glyph::Bell,
               [this] { open(); }, [this] { return unread().empty() && m_awaited.empty() ? tr("no new notifications") : QString(); }});
    context.commands->add(this, {QStringLiteral("news.list"),
                                 tr("Show all notifications"),
                                 tr("hand-overs, take-overs and approvals, including dismissed ones"),
                                 {},
                                 theme::Glyph::Bell,
                                 [this] { list(); },
                                 [this] { return all().empty() ? tr("no new notifications") : QString(); }});
}

void Notifications::setAwaited(std::vector<Line> lines) {
    if (lines == m_awaited) return;
    const auto isNew = [&](const Line& line) {
        return std::find(m_awaited.begin(), m_awaited.end(), line) == m_awaited.end() &&
               !m_readOnce.contains({line.payments.front(), line.hlc});
    };
    const bool more = std::any_of(lines.begin(), lines.end(), isNew);
    m_closed = m_closed && !more;
    m_awaited = std::move(lines);
    show();
    if (more) QApplication::alert(m_notice->window());
}

void Notifications::setRead(const base::Xid& xid, std::int64_t hlc) {
    if (m_readOnce.emplace(xid, hlc).second) show();
}

std::vector<Notifications::Line> Notifications::unread() const {
    std::vector<Line> lines;
    for (const Line& line : m_awaited)
        if (!m_readOnce.contains({line.payments.front(), line.hlc})) lines.push_back(line);
    lines.insert(lines.end(), m_lines.begin(), m_lines.end());
    std::stable_sort(lines.begin(), lines.end(), [](const Line& a, const Line& b) { return a.hlc > b.hlc; });
    return lines;
}

void Notifications::read(const Line& line) {
    if (std::find(m_awaited.begin(), m_awaited.end(), line) != m_awaited.end()) m_readOnce.emplace(line.payments.front(), line.hlc);
    if (std::erase(m_lines, line) > 0 && std::find(m_read.begin(), m_read.end(), line) == m_read.end()) m_read.insert(m_read.begin(), line);
    if (m_read.size() > read_most) m_read.pop_back();
    keep();
}

void Notifications::tell(Line line) {
    recall(line.payments.front().cluster);  // load the earlier unread lines, so that they are saved with this one
    if (line.hlc == 0) line.hlc = m_context.feed->liveHlc();
    line.text = line.text.simplified();
    if (std::find(m_lines.begin(), m_lines.end(), line) != m_lines.end()) return;  // shown in an earlier run and still unread
    m_closed = false;
    m_lines.insert(m_lines.begin(), std::move(line));
    if (m_lines.size() > kept_most) m_lines.pop_back();
    keep();
    show();
    QApplication::alert(m_notice->window());  // the user may be looking at another window
}

// Restores the unread notifications of the previous session. Their payments may have been evicted from the view since.
void Notifications::recall(std::uint32_t cluster) {
    const QString key = personKey(QStringLiteral("unread"), cluster, m_context.session->actor());
    if (m_key == key) return;
    if (!m_key.isEmpty()) {  // the user has changed
        m_awaited.clear();
        m_readOnce.clear();
        m_closed = false;
    }
    m_key = key;
    m_cluster = cluster;
    m_lines = linesAt(m_key);
    m_read = linesAt(readKey(m_key));
    show();
}

void Notifications::keep() const {
    if (m_key.isEmpty()) return;
    keepAt(m_key, m_lines);
    keepAt(readKey(m_key), m_read);
}

void Notifications::standIn(QWidget* room) {
    m_room = room;
    m_room->setFixedHeight(0);
    m_notice->installEventFilter(this);
}

bool Notifications::eventFilter(QObject* watched, QEvent* event) {
    constexpr int around = 24;
    const auto type = event->type();
    if (m_room && (type == QEvent::Show || type == QEvent::Hide || type == QEvent::Resize))
        m_room->setFixedHeight(type == QEvent::Hide || m_notice->isHidden() ? 0 : m_notice->height() + around);
    return QObject::eventFilter(watched, event);
}

void Notifications::close() {
    std::vector<Line> lines = unread();
    lines.resize(std::min(lines.size(), m_shown));
    for (const Line& line : lines) read(line);
    m_closed = true;
    show();
}

void Notifications::show() {
    emit anyChanged(!m_lines.empty() || !m_read.empty() || !m_awaited.empty());
    const std::vector<Line> lines = unread();
    if (lines.empty() || m_closed) return m_notice->hide();
    m_shown = lines.size() <= lines_most ? lines.size() : lines_most - 1;
    QStringList words;
    for (std::size_t i = 0; i < m_shown; ++i)
        words << feed::momentText(lines[i].hlc, m_context.feed->liveHlc(), m_context.session->zone(), feed::Precision::Minutes) +
                     QStringLiteral("  ") + inOneLine(lines[i].text);
    if (lines.size() > m_shown) words << tr("And %1 more.").arg(lines.size() - m_shown);
    const std::size_t payments = lines.front().payments.size();
    const QString show = payments > 1        ? tr("Show the %1 payments").arg(feed::countText(payments))
                         : lines.size() == 1 ? tr("Show")
                                             : tr("Show the first");
    m_notice->keep(words.join(u'\n'), theme::Glyph::Bell, QStringLiteral("%1 (%2)").arg(show, QLatin1String(openKey)));
}

// Opening a notification marks it as read. The Desk shows payments that are in memory, and the timeline fetches the others from the
// cluster.
void Notifications::open() {
    std::vector<Line> lines = unread();
    if (lines.empty()) lines = m_awaited;  // they have been read, but still await an answer
    if (lines.empty()) return;
    m_closed = false;
    open(lines.front());
}

void Notifications::open(const Line& line) {
    read(line);
    show();
    if (line.payments.size() > 1) return emit togetherRequested(line.payments);
    const base::Xid& xid = line.payments.front();
    m_context.navigator->openPayment(QStringLiteral("desk"), xid);
}

std::vector<Notifications::Line> Notifications::all() const {
    std::vector<Line> lines = m_awaited;
    for (const auto* some : {&m_lines, &m_read}) lines.insert(lines.end(), some->begin(), some->end());
    std::stable_sort(lines.begin(), lines.end(), [](const Line& a, const Line& b) { return a.hlc > b.hlc; });
    return lines;
}

void Notifications::list() {
    const std::vector<Line> lines = all();
    QStringList texts;
    for (const Line& line : lines)
        texts << feed::momentText(line.hlc, m_context.feed->liveHlc(), m_context.session->zone(), feed::Precision::Minutes) +
                     QStringLiteral("  ") + line.text;
    auto* dialog = new NotificationList(texts, m_notice->window());
    connect(this, &QObject::destroyed, dialog, &QDialog::reject);
    connect(dialog, &NotificationList::chosen, this, [this, lines](int row) { open(lines[static_cast<std::size_t>(row)]); });
    dialog->open();
}

}  // namespace indoubt::console::shell
