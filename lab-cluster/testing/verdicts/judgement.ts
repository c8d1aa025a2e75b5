// Lets why, run, try and test judge the same manifests, and separates their verdicts from their sentences.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { parseArguments } from '../../cli/arguments.ts';
import { runCommand } from '../../cli/run-command.ts';
import { loadDownloads } from '../../components/network/downloads/load-downloads.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Report } from '../../features/rehearsal/rehearsal-types.ts';
import { untilProbesHaveRun } from '../../features/runner/run.ts';
import type { TryReport } from '../../features/try/try-types.ts';
import type { Terminal } from '../../host/node/terminal-output.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { type Answer, answersIn, verdictsOf } from './answers.ts';

export interface Judgement {
  /** It has the manifests without stand-ins. */
  readonly cluster: Cluster;
  readonly answers: readonly Answer[];
  /** Undefined if the command rejects the file. */
  readonly tried?: TryReport | undefined;
  readonly tested?: Report | undefined;
  /** Verdicts, names of causes and exit codes. */
  readonly facts: readonly string[];
}

export const titleOf = (object: ObjectName | undefined): string => `${object?.kind}/${object?.name}`;

/** `usesCommands`: also run, try and test. They start clusters of their own, which takes ten times as long. */
export async function judgementOf(yaml: string, kubernetes: string, usesCommands: boolean): Promise<Judgement> {
  const cluster = clusterWith(yaml, kubernetes);
  const answers = answersIn(cluster);
  if (!usesCommands) return { cluster, answers, facts: verdictsOf(answers).toSorted() };
  const command = (...words: readonly string[]) => outputOf(yaml, [...words, '--kubernetes', kubernetes]);
  const run = await command('run');
  const trial = await command('try', '--format', 'json');
  const rehearsal = await command('test', '--format', 'json', '--only', 'start');
  const [tried, tested] = [trial.json as Judgement['tried'], rehearsal.json as Judgement['tested']];
  const facts = [
    ...verdictsOf(answers),
    `exit codes: run ${run.code}, try ${trial.code}, test ${rehearsal.code}`,
    `run ${run.signs}`,
    ...(tried?.workloads ?? []).map((each) => `try ${titleOf(each)} ${each.result}`),
    ...(tried?.requests ?? []).map(({ entry, result }) => `try request ${titleOf(entry)} ${result}`),
    ...(tried?.causes ?? []).flatMap(({ type, name, objects }) =>
      objects.map((each) => `try ${type} ${name} ${titleOf(each)}`),
    ),
    ...(tested?.findings ?? []).map(({ cause, object }) => `test ${cause} ${titleOf(object)}`),
    ...(tested?.notJudged ?? []).map(({ cause, object }) => `test not judged ${cause} ${titleOf(object)}`),
  ];
  return { cluster, answers, tried, tested, facts: facts.sort() };
}

function clusterWith(yaml: string, kubernetes: string): Cluster {
  const cluster = bootedCluster({ addons: true, workers: 2, kubernetes });
  const downloads = loadDownloads();
  const controllers = [
    ...(yaml.includes('kind: Ingress') ? [downloads.ingressController('ingress-nginx')] : []),
    ...(yaml.includes('gateway.networking') ? [downloads.gatewayKinds(), downloads.gatewayController()] : []),
  ];
  const runner = new ScriptRunner(cluster);
  for (const text of [...controllers, yaml]) {
    runner.writeFile('app.yaml', text);
    runner.run('sleep 2; kubectl apply -f app.yaml; sleep 45');
  }
  const own = cluster.parts.application
    .at()
    .around.objects.filter(({ metadata }) => metadata.namespace !== 'kube-system');
  for (const seconds of untilProbesHaveRun(cluster, own)) cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return cluster;
}

async function outputOf(
  yaml: string,
  words: readonly string[],
): Promise<{ code: number; json: unknown; signs: string }> {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-verdicts-'));
  const file = path.join(folder, 'app.yaml');
  let [json, signs] = ['', ''];
  const write: Terminal['write'] = ([lead]) => void (signs += /^[✓✗!≈]/.exec(lead?.text ?? '')?.[0] ?? '');
  const terminal = words.includes('json') ? undefined : { columns: 200, write, showProgress() {} };
  try {
    writeFileSync(file, yaml);
    const args = parseArguments([...words, file]);
    if (args.command === 'wrong') throw new Error(args.problem);
    const code = await runCommand(args, { out: (line) => (json += line), err() {}, terminal });
    return { code, signs, json: json.startsWith('{') ? JSON.parse(json) : undefined };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
