# SPDX-License-Identifier: GPL-3.0-or-later
"""Students and a trainer use the classroom in Chromium. With INDOUBT_SHOTS, pictures are written to that directory."""
import csv
import os
import shutil
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from lessons.classroom.class_server import Classroom
from support.cases import argument_parser, run_each
from support.checks import equal, matches, wait_for
from support.requirements import require, require_modules

require("chromium", "chromedriver", "zbarimg")
require_modules("selenium")
from selenium import webdriver
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.chrome.service import Service

LAPTOP, PHONE = (1366, 660), (375, 667)
WITH_CLIENTS = ["fractured-read", "locking-read", "fool-the-auditor", "saga", "saga-retry", "break-the-saga"]


class Browser:
    def __init__(self, directory, size):
        options = webdriver.ChromeOptions()
        for flag in "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync".split():
            options.add_argument(flag)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")
        options.add_experimental_option("prefs", {"download.default_directory": str(directory), "intl.accept_languages": "en"})
        self.driver, self.directory = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options), directory
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": size[0], "height": size[1], "deviceScaleFactor": 1, "mobile": False})

    def value(self, expression, *arguments):
        return self.driver.execute_script("return " + expression, *arguments)

    def settle(self):
        self.driver.execute_async_script("requestAnimationFrame(() => setTimeout(arguments[0]))")
        wait_for("the reply", lambda: self.value("page.ariaBusy") == "false", longest_pause_s=0.02)

    def open(self, url):
        self.driver.get("about:blank")
        self.driver.get(url)
        self.settle()

    def press(self, *keys):
        ActionChains(self.driver).send_keys(*keys).perform()
        self.settle()

    def click(self, *labels):
        for label in labels:
            self.driver.find_element("xpath", f'//*[self::button or self::a or self::summary or self::label][normalize-space()="{label}"]').click()
            self.settle()

    def tab_to(self, label):
        for _ in range(40):
            self.press(Keys.TAB)
            if self.value("document.activeElement.textContent") == label:
                return
        raise AssertionError(f"the Tab key does not reach {label}")

    def texts(self, selector):
        return self.value("[...document.querySelectorAll(arguments[0])].map(one => one.textContent.trim())", selector)

    def trace(self):
        return self.value("page.dataset.trace")

    def downloaded(self, name):
        wait_for(name, lambda: (self.directory / name).exists() and (self.directory / name).stat().st_size)
        return self.directory / name

    def look(self, name):
        if shots := os.environ.get("INDOUBT_SHOTS"):
            self.driver.save_screenshot(f"{shots}/{name}.png")
        assert self.value("document.documentElement.scrollWidth <= document.documentElement.clientWidth"), f"{name} is wider than the screen"


class Class(Classroom):
    browsers = ()

    def __exit__(self, *error):
        for browser in self.browsers:
            browser.driver.quit()
        super().__exit__(*error)

    def browse(self, url, size=LAPTOP):
        self.browsers += (Browser(self.directory, size),)
        self.browsers[-1].open(url)
        return self.browsers[-1]

    def student(self, name, size=LAPTOP, url=None):
        browser = self.browse(url or self.url, size)
        browser.look(f"join-{size[0]}")
        browser.press(self.code, Keys.TAB, name, Keys.ENTER)
        return browser


def play_course(room, language, size, names=()):
    room.start("--self-paced", *names)
    student = room.student("Ana", size)
    if language == "zh_CN":
        student.click("中文")
    student.look(f"contents-{language}")
    by_topic = [row.split()[0] for row in subprocess.check_output([room.program, "lesson", "list"], text=True).splitlines()[1:]]
    lessons = [room.lesson("run", name, "--language", language) for name in names or by_topic]
    student.click(lessons[0]["title"])
    for lesson in lessons:
        for page in lesson["pages"]:
            name = f"{lesson['name']}-{page['id']}-{language}-{size[0]}"
            equal(student.texts("h1, .caption"), [lesson["title"], page["caption"]])
            student.look(name)
            covered = "[...document.querySelectorAll('.caption, .question button')].some(one => one.getBoundingClientRect().bottom > document.querySelector('nav').getBoundingClientRect().top)"
            assert (size == PHONE and not page["question"]) or not student.value(covered), f"{name} does not fit the screen"
            if page["question"]:
                student.press("1")
                equal(student.texts(".correct b"), [answer["text"] for answer in page["question"]["answers"] if answer["correct"]])
                student.look(name + "-answered")
            trace = student.trace()
            student.press(Keys.PAGE_DOWN)
        equal((lesson["name"], trace), (lesson["name"], lesson["trace_hash"]))
    equal([entry for entry in student.driver.get_log("browser") if "429" not in entry["message"]], [])


def every_lesson_has_the_trace_of_the_native_player(room):
    play_course(room, "en", LAPTOP)


def a_phone_plays_in_chinese(room):
    play_course(room, "zh_CN", PHONE, ["coordinator-crash", "raft-figure-8", "block-2pc", *WITH_CLIENTS])


def a_phone_shows_every_question(room):
    play_course(room, "en", PHONE, ["raft-failover", "raft-minority", "raft-figure-8", *WITH_CLIENTS])


def every_challenge_is_solved_with_the_trace_of_the_native_player(room):
    force = ["Operator: force a commit (LAMP)", "Operator: force a rollback (BIKE)"]
    solutions = {"block-2pc": ["Next move"] * 6 + ["T", "Crash"], "lose-money-in-3pc": ["Next move"] * 10 + ["Partition", "B Banque du Lac", "Cut off"],
                 "resolve-without-damage": ["A", *force, "B", *force],
                 "fool-the-auditor": ["Client", "Start an audit", "A", "PREPARE from T (AUDIT1)", "Check the accounts and vote (AUDIT1)"],
                 "break-the-saga": ["Next move"] * 18 + ["Client", "Time out"]}
    equal(list(solutions), [lesson["name"] for lesson in room.lesson("list")["lessons"] if lesson["challenge"]])
    room.start()
    student = room.student("Ana")
    for name, clicks in solutions.items():
        student.open(f"{room.url}#lesson={name}")
        student.click("Check solution")
        matches("not reached", student.texts("#notice")[0])
        student.click(*clicks)
        trace = student.trace()
        student.click("Check solution")
        equal((student.texts("#notice")[0][:6], student.trace()), ("Solved", trace))
        student.look(f"solved-{name}")
        student.click("Save the solution")
        native = room.lesson("run", student.downloaded(f"{name}.solution.textproto"), "--challenge", name)
        equal((native["solved"], native["trace_hash"]), (True, trace))
    matches("\nAna,0,0,5," + "solved," * 5, room.direct("results")["file"])
    trainer = room.browse(room.trainer_url)
    equal(trainer.texts(".students a")[1:], ["Solved"] * 5)
    trainer.click("Challenge: break the saga")
    equal(trainer.trace(), trace)
    trainer.open(f"{room.url}#lesson=break-the-saga")
    assert trainer.trace() != trace, "the projector shows the student's solution"

    ben = room.student("Ben", url=student.value("document.querySelector('#share input').value"))
    ben.click("Check solution")
    matches("\nBen,0,0,1,,,,,solved from a link,", room.direct("results")["file"])
    ben.click("Contents", "Challenge: break the saga", *clicks, "Check solution")
    matches("\nBen,0,0,1,,,,,solved,", room.direct("results")["file"])


def the_back_button_and_a_second_tab_lose_no_move(room):
    room.start("block-2pc")
    ana = room.student("Ana", url=room.url + "#lesson=block-2pc")
    moves = lambda: int(ana.value("document.querySelector('[data-slide=seek]').max"))
    ana.press(*"sssss")
    first, address = ana.driver.current_window_handle, ana.driver.current_url
    ana.driver.switch_to.new_window("tab")
    second = ana.driver.current_window_handle
    ana.open(address)
    ana.driver.switch_to.window(first)
    ana.click("Contents", "Challenge: block 2PC")
    ana.press(*"ssssss")
    for _ in range(2):
        ana.driver.back()
        ana.settle()
    equal(moves(), 11)
    ana.driver.switch_to.window(second)
    wait_for("the second tab to follow", lambda: moves() == 11)
    ana.driver.refresh()
    ana.settle()
    ana.press("s")
    equal(moves(), 12)


def a_blank_stepper_runs_any_protocol(room):
    room.start("commit")
    ana = room.student("Ana", PHONE)
    ana.click("Blank stepper")
    ana.value("document.querySelector('#blank select').value = 'paxos-commit'")
    ana.look("blank-menu")
    ana.click("Open the stepper")
    ana.press(*"s" * 12)
    matches("2[AB], ballot 0", ana.texts(".figure")[0])
    ana.look("blank")
    equal(room.browse(room.trainer_url).texts(".students a"), ["Blank stepper"])


def a_run_survives_a_reload_a_link_and_a_restart(room):
    room.start("block-2pc")
    ana = room.student("Ana", url=room.url + "#lesson=block-2pc")
    ana.tab_to("Duplicate")
    ana.press(Keys.ENTER)
    matches("a copy is still in transit", ana.texts(".caption")[0])
    ana.press("n")
    ana.tab_to("Drop")
    ana.press(Keys.ENTER)
    matches("to participant B is lost", ana.texts(".caption")[0])
    ana.press("u")
    ana.click("Compare", "Before and after undo")
    matches(r"Outcome at A\s+aborted\s+committed", ana.texts("table")[0])
    ana.look("comparison")
    ana.press(Keys.ESCAPE)
    ana.click("A", "Check the accounts and vote", "Inspect", "Share")
    equal(ana.texts(".record"), ["PREPARED · being forced"])
    ana.look("inspector")
    trace, link = ana.trace(), ana.value("document.querySelector('#share input').value")
    ana.driver.refresh()
    ana.settle()
    equal(ana.trace(), trace)
    ana.click("Contents", "Challenge: block 2PC")
    equal(ana.trace(), trace)
    ben = room.student("Ben", PHONE, link)
    equal(ben.trace(), trace)
    ben.press("s", "s", "s")
    ana.open(ben.driver.current_url)
    ana.press(Keys.PAGE_UP)
    assert ana.trace() != trace
    ana.click("Contents", "Challenge: block 2PC")
    equal(ana.trace(), trace)

    room.stop()
    ana.press("s")
    matches("does not answer", ana.texts("#notice")[0])
    for name, has_the_run in ("Ana", True), ("Cem of the next class", False), ("ana ", True):
        room.stop()
        room.start("block-2pc", listen=("--listen", room.url[7:-1]))
        if name != "Ana":  # Her page asks again by itself, because its last request got no answer.
            ana.driver.refresh()
        wait_for("the join page", lambda: ana.texts("form"))
        ana.press(room.code, Keys.TAB, name, Keys.ENTER)
        equal((ana.texts("h1"), ana.trace() == trace), (["Challenge: block 2PC"], has_the_run))


def the_trainer_sees_the_answers_before_revealing_them(room):
    name, lesson = '=<img src=x>"&amp;李', room.lesson("run", "coordinator-crash")
    page = next(page for page in lesson["pages"] if page["question"])
    correct = [answer["correct"] for answer in page["question"]["answers"]]
    room.start()
    trainer = room.browse(room.trainer_url)
    assert "trainer" not in trainer.driver.current_url
    trainer.driver.save_screenshot(str(room.directory / "screen.png"))
    scanned = subprocess.check_output(["zbarimg", "--nodbus", "--quiet", "--raw", room.directory / "screen.png"], text=True).strip()
    student = room.browse(scanned, PHONE)
    student.press(name, Keys.ENTER)
    student.click(lesson["title"])
    student.press(*[Keys.PAGE_DOWN] * 5)
    student.press("1", "3")
    for other in "Ben", "Cleo":
        asked = {"token": room.join(other), "lesson": lesson["name"]}
        room.post(**asked, run=room.post(**asked, action="seek", value="500")["run"], action="answer", value="1")
    wait_for("the answers", lambda: trainer.texts(".tally b") == ["0", "2", "1"])
    equal((trainer.texts(".students bdi"), trainer.texts("img, .verdict"), student.texts(".verdict")), ([name, "Ben", "Cleo"], [], []))
    trainer.look("class")
    trainer.click(lesson["title"])
    equal(trainer.texts(".tally b"), ["0", "2", "1"])
    trainer.look("projector")
    trainer.press(Keys.PAGE_DOWN)
    wait_for("the answer", lambda: student.texts(".chosen b") == [page["question"]["answers"][2]["text"]])
    trainer.click("Your class", "Export the results")
    rows = csv.DictReader(trainer.downloaded("results.csv").open(encoding="utf-8-sig"))
    equal([(row["student"], row["answered"], row["correct"] == "1") for row in rows], [("'" + name, "1", correct[2]), ("Ben", "1", correct[1]), ("Cleo", "1", correct[1])])


CASES = [every_lesson_has_the_trace_of_the_native_player, a_phone_plays_in_chinese, a_phone_shows_every_question,
         every_challenge_is_solved_with_the_trace_of_the_native_player, the_back_button_and_a_second_tab_lose_no_move, a_blank_stepper_runs_any_protocol,
         a_run_survives_a_reload_a_link_and_a_restart, the_trainer_sees_the_answers_before_revealing_them]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Class(arguments.bin))
