// Runs the commands in the code blocks of the manual, page by page and in their order. Each must succeed, and print
// what the page shows. A command of `kubelab` that needs no served cluster runs as the real command. The others are
// typed into the simulated terminal.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { fakeDownloads } from '../testing/fixtures/fake-downloads.ts';
import { GitRepository } from '../testing/fixtures/git-repository.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { NOT_RUN, type PageSetup, setups } from '../testing/manual/setups.ts';
import { type ShownCommand, shownCommands } from '../testing/manual/shown-commands.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const REAL = /^kubelab (?:init|run|try|test|check|draw|serve|grade|lesson|page|envtest|etcd)(?: |$)/;

const filesIn = (folder: string): readonly string[] =>
  readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
    (file) => `${folder}/${file.replaceAll(path.sep, '/')}`,
  );
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const samples = Object.fromEntries(
  filesIn('walkthroughs/samples').flatMap((file) => (file.endsWith('.yaml') ? [[file, read(file)]] : [])),
);
const pages = ['README.md', ...filesIn('docs').filter((file) => file.endsWith('.md'))].map((page) => ({
  page,
  commands: shownCommands(read(page)),
}));
const isRun = ({ line }: ShownCommand): boolean => !NOT_RUN.some(({ begins }) => line.startsWith(begins));

test.each(pages.filter(({ commands }) => commands.some(isRun)))(
  'the commands of $page work',
  async ({ page, commands }) => {
    const setup = setups[path.basename(page)] ?? {};
    const files = {
      ...samples,
      ...Object.fromEntries(Object.entries(setup.files ?? {}).map(([name, from]) => [name, read(from)])),
    };
    enterFolder(files, setup);
    let terminal: ScriptRunner | undefined;
    const type = (script: string): Result => {
      terminal ??= openTerminal(files, setup);
      return terminal.run(script, 900_000);
    };
    for (const { line, shown, error, exitsWith = 0 } of commands.filter(isRun)) {
      const script = Object.entries(setup.instead ?? {}).reduce((text, [from, to]) => text.replace(from, to), line);
      const { exitCode, output } = REAL.test(script) ? await runReal(script) : type(script);
      if (error === undefined) expect(exitCode, `${script}\n${output}`).toBe(exitsWith);
      else expect(output, script).toContain(error);
      for (const expected of shown) expect(output, script).toMatch(expected);
      if (setup.savesBackup === true && line.includes('snapshot save')) {
        writeFileSync('backup.db', type('ssh control-plane base64 /opt/backup.db').output, 'base64');
      }
      // A person needs some time to read and type.
      if (terminal !== undefined) type('sleep 20');
    }
  },
);

test('each reason to leave a command out, and each setup, is still needed', () => {
  const lines = pages.flatMap(({ commands }) => commands.map(({ line }) => line));
  expect(NOT_RUN.filter(({ begins }) => !lines.some((line) => line.startsWith(begins)))).toEqual([]);
  expect(Object.keys(setups).filter((name) => !pages.some(({ page }) => path.basename(page) === name))).toEqual([]);
});

interface Result {
  readonly exitCode: number;
  readonly output: string;
}

/** The folder is also the home folder, so that no command changes the kubeconfig of the user. */
function enterFolder(files: Readonly<Record<string, string>>, { copies = {}, committed }: PageSetup): void {
  const [before, folder] = [
    process.cwd(),
    committed ? repositoryWith(committed) : mkdtempSync(path.join(tmpdir(), 'kubelab-manual-')),
  ];
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, folder);
  vi.stubEnv('KUBECONFIG', undefined);
  process.chdir(folder);
  // `kubelab page` finds the built page beside the command.
  const { argv } = process;
  process.argv = [process.execPath, path.join(ROOT, 'dist/serve/kubelab.cjs')];
  onTestFinished(() => {
    process.argv = argv;
    process.chdir(before);
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
  for (const [name, from] of Object.entries(copies)) cpSync(path.join(ROOT, from), name, { recursive: true });
}

function repositoryWith(committed: Readonly<Record<string, string>>): string {
  const repository = new GitRepository();
  for (const [name, from] of Object.entries(committed))
    cpSync(path.join(ROOT, from), path.join(repository.top, name), { recursive: true });
  repository.commit().git('rm', '-r', '.');
  return repository.top;
}

function openTerminal(
  files: Readonly<Record<string, string>>,
  { options = {}, script = '', downloads }: PageSetup,
): ScriptRunner {
  const internet = downloads && { download: fakeDownloads(downloads).download };
  const terminal = new ScriptRunner(bootedCluster({ addons: true, ...options }), {
    files,
    hasStartTime: true,
    ...internet,
  });
  const { exitCode, output } = terminal.run(`set -e\n${script}\nsleep 40`);
  expect(exitCode, output).toBe(0);
  return terminal;
}

async function runReal(line: string): Promise<Result> {
  const words = line.split(/ +/).slice(1);
  if (words[0] === 'serve') {
    const served = new ServedCommand(...words.slice(1), '--port', '0');
    await served.ready();
    return { exitCode: await served.end(), output: served.out.join('\n') };
  }
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  return { exitCode: await runCommand(parseArguments(words), { out: print, err: print }), output: lines.join('\n') };
}
