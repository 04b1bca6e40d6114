// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/faults_pane.h"

#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>
#include <algorithm>

#include "client/api/operator_client.h"
#include "engine/commit/declared.h"
#include "engine/runtime/impossible_faults.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::lab {

using feed::qs;
using theme::TextRole;
using widgets::CellRow;
using widgets::Ink;
using widgets::TextLabel;

FaultsPane::FaultsPane(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("labFaults"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    auto* recipes = new widgets::PaneHead(tr("Fault presets"), this);
    recipes->setRemark(tr("each triggers once, on the next matching payment"));
    const auto runner = [this, recipes](const QString& label, const QString& name, const QString& command) {
        auto* button = widgets::secondaryButton(label, recipes, true);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, [this, command] { m_context.navigator->run(command); });
        recipes->addRight(button);
        return button;
    };
    m_pay = runner(tr("New payment"), QStringLiteral("lab.pay"), QStringLiteral("payment.new"));
    m_traffic = runner(tr("Start traffic"), QStringLiteral("lab.traffic"), QStringLiteral("traffic.start"));
    m_noTraffic = runner(tr("Stop traffic"), QStringLiteral("lab.noTraffic"), QStringLiteral("traffic.stop"));
    outer->addWidget(recipes);
    outer->addWidget(makeRecipes());
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(new widgets::PaneHead(tr("Custom fault"), this));
    outer->addWidget(makeComposer());
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    auto* set = new widgets::PaneHead(tr("Faults"), this);
    set->setRemark(tr("injected in this cluster"));
    connect(context.feed, &feed::Feed::timeChanged, this, [this, set] { set->setRemark(m_context.feed->isPast() ? tr("currently injected in this cluster") : tr("injected in this cluster")); });
    m_clear = widgets::secondaryButton(tr("Remove"), set, true);
    m_clear->setObjectName(QStringLiteral("clearFault"));
    m_heal = widgets::secondaryButton(tr("Remove all"), set, true);
    m_heal->setObjectName(QStringLiteral("healAll"));
    set->addRight(m_clear);
    set->addRight(m_heal);
    outer->addWidget(set);
    m_model = new widgets::CellsModel({{"number", tr("#"), 40, Qt::AlignRight},
                                       {"state", tr("state"), 120},
                                       {"rule", tr("rule"), -1},
                                       {"struck", tr("triggers"), 72, Qt::AlignRight},
                                       {"held_back", tr("held"), 60, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("faultsTable", tr("Faults injected in this cluster"), m_model, this);
    m_table->sortByHead();
    outer->addWidget(m_table, 1);
    m_impossible = widgets::wrappedLabel("faults.impossible", TextRole::Small, Ink::Text, this);
    m_impossible->setContentsMargins(12, 6, 12, 6);
    m_impossible->hide();
    outer->addWidget(m_impossible);
    m_none = new widgets::EmptyState(m_table->viewport());
    m_none->setObjectName(QStringLiteral("noFaults"));
    m_none->setText(tr("Loading faults…"), {}, theme::Glyph::Undetermined);
    m_none->followParent(0, 120);
    connect(m_heal, &QPushButton::clicked, this, [this] {
        m_context.navigator->run(QStringLiteral("fault.clear"));
    });
    connect(m_clear, &QPushButton::clicked, this, [this] {
        const int place = m_model->given(m_table->currentIndex().row());
        if (place >= 0 && static_cast<std::size_t>(place) < m_faults.size()) clearRule(m_faults[static_cast<std::size_t>(place)].id);
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, &FaultsPane::showPossible);
    // Hits and heals are events: ask again when the number of fault events may have changed.
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) reload();
    });
    connect(context.feed, &feed::Feed::timeChanged, this, &FaultsPane::showPossible);
    connect(context.session, &feed::Session::personChanged, this, &FaultsPane::showPossible);
    showPossible();
}

QWidget* FaultsPane::makeRecipes() {
    struct Recipe {
        QString name, see, rule;
    };
    const Recipe list[] = {
        {tr("T crashes after it decides"), tr("Three branches are in doubt, with funds on hold. All commit when T "
                                                               "restarts."), QStringLiteral("crash after force COMMIT at T")},
        {tr("T crashes before it decides"), tr("Three branches are in doubt. T restarts without a decision: presumed abort."), QStringLiteral("crash before force COMMIT at T")},
        {tr("B's vote is held back"), tr("T is still collecting votes, so an abort at the coordinator is safe."), QStringLiteral("hold YES from B to T")},
        {tr("One COMMIT is lost"), tr("B stays in doubt until T, having received no ACK, resends it."), QStringLiteral("drop COMMIT from T to B")},
        {tr("A crashes after voting YES"), tr("A restarts with a prepared branch and asks for the outcome."), QStringLiteral("crash after send YES at A")},
    };
    auto* box = new QWidget(this);
    auto* grid = new QGridLayout(box);
    grid->setContentsMargins(12, 10, 12, 12);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(10);
    grid->setColumnStretch(0, 1);
    int row = 0;
    for (const auto& recipe : list) {
        auto* words = new TextLabel({}, TextRole::Body, Ink::Text, box);
        words->setObjectName(QStringLiteral("recipe.words.%1").arg(row));
        words->setProperty("title", recipe.name);
        words->setProperty("effect", recipe.see);
        m_recipeWords << words;
        words->setWordWrap(true);
        auto* arm = widgets::secondaryButton(tr("Arm"), box);
        arm->setObjectName(QStringLiteral("recipe.%1").arg(row));
        arm->setAccessibleName(tr("Arm: %1").arg(recipe.name));
        arm->setToolTip(recipe.rule);
        arm->setProperty("told", recipe.rule);
        arm->setMinimumWidth(72);
        m_recipes << arm;
        connect(arm, &QPushButton::clicked, this, [this, arm] { addRule(arm->property("rule").toString()); });
        grid->addWidget(words, row, 0);
        grid->addWidget(arm, row++, 1, Qt::AlignVCenter);
    }
    m_otherwise = widgets::wrappedLabel("recipe.otherwise", TextRole::Small, Ink::Muted, box);
    m_otherwise->hide();
    grid->addWidget(m_otherwise, row, 0, 1, 2);
    return box;
}

QWidget* FaultsPane::makeComposer() {
    auto* box = new QWidget(this);
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins(12, 10, 12, 12);
    lines->setSpacing(8);
    auto* choices = new QHBoxLayout;
    choices->setSpacing(8);
    auto combo = [&](const QString& name, const QStringList& items) {
        auto* made = new QComboBox(box);
        made->addItems(items);
        made->setAccessibleName(name);
        choices->addWidget(made);
        connect(made, &QComboBox::currentTextChanged, this, &FaultsPane::compose);
        return made;
    };
    m_what = combo(tr("Fault"), {QStringLiteral("drop"), QStringLiteral("hold"), QStringLiteral("delay 500ms"), QStringLiteral("duplicate"), QStringLiteral("crash before send"),
                                 QStringLiteral("crash after send"), QStringLiteral("crash before receive"), QStringLiteral("crash after receive"), QStringLiteral("crash before force"), QStringLiteral("crash after force"),
                                 QStringLiteral("partition"), QStringLiteral("slow disk 500ms"), QStringLiteral("full disk")});
    m_what->setObjectName(QStringLiteral("faultKind"));
    m_what->setMaxVisibleItems(m_what->count());
    m_message = combo(tr("Message or record"), {});
    m_from = combo(tr("From or at"), {});
    m_to = combo(tr("To"), {});
    choices->addStretch();
    lines->addLayout(choices);
    auto* line = new QHBoxLayout;
    line->setSpacing(8);
    m_rule = new QLineEdit(box);
    m_rule->setObjectName(QStringLiteral("faultRule"));
    m_rule->setAccessibleName(tr("Fault rule"));
    m_rule->setFont(theme::font(TextRole::Mono));
    m_rule->setPlaceholderText(QStringLiteral("crash after send COMMIT 1 of 3 at T"));
    m_add = widgets::primaryButton(tr("Inject"), box);
    m_add->setObjectName(QStringLiteral("addFault"));
    line->addWidget(m_rule, 1);
    line->addWidget(m_add);
    lines->addLayout(line);
    m_problem = widgets::wrappedLabel("faultProblem", TextRole::Small, Ink::Muted, box);
    lines->addWidget(m_problem);
    connect(m_add, &QPushButton::clicked, this, [this] { addRule(m_rule->text().trimmed()); });
    connect(m_rule, &QLineEdit::returnPressed, m_add, &QPushButton::click);
    compose();
    return box;
}

// The choices write the rule; the rule is what is sent, and may be edited by hand.
void FaultsPane::compose() {
    const QString what = m_what->currentText();
    const bool crash = what.startsWith(QLatin1String("crash")), force = what.endsWith(QLatin1String("force"));
    QStringList messages, records;
    for (int kind = 1; kind <= events::message_kinds; ++kind) messages << qs(events::word(static_cast<events::MessageKind>(kind)));
    messages << QStringLiteral("any");
    for (const char* record : {"PREPARED", "COMMIT", "PRE-COMMITTED", "ACCEPTED", "RAFT-ENTRIES", "HEURISTIC COMMIT", "HEURISTIC ROLLBACK", "ORDER"}) records << QLatin1String(record);
    QStringList nodes;
    for (const auto& node : m_context.feed->view().nodes()) nodes << qs(node.node.name());
    auto fill = [](QComboBox* box, const QStringList& items) {
        QStringList now;
        for (int i = 0; i < box->count(); ++i) now << box->itemText(i);
        if (now == items) return;
        const QSignalBlocker quiet(box);
        const QString chosen = box->currentText();
        box->clear();
        box->addItems(items);
        if (const int at = box->findText(chosen); at >= 0) box->setCurrentIndex(at);
    };
    fill(m_message, force ? records : messages);
    const QString any = tr("any");
    const bool partition = what == QLatin1String("partition");
    const bool disk = what.contains(QLatin1String("disk"));
    fill(m_from, crash || partition || disk ? nodes : QStringList{any} + nodes);
    fill(m_to, QStringList{any} + nodes);
    m_to->setVisible(!crash && !partition && !disk);
    m_message->setVisible(!partition && !disk);
    if (disk) {
        m_problem->setText(tr("It lasts until you remove it. A full disk stops the node, which then needs a restart."));
        return m_rule->setText(what + QStringLiteral(" at ") + m_from->currentText());
    }
    m_problem->setText(partition ? tr("Unlike a cut link, a partition makes each side suspect that the other has failed.") : tr("Optional suffixes: times N, always, for XID."));
    if (partition) {
        nodes.removeAll(m_from->currentText());
        return m_rule->setText(QStringLiteral("partition %1 from %2").arg(m_from->currentText(), nodes.join(u',')));
    }
    QString rule = what + u' ' + m_message->currentText();
    if (crash) rule += QStringLiteral(" at ") + m_from->currentText();
    else {
        if (m_from->currentIndex() > 0) rule += QStringLiteral(" from ") + m_from->currentText();
        if (m_to->currentIndex() > 0) rule += QStringLiteral(" to ") + m_to->currentText();
    }
    m_rule->setText(rule);
}

QString FaultsPane::whyNeverFires(const QString& rule) const {
    const auto* shape = m_context.feed->newest().shape();
    return shape ? feed::localized(runtime::why_never_fires(rule.toStdString(), *shape)) : QString();
}

void FaultsPane::addRule(const QString& rule) {
    if (rule.isEmpty()) return;
    m_context.executor->run(this, tr("inject a fault"), [rule = rule.toStdString(), actor = m_context.session->actor()](client::OperatorClient& c) { return c.add_fault(rule, actor); },
                            [this, rule](const base::Result<client::Fault>& answer) {
                                m_problem->setText(answer.ok() ? tr("Injected: %1").arg(rule) : feed::errorText(answer.error()));
                                if (!answer.ok()) m_context.navigator->say(feed::errorText(answer.error()), true);
                                reload();
                            });
}

void FaultsPane::clearRule(quint64 id) {
    m_context.executor->run(this, tr("remove a fault"), [id, actor = m_context.session->actor()](client::OperatorClient& c) { return c.clear_faults(id, actor); },
                            [this](const base::Result<std::size_t>& answer) {
                                if (!answer.ok()) m_context.navigator->say(feed::errorText(answer.error()), true);
                                reload();
                            });
}

// In the past nothing is armed; what is armed says so; traffic is either started or stopped.
void FaultsPane::showPossible() {
    const QString whyNot = feed::whyNoOrder(m_context);
    // Where others keep the decision T forces no COMMIT of its own: the same moments have other names.
    const auto* shape = m_context.feed->newest().shape();
    const auto& declared = commit::declared_of(shape ? shape->protocol.name : std::string());
    if (m_recipes.size() > 1) {
        m_recipes[0]->setProperty("told", !declared.decides_elsewhere ? QStringLiteral("crash after force COMMIT at T") : declared.delays == 3 && shape->managers().size() > 1 ? QStringLiteral("crash before send 2B-ALL at T") : QStringLiteral("crash before send COMMIT at T"));
        m_recipes[1]->setProperty("told", declared.decides_elsewhere ? QStringLiteral("crash after receive YES at T") : QStringLiteral("crash before force COMMIT at T"));
    }
    // Any manager of a replicated coordinator may lead, and the day is the leader's.
    QString lead = QStringLiteral("T");
    for (const auto& node : m_context.feed->newest().nodes())
        if (node.leads_term > 0) lead = qs(node.node.name());
    static const QRegularExpression coordinator(QStringLiteral("\\bT\\b"));
    for (auto* button : m_recipes) {
        const QString rule = button->property("told").toString().replace(coordinator, lead);
        button->setProperty("rule", rule);
        auto* words = m_recipeWords[m_recipes.indexOf(button)];
        const QString never = whyNeverFires(rule);
        words->setMarkup(widgets::Markup::of(QStringLiteral("<span style='font-weight:600'>%1</span><br>%2"), words->property("title").toString(),
                                             never.isEmpty() ? words->property("effect").toString() : feed::ended(tr("Cannot trigger: %1").arg(never))));
        const bool armed = std::any_of(m_faults.begin(), m_faults.end(), [&](const client::Fault& f) { return f.active && qs(f.rule) == rule; });
        button->setText(armed ? tr("Armed") : tr("Arm"));
        if (armed && button->hasFocus()) m_table->setFocus();  // not on to the next: one more key would arm that too
        feed::allow(button, whyNot, rule);
        if (armed) button->setEnabled(false);
    }
    feed::allow(m_add, whyNot);
    feed::allow(m_heal, whyNot, tr("Remove all faults and deliver held messages (Ctrl+Shift+H)"));
    feed::allow(m_clear, whyNot);
    if (m_faults.empty()) m_heal->setEnabled(false);
    if (m_faults.empty() || !m_table->currentIndex().isValid()) m_clear->setEnabled(false);
    const auto stop = m_context.commands->find(QStringLiteral("traffic.stop"));
    const bool runs = stop && (!stop->whyNot || stop->whyNot().isEmpty());
    // One takes the other's place, and with it the focus.
    auto* pressed = runs ? m_traffic : m_noTraffic;
    const bool focused = pressed->hasFocus();
    (runs ? m_noTraffic : m_traffic)->setVisible(true);
    if (focused) (runs ? m_noTraffic : m_traffic)->setFocus();
    pressed->setVisible(false);
    feed::allow(m_traffic, whyNot);
    feed::allow(m_pay, feed::whyNoOrder(m_context, &view::Person::submit), tr("Submit a payment to trigger the armed faults (Ctrl+N)"));
    // What the bad days promise is what two-phase commit suffers from.
    const QString own = feed::otherProtocol(m_context.feed->newest());
    if (!own.isEmpty())
        m_otherwise->setText(tr("The presets describe two-phase commit, but this cluster uses %1. To get the described result, select "
                                "presumed abort in New payment.").arg(own));
    if (lead != QLatin1String("T")) m_otherwise->setText(tr("T stands for the leader, currently %1. Submit the payment with the "
                                                            "cluster's protocol, %2.").arg(lead, own));
    m_otherwise->setVisible(!own.isEmpty());
}

void FaultsPane::reload() {
    if (static_cast<std::size_t>(m_to->count()) != m_context.feed->view().nodes().size() + 1) compose();  // other nodes are known now
    m_context.executor->run(this, {}, [](client::OperatorClient& c) { return c.faults(); }, [this](const base::Result<std::vector<client::Fault>>& answer) {
        if (answer.ok()) show(*answer);
        else if (m_faults.empty()) m_none->setText(feed::errorText(answer.error()), {}, theme::Glyph::Undetermined);
    });
}

void FaultsPane::show(const std::vector<client::Fault>& faults) {
    m_faults = faults;
    QList<CellRow> rows;
    QStringList impossible;
    for (const auto& fault : faults) {
        widgets::Cell state{fault.active ? tr("armed") : tr("triggered"), widgets::Tone::Text, fault.active ? theme::Glyph::FaultTag : theme::Glyph::Check};
        // A payment that names another protocol can still trigger the fault, which the counter then shows.
        if (const QString never = fault.active && fault.hits == 0 ? whyNeverFires(qs(fault.rule)) : QString(); !never.isEmpty()) {
            state = {tr("cannot trigger"), widgets::Tone::Text, theme::Glyph::Undetermined};
            impossible << feed::ended(tr("Fault %1 cannot trigger: %2").arg(fault.id).arg(never));
        }
        rows << CellRow{{{QString::number(fault.id)},
                         state,
                         {qs(fault.rule), widgets::Tone::Mono},
                         {feed::countText(fault.hits)},
                         {fault.held ? feed::countText(fault.held) : QString()}},
                        widgets::RowTint::None,
                        QString::number(fault.id)};
    }
    constexpr int reasons_shown = 3;  // the newest, so that the table keeps its room
    m_impossible->setText(impossible.mid(std::max<qsizetype>(0, impossible.size() - reasons_shown)).join(u'\n'));
    m_impossible->setVisible(!impossible.isEmpty());
    m_model->setRows(rows);
    m_none->setVisible(rows.isEmpty());
    m_none->setText(tr("No faults are injected."), tr("Arm a preset, cut a link or inject a custom fault."));
    showPossible();
    emit changed(faults);
}

}  // namespace indoubt::console::lab
