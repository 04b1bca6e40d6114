// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/timeline_panel.h"

#include <QClipboard>
#include <QDateTime>
#include <QDir>
#include <QEvent>
#include <QGuiApplication>
#include <QPainter>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/log/facts.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "places/timeline/events_model.h"
#include "places/timeline/legend.h"
#include "places/timeline/scene_builder.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/image_export.h"
#include "ui/widgets/typed_text.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::timeline {

namespace {

// Enlarges the panel in its splitter until all lanes fit, as far as the pane below can spare the room. It acts only when the number of
// lanes or the splitter's height has changed, so the user can still move the handle.
class LaneRoom : public QObject {
  public:
    LaneRoom(QWidget* panel, TimelineCanvas* canvas, int leastBelow)
        : QObject(canvas), m_panel(panel), m_canvas(canvas), m_leastBelow(leastBelow) {
        canvas->installEventFilter(this);
    }

  protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::Paint || !splitter()) return false;
        const std::pair now{m_canvas->scene().lanes.size(), splitter()->height()};
        if (std::exchange(m_fitted, now) != now) QMetaObject::invokeMethod(this, [this] { fit(); }, Qt::QueuedConnection);
        return false;
    }

  private:
    QSplitter* splitter() const { return qobject_cast<QSplitter*>(m_panel->parentWidget()); }

    void fit() {
        constexpr int lanes_in_minimum = 4;  // see TimelineCanvas::minimumSizeHint()
        const int further = static_cast<int>(m_canvas->scene().lanes.size()) - lanes_in_minimum;
        if (further <= 0 || !splitter() || splitter()->count() != 2) return;
        const QList<int> sizes = splitter()->sizes();
        const int missing = m_canvas->minimumSizeHint().height() + further * theme::grid::lanePitchDesk - m_canvas->height();
        if (const int more = std::min(missing, sizes[1] - m_leastBelow); more > 0) splitter()->setSizes({sizes[0] + more, sizes[1] - more});
    }

    QWidget* m_panel;
    TimelineCanvas* m_canvas;
    int m_leastBelow;
    std::pair<std::size_t, int> m_fitted;
};

// What stays below the diagram: three events when it is expanded, and otherwise four rows of the history.
constexpr int least_for_events = 132, least_for_history = 154;

QString spokenVote(theme::VoteMark vote) {
    using enum theme::VoteMark;
    if (vote == Awaited || vote == Late) return vote == Late ? TimelinePanel::tr("vote is late") : TimelinePanel::tr("vote awaited");
    if (vote == Unknown || vote == NotNeeded) return vote == Unknown ? TimelinePanel::tr("vote unknown") : TimelinePanel::tr("no vote needed");
    return vote == None ? QString() : TimelinePanel::tr("voted %1").arg(theme::voteWord(vote));
}

// For screen readers: the payment and its status, a line for each node, and the decision.
QString spokenTimeline(const view::Transaction& payment, const Scene& scene, std::int64_t nowHlc) {
    const QString amount = payment.payment ? feed::qs(events::amounts_text(*payment.payment)) : QString();
    QList<QStringList> lines{{feed::referenceText(payment), amount, feed::partiesText(payment), feed::statusWord(payment, nowHlc)}};
    for (const SceneLane& lane : scene.lanes) lines << QStringList{lane.id + u' ' + lane.name, spokenVote(lane.vote), lane.state.word};
    QString text;
    for (QStringList& line : lines) {
        line.removeAll(QString());
        text += feed::listed(line) + u'\n';
    }
    if (payment.decision == events::Outcome::none) return text + TimelinePanel::tr("No decision is known.");
    return text + TimelinePanel::tr("The decision is %1.").arg(QLatin1String(payment.decision == events::Outcome::commit ? "COMMIT" : "ABORT"));
}

}  // namespace

void setEventsColumns(widgets::DataTable* table, const widgets::Widths& others) {
    table->setProperty("eventsColumns", QVariant::fromValue(others));
    const auto* model = static_cast<const EventsModel*>(table->model());
    const QList<int> widths = table->widthsWith(others);
    QList<int> wide = widths;
    for (const auto& [column, role] : {std::pair{EventsModel::Number, theme::TextRole::Body}, std::pair{EventsModel::Since, theme::TextRole::Mono}, std::pair{EventsModel::CausedBy, theme::TextRole::Body}})
        if (const int least = widths[column]; least > 0) {
            constexpr int most = 60;  // what rests on a dozen events may be cut: its detail names them
            wide[column] = std::clamp(static_cast<int>(std::ceil(theme::tabularWidth(theme::font(role), model->widest(column)))) + 2 * theme::grid::cellPad + 1, least, least + most);
        }
    // A fixed event column grows with its longest text, as far as the table has room to spare.
    if (const int least = widths[EventsModel::Title]; least > 0) {
        constexpr int glyph_room = 24, other_columns = 720;
        const double text = theme::tabularWidth(theme::font(theme::TextRole::Body), model->widest(EventsModel::Title));
        const int needed = static_cast<int>(std::ceil(text)) + glyph_room + 2 * theme::grid::cellPad;
        wide[EventsModel::Title] = std::max(least, std::min(needed, table->width() - other_columns));
    }
    table->setColumns(wide);
}

widgets::DataTable* makeEventsTable(EventsModel* model, QWidget* parent) {
    auto* table = new widgets::DataTable("timelineEvents", QCoreApplication::translate("timeline", "Events of this payment in causal order"), model, parent);
    setEventsColumns(table, {});
    const auto again = [table] { setEventsColumns(table, table->property("eventsColumns").value<widgets::Widths>()); };
    QObject::connect(model, &QAbstractItemModel::rowsInserted, table, again);
    QObject::connect(model, &QAbstractItemModel::modelReset, table, again);
    QObject::connect(model, &QAbstractItemModel::headerDataChanged, table, again);
    table->setGivingWay({EventsModel::CausedBy, EventsModel::Number});
    table->placeColumn(EventsModel::CausedBy, EventsModel::Bytes);
    table->horizontalHeader()->setToolTip(log::causalOrderText());
    table->setItemDelegateForColumn(EventsModel::Node, new widgets::PlateDelegate(table));
    return table;
}

TimelinePanel::TimelinePanel(const feed::Context& context, PanelStyle style, QWidget* parent)
    : QWidget(parent), m_context(context), m_style(style), m_payment(new PaymentTimeline(context, this)) {
    setObjectName(QStringLiteral("timelinePanel"));
    m_canvas = new TimelineCanvas(this);
    new LaneRoom(this, m_canvas, style == PanelStyle::Embedded ? least_for_history : least_for_events);
    widgets::describe(m_canvas, QAccessible::Graphic, [this] {
        const view::TransactionPtr payment = m_payment->transaction();
        if (!payment) return m_canvas->emptyText();
        return (m_canvas->accessibleDescription() + u'\n' + spokenTimeline(*payment, m_canvas->scene(), m_context.feed->nowHlc())).trimmed();
    });
    m_canvas->setCompact(style != PanelStyle::Large);
    m_canvas->setSingleKeys(context.session->singleKeys());
    m_events = new EventsModel(context.session, this);
    m_head = new widgets::PaneHead(tr("Timeline"), this);

    m_axis = widgets::segments("timelineAxis", tr("Timeline axis"), {tr("Folded"), tr("Order"), tr("Clock")}, this);
    m_axis->setToolTip(
        tr("Folded: to scale, with long waits and retries collapsed. Order: one column per causal step. Clock: each node's local clock.") +
        u'\n' + tr("Shortcut: x"));
    m_head->addRight(m_axis);
    m_counts = widgets::elidedLabel("timelineCounts", theme::TextRole::Small, widgets::Ink::Muted, this);  // gives way before the title and the buttons
    m_head->addLeft(m_counts);
    connect(m_axis, &widgets::SegmentedControl::currentChanged, this,
            [this](int kind) { m_canvas->setAxisKind(static_cast<AxisKind>(kind)); });
    connect(m_canvas, &TimelineCanvas::axisKindChanged, this, [this](AxisKind kind) {
        m_axis->setCurrentIndex(static_cast<int>(kind));
        m_counts->setText(countsText());
    });

    auto* legend = widgets::quietButton(tr("Legend"), this);
    legend->setObjectName(QStringLiteral("timelineLegend"));
    legend->setAccessibleName(tr("Timeline legend"));
    legend->setFocusPolicy(Qt::TabFocus);  // a click leaves the focus where it is, so Enter still advances the tour
    connect(legend, &QPushButton::clicked, this, [legend] { showLegend(legend); });
    auto* more = widgets::iconButton(theme::Glyph::More, tr("Replay, zoom and export"), this);
    more->setObjectName(QStringLiteral("timelineMore"));
    connect(more, &QPushButton::clicked, this, [this, more] { openMenu(more); });
    const bool expanded = style == PanelStyle::Large;
    auto* expand = widgets::quietButton(expanded ? tr("Collapse") : tr("Expand"), this);
    expand->setObjectName(expanded ? QStringLiteral("timelineCollapse") : QStringLiteral("timelineExpand"));
    expand->setToolTip(expanded ? tr("Show the history and the next step (Ctrl+2)") : tr("Show all events in the full window (Ctrl+3)"));
    connect(expand, &QPushButton::clicked, this, [this, expanded] { m_context.navigator->openPayment(expanded ? QStringLiteral("desk") : QStringLiteral("timeline"), xid()); });
    for (QWidget* control : {legend, more, expand}) m_head->addRight(control);

    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    layout->addWidget(m_canvas, 1);
    connect(m_canvas, &TimelineCanvas::eventChosen, this, &TimelinePanel::choose);
    connect(m_canvas, &TimelineCanvas::copyRequested, this, &TimelinePanel::copyPicture);
    connect(m_payment, &PaymentTimeline::changed, this, &TimelinePanel::refresh);
    refresh();
    connect(context.selection, &feed::Selection::eventChanged, this, &TimelinePanel::followSelection);
    connect(context.session, &feed::Session::preferencesChanged, this,
            [this] { m_canvas->setSingleKeys(m_context.session->singleKeys()); });
}

void TimelinePanel::openMenu(QWidget* below) {
    auto* menu = widgets::popupMenu("timelineMenu", this);
    feed::Feed* feed = m_context.feed;
    if (feed->plays()) menu->addAction(widgets::buttonText(tr("Stop the replay")) + QStringLiteral("\tEnd"), feed, &feed::Feed::setLive);
    else if (!xid().empty() && feed->held() == xid()) menu->addAction(widgets::buttonText(tr("Resume the replay")) + QStringLiteral("\tF8"), feed, &feed::Feed::togglePause);
    else menu->addAction(tr("Replay this payment slowly"), feed, [feed, xid = xid()] { feed->play(xid); });
    menu->addSeparator();
    menu->addAction(widgets::buttonText(tr("Zoom in")) + QStringLiteral("\tw"), m_canvas, [this] { m_canvas->zoomBy(1.5); });
    menu->addAction(widgets::buttonText(tr("Zoom out")) + QStringLiteral("\ts"), m_canvas, [this] { m_canvas->zoomBy(1 / 1.5); });
    menu->addAction(widgets::buttonText(tr("Zoom to fit")) + QStringLiteral("\tf"), m_canvas, &TimelineCanvas::fit);
    menu->addSeparator();
    menu->addAction(tr("Save as SVG, PNG, PDF or CSV..."), this, &TimelinePanel::exportDialog);
    menu->addAction(tr("Copy image"), this, &TimelinePanel::copyPicture);
    menu->addAction(tr("Copy events as CSV"), this, [this] { widgets::copyText(feed::exact(m_events->asCsv(false))); });
    for (QAction* action : menu->actions()) action->setEnabled(!xid().empty());
    menu->popup(below->mapToGlobal(QPoint(0, below->height())));
}

void TimelinePanel::showPayment(const base::Xid& xid) {
    m_payment->setPayment(xid);
    followSelection();
}

void TimelinePanel::setFollowsSelection(bool follows) {
    m_follows = follows;
    followSelection();
}

void TimelinePanel::refresh() {
    const view::TimelineModel& model = *m_payment->model();
    m_canvas->setEmptyText(m_payment->notYet() ? tr("This payment had not started at this point in time. Step forward, or press End to "
                                                    "return to live.") : view::is_request(m_payment->xid()) ? tr("This payment has not been started, so it has no messages or votes.") : tr("The messages, votes, forced writes and locks of a payment appear here."));
    m_canvas->setScene(m_payment->scene(), QString::fromStdString(m_payment->xid().empty() ? std::string() : m_payment->xid().text()));
    m_canvas->setNow(model.end_hlc);
    m_events->setModel(m_payment->model());
    const QString reference = model.payment ? feed::qs(events::best_reference(*model.payment)) : QString();
    m_canvas->setAccessibleName(reference.isEmpty() ? tr("Timeline") : tr("Timeline of %1").arg(reference));
    m_counts->setText(countsText());
    followSelection();
}

QString TimelinePanel::countsText() const {
    const view::TimelineModel& model = *m_payment->model();
    if (model.events.empty()) return {};
    QString text = model.events.size() == 1 ? tr("1 event") : tr("%1 events").arg(feed::countText(model.events.size()));
    const QString inferred = model.inferred.empty() ? QString() : tr("%1; faint arrows are inferred from log records").arg(text);
    if (m_style != PanelStyle::Large) return inferred.isEmpty() ? protocolWords(model.protocol, false) : inferred;
    // What happened to this payment before the cluster's last start is read from the nodes' logs, and these hold only records.
    const auto& lives = m_context.feed->rows().node_rows();
    const bool before = !lives.empty() && m_context.feed->rows().row(lives.front()).hlc > model.begin_hlc;
    if (before && !inferred.isEmpty()) return tr("%1, and earlier crashes and faults are not shown").arg(inferred);
    if (!inferred.isEmpty()) return inferred;
    if (before && model.untraced) return tr("%1, from node logs (no messages, crashes or faults)").arg(text);
    if (before) return tr("%1; only log records before the last cluster start").arg(text);
    text += model.untraced == 0 ? tr(", all traced") : feed::counted(static_cast<std::uint64_t>(model.untraced), tr(", 1 message not traced"), tr(", %1 messages not traced"));
    text += QStringLiteral("  ·  ") + protocolWords(model.protocol, true);
    if (m_canvas->axisKind() == AxisKind::Clock && !model.skew_note.empty()) text += QStringLiteral("      ") + feed::localized(model.skew_note);
    return text;
}

void TimelinePanel::choose(int event) {
    const auto& all = m_payment->model()->events;
    if (event < 0 || static_cast<std::size_t>(event) >= all.size()) return;
    m_canvas->setSelectedEvent(event);
    if (m_follows) m_context.selection->selectEvent(all[static_cast<std::size_t>(event)].ref(), m_payment->xid());
    emit eventShown(event);
}

void TimelinePanel::followSelection() {
    if (!m_follows) return;
    const events::EventRef& ref = m_context.selection->event();
    const int at = ref.empty() ? -1 : m_payment->indexOf(ref);
    if (at == m_canvas->selectedEvent()) return;
    m_canvas->setSelectedEvent(at);
    emit eventShown(at);
}

QString TimelinePanel::exportName() const {
    const auto& model = *m_payment->model();
    return model.payment ? feed::qs(events::best_reference(*model.payment)) : QStringLiteral("timeline");
}

namespace {
constexpr int caption_height = 48;
}

QSize TimelinePanel::pictureSize() const { return m_canvas->exportSize() + QSize(0, caption_height); }

// A picture goes where the window does not: it says itself of what payment it is, how that stood, and when.
void TimelinePanel::paintPicture(QPainter& painter, const theme::Tokens& tokens) const {
    const QSize size = m_canvas->exportSize();
    const auto& model = *m_payment->model();
    const auto* session = m_context.session;
    const auto t = m_context.feed->view().find(m_payment->xid());
    QString first = exportName(), second = session->cluster();
    if (model.payment) first += QStringLiteral("   ") + feed::qs(events::amounts_text(*model.payment));
    if (t) first += QStringLiteral("   ") + feed::partiesText(*t) + QStringLiteral("   ") + feed::statusWord(*t, m_context.feed->nowHlc()) + (t->open() ? QString() : u' ' + feed::endText(*t, m_context.feed->nowHlc()));
    second += tr("   XID %1").arg(feed::qs(m_payment->xid().text()));
    if (model.begin_hlc) {
        const auto offset = feed::offsetMinutes(model.begin_hlc, session->zone());
        const QString began = QDateTime::fromMSecsSinceEpoch(model.begin_hlc / 1'000'000, Qt::OffsetFromUTC, offset * 60).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz"));
        second += tr("   started %1 %2").arg(began, feed::zoneText(model.begin_hlc, session->zone()));
    }
    painter.fillRect(QRect(0, 0, size.width(), caption_height), tokens.surface);
    painter.setFont(theme::font(theme::TextRole::Strong));
    painter.setPen(tokens.text);
    theme::drawTabular(painter, QRectF(14, 6, size.width() - 28, 20), Qt::AlignLeft | Qt::AlignVCenter, first);
    painter.setFont(theme::font(theme::TextRole::Small));
    painter.setPen(tokens.muted);
    theme::drawTabular(painter, QRectF(14, 25, size.width() - 28, 18), Qt::AlignLeft | Qt::AlignVCenter, second);
    painter.save();
    painter.translate(0, caption_height);
    m_canvas->paintWhole(painter, size, tokens);
    painter.restore();
}

void TimelinePanel::exportTo(const QString& path) {
    const auto paint = [this](QPainter& painter, const theme::Tokens& tokens) { paintPicture(painter, tokens); };
    const bool csv = path.endsWith(QLatin1String(".csv"), Qt::CaseInsensitive);
    const auto result = csv ? widgets::exportText(path, m_events->asCsv(true)) : widgets::exportByName(path, pictureSize(), exportName(), paint);
    m_context.navigator->say(result.ok ? tr("Saved %1").arg(QDir::toNativeSeparators(path)) : result.message, !result.ok);
}

// Bound to the payment it was opened for: the selection may move on while the dialog is open.
void TimelinePanel::exportDialog() {
    auto* dialog = new widgets::ExportDialog(tr("Export the timeline"), exportName(),
                                             {{tr("SVG image"), QStringLiteral("svg")}, {tr("PNG image"), QStringLiteral("png")}, {tr("PDF document"), QStringLiteral("pdf")}, {tr("Events as CSV"), QStringLiteral("csv")}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, [this, xid = m_payment->xid()](const QString& path) {
        if (m_payment->xid() == xid) return exportTo(path);
        m_context.navigator->say(tr("Not saved: the selected payment changed. Export again."), true);
    });
    dialog->open();
}

void TimelinePanel::copyPicture() {
    QGuiApplication::clipboard()->setImage(widgets::renderImage(
        pictureSize(), 2, [this](QPainter& painter, const theme::Tokens& t) { paintPicture(painter, t); }, theme::tokensOf(this)));
    m_context.navigator->say(tr("Image copied"));
}

void TimelinePanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_payment->setActive(true);
}

void TimelinePanel::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_payment->setActive(false);
}

void TimelinePanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    // Watch has its own controls at the left, and the axis also has a key.
    m_counts->setVisible(m_style != PanelStyle::Preview && width() >= 560);
    m_axis->setVisible(width() >= (m_style == PanelStyle::Preview ? 760 : 440));
}

}  // namespace indoubt::console::timeline
