// The table of all parts of the tests, and which of them each command runs.
import { testFiles } from '../lib/test-files.mjs';

/**
 * @typedef {object} Part
 * @property {string} name
 * @property {'npm test' | '.ci/run' | 'test:all'} tier The smallest command that always runs it.
 * @property {readonly import('./needs.mjs').Need[]} needs
 * @property {string} command A script in scripts/, with its arguments.
 */

/** The browser tests of `.ci/run`: daily work with a reload, and a reload with a large file. */
const WEB_JOURNEY = ['web-app/daily-work', 'storage/large-file'];
const WEB_STORAGE = ['web-app/storage/'];
const WEB_LIFE = ['storage/long-life'];
const WEB_SHARING = ['web-app/share/', 'web-app/loader/', 'web-app/homework', 'host/web-worker'];
const WEB_COURSE = ['web-app/course.browser'];
const CLUSTER_VIEW = ['webview/dev/'];
const WEB_OTHERS = [...WEB_JOURNEY, ...WEB_STORAGE, ...WEB_SHARING, ...WEB_COURSE, ...CLUSTER_VIEW];
const JUDGE = ['testing/verdicts/'];
const COURSE = ['features/course/', 'features/exam/', 'testing/answers/'];
/** Each repeats one check for many lessons, answers or values. `.ci/run` takes a sample of those. */
const REPEATS = [
  'features/course/mistakes',
  'features/course/milestone/answers.slow',
  'features/exam/tasks/exam-tasks',
  'features/rehearsal/rehearse.slow',
  'testing/answers/answers',
  'cli/awkward-secrets',
  'cli/served-volumes',
  'host/large-volumes',
];

const unit = (kind, paths = [], except = []) =>
  ['test-parts/unit.mjs', ...paths, `--${kind}`, '--slice', ...except.map((path) => `--except=${path}`)].join(' ');
const vscode = (name) =>
  `hosts/playwright.mjs --built --slice --output=out/test-results/vscode-${name} extension/test/vscode/${name}`;

function web(name, paths, except = []) {
  const leftOut = except.flatMap((path) => testFiles([path], ['browser']));
  const files = testFiles(paths, ['browser']).filter((file) => !leftOut.includes(file));
  return ['hosts/playwright.mjs --built --project=web', `--output=out/test-results/${name}`, ...files].join(' ');
}

/** @type {(name: string, tier: Part['tier'], needs: Part['needs'], command: string) => Part} */
const part = (name, tier, needs, command) => ({ name, tier, needs, command });

/** schedule.mjs says which run together. The last ones use all processors, so that none is idle at the end. */
export const PARTS = [
  part('quick', 'npm test', [], unit('quick')),
  part('check', '.ci/run', [], 'tidy/check.mjs'),
  part('packages', '.ci/run', ['build', 'VS Code'], 'release/package.mjs --packaged --check'),
  part('vscode-journey', '.ci/run', ['build', 'VS Code'], vscode('journey')),
  part('web-journey', '.ci/run', ['build', 'Chromium'], web('web-journey', WEB_JOURNEY)),

  part('vscode-editor', 'test:all', ['build', 'VS Code'], vscode('editor')),
  part('vscode-hosts', 'test:all', ['build', 'VS Code'], vscode('hosts')),
  part('vscode-course', 'test:all', ['build', 'VS Code'], vscode('course')),
  part('vscode-screens', 'test:all', ['build', 'VS Code'], vscode('screens')),
  part('vscode-reloads', 'test:all', ['build', 'VS Code'], vscode('reloads')),
  part('web-screens', 'test:all', ['build', 'Chromium'], web('web-screens', [], WEB_OTHERS)),
  part(
    'web-storage',
    'test:all',
    ['build', 'Chromium'],
    web('web-storage', WEB_STORAGE, [...WEB_JOURNEY, ...WEB_LIFE]),
  ),
  part('web-life', 'test:all', ['build', 'Chromium'], web('web-life', WEB_LIFE)),
  part('web-sharing', 'test:all', ['build', 'Chromium', 'WebKit'], web('web-sharing', WEB_SHARING)),
  part('web-course', 'test:all', ['build', 'Chromium'], `${web('web-course', WEB_COURSE)} --slice`),
  part('cluster-view', 'test:all', ['Chromium'], `${web('cluster-view', CLUSTER_VIEW)} --slice`),
  part('determinism', 'test:all', ['Chromium', 'VS Code'], 'hosts/determinism.mjs'),
  part('git-install', 'test:all', ['build'], 'release/package.mjs --packaged --check-git'),
  part('windows', 'test:all', ['build'], 'hosts/windows.mjs --built --slice'),
  part('kills', 'test:all', ['build'], 'sweeps/kills.mjs --slice'),
  part('soak', 'test:all', [], 'sweeps/soak.mjs --slice'),
  part('updates', 'test:all', [], 'sweeps/updates.mjs --slice'),
  part('hand-ins', 'test:all', [], 'sweeps/hand-ins.mjs --slice'),
  part('repeats', 'test:all', ['build'], ['test-parts/unit.mjs', ...REPEATS].join(' ')),
  part('judge-sweeps', 'test:all', [], unit('sweep', JUDGE)),
  part('sweeps', 'test:all', ['build'], unit('sweep', [], JUDGE)),

  part('kubectl', '.ci/run', [], 'compare/kubectl.mjs --slice'),
  part('course', '.ci/run', [], unit('slow', COURSE)),
  part('cases', '.ci/run', ['build'], unit('slow', [], COURSE)),
];
