// npm run tool -- e2e: tests the extension in a real VS Code, installed from the .vsix.
// It runs Get Started, a lesson and the café (journey), the tests in the extension host (host), a user's session in
// the browser with screenshots (drive), the cluster view at common screen sizes (screens), the first lesson (lesson),
// reloads and breakpoints (keep), Home (home), three tasks of a mock exam (exam), and a desktop's default settings
// (restricted). The part app opens the page of an Ingress rule. The part objects uses the tree, its menus and the table
// of events. The part palette types wishes into the palette, and runs its commands.
// --only journey --looks all saves each of its steps at two sizes in two themes. --looks 1920-light,1366-dark chooses
// some. The part project takes a milestone of the café. The part reinstall passes one and half a lesson, uninstalls the
// extension, installs it again, and goes on. The part life uses one profile for a whole course, with reloads and
// restarts at places that KUBELAB_SEED draws.
// --only NAME,NAME runs just those parts.
// --packaged tests the .vsix that exists, without a new build. --only-dark leaves out the screenshots in the other
// themes.
// --no-screenshots takes one only after a failure. --slice tries a sample of the screen sizes.
// --lean saves CPU time: the window is painted only for screenshots, and VS Code lacks its extensions for other
// languages.
// --oldest installs and uses the oldest VS Code that the extension supports.
// --only matrix, which no other run includes, writes screenshots of all states, sizes and themes to
// out/screenshots/matrix.
// --only warnings runs just the first step of drive, --only preview its step with the preview, and --only charts that
// with a chart.
// --only course, which no other run includes either, solves the lessons and drills of `--lessons 27,28` and
// `--drills 35`.
// --only rehearsal, which no other run includes, rehearses an application and repairs it.
// --only exam --whole sits every task of the exam. --exam CKAD and --seed N choose another one.
// --only desktop, which no other run includes, downloads a desktop VS Code and runs the tests in its extension host.
// --only web uses VS Code for the web, without a server. With --whole it solves lessons 1 to 6, and tries charts,
// rehearsals and an exam.
import { mkdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { codeServerObstacle, installCodeServer, isOldestVscode } from '../lib/code-server-install.mjs';
import { lastHostLines } from '../lib/code-server.mjs';
import { desktopCommand, desktopExecutable } from '../lib/desktop.mjs';
import { mustRun } from '../lib/exec.mjs';
import { runInCodeServer, runInDesktop } from '../lib/host-suite.mjs';
import { shootWindow } from '../lib/lean-vscode.mjs';
import { withLastingVscode } from '../lib/lasting-vscode.mjs';
import { out } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';
import { withVscode } from '../lib/session.mjs';
import { desktopDefaults } from '../lib/settings.mjs';
import { withVscodeWeb } from '../lib/vscode-web.mjs';
import { launchBrowser, openWorkbench, windowText } from '../lib/workbench.mjs';

const flag = (name) => (process.argv.includes(name) ? process.argv[process.argv.indexOf(name) + 1] : '');
const only = flag('--only');
const screenshots = path.join(out, 'screenshots');
/** Two parts of test:all can fail at the same time. */
const failedShot = only ? `failed-${only.split(',')[0]}.png` : 'failed.png';
const themes = process.argv.includes('--no-screenshots')
  ? 'none'
  : process.argv.includes('--only-dark')
    ? 'dark'
    : 'all';
if (process.argv.includes('--slice')) process.env.KUBELAB_SLICE = 'yes';
const report = createReport();
const say = (line) => console.log(line);
const seed = sampleSeed();
say(describeSeed(seed));

if (only === 'desktop') {
  if (!process.argv.includes('--packaged')) await mustRun(process.execPath, ['scripts/build/build.mjs']);
  await reportDesktopSuite(undefined);
  report.end();
}
// On Windows and macOS, only the tests in the extension host can run, in the user's VS Code.
if (codeServerObstacle() !== '') {
  if (!process.argv.includes('--packaged')) await mustRun(process.execPath, ['scripts/build/build.mjs']);
  const wantsHost = only === '' || only.split(',').includes('host');
  if (wantsHost && !(await runOnDesktop()))
    report.fail('the suite in desktop VS Code', 'The command `code` was not found. Install VS Code.');
  report.skip('the steps with clicks', `the steps with clicks in VS Code. ${codeServerObstacle()}`);
  report.end();
}
const chromium = await installCodeServer(say)
  .then(() => ensureChromium(say))
  .catch((error) => {
    console.error(`VS Code cannot be driven here: ${error.message}`);
    process.exit(1);
  });
if (!process.argv.includes('--packaged')) {
  await mustRun(process.execPath, ['scripts/build/build.mjs']);
  await mustRun(process.execPath, ['scripts/release/package.mjs', '--built']);
}
const browser = await launchBrowser(chromium);
const drive = (file, name, options) => () => runInNewWindow(`extension/test/drive/${file}.ts`, name, options);
const wish = {
  exam: flag('--exam') || 'CKA',
  seed: Number(flag('--seed') || seed % 1_000_000),
  isWhole: process.argv.includes('--whole'),
};
const usualParts = {
  journey: walkThrough,
  host: runInExtensionHost,
  drive: drive('user-session', 'userSession'),
  screens: drive('screens', 'screenSizes'),
  // A step checks that the files of lessons have no minimap, so this window keeps the default.
  lesson: drive('first-lesson', 'firstLesson', { settings: { 'editor.minimap.enabled': undefined } }),
  home: drive('home', 'home'),
  project: drive('project', 'project'),
  keep: drive('keep-and-debug', 'keepAndDebug'),
  exam: drive('exam', 'sitExam', { wish }),
  app: drive('open-app', 'openApp', { wish: { hasPorts: true } }),
  folder: drive('folder-result', 'folderResult', { isEmpty: true }),
  objects: drive('object-actions', 'objectActions'),
  palette: drive('palette', 'paletteSteps'),
  life: liveLong,
  reinstall,
  web: runOnTheWeb,
  restricted: drive('restricted', 'untrustedFolder', {
    wish: { asksForTrust: !isOldestVscode },
    settings: desktopDefaults,
    startsUntrusted: true,
  }),
};
const parts = {
  ...usualParts,
  matrix: drive('screen-matrix', 'screenMatrix'),
  warnings: drive('warnings', 'warnings'),
  preview: drive('preview', 'preview'),
  charts: drive('charts', 'charts'),
  rehearsal: drive('rehearsal', 'rehearsal'),
  course: solveLessons,
};
try {
  if (!only) await rm(screenshots, { recursive: true, force: true });
  for (const name of only ? only.split(',') : Object.keys(usualParts)) {
    if (!Object.hasOwn(parts, name))
      report.fail(`--only ${name}`, `The parts are ${Object.keys(parts).join(', ')} and desktop.`);
    else await parts[name]();
  }
} finally {
  await browser.close();
}
report.end();

/** Returns false if there is no desktop VS Code. */
async function runOnDesktop() {
  const command = desktopCommand();
  const executable = command ? desktopExecutable(command) : '';
  if (executable) await reportDesktopSuite(executable);
  return executable !== '';
}

async function reportDesktopSuite(executable) {
  const { code } = await runInDesktop(executable).catch((error) => ({ code: error.message }));
  if (code === 0) report.pass('the suite in desktop VS Code');
  else report.fail('the suite in desktop VS Code', `it ended with ${code}`);
}

async function runInExtensionHost() {
  await runOnDesktop();
  const { code, lines } = await runInCodeServer(browser);
  for (const line of lines) {
    const result = /^(ok|FAIL) +(.*)$/s.exec(line);
    if (result?.[1] === 'ok') report.pass(result[2]);
    else if (result) report.fail(...splitOnce(result[2]));
  }
  if (code !== 0 && !lines.some((line) => line.startsWith('FAIL'))) {
    report.fail('the suite in the extension host succeeds', `it ended with ${code}\n${lines.slice(-30).join('\n')}`);
  }
}

function splitOnce(text) {
  const end = text.indexOf('\n');
  return end < 0 ? [text, ''] : [text.slice(0, end), text.slice(end + 1)];
}

/**
 * Runs the steps that `file` exports as `name`, or that this function returns for `wish`. If a step fails, the
 * remaining steps count as failed.
 */
async function runInNewWindow(
  file,
  name,
  { wish = undefined, viewport = undefined, isEmpty = false, ...options } = {},
) {
  const { [name]: steps } = await import(pathToFileURL(await bundleForNode(file)).href);
  await mkdir(screenshots, { recursive: true });
  await withVscode(options, async ({ profile, folder, server }) => {
    if (isEmpty) await rm(folder, { recursive: true }).then(() => mkdir(folder));
    const { page, problems } = await openWorkbench(browser, server, { folder, viewport });
    await runSteps(wish === undefined ? steps : steps(wish), { page, folder, screenshots, problems }, profile);
    // An open window would go on painting beside all later ones.
    await page.context().close();
  });
}

async function walkThrough() {
  const looks = flag('--looks').replace('all', '1366-dark,1366-light,1920-dark,1920-light') || '1366-dark';
  for (const look of looks.split(',')) {
    const viewport = look.startsWith('1920') ? { width: 1920, height: 1080 } : { width: 1366, height: 768 };
    const settings = {
      'workbench.colorTheme': look.endsWith('light') ? 'Light Modern' : 'Dark Modern',
      'editor.minimap.enabled': undefined,
      'files.autoSave': 'off',
    };
    await drive('journey', 'journey', { wish: { look }, viewport, settings, isEmpty: true })();
  }
}

async function liveLong() {
  const { liveInVscode } = await import(
    pathToFileURL(await bundleForNode('extension/test/life/vscode-profile.ts')).href
  );
  const name = 'a long life in one profile loses nothing in its reloads and restarts';
  await withLastingVscode(path.join(screenshots, failedShot), liveInVscode).then(
    () => report.pass(name),
    (error) => report.fail(name, `${error.stack}\nsee out/screenshots/${failedShot}`),
  );
}

async function reinstall() {
  const { outlastUninstall } = await import(
    pathToFileURL(await bundleForNode('extension/test/life/reinstall.ts')).href
  );
  const name =
    'after an uninstall, a restart and a new installation, the café has the same files, and a lesson hands in with full marks';
  await mkdir(screenshots, { recursive: true });
  const shoot = (page, file) => themes !== 'none' && shootWindow(page, path.join(screenshots, `${file}.png`));
  await withLastingVscode(path.join(screenshots, failedShot), (vscode) => outlastUninstall(vscode, shoot)).then(
    () => report.pass(name),
    (error) => report.fail(name, `${error.stack}\nsee out/screenshots/${failedShot}`),
  );
}

async function runOnTheWeb() {
  const { inWebHost } = await import(pathToFileURL(await bundleForNode('extension/test/drive/web-host.ts')).href);
  await mkdir(screenshots, { recursive: true });
  await withVscodeWeb(async (url) => {
    const { page, problems } = await openWorkbench(browser, { url }, { folder: '' });
    await runSteps(inWebHost({ isWhole: process.argv.includes('--whole') }), {
      page,
      folder: '',
      screenshots,
      problems,
    });
    await page.context().close();
  });
}

/** A failed lesson does not stop the next one. */
async function solveLessons() {
  const { solving } = await import(pathToFileURL(await bundleForNode('extension/test/drive/solving.ts')).href);
  await mkdir(screenshots, { recursive: true });
  await withVscode({}, async ({ folder, server }) => {
    const { page, problems } = await openWorkbench(browser, server, { folder });
    for (const part of ['lessons', 'drills']) {
      for (const number of flag(`--${part}`).match(/\d+/g) ?? [])
        await runSteps([solving(part, Number(number))], { page, folder, screenshots, problems });
    }
  });
}

async function runSteps(steps, context, profile = undefined) {
  const shoot = async (name, page = context.page) =>
    themes !== 'none' && shootWindow(page, path.join(screenshots, `${name}.png`));
  let broken = '';
  for (const { name, act } of steps) {
    if (broken) {
      report.fail(name, `not reached: “${broken}” failed`);
      continue;
    }
    const started = performance.now();
    try {
      await act({ ...context, userData: profile?.userData, themes, shoot });
      report.pass(`${name} (${((performance.now() - started) / 1000).toFixed(1)} s)`);
    } catch (error) {
      broken = name;
      await shootWindow(context.page, path.join(screenshots, failedShot));
      const logs = [...(profile ? lastHostLines(profile) : []), ...context.problems.slice(-5)].join('\n');
      report.fail(
        name,
        `${error.stack}\nsee out/screenshots/${failedShot}\n${await windowText(context.page)}\n${logs}`,
      );
    }
  }
}
