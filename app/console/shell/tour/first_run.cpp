// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/first_run.h"

#include <QHBoxLayout>
#include <QSettings>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/actions/traffic.h"
#include "feed/text/customer_words.h"
#include "feed/text/wording.h"
#include "shell/frame/place_stack.h"
#include "shell/tour/story.h"
#include "shell/tour/story_card.h"
#include "shell/tour/story_page.h"
#include "ui/theme/metrics.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::shell {

namespace {
const QString storyKey = QStringLiteral("story/done"), storyStepKey = QStringLiteral("story/step"), storyPaidKey = QStringLiteral("story/paid"),
              storyClusterKey = QStringLiteral("story/cluster"), storyLeftKey = QStringLiteral("story/left"), storyBadKey = QStringLiteral("story/bad"),
              storyKeyKey = QStringLiteral("story/key");
constexpr int badDay = 3;  // the step that crashes T
}  // namespace

FirstRun::FirstRun(const feed::Context& context, PlaceStack* places, QWidget* parent) : QObject(parent), m_context(context), m_places(places) {
    m_card = new StoryCard(parent);
    m_card->hide();
    m_page = new StoryPage(context, places);
    places->addPlace(m_page);
    connect(m_card, &StoryCard::acted, this, &FirstRun::act);
    connect(m_card, &StoryCard::showAgain, this, [this] { m_context.feed->play(m_good); });
    connect(m_card, &StoryCard::skipped, this, &FirstRun::leave);
    connect(m_card, &StoryCard::answered, this, [this](int answer) { m_card->setAnswer(answer); });
    connect(m_card, &StoryCard::doorChosen, this, &FirstRun::openDoor);
    connect(context.feed, &feed::Feed::advanced, this, &FirstRun::follow);
    connect(context.feed, &feed::Feed::timeChanged, this, &FirstRun::follow);  // also when the cluster has told its past
    makeReminder(parent);
    connect(places, &PlaceStack::currentChangedTo, this, [this](const QString& id) {
        showAround(id);
        remember();
    });
    connect(context.selection, &feed::Selection::paymentChanged, this, [this] {
        m_chosen = true;
        if (givesWay() && m_places->current() == m_page->id()) emit wayGiven();
    });
}

// It takes its own room: rows are read while it stands there.
void FirstRun::makeReminder(QWidget* parent) {
    m_reminder = new widgets::Surface(parent);
    m_reminder->setObjectName(QStringLiteral("storyWaits"));
    m_reminder->hide();
    auto* lines = theme::tight<QVBoxLayout>(m_reminder);
    auto* line = theme::padded<QHBoxLayout>(nullptr, {theme::grid::pad, 4, theme::grid::pad, 4}, theme::grid::pad);
    line->addWidget(new widgets::TextLabel(tr("The tour is paused."), theme::TextRole::Body, widgets::Ink::Text, m_reminder));
    line->addWidget(widgets::withAction(widgets::linkButton(tr("Resume the tour"), m_reminder), "story.back", this, [this] { m_places->setCurrent(m_page->id()); }));
    line->addStretch();
    lines->addLayout(line);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, m_reminder));
}

void FirstRun::showCard(bool on) {
    // The focus would go on to the search of the whole window, and the next key be typed there.
    if (QWidget* focus = m_card->window()->focusWidget(); !on && focus && (focus == m_card || m_card->isAncestorOf(focus))) focus->clearFocus();
    m_card->setVisible(on);
}

void FirstRun::showAround(const QString& place) {
    showCard(m_active && place == m_page->id());
    m_reminder->setVisible(unfinished() && place != m_page->id());
}

// Looking at another payment does not count as leaving the tour.
void FirstRun::remember() const {
    if (!m_active) return;
    const bool showsOther = givesWay() && (m_places->current() == QLatin1String("desk") || m_places->current() == QLatin1String("timeline"));
    QSettings settings;
    settings.setValue(storyClusterKey, m_cluster);
    settings.setValue(storyStepKey, step());
    settings.setValue(storyPaidKey, feed::qs(m_good.text()));
    settings.setValue(storyBadKey, feed::qs(m_bad.text()));
    settings.setValue(storyKeyKey, m_crashing || !m_bad.empty() ? feed::qs(m_key) : QString());
    settings.setValue(storyLeftKey, m_places->current() != m_page->id() && !showsOther);
}

bool FirstRun::beginOrGoOn(const QString& cluster, bool anew) {
    m_cluster = cluster;
    if (done() && !anew) return false;
    const QSettings settings;
    const bool again = !anew && settings.value(storyClusterKey).toString() == cluster, left = again && settings.value(storyLeftKey).toBool();
    // The second step shows a payment's messages and forced writes. No log keeps these, so after a restart Mara pays again.
    if (!again || settings.value(storyStepKey).toInt() < badDay) {
        begin();
        return !left;
    }
    const auto kept = [&settings](const QString& key) {
        const auto xid = base::Xid::parse(settings.value(key).toString().toStdString());
        return xid.ok() ? *xid : base::Xid{};
    };
    Progress last;
    last.active = true;
    last.step = badDay;
    last.cluster = cluster;
    last.good = kept(storyPaidKey);
    last.bad = kept(storyBadKey);
    last.key = settings.value(storyKeyKey).toString().toStdString();
    const bool paidBad = !last.key.empty(), unanswered = settings.value(storyStepKey).toInt() < storySteps;
    if (paidBad) last.step = storySteps;
    goOn(last);
    m_startedAgain = paidBad;
    m_unanswered = unanswered;
    follow();
    return !left;
}

// The cluster stops with the console, and T is up when it starts again: what the last step does has happened, to the same payment.
void FirstRun::settleAfterStart() {
    const auto& view = m_context.feed->newest();
    if (m_bad.empty()) m_bad = findByKey(m_key);
    const auto t = m_bad.empty() ? view::TransactionPtr() : view.find(m_bad);
    if (t && m_page->panel()->xid() != m_bad) m_page->showPayment(m_bad, QStringLiteral("INV-2042"));
    const bool reported = m_context.feed->notKnown().isEmpty(), committed = t && t->state == view::PaymentState::committed;
    if (t ? t->open() || (committed && !t->ended) : !reported) {
        m_card->setBusy(true, tr("T is reading its log..."));
        return;
    }
    m_startedAgain = false;
    if (committed) {
        finish();
        QString words = tr("The console was closed while T was down, so T restarted together with the console.");
        if (m_unanswered) words += u' ' + tr("While T was down, the right advice for Mara was not to pay again. You can now tell her: "
                                             "\"%1\"").arg(feed::customerWords(view, *t));
        m_card->setBusy(false, words);
    } else if (t || m_bad.empty()) {  // T was stopped before it had decided
        m_bad = {};
        m_key.clear();
        m_card->setStep(badDay);
        remember();
    } else {
        leave();
    }
}

void FirstRun::leave() {
    const bool early = unfinished();
    const bool here = m_places->current() == m_page->id();
    end();
    if (here) {  // Watch has something to show, and follows it.
        m_context.selection->selectPayment({});
        m_context.traffic->setRate(1);
        m_context.navigator->open(QStringLiteral("watch"));
    }
    if (early) m_context.navigator->say(tr("To start the tour again, press Ctrl+K and type \"tour\"."));
}

void FirstRun::finish() {
    m_context.feed->wantTrace(m_bad);
    m_card->setStep(storySteps + 1);
    QSettings().setValue(storyKey, true);
}

int FirstRun::step() const { return m_card->step(); }
bool FirstRun::unfinished() const { return m_active && step() <= storySteps; }

bool FirstRun::givesWay() const {
    const base::Xid& chosen = m_context.selection->xid();
    return m_active && m_chosen && !chosen.empty() && chosen != m_page->panel()->xid();
}

bool FirstRun::done() { return QSettings().value(storyKey, false).toBool(); }

void FirstRun::begin() {
    m_context.traffic->setRate(0);  // Its payments would trigger the tour's fault.
    m_active = true;
    m_good = m_bad = {};
    m_crashing = m_chosen = m_startedAgain = false;
    m_key.clear();
    m_card->setAnswer(-1);
    m_card->setStep(1);
    m_page->markVotes(false);
    m_page->showPayment({}, {});
    m_places->setCurrent(m_page->id());
    m_card->show();
    QSettings().setValue(storyKey, false);  // told once more, it is kept like the first time
    remember();
}

void FirstRun::goOn(const Progress& progress) {
    m_cluster = progress.cluster;
    if (!progress.active) return;
    begin();
    m_good = progress.good;
    m_bad = progress.bad;
    m_key = progress.key;
    m_crashing = progress.crashing;
    const bool late = !m_bad.empty();
    if (late || !m_good.empty()) m_page->showPayment(late ? m_bad : m_good, late ? QStringLiteral("INV-2042") : QStringLiteral("INV-2041"));
    m_page->markVotes(progress.step == 2);
    if (const view::TransactionPtr t = late ? m_context.feed->newest().find(m_bad) : view::TransactionPtr()) m_card->setCustomerWords(feed::customerWords(m_context.feed->newest(), *t), t->decision_durable);
    m_card->setStep(progress.step);
    QSettings().setValue(storyKey, !unfinished());
    remember();
}

void FirstRun::end() {
    m_active = false;
    showCard(false);
    m_reminder->hide();
    QSettings().setValue(storyKey, true);
}

void FirstRun::problem(const base::Error& error) {
    m_card->setBusy(false, feed::errorText(error));
}

void FirstRun::act() {
    switch (m_card->step()) {
        case 1: pay(QStringLiteral("INV-2041"), false); break;
        case 2:
            m_context.feed->setLive();
            m_page->markVotes(false);
            m_card->setStep(badDay);
            remember();
            break;
        case 3: armAndPay(); break;
        case 4:
            m_card->setStep(5);
            remember();
            break;
        case 5: restart(); break;
        default: leave(); break;
    }
}

void FirstRun::pay(const QString& reference, bool bad) {
    const auto accounts = storyAccounts(m_context.feed->newest());
    if (!accounts) {
        problem(base::failed_precondition(msg("the tour needs three participants and the demo accounts: start the sandbox with "
                                              "--participants 3 and an empty data directory")));
        return;
    }
    m_key = "story-" + feed::newKey();
    auto payment = storyPayment(*accounts, m_context.feed->newest(), reference, m_key);
    payment.by = m_context.session->actor();
    if (bad) remember();  // closed now, the console must know which payment to look for
    m_card->setBusy(true, bad ? tr("Paying. T will crash after it logs its decision.") : tr("Paying..."));
    // The bad one is answered by nobody: its coordinator dies with the answer in hand. The events tell how it goes.
    m_context.executor->run(this, tr("pay %1").arg(reference), [payment, bad, protocol = storyProtocol(m_context.feed->newest())](client::OperatorClient& c) { return c.submit(payment, protocol, bad ? client::Wait::none : client::Wait::applied); },
                            [this, bad, reference](const base::Result<client::SubmitReply>& answer) {
                                if (bad) {
                                    if (answer.ok() && m_bad.empty()) m_bad = answer->xid;
                                    follow();
                                    return;
                                }
                                if (!answer.ok()) {
                                    problem(answer.error());
                                    return;
                                }
                                if (answer->outcome == events::Outcome::abort) {
                                    problem(base::failed_precondition(msg("%1; use another data directory to start the tour with new "
                                                                          "accounts", answer->text)));
                                    return;
                                }
                                m_good = answer->xid;
                                m_context.feed->wantTrace(m_good);
                                m_page->showPayment(m_good, reference);
                                follow();
                            });
}

void FirstRun::armAndPay() {
    m_card->setBusy(true, tr("Injecting the fault..."));
    m_context.executor->run(this, tr("inject the fault"), [actor = m_context.session->actor()](client::OperatorClient& c) { return c.add_fault("crash after force COMMIT at T", actor); },
                            [this](const base::Result<client::Fault>& fault) {
                                if (!fault.ok()) {
                                    problem(fault.error());
                                    return;
                                }
                                m_crashing = true;
                                pay(QStringLiteral("INV-2042"), true);
                            });
}

void FirstRun::restart() {
    m_card->setBusy(true, tr("T is reading its log..."));
    m_context.executor->run(this, tr("restart T"), [actor = m_context.session->actor(), node = m_bad.coordinator](client::OperatorClient& c) { return c.node(node, client::NodeAction::restart, actor); },
                            [this](const base::Result<client::NodeStatus>& answer) {
                                if (!answer.ok()) {
                                    problem(answer.error());
                                    return;
                                }
                                follow();
                            });
}

base::Xid FirstRun::findByKey(const std::string& key) const {
    const auto& view = m_context.feed->newest();
    for (std::size_t i = view.size(), looked = 0; i-- > 0 && looked < 200; ++looked)
        if (const auto& t = view.at(i); t.payment && t.payment->idempotency_key == key) return t.xid;
    return {};
}

// The cluster, not the button, says when a step is reached.
void FirstRun::follow() {
    if (!m_active) return;
    const auto& view = m_context.feed->newest();
    m_card->setRemark(storyProtocolRemark(view));
    if (m_startedAgain) return settleAfterStart();
    if (m_card->step() == 1 && !m_good.empty()) {
        const auto t = view.find(m_good);
        if (t && t->state == view::PaymentState::committed) {
            m_card->setStep(2);
            m_page->markVotes(true);
            remember();
        }
    } else if (m_card->step() == badDay && m_crashing) {
        if (m_bad.empty()) m_bad = findByKey(m_key);
        if (m_bad.empty()) return;
        if (m_page->panel()->xid() != m_bad) m_page->showPayment(m_bad, QStringLiteral("INV-2042"));
        const auto t = view.find(m_bad);
        const auto* coordinator = view.node(m_bad.coordinator);
        std::size_t prepared = 0;
        if (t)
            for (const auto& branch : t->branches) prepared += branch.phase == view::BranchPhase::prepared;
        if (t && coordinator && coordinator->state == view::NodeState::down && prepared == t->branches.size() && prepared > 0) {
            m_crashing = false;
            m_context.feed->wantTrace(m_bad);
            m_card->setCustomerWords(feed::customerWords(view, *t), t->decision_durable);
            m_card->setStep(4);
            remember();
        }
    } else if (m_card->step() == 5 && !m_bad.empty()) {
        const auto t = view.find(m_bad);
        if (t && t->state == view::PaymentState::committed && t->ended) finish();
    }
}

void FirstRun::openDoor(const QString& door) {
    if (door == QLatin1String("cluster")) return m_context.navigator->run(QStringLiteral("cluster.new"));  // the story stays here
    if (door == QLatin1String("traffic")) return leave();
    end();
    if (door == QLatin1String("settle")) {
        m_context.navigator->run(QStringLiteral("drill.stuck"));
        m_context.navigator->open(QStringLiteral("desk"));
    } else {
        m_context.navigator->run(QStringLiteral("open.lab.lessons"));
    }
}

}  // namespace indoubt::console::shell
