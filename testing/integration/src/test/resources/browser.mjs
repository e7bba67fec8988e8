// Drives a headless Chromium through its DevTools pipe. Usage: node browser.mjs PROFILE-DIRECTORY < steps
// Each line is a step: "open URL", "size WIDTH HEIGHT", "screenshot FILE", "login USER PASSWORD", "run JAVASCRIPT",
// or "until JAVASCRIPT", which waits for the expression to be true. An exception of the page is a failure.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 90000;
const browser = spawn('chromium', [
  '--headless', '--disable-gpu', '--no-first-run', '--disable-background-networking', '--disable-component-update',
  '--disable-sync', '--remote-debugging-pipe', `--user-data-dir=${process.argv[2]}`, ...process.getuid() === 0 ? ['--no-sandbox'] : [],
], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
const exited = new Promise(resolve => browser.on('exit', resolve));

const pending = new Map();
const exceptions = [];
let received = '';
let lastId = 0;
let sessionId;
let login = { response: 'CancelAuth' };

function send(method, params = {}) {
  browser.stdio[3].write(`${JSON.stringify({ id: ++lastId, sessionId, method, params })}\0`);
  return new Promise(resolve => pending.set(lastId, resolve));
}

browser.stdio[4].setEncoding('utf8').on('data', chunk => {
  const messages = (received + chunk).split('\0');
  received = messages.pop();
  for (const { id, result, method, params } of messages.map(text => JSON.parse(text))) {
    pending.get(id)?.(result);
    if (method === 'Runtime.exceptionThrown') exceptions.push(params.exceptionDetails.exception?.description);
    if (method === 'Page.javascriptDialogOpening') send('Page.handleJavaScriptDialog', { accept: true });
    if (method === 'Fetch.requestPaused') send('Fetch.continueRequest', { requestId: params.requestId });
    if (method === 'Fetch.authRequired') send('Fetch.continueWithAuth', { requestId: params.requestId, authChallengeResponse: login });
  }
});

const HELPERS = `var $ = id => document.getElementById(id), text = id => $(id)?.innerText ?? '',
  click = label => [...document.querySelectorAll('button')].find(one => one.innerText === label).click();`;
const evaluate = code => send('Runtime.evaluate', { expression: HELPERS + code, awaitPromise: true, returnByValue: true });

const STEPS = {
  open: url => send('Page.navigate', { url }),
  size: words => {
    const [width, height] = words.split(' ').map(Number);
    return send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });
  },
  screenshot: async file => writeFileSync(file, (await send('Page.captureScreenshot')).data, 'base64'),
  login: words => {
    const [username, password] = words.split(' ');
    login = { response: 'ProvideCredentials', username, password };
    return send('Fetch.enable', { handleAuthRequests: true });
  },
  run: async code => {
    const { exceptionDetails } = await evaluate(code);
    if (exceptionDetails) throw new Error(`${code}\n${exceptionDetails.exception?.description}`);
  },
  until: async code => {
    for (const end = Date.now() + TIMEOUT_MS; !(await evaluate(code))?.result.value; await sleep(100)) {
      if (Date.now() > end || exceptions.length) {
        throw new Error(`not true: ${code}\n${exceptions}\n${(await evaluate('document.body.innerText')).result.value}`);
      }
    }
  },
};

try {
  const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
  ({ sessionId } = await send('Target.attachToTarget', { targetId, flatten: true }));
  await Promise.all([send('Runtime.enable'), send('Page.enable')]);
  for (const [, step, argument] of readFileSync(0, 'utf8').matchAll(/^(\w+) (.*)$/gm)) await STEPS[step](argument);
  if (exceptions.length) throw new Error(exceptions.join('\n'));
} finally {
  sessionId = undefined;
  send('Browser.close');
  await exited;
}
