// SPDX-License-Identifier: GPL-3.0-or-later
// The server draws every page. This script sends it what the student does, and keeps their own runs in the browser's storage.
// Only a run from a shared link stands in the address, because an old address would bring back an old run.
'use strict';

const page = /** @type {HTMLElement} */ (document.getElementById('page'));
const notice = /** @type {HTMLElement} */ (document.getElementById('notice'));
const POLL_MS = 2000, TIMEOUT_MS = 20000;

/**
 * A browser may forbid storage. The page then works until it is reloaded.
 * @param {'localStorage' | 'sessionStorage'} name
 * @returns {Record<string, string>}
 */
function storage(name) {
  try {
    window[name].setItem('works', 'yes');
    return window[name];
  } catch {
    return {};
  }
}
const kept = storage('localStorage'), tab = storage('sessionStorage');
const state = {lesson: '', run: '', node: '', inspecting: false, language: kept.language || (navigator.language.startsWith('zh') ? 'zh_CN' : 'en')};
let code = '', shownHtml = '', waits = false, offline = false, pointerDown = false, pending = 0, queue = Promise.resolve(), width = innerWidth;
/** The run came from a link, so it must not replace the one that this browser keeps. */
let borrowed = false;
/** A trainer's runs end with the tab, so that the next class starts afresh. @returns {Record<string, string>} */
const runs = () => tab.trainer ? tab : kept;
/** Students may share a browser, so a run is kept under the name with which its student joined. */
const runKey = () => JSON.stringify(['run', runs().student ?? '', state.lesson]);
/** The request that draws the current page again. */
let redraw = ['show', ''];

/** Runs the tasks in order, because each request starts from the reply to the one before. @param {() => Promise<void>} task */
function enqueue(task) {
  page.setAttribute('aria-busy', String(++pending > 0));
  queue = queue.then(task).catch(() => {
    offline = true;
    announce(notice.dataset[state.language.toLowerCase()]);
  }).then(() => page.setAttribute('aria-busy', String(--pending > 0)));
}

/** @param {string} text @param {boolean} succeeded */
function announce(text, succeeded = false) {
  notice.textContent = text;
  notice.classList.toggle('succeeded', succeeded);
}

/** @param {string} action @param {string} value @param {{name?: string, quiet?: boolean}} options @returns {Promise<void>} */
async function send(action, value, options = {}) {
  const address = location.hash, timeout = new AbortController();
  setTimeout(() => timeout.abort(), TIMEOUT_MS);
  if (!borrowed) state.run = runs()[runKey()] ?? '';  // Another tab may have continued it.
  const body = JSON.stringify({...state, borrowed, action, value, name: options.name, token: tab.trainer || kept.token, width: innerWidth, height: innerHeight});
  const response = await fetch('play', {method: 'POST', headers: {'Content-Type': 'application/json'}, body, signal: timeout.signal});
  if (response.status === 429) {
    await new Promise(resolve => setTimeout(resolve, 300));
    return address === location.hash ? send(action, value, options) : undefined;
  }
  if (!response.ok) return announce(await response.text());
  const reply = await response.json();
  if (address !== location.hash || (options.quiet && (pointerDown || page.querySelector('#blank[open]')))) return;
  if (!options.quiet || offline || waits !== reply.waits) announce(reply.notice, reply.succeeded);
  offline = false;
  if (reply.token) {
    Object.assign(kept, {token: reply.token, student: options.name.trim().toLowerCase()});
    delete tab.trainer;
    return send('show', '');
  }
  if (reply.file_name) Object.assign(document.createElement('a'), {href: URL.createObjectURL(new Blob([reply.file])), download: reply.file_name}).click();
  if (reply.run) {
    if (!borrowed && (runs()[runKey()] ?? '') === state.run) runs()[runKey()] = reply.run;
    Object.assign(state, {run: reply.run, node: reply.node});
    if (borrowed) replaceAddress(runAddress());
  }
  waits = reply.waits;
  redraw = ['compare', 'scroll', 'message'].includes(action) ? [action, value] : ['show', ''];
  page.dataset.trace = reply.trace_hash;
  if (reply.html && (reply.html !== shownHtml || !options.quiet)) show(reply.html);
}

/** @returns {string} */
function runAddress() {
  return '#' + new URLSearchParams({lesson: state.lesson, run: state.run});
}

/** Safari limits how often the address may change, so a refused change is repeated. @param {string} hash */
function replaceAddress(hash) {
  try {
    if (hash !== location.hash) history.replaceState(null, '', hash);
  } catch {
    setTimeout(() => borrowed && replaceAddress(runAddress()), POLL_MS);
  }
}

/** Replaces the page, and keeps the focus on the same control or else in the same row. @param {string} html */
function show(html) {
  /** @type {(control: Element) => string} */
  const identity = control => ['data-do', 'data-value', 'data-slide', 'href'].map(name => control.getAttribute(name)).join();
  const focused = document.activeElement, row = ['.moves', 'nav'].find(selector => focused.closest(selector));
  page.innerHTML = shownHtml = html;
  const same = [...page.querySelectorAll('button:enabled[data-do], [data-slide], a')].find(control => identity(control) === identity(focused) && !control.closest('.menu'));
  const target = same || (row && page.querySelector(row + (row === 'nav' ? ' .primary' : ' [aria-pressed=true]')));
  target?.focus({preventScroll: true});
  document.documentElement.lang = state.language.replace('_', '-');
  document.title = page.querySelector('h1').textContent;
  const spoken = document.getElementById('spoken'), caption = page.querySelector('.caption')?.textContent ?? '';
  if (spoken.textContent !== caption) spoken.textContent = caption;
  const link = page.querySelector('#share input');
  link?.setAttribute('value', new URL(runAddress(), link.dataset.base || location.href).href);
  const form = page.querySelector('form');
  if (form) form.elements.code.value = code;
  form?.elements[code ? 'name' : 'code'].focus();
}

/** @returns {Promise<void>} */
async function followAddress() {
  const given = new URLSearchParams(location.hash.slice(1));
  code = given.get('code') ?? code;
  if (given.has('trainer')) {
    if (tab.trainer !== given.get('trainer')) for (const key of Object.keys(tab)) delete tab[key];
    tab.trainer = given.get('trainer');
    replaceAddress('#');  // The address bar may be on the projector.
  }
  Object.assign(state, {lesson: given.get('lesson') ?? '', run: given.get('run') ?? '', node: '', inspecting: false});
  borrowed = given.has('run') && state.run !== runs()[runKey()];
  if (given.has('run') && !borrowed) replaceAddress('#' + new URLSearchParams({lesson: state.lesson}));
  redraw = ['show', ''];
  await send('show', '');
  scrollTo(0, 0);
}

/** @param {HTMLElement} control @returns {Promise<void>} */
async function operate(control) {
  let {do: action, value} = control.dataset;
  if (control.dataset.confirm && !confirm(control.dataset.confirm)) return;
  if (action === 'blank') value = ['blank', ...[...control.parentElement.querySelectorAll('select')].map(field => field.value)].join('/');
  if (action === 'open' || action === 'blank') {
    history.pushState(null, '', '#' + new URLSearchParams({lesson: value}));
    return followAddress();
  }
  if (action === 'language') {
    state.language = kept.language = value;
    [action, value] = redraw;
  }
  if (action === 'inspect' || action === 'message') state.inspecting = action === 'message' || !state.inspecting;
  if (action === 'partition') value = [...control.parentElement.querySelectorAll(':checked')].map(box => box.value).join(' ');
  await send(action, value);
  if (action === 'next' || action === 'back') scrollTo(0, 0);
}

/** @param {Element | null} except */
function closeMenus(except) {
  for (const menu of page.querySelectorAll('.menu')) if (!menu.contains(except)) menu.open = false;
}

addEventListener('click', event => {
  closeMenus(event.target);
  if (event.target === notice) announce('');
  if (event.target.matches('#share input')) event.target.select();
  const control = event.target.closest('[data-do]');
  if (control) enqueue(() => operate(control));
});
addEventListener('change', ({target}) => {
  if (target.dataset.slide) enqueue(() => send(target.dataset.slide, target.value));
});
addEventListener('submit', event => {
  event.preventDefault();
  const fields = event.target.elements;
  enqueue(() => send('join', fields.code.value, {name: fields.name.value}));
});
addEventListener('keydown', event => {
  if (event.key === 'Escape') closeMenus(null);
  const typing = event.target.matches('input:not([type]), select') || (event.target.matches('input') && event.key.startsWith('Arrow'));
  if (event.altKey || event.ctrlKey || event.metaKey || typing) return;
  const selector = `[aria-keyshortcuts~="${CSS.escape(event.key)}" i]`;
  if (!page.querySelector(selector)) return event.key === 'c' && page.querySelector('#compare summary')?.focus();
  event.preventDefault();
  if (event.repeat && pending > 0) return;
  enqueue(async () => {
    const control = page.querySelector(selector + ':enabled');
    if (control) await operate(control);
  });
});
for (const name of ['pointerdown', 'pointerup', 'pointercancel', 'contextmenu']) addEventListener(name, () => { pointerDown = name === 'pointerdown'; });
addEventListener('hashchange', () => enqueue(followAddress));
addEventListener('storage', event => {
  if (event.key === runKey() && !borrowed) enqueue(() => send('show', '', {quiet: true}));
});
setInterval(() => {
  if (pending > 0 || document.hidden || !(waits || offline || width !== innerWidth)) return;
  width = innerWidth;
  enqueue(() => send(...redraw, {quiet: true}));
}, POLL_MS);
enqueue(followAddress);
