// Tests all ways to install the project, outside the checkout: the npm package, the repository's Git URL and the
// extension.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { extensionId } from './manifest.mjs';
import { codeServerEntry, codeServerNode, isCodeServerInstalled } from './code-server-install.mjs';
import { installVsix, makeProfile, removeProfile } from './code-server.mjs';
import { expectNoDeadLinks } from './dead-links.mjs';
import { cleanEnv, duration, mustRun } from './exec.mjs';
import { packCommand } from './npm-package.mjs';
import { root, samples, vsixFile } from './paths.mjs';
import { packageProgram } from './programs.mjs';

const NOTICES = ['NOTICE', 'THIRD-PARTY-NOTICES.md'];

/** Needs the shell, which the command loads from a file of its own. */
const POD_WITH_SHELL = `
apiVersion: v1
kind: Pod
metadata: { name: shell }
spec:
  restartPolicy: Never
  containers: [{ name: shell, image: busybox, command: [sh, -c, 'exit $((40 + 2))'] }]
`;

/** It ends only if `stop` leaves no port and no timer. */
const COMMONJS_USER = `import kubelab = require('kubelab');
void kubelab.startCluster({ nodes: 1 }).then((cluster) => cluster.stop());
`;

export const PACKAGE_CHECKS = {
  'the npm package has no dependencies and runs': checkPackage,
  'the extension has no dead link': () => expectNoDeadLinks(vsixFile),
  'VS Code installs the extension': checkExtension,
};

/** npm installs all packages and builds again for it, which takes minutes. */
export const GIT_CHECKS = { 'npm installs the command from Git': checkGit };

/** Needs the build and the .vsix. */
export async function checkInstallations(checks, report) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-install-'));
  const env = cleanEnv({ npm_config_prefer_offline: 'true', npm_config_audit: 'false', npm_config_fund: 'false' });
  for (const [name, check] of Object.entries(checks)) {
    const started = performance.now();
    try {
      const skipped = await check(folder, env);
      if (skipped) report.skip(name, skipped);
      else report.pass(`${name} (${duration(performance.now() - started)})`);
    } catch (error) {
      report.fail(name, error.message);
    }
  }
  rmSync(folder, { recursive: true, force: true });
}

async function checkPackage(folder, env) {
  const { filename } = await packCommand(folder);
  expectNoDeadLinks(path.join(folder, filename));
  await installAndRun(path.join(folder, 'packed'), path.join(folder, filename), env);
  const installed = await useCommands(path.join(folder, 'packed'), env);
  if (installed !== 1) throw new Error(`it installed ${installed - 1} other packages`);
}

/** Installs the last commit, without uncommitted changes. It must have each file of the package. */
async function checkGit(folder, env) {
  if (!existsSync(path.join(root, '.git'))) return 'this is not a Git repository';
  await installAndRun(path.join(folder, 'from-git'), `git+${pathToFileURL(root)}`, env);
  const packed = (await packCommand(folder)).files.map((file) => file.path);
  // Each command saves its own compiled code.
  const shipped = packed.filter((file) => !file.endsWith('.v8'));
  expectFiles(path.join(folder, 'from-git/node_modules/kubelab'), shipped);
}

async function installAndRun(folder, source, env) {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "private": true }\n');
  await mustRun('npm', ['install', source], { cwd: folder, env });
  expectFiles(path.join(folder, 'node_modules/kubelab'), ['LICENSE', 'CHANGELOG.md', ...NOTICES]);
  const { output } = await mustRun('npx', ['--no', 'kubelab', 'run', path.join(samples, 'my-app.yaml')], {
    cwd: folder,
    env,
  });
  if (!/^trace hash: [0-9a-f]{16}$/m.test(output)) throw new Error(`kubelab run did not print a history:\n${output}`);
  if (!existsSync(path.join(folder, 'node_modules/kubelab/dist/serve/run.v8')))
    throw new Error('kubelab run saved no compiled code');
  if (existsSync(path.join(folder, 'node_modules/kubelab/dist/serve/programs.v8')))
    throw new Error('kubelab run loaded the programs of containers, which the sample does not need');
}

/** Returns the number of packages that npm installed. */
async function useCommands(folder, env) {
  const manifest = path.join(folder, 'shell.yaml');
  writeFileSync(manifest, POD_WITH_SHELL);
  const { output: steps } = await mustRun(installedCommand(folder), ['run', manifest, '--until', '30s'], {
    cwd: folder,
    env,
  });
  if (!steps.includes('exit code 42')) throw new Error(`the container of a pod did not run its shell:\n${steps}`);
  const submission = path.join(folder, 'submission');
  mkdirSync(submission);
  writeFileSync(path.join(submission, 'solution.sh'), 'kubectl set image deployment/shop shop=nginx:1.27\n');
  await mustRun(installedCommand(folder), ['grade', 'shop-does-not-start', '--submission', submission], {
    cwd: folder,
    env,
  });
  await mustRun(installedCommand(folder), ['test', path.join(samples, 'my-app.yaml'), '--only', 'start'], {
    cwd: folder,
    env,
  });
  expectFiles(path.join(folder, 'node_modules/kubelab/dist/serve'), ['test.v8']);
  const changed = path.join(folder, 'changed.yaml');
  writeFileSync(changed, readFileSync(path.join(samples, 'my-app.yaml'), 'utf8').replace('replicas: 3', 'replicas: 4'));
  await mustRun(installedCommand(folder), ['try', changed, '--from', path.join(samples, 'my-app.yaml')], {
    cwd: folder,
    env,
  });
  expectFiles(path.join(folder, 'node_modules/kubelab/dist/serve'), ['change.v8']);
  await mustRun(installedCommand(folder), ['page', '--lessons', path.join(root, 'walkthroughs/lessons/02-first-pod')], {
    cwd: folder,
    env,
  });
  expectFiles(path.join(folder, 'kubelab-page'), ['index.html', 'kubelab.html', 'kubelab-offline.js', 'licences.txt']);
  for (const site of ['kubelab-page', 'kubelab-page/kubelab.html']) expectNoDeadLinks(path.join(folder, site));
  const { output: list } = await mustRun('npm', ['ls', '--all', '--parseable'], { cwd: folder, env });
  await useLibrary(folder, env);
  await useEnvtest(folder, env);
  return list.trim().split('\n').length - 1;
}

/** What `npx --no kubelab` starts, without the time that npm takes. */
function installedCommand(folder) {
  return path.join(folder, 'node_modules/.bin', process.platform === 'win32' ? 'kubelab.cmd' : 'kubelab');
}

/** The project borrows vitest and the compiler from the checkout. */
async function useLibrary(folder, env) {
  symlinkSync(path.join(root, 'node_modules/vitest'), path.join(folder, 'node_modules/vitest'), 'junction');
  copyFileSync(path.join(root, 'scripts/lib/library-user.ts.txt'), path.join(folder, 'library.test.mts'));
  writeFileSync(path.join(folder, 'common.cts'), COMMONJS_USER);
  const compile = (...words) =>
    mustRun(packageProgram('typescript', 'tsc'), ['--strict', '--module', 'nodenext', ...words], { cwd: folder, env });
  await compile('--noEmit', '--skipLibCheck', 'library.test.mts');
  await compile('common.cts');
  await mustRun(packageProgram('vitest'), ['run'], { cwd: folder, env });
  await mustRun(process.execPath, ['common.cjs'], { cwd: folder, env });
  await mustRun(process.execPath, ['--input-type=module', '--eval', "import { startCluster } from 'kubelab'"], {
    cwd: folder,
    env,
  });
  const { resolve } = createRequire(path.join(folder, 'package.json'));
  for (const file of ['package.json', 'package', 'dist/serve/kubelab.cjs', 'dist/api/descriptions'])
    resolve(`kubelab/${file}`);
}

async function useEnvtest(folder, env) {
  await mustRun(installedCommand(folder), ['envtest', 'assets'], { cwd: folder, env });
  const script = path.join(folder, 'assets', process.platform === 'win32' ? 'kube-apiserver.cmd' : 'kube-apiserver');
  const { output } = await mustRun(script, ['--version'], { env });
  if (!output.startsWith('Kubernetes v1.'))
    throw new Error(`the script of kubelab envtest printed no version:\n${output}`);
}

/** Uses the VS Code of the tests instead of the `code` command. */
async function checkExtension() {
  if (!isCodeServerInstalled()) return 'VS Code for the browser is not installed';
  const profile = makeProfile();
  try {
    await installVsix(profile, vsixFile);
    const places = [
      '--config',
      profile.config,
      '--user-data-dir',
      profile.userData,
      '--extensions-dir',
      profile.extensions,
    ];
    const { output } = await mustRun(codeServerNode, [codeServerEntry, ...places, '--list-extensions'], {
      env: cleanEnv(),
    });
    if (!output.split('\n').includes(extensionId)) throw new Error(`VS Code lists other extensions:\n${output}`);
    const installed = readdirSync(profile.extensions).find((name) => name.startsWith(extensionId));
    const extension = path.join(profile.extensions, installed);
    expectFiles(path.join(extension, 'dist'), [
      'host/node.cjs',
      'host/worker.cjs',
      'unix/parser.cjs',
      'unix/programs.cjs',
      'computer/computers.cjs',
      'api/descriptions.json',
    ]);
    expectFiles(extension, ['LICENSE.txt', 'changelog.md', ...NOTICES]);
  } finally {
    removeProfile(profile);
  }
}

function expectFiles(folder, files) {
  const missing = files.filter((file) => !existsSync(path.join(folder, file)));
  if (missing.length > 0) throw new Error(`${folder} has no ${missing.join(', ')}`);
}
