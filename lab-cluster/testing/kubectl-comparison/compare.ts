// Types the commands of the YAML files in this folder into our kubectl and into a stock one, and compares output and exit code.
import { spawn, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { findAnyKubectl, findKubectl } from '../clients/kubectl.ts';
import { ServedLab } from '../fixtures/served-lab.ts';

interface Group {
  /** `one`: both programs read the same cluster, and must print the same. `two`: each changes a cluster of its own. */
  readonly clusters: 'one' | 'two';
  readonly files?: Readonly<Record<string, string>>;
  /** A script that the stock kubectl runs on each cluster first. */
  readonly setup?: string;
  /** A shell command on each line. ` # differs: REASON` at its end names a known difference. */
  readonly commands: string;
}

interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

type Verdict = 'equal' | 'known' | 'different';

const FOLDER = 'lab-cluster/testing/kubectl-comparison';
const STOCK_LIMIT_MS = 60_000;

/** `only` selects groups by name, and `match` commands by a part of their text. Returns the exit code. */
export async function compareWithStock(only: string, match: string): Promise<number> {
  const binary = [findKubectl('1.34'), findAnyKubectl()].find(
    (file) => file !== undefined && spawnSync(file, ['version', '--client'], { encoding: 'utf8' }).stdout.includes('v1.34.'),
  );
  if (binary === undefined) {
    console.log('SKIPPED: no kubectl 1.34 in PATH, and no kubectl.1.34 in KUBECTL_DIR');
    return 0;
  }
  const verdicts: Verdict[] = [];
  for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.yaml') && name.includes(only))) {
    const found = await compareGroup(binary, parse(readFileSync(path.join(FOLDER, file), 'utf8')) as Group, match);
    console.log(`${file}: ${summary(found)}`);
    verdicts.push(...found);
  }
  console.log(`total: ${summary(verdicts)}`);
  return verdicts.includes('different') ? 1 : 0;
}

function summary(verdicts: readonly Verdict[]): string {
  const count = (verdict: Verdict): number => verdicts.filter((one) => one === verdict).length;
  return `${count('equal')} of ${verdicts.length} equal, ${count('known')} known differences, ${count('different')} others`;
}

async function compareGroup(binary: string, group: Group, match: string): Promise<readonly Verdict[]> {
  const lines = group.commands.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#') && line.includes(match));
  if (lines.length === 0) return [];
  const isShared = group.clusters === 'one';
  const stock = await StockSide.start(binary, group);
  const other = isShared ? stock : await StockSide.start(binary, group);
  const ours = new ScriptRunner(isShared ? withRealDate(other.cluster) : other.cluster, { files: group.files ?? {} });
  const verdicts: Verdict[] = [];
  for (const line of lines) {
    const [command = '', reason] = line.split(' # differs: ');
    const run = async (): Promise<readonly string[]> => {
      const printed = [ours.run(command, 600_000), await stock.run(command)];
      if (!isShared) for (const side of [stock, other]) side.advance(30_000);
      return printed.map((one) => comparable(one, stock, group));
    };
    let [own = '', expected = ''] = await run();
    // Our kubectl lets milliseconds pass, in which an age or a lease can change.
    if (own !== expected && isShared && reason === undefined) [own = '', expected = ''] = await run();
    verdicts.push(own === expected ? 'equal' : reason === undefined ? 'different' : 'known');
    if (own !== expected)
      console.log(reason === undefined ? `DIFFERS ${command}\n${difference(own, expected)}` : `known: ${command}: ${reason}`);
  }
  for (const side of new Set([stock, other])) await side.lab.stop();
  return verdicts;
}

/** A stock kubectl computes the ages of events from this computer's date. So our kubectl gets that date, too. */
function withRealDate(cluster: Cluster): Cluster {
  const offsetMs = Date.now() - cluster.dateMs;
  return new Proxy(cluster, {
    get(target, key) {
      const value: unknown = key === 'dateMs' ? target.dateMs + offsetMs : Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** A paused cluster with a stock kubectl. Its time passes only while that kubectl waits for it. */
class StockSide {
  readonly lab = new ServedLab();
  readonly folder = path.join(this.lab.dir, 'workspace');
  readonly #binary: string;

  constructor(binary: string) {
    this.#binary = binary;
  }

  static async start(binary: string, { files = {}, setup = '' }: Group): Promise<StockSide> {
    const side = new StockSide(binary);
    await side.lab.start();
    await side.lab.call('pause', null);
    side.advance(60_000);
    for (const folder of [side.folder, path.join(side.lab.dir, '.kube')]) mkdirSync(folder);
    copyFileSync(side.lab.kubeconfig, path.join(side.lab.dir, '.kube/config'));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(side.folder, name)), { recursive: true });
      writeFileSync(path.join(side.folder, name), text);
    }
    const { exitCode, stderr } = await side.run(`set -e\n${setup}`);
    invariant(exitCode === 0, () => `the setup failed: ${stderr}`);
    side.advance(200_000);
    return side;
  }

  get cluster(): Cluster {
    invariant(this.lab.cluster !== undefined, () => 'the cluster did not start');
    return this.lab.cluster;
  }

  advance(ms: number): void {
    this.cluster.runUntil(this.cluster.nowUs + ms * 1000);
  }

  async run(command: string): Promise<Printed> {
    const env = { PATH: process.env['PATH'], HOME: this.lab.dir, TZ: 'UTC', LC_ALL: 'C', STOCK: this.#binary };
    const child = spawn('bash', ['-c', `kubectl() { "$STOCK" "$@"; }\n${command}`], {
      cwd: this.folder,
      env,
      timeout: STOCK_LIMIT_MS,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const printed = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const)
      child[stream].setEncoding('utf8').on('data', (part: string) => (printed[stream] += part));
    let seen = this.cluster.inputs.length;
    let quietTicks = Number.NEGATIVE_INFINITY;
    // A request gets the time for its answer. A kubectl that stays silent after one waits for a change, so time passes faster.
    const timer = setInterval(() => {
      const { length } = this.cluster.inputs;
      quietTicks = length === seen ? quietTicks + 1 : 0;
      seen = length;
      if (quietTicks >= 0) this.advance(quietTicks < 5 ? 4 : quietTicks < 80 ? 0 : 100);
    }, 4);
    const exitCode = await new Promise<number>((resolve) => child.on('close', (code) => resolve(code ?? -1)));
    clearInterval(timer);
    return { ...printed, exitCode };
  }
}

/** What differs between two clusters that got the same commands at other times. */
const VARYING: readonly (readonly [RegExp, string])[] = [
  [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, 'UID'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000/g, 'TIME'],
  [/(resourceVersion"?: ?)"\d+"/g, '$1VERSION'],
  [/\b10\.\d+\.\d+\.\d+ */g, 'ADDRESS '],
  [/-[bcdfghjklmnpqrstvwxz24-9]{5}\b/g, '-SUFFIX'],
  [/(?<=:|nodePort"?: ?)3[012]\d{3}\b/g, 'NODEPORT'],
  [/(?<=  )(\d+[smhd]){1,2}(  +|$)/gm, 'AGE  '],
];

function comparable({ stdout, stderr, exitCode }: Printed, stock: StockSide, group: Group): string {
  const text = `${stdout}\n[standard error]\n${stderr}\n[exit code ${exitCode}]`
    .replaceAll(new URL(stock.lab.server).host, 'kube-apiserver:6443')
    .replaceAll(stock.folder, '/workspace')
    .replaceAll(stock.lab.dir, '/root');
  return group.clusters === 'one' ? text : VARYING.reduce((result, [pattern, word]) => result.replace(pattern, word), text);
}

/** The lines from the first difference to the last. */
function difference(own: string, expected: string): string {
  const [left, right] = [own.split('\n'), expected.split('\n')];
  while (left.length > 0 && left[0] === right[0]) for (const lines of [left, right]) lines.shift();
  while (left.length > 0 && left.at(-1) === right.at(-1)) for (const lines of [left, right]) lines.pop();
  const shown = (title: string, lines: readonly string[], others: readonly string[]): readonly string[] => {
    const onlyHere = lines.filter((line) => !others.includes(line));
    return (onlyHere.length > 0 ? onlyHere : lines).slice(0, 12).map((line) => `  ${title}|${line.slice(0, 300)}|`);
  };
  return [...shown('ours  ', left, right), ...shown('stock ', right, left)].join('\n');
}
