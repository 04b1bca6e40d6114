#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exports lessons with indoubtctl and reads them in headless Chromium, as a student would. Usage: html_export_test.py INDOUBTCTL

A host page shows each file in a frame, presses keys in it, and reports what is visible. Exits with 77 if Chromium is not installed.
"""
import html
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.requirements import skip

MARKUP = "<img src=x.png> </script><b>&amp;"
LESSON = """
title: "Title MARKUP" summary: "Summary MARKUP" compare_with: "3pc"
scenario {
  participants { node: "A" title: "<i>A&B</i>" accounts { account: "mara" holder: "\\"><u>" currency: "EUR" balance: "200.00" } }
  participants { node: "B" accounts { account: "shop" currency: "EUR" } }
  steps { fault: "crash before send COMMIT at T" }
  steps { pay { reference: "P1" currency: "EUR"
    legs { kind: "debit" node: "A" account: "mara" amount: "120.00" }
    legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
}
pages { id: "crash" until: "node:T kind:crash" say: "Caption MARKUP"
  question { ask: "Question MARKUP"
    answers { text: "Abort MARKUP" why: "T may have decided. MARKUP" }
    answers { text: "Wait" correct: true why: "Only T knows the outcome." } } }
pages { id: "recovery" moves { restart: "T" } until: "end" say: "T sends its decision." }
""".replace("MARKUP", MARKUP)

HOST = """<!DOCTYPE html><meta charset="utf-8"><body><pre id="report"></pre><script>
const open = (source, width, scripts, height = 700) => new Promise(resolve => {
  const frame = Object.assign(document.createElement('iframe'), {srcdoc: source, width, height, onload: () => resolve(frame)});
  if (!scripts) frame.sandbox = 'allow-same-origin';
  document.body.append(frame);
});
const visible = (page, selector) => [...page.querySelectorAll(selector)].filter(element => element.checkVisibility());
function look(frame) {
  const page = frame.contentDocument, defects = [];
  for (const svg of visible(page, 'main svg')) {
    const area = svg.viewBox.baseVal, boxes = [...svg.querySelectorAll('text')].map(text => [text.textContent, text.getBBox()]);
    for (const [text, a] of boxes) {
      if (a.x < 0 || a.x + a.width > area.width || a.y < -2 || a.y + a.height > area.height + 2) defects.push('clipped: ' + text);
      for (const [other, b] of boxes)
        if (a !== b && a.x <= b.x && b.x < a.x + a.width && Math.abs(a.y - b.y) < 17) defects.push(text + ' overlaps ' + other);
    }
  }
  if (page.documentElement.scrollWidth > page.documentElement.clientWidth) defects.push('wider than the screen');
  return {text: page.body.innerText, title: page.title, pages: visible(page, '.page').length, defects,
          labels: visible(page, 'main svg').flatMap(svg => [...svg.querySelectorAll('text')].map(text => text.textContent)),
          injected: page.querySelectorAll('img, i, u').length, loaded: frame.contentWindow.performance.getEntriesByType('resource').length};
}
function press(frame, key) {
  frame.contentDocument.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
  return look(frame);
}
function click(frame, selector) {
  frame.contentDocument.querySelector(selector).click();
  return look(frame);
}
(async () => {
  const files = FILES, report = {course: {}};
  let frame = await open(files.own, 1200, true);
  report.keys = [look(frame), ...['PageDown', 'PageDown', 'ArrowRight', 'PageDown', 'PageUp', 'ArrowLeft'].map(key => press(frame, key))];
  frame = await open(files.own, 360, true);
  report.phone = [look(frame), ...['.question button', '#next', '#next', '#back'].map(selector => click(frame, selector))];
  frame = await open(files.own, 1200, false);
  report.plain = [look(frame), click(frame, 'summary')];
  for (const [name, source] of Object.entries(files.course)) {
    frame = await open(source, 1200, true);
    const views = report.course[name] = [look(frame)];
    while (!frame.contentDocument.querySelector('#next').disabled && views.length < 100) views.push(press(frame, 'PageDown'));
    frame.remove();
  }
  report.sites = {};
  for (const [language, source] of Object.entries(files.sites)) {
    frame = await open(source, 1366, true, 660);
    const page = frame.contentDocument, site = report.sites[language] = {titles: [], hidden: [], questions: 0};
    site.links = visible(page, 'a').map(link => link.textContent);
    while (!page.querySelector('#next').disabled) {
      page.querySelector('#next').click();
      const title = visible(page, 'h1')[0].textContent, fold = page.querySelector('nav').getBoundingClientRect().top;
      if (site.titles.at(-1) !== title) site.titles.push(title);
      if (!visible(page, '.caption').length || visible(page, 'details[open]').length) continue;
      site.questions += visible(page, '.question').length;
      for (const part of visible(page, 'main svg, .caption, .question')) {
        const box = part.getBoundingClientRect();
        if (box.top < 0 || box.bottom > fold || box.right > 1366) site.hidden.push(title + ': ' + visible(page, '.number')[0].textContent);
      }
    }
    visible(page, 'a')[0].click();
    visible(page, 'a')[2].click();
    site.third = visible(page, 'h1')[0].textContent;
    site.loaded = frame.contentWindow.performance.getEntriesByType('resource').length;
    frame.remove();
  }
  document.querySelector('#report').textContent = JSON.stringify(report);
  document.querySelectorAll('iframe, script').forEach(element => element.remove());
})();
</script>"""


class HtmlExportTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            def export(lesson, *options):
                subprocess.run([INDOUBTCTL, "lesson", "export", lesson, "--output", f"{folder}/out.html", *options], check=True, stdout=subprocess.DEVNULL)
                return Path(folder, "out.html").read_text(encoding="utf-8")

            Path(folder, "own.lesson.textproto").write_text(LESSON, encoding="utf-8")
            course = {name: export(name) for name in ("paxos-commit", "deadlock", "majority-voting")}
            cls.half_posted = export("cooperative-termination")
            course["chinese"] = export("3pc-splits", "--language", "zh_CN")
            cls.files = {"own": export(f"{folder}/own.lesson.textproto"), "course": course,
                         "sites": {language: export("--all", "--language", language) for language in ("en", "zh_CN")}}
            host = Path(folder, "host.html")
            host.write_text(HOST.replace("FILES", json.dumps(cls.files).replace("<", "\\u003c")), encoding="utf-8")
            command = [CHROMIUM, "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                       "--disable-component-update", "--disable-sync", f"--user-data-dir={folder}/profile", "--virtual-time-budget=20000"]
            if os.geteuid() == 0:
                command.append("--no-sandbox")
            dom = subprocess.run([*command, "--dump-dom", host.as_uri()], check=True, capture_output=True, encoding="utf-8", timeout=240).stdout
        cls.report = json.loads(html.unescape(re.search(r'<pre id="report">(.*?)</pre>', dom, re.S)[1]))
        cls.views = [view for views in (*cls.report["course"].values(), *(cls.report[way] for way in ("keys", "phone", "plain"))) for view in views]

    def assert_hidden_then_shown(self, before, after):
        for text in ("Only T knows the outcome.", "T may have decided.", "Correct."):
            self.assertNotIn(text, before["text"])
            self.assertIn(text, after["text"])
        self.assertGreater(after["labels"].count("blocked"), before["labels"].count("blocked"))

    def test_keys_reveal_the_answer_and_turn_the_pages(self):
        asked, answered, second, comparison, beyond, back, first = self.report["keys"]
        self.assert_hidden_then_shown(asked, answered)
        self.assertFalse([label for label in asked["labels"] if re.search("blocked|COMMIT|committed", label)])
        self.assertIn("Page 1 of 2", answered["text"])
        self.assertIn("T sends its decision.", second["text"])
        self.assertIn("Total of all accounts: 200.00 EUR", second["text"])
        self.assertIn("Forced writes", comparison["text"])
        self.assertEqual((beyond["text"], back["text"], first["text"]), (comparison["text"], second["text"], answered["text"]))
        self.assertEqual({view["pages"] for view in self.report["keys"]}, {1})

    def test_buttons_work_on_a_phone(self):
        asked, answered, second, _, back = self.report["phone"]
        self.assert_hidden_then_shown(asked, answered)
        self.assertRegex(answered["text"], r"Abort .*\(your answer\)\s+Incorrect\.")
        self.assertIn("Page 2 of 2", second["text"])
        self.assertEqual(back["text"], second["text"])

    def test_without_scripts_all_pages_are_shown_and_answers_are_still_hidden(self):
        asked, answered = self.report["plain"]
        self.assertEqual(asked["pages"], 3)
        self.assert_hidden_then_shown(asked, answered)

    def test_markup_stays_text(self):
        view = self.report["keys"][1]
        for part in ("Title", "Summary", "Caption", "Question", "Abort", "T may have decided."):
            self.assertIn(f"{part} {MARKUP}", view["text"])
        self.assertEqual(view["title"], f"Title {MARKUP}")
        self.assertIn("<i>A&B</i>", view["labels"])
        self.assertEqual({view["injected"] for view in self.views}, {0})

    def test_nothing_is_loaded(self):
        self.assertEqual({view["loaded"] for view in self.views}, {0})
        for source in self.files["course"].values():
            self.assertNotRegex(source, r"\b(src|href)=|url\(|@import|https?:")

    def test_no_text_is_clipped_or_covered(self):
        self.assertTrue(all(view["labels"] for view in self.views))
        self.assertEqual([defect for view in self.views for defect in view["defects"]], [])

    def test_the_course_is_one_site_whose_pages_fit_a_laptop(self):
        for language, site in self.report["sites"].items():
            listed = json.loads(subprocess.check_output([INDOUBTCTL, "--json", "lesson", "list", "--language", language]))["lessons"]
            self.assertEqual([list(lesson) for lesson in listed], [["name", "title", "summary", "minutes", "cites", "challenge"]] * len(listed))
            self.assertEqual([lesson["name"] for lesson in listed[3:6]], ["cooperative-termination", "presumed-abort-and-commit", "3pc-survives"])
            by_topic = subprocess.check_output([INDOUBTCTL, "lesson", "list"], text=True).splitlines()[1:]
            title_of = {lesson["name"]: lesson["title"] for lesson in listed}
            titles = [title_of[row.split()[0]] for row in by_topic]
            self.assertCountEqual(titles, title_of.values())
            self.assertEqual((site["links"], site["titles"], site["third"]), (titles, titles, titles[2]))
            self.assertGreater(site["questions"], len(titles))
            self.assertEqual((site["hidden"], site["loaded"]), ([], 0))

    def test_violated_invariants_have_their_screen_names(self):
        views = self.report["course"]["majority-voting"]
        self.assertNotIn("Violated", views[0]["text"])
        self.assertRegex(views[-2]["text"], r"Violated invariants: .*\bConsistency")

    def test_only_a_finished_run_reports_a_changed_total(self):
        self.assertIn("a payment is still in progress", self.half_posted)
        self.assertNotIn("at the start:", self.half_posted)
        self.assertIn("at the start:", self.report["course"]["majority-voting"][-2]["text"])

    def test_a_chinese_lesson_has_no_english_words(self):
        for view in self.report["course"]["chinese"]:
            self.assertNotRegex(view["text"], r"\b(the|of|in|on|is|Next|Back|Answer|logs|blocked|committed|aborted)\b")


if __name__ == "__main__":
    INDOUBTCTL = sys.argv.pop(1)
    CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or skip("not installed: chromium")
    unittest.main()
