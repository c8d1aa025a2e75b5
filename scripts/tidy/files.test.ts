// Checks rules for all files: the first line, the name, the length and forbidden content.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { codeOnly, listFiles, readSource, root, typescriptSources } from './sources.ts';

const sources = typescriptSources();
const product = sources.filter(({ isTest }) => !isTest);
const files = listFiles();
const lines = (text: string): number => text.split('\n').length - 1;

const topLevel = [
  'container-images',
  'extension',
  'webview',
  'lab-cluster',
  'walkthroughs',
  'media',
  'docs',
  'scripts',
  '.ci',
  '.github',
  '.vscode',
];

/**
 * Hosts that files may mention: Kubernetes names and links, licences, standards, localhost, examples, sites that the
 * lab simulates.
 */
const allowedHosts = [
  /(^|\.)kubernetes\.io$/,
  /(^|\.)k8s\.io$/,
  /(^|\.)(w3|apache|json-schema|biomejs)\.(org|dev)$/,
  /(^|\.)github\.com$/,
  /^www\.iana\.org$/,
  // The default of `kubectl create secret docker-registry`. It is a key in the Secret, and nothing connects to it.
  /^index\.docker\.io$/,
  /^(127\.0\.0\.1|0\.0\.0\.0|localhost)$/,
  /(^|\.)example\.(com|org|net)$/,
  /(^|\.)(cluster\.local|invalid|test|example)$/,
  // Links in the help and in the descriptions of fields that a stock kubectl has printed for the recordings.
  /^(?:physics\.nist\.gov|tools\.ietf\.org|golang\.org)$/,
  // A simulated pod, as the event of a failed probe names it.
  /^10\.244\.\d+\.\d+$/,
  // The usual URLs of add-ons, which the simulated internet answers, and a link in an error of CoreDNS.
  /^(?:raw\.githubusercontent\.com|docs\.projectcalico\.org|coredns\.io)$/,
  // The simulated internet serves the key of this repository of apt.
  /^download\.docker\.com$/,
  // The charts of Traefik, in the printed commands for a real cluster.
  /^traefik\.github\.io$/,
  // A simulated Service.
  /^web\.default$/,
  // A simulated machine.
  /^10\.0\.\d+\.\d+$/,
  // The simulated Service `kubernetes`.
  /^10\.96\.0\.1$/,
  // The API server and the DNS inside a cluster.
  /^(?:kubernetes\.default|kube-dns\.kube-system)(?:\.svc)?$/,
  /^(?:(?:www\.)?google\.com|info\.cern\.ch|192\.0\.2\.\d+)$/,
];

/** Each of these helpers of the tests in real time may have one timer, for the given purpose. */
const allowedTimers = {
  'extension/test/drive/workbench-actions.ts': 'the pause between two reads of a state',
  'extension/test/life/screen.ts': 'the pause between two reads of a state',
  'extension/test/suite/editor.ts': 'the pause between two reads of a state',
  'extension/test/web-app/solve-lesson.ts': 'an input: the learner speeds the cluster up after a while',
  'extension/web-app/storage/storage.browser.test.ts': 'an input: the messages of a tab arrive late',
  'webview/dev/show.ts': 'the pause between two reads of a state',
};

describe('files', () => {
  test('the top level contains only planned folders and settings', () => {
    const folders = new Set(files.filter((file) => file.includes('/')).map((file) => file.slice(0, file.indexOf('/'))));
    expect([...folders].filter((folder) => !topLevel.includes(folder))).toEqual([]);
    expect(files.length).toBeGreaterThan(50);
  });

  test('every code file begins with a comment that describes it', () => {
    const scripts = files.filter((file) => file.endsWith('.mjs')).map(readSource);
    const silent = [...sources, ...scripts].filter(({ text }) => openingWords(text) < 3);
    expect(silent.map(({ file }) => file)).toEqual([]);
    expect(scripts.length).toBeGreaterThan(5);
  });

  test('names are kebab-case', () => {
    const odd = sources.filter(
      ({ file }) =>
        !/^[a-z0-9]+(-[a-z0-9]+)*(\.(((slow|sweep|browser)\.)?test|spec|d|node|worker))?\.ts$/.test(
          path.posix.basename(file),
        ) && !['vitest.config.ts', 'playwright.config.ts'].includes(file),
    );
    expect(odd.map(({ file }) => file)).toEqual([]);
  });

  test('limits are named MAX_ and MIN_, and private members begin with #', () => {
    // The language has no # for constructors, and Lit's decorators do not work with it.
    const other = /(?<![.\w])(?:MOST|LONGEST|LARGEST|LEAST|SHORTEST)_[A-Z]|^\s*private (?!constructor\()/m;
    expect(sources.filter(({ text }) => other.test(codeOnly(text))).map(({ file }) => file)).toEqual([]);
  });

  test('programs of containers report limits of the simulation through unsimulated.ts, which records them for verdicts', () => {
    const programs = product.filter(
      ({ file }) => file.startsWith('lab-cluster/unix/') && !file.endsWith('/unsimulated.ts'),
    );
    const unrecorded = programs.filter(
      ({ file, text }) =>
        /kubelab (?:does not simulate|simulates only)/.test(text) ||
        (text.includes('limitText(') && !/\/(?:servers|editors)\//.test(file)),
    );
    expect(unrecorded.map(({ file }) => file)).toEqual([]);
  });

  test('no file is longer than 700 lines, and 90 % are shorter than 470', () => {
    const long = sources.filter(({ text }) => lines(text) > 700);
    expect(long.map(({ file, text }) => `${file}: ${lines(text)}`)).toEqual([]);
    const longer = product.filter(({ text }) => lines(text) >= 470);
    expect(longer.length / product.length).toBeLessThanOrEqual(0.1);
  });

  test('no check is disabled and no test is skipped', () => {
    const soft: string[] = [];
    for (const { file, text } of sources) {
      if (/@ts-(ignore|expect-error|nocheck)|(oxlint|eslint)-disable|biome-ignore/.test(text))
        soft.push(`${file}: a disabled check`);
      // Playwright's test.skip(condition, reason) is how a browser test says what it needs.
      if (/\b(test|it|describe)\.(skip\((?=\s*(['`)]|true))|(only|todo)\()/.test(codeOnly(text)))
        soft.push(`${file}: a skipped test`);
    }
    expect(soft.filter((found) => !found.startsWith('scripts/tidy/'))).toEqual([]);
  });

  test('simulated code uses only the clock, random numbers and timers of the simulation', () => {
    const forbidden =
      /\bDate\.now\b|\bnew Date\(\s*\)|\bMath\.random\b|\bset(Timeout|Interval|Immediate)\b|\bperformance\.now\b|\bqueueMicrotask\b|\bconsole\./;
    const lab = product.filter(({ file }) =>
      /^lab-cluster\/(?!cli\/|host\/(?:node\/|browser\/|downloads\/|(?:web|pace)\.ts))/.test(file),
    );
    const leaks = lab.flatMap(({ file, text }) =>
      codeOnly(text)
        .split('\n')
        .flatMap((line, index) => (forbidden.test(line) ? [`${file}:${index + 1}: ${line.trim()}`] : [])),
    );
    expect(leaks).toEqual([]);
    expect(lab.length).toBeGreaterThan(20);
  });

  test('the lab does not use the time zone or the locale of the computer', () => {
    const forbidden = [
      /\bDate\.parse\(/, // Use parseDateMs.
      /\bnew Date\((?:[^(),]|\([^()]*\))+,|\bnew Date\((?:''|`)/, // Use Date.UTC or parseDateMs.
      /\.[gs]et(?:FullYear|Month|Date|Day|Hours|Minutes|Seconds|TimezoneOffset)\(|\.to(?:Date|Time)String\(/, // Use the UTC methods.
      /\blocaleCompare\b|\btoLocale\w*\b|\bIntl\./,
    ];
    // The dates of real certificates always name their zone.
    const exempt =
      /^lab-cluster\/(?:base\/sim\/parse-date|host\/node\/(?:https\/client-identity|disk\/data-directory))\.ts$/;
    const lab = product.filter(({ file }) => file.startsWith('lab-cluster/') && !exempt.test(file));
    const leaks = lab.flatMap(({ file, text }) =>
      codeOnly(text)
        .split('\n')
        .flatMap((line, index) =>
          forbidden.some((rule) => rule.test(line)) ? [`${file}:${index + 1}: ${line.trim()}`] : [],
        ),
    );
    expect(leaks).toEqual([]);
  });

  test('tests in browsers and in VS Code wait for a state, never for a time', () => {
    const inRealTime =
      /^(?:extension\/test\/(?!bench\/|stand-in\/)|webview\/dev\/).*\.(?:ts|mjs)$|\.browser\.test\.ts$/;
    // These measure or take screenshots, and no test uses them.
    const tools = /^webview\/dev\/(?:shoot|measure|play-lesson)/;
    const timer = /\bwaitForTimeout\(|(?<!\.)\bsetTimeout\(|\bsleep\(|\b(?:delay|slowMo):/;
    const steps = files.filter((file) => inRealTime.test(file) && !tools.test(file)).map(readSource);
    const timers = steps.flatMap(({ file, text }) =>
      codeOnly(text)
        .split('\n')
        .filter((line) => timer.test(line))
        .map(() => file),
    );
    expect(timers).toEqual(Object.keys(allowedTimers));
    expect(steps.length).toBeGreaterThan(10);
  });

  test('one file shows all notifications, so that no text becomes a link', () => {
    const showing = product.filter(({ text }) => /\bshow(Information|Warning|Error)Message\b(?![':])/.test(text));
    expect(showing.map(({ file }) => file)).toEqual(['extension/notifications.ts']);
  });

  test('two files write to the terminal of the command, so that no harmful control sequence reaches it', () => {
    const writing = product.filter(
      ({ file, text }) =>
        /^lab-cluster\/(cli|host)\//.test(file) &&
        /\bprocess(\.std(out|err)|\[\w+\])\.write\b|\bconsole\./.test(codeOnly(text)),
    );
    expect(writing.map(({ file }) => file)).toEqual([
      'lab-cluster/host/node/shell-streams.ts',
      'lab-cluster/host/node/terminal-output.ts',
    ]);
  });

  test('no file mentions a local path or a host that is not allowed', () => {
    // Common folders such as /tmp and /home may appear in files. In such a folder, only the path of the checkout itself
    // is forbidden.
    const parent = path.dirname(root);
    const isCommonFolder = path.dirname(parent) === '/' || /^\/(?:etc|opt|run|srv|usr|var)\//.test(parent);
    const here = `${isCommonFolder ? root : parent}/`;
    const named: string[] = [];
    for (const file of files) {
      if (
        ['package-lock.json', 'LICENSE', 'THIRD-PARTY-NOTICES.md'].includes(file) ||
        /\.(png|svg|gif|ico|woff2?)$/.test(file)
      )
        continue;
      const text = readFileSync(path.join(root, file), 'utf8');
      if (here.length > 2 && text.includes(here)) named.push(`${file}: ${here}`);
      for (const [, host] of text.matchAll(/https?:\/\/([a-z0-9.-]*[a-z0-9])/gi)) {
        if (
          host !== undefined &&
          host.includes('.') &&
          !allowedHosts.some((allowed) => allowed.test(host.toLowerCase()))
        )
          named.push(`${file}: ${host}`);
      }
    }
    expect(named).toEqual([]);
  });
});

/** The number of words in the comment on the first line, after a shebang line. */
function openingWords(text: string): number {
  const opening = /^(?:#!.*\n)?(?:\/\/ (.*)|\/\*\*?\s*(?:\n \* )?(.*))/.exec(text);
  return (opening?.[1] ?? opening?.[2] ?? '').split(/\s+/).length;
}
