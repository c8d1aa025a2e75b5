// Reads and writes the scripts that run in the lab's containers and in the real busybox, and busybox's recorded
// results.
//
// To add scripts, write them into a file `unix/testdata/scripts/TOPIC.sh`, each below a line `### what it shows`. Then
// run `npm run tool -- busybox --only TOPIC --record`, which writes busybox's results into `TOPIC.yaml` and compares.
// The tests compare with the recorded results, so they need no busybox. Rules for scripts: touch only the current
// folder; print no process ids, dates or random numbers; end within a second. A command whose error message differs
// from the real one has `2>/dev/null`, and its exit code counts.
//
// Topics that begin with `bash` run in bash instead of busybox's `sh`. Those that begin with `gnu` run in Debian's
// `sh`, which is dash, with the GNU tools instead of busybox's. They also need Debian's jq, perl, bc, dc, xxd and
// gettext-base.
//
// The scripts in `differences.sh` are those where the lab differs on purpose. A comment in each says why, and the lab's
// own results are recorded.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import type { Toolkit } from '../../unix/program.ts';

/** What a script printed. Each character is one byte. */
export interface ScriptResult {
  readonly output: string;
  readonly errors: string;
  readonly exitCode: number;
}

export interface Script {
  readonly topic: string;
  readonly title: string;
  /** Each character is one byte. */
  readonly text: string;
}

/** The current folder of every script, in a container and in printed paths. */
export const SCRIPT_FOLDER = '/tmp/folder';

/** The topic of scripts that differ for a known reason. */
export const DIFFERENCES = 'differences';

/** The shell and the tools with which a script runs. */
export interface Setting {
  readonly shell: 'sh' | 'bash';
  readonly toolkit: Toolkit;
}

export function settingOf(topic: string): Setting {
  return { shell: topic.startsWith('bash') ? 'bash' : 'sh', toolkit: topic.startsWith('gnu') ? 'gnu' : 'busybox' };
}

const folder = 'lab-cluster/unix/testdata/scripts';

export function listTopics(): readonly string[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.sh'))
    .map((file) => file.slice(0, -'.sh'.length))
    .sort();
}

export function readScripts(topic: string): readonly Script[] {
  const [start = '', ...sections] = readFileSync(join(folder, `${topic}.sh`), 'latin1').split(/^### /m);
  if (start.trim() !== '') throw new Error(`${topic}.sh: the first line must start with "### "`);
  const scripts = sections.map((section) => {
    const end = section.indexOf('\n');
    return { topic, title: section.slice(0, end), text: `${section.slice(end + 1).trimEnd()}\n` };
  });
  const titles = new Set(scripts.map(({ title }) => title));
  if (titles.size < scripts.length) throw new Error(`${topic}.sh: two scripts have the same title`);
  return scripts;
}

/** The recorded results by title. */
export function readResults(topic: string): ReadonlyMap<string, ScriptResult> {
  const file = join(folder, `${topic}.yaml`);
  if (!existsSync(file)) return new Map();
  const recorded = parse(readFileSync(file, 'utf8')) as Record<string, { exit?: number; out?: string; err?: string }>;
  return new Map(
    Object.entries(recorded).map(([title, { exit = 0, out = '', err = '' }]) => [
      title,
      { exitCode: exit, output: out, errors: err },
    ]),
  );
}

export function writeResults(topic: string, results: ReadonlyMap<string, ScriptResult>): void {
  const recorded = [...results].map(([title, { exitCode, output, errors }]) => [
    title,
    {
      ...(exitCode !== 0 && { exit: exitCode }),
      ...(output !== '' && { out: output }),
      ...(errors !== '' && { err: errors }),
    },
  ]);
  const { shell, toolkit } = settingOf(topic);
  const real =
    toolkit === 'gnu' ? 'the GNU tools' : shell === 'bash' ? 'bash 5.2 with the tools of busybox 1.35' : 'busybox 1.35';
  const author = topic === DIFFERENCES ? 'the lab, where it differs from busybox 1.35' : `${real} on Debian`;
  const note = `# Results of ${author}, written by \`npm run tool -- busybox --record\`. Each character is one byte.\n`;
  writeFileSync(join(folder, `${topic}.yaml`), note + stringify(Object.fromEntries(recorded), { lineWidth: 0 }));
}
