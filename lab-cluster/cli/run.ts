// `kubelab run`: creates a cluster, applies manifests, runs until the condition is met or the cluster is idle, and
// prints the steps.
import {
  bootToIdle,
  type Cluster,
  createCluster,
  ImageCatalogue,
  outsidePorts,
  releaseTitle,
  spanLines,
  untilProbesHaveRun,
} from '../index.ts';
import type { Output, Tone } from '../host/node/terminal-output.ts';
import type { RunArguments } from './arguments.ts';
import { syntaxLines } from './check-file.ts';
import { type Until, parseCondition } from './condition.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { Applier } from './run-apply.ts';
import {
  attempt,
  clusterOptionsOf,
  failNode,
  prepareRun,
  RUN_LIMIT_US,
  secondsText,
  traceText,
  writeOutput,
} from './run-flags.ts';
import { flowsOfRun } from './run-flows.ts';
import { readRunInputs } from './run-inputs.ts';
import { RunProgress } from './run-progress.ts';
import { RunScreen } from './run-screen.ts';
import { outsideLines } from './service-lines.ts';
import { lacksSomething, showVerdicts, verdictLines } from './verdict-lines.ts';
import { withoutControllerLines } from './without-controller.ts';
import { type NamedProject, readNamedProject } from './named-project.ts';

const TRY_HINT =
  'These files need something that this new cluster lacks, but that your real one may have. "kubelab try" simulates that, and runs the same files.';
/** On a terminal, a file with more objects gets one line for all that were created. */
const MAX_LISTED = 8;

/** Returns the exit code: 0 if the manifests were applied and the condition was met, otherwise 1. */
export async function run(args: RunArguments, output: Output): Promise<0 | 1> {
  const until = args.until === undefined ? undefined : parseCondition(args.until);
  if (typeof until === 'string') {
    output.err(`error: ${until}\nSee 'kubelab run --help' for usage.`);
    return 1;
  }
  const project = readNamedProject(args, { isLiteral: true });
  const inputs = readRunInputs(project, args, output);
  if (inputs === undefined) return 1;
  const manifests = inputs.filter((input) => 'objects' in input);
  if (manifests.length === inputs.length && manifests.every(({ objects }) => objects.length === 0)) {
    for (const { source, text, errors } of manifests)
      for (const line of [...errors, ...syntaxLines(source, text)]) output.err(line);
    if (manifests.every(({ errors }) => errors.length === 0)) output.err('error: no objects passed to apply');
    return 1;
  }
  const prepared = attempt(output, () => prepareRun(args));
  if (prepared === undefined) return 1;
  const { images, trace, sequence } = prepared;
  const cluster = createCluster({ ...clusterOptionsOf(args, images), ...project.choice });
  const progress = new RunProgress(cluster, output.terminal);
  if (!progress.during('starting the cluster', (stepped) => bootToIdle(cluster, stepped))) {
    output.err('error: the cluster did not start');
    return 1;
  }
  if (cluster.parts.machines.isBare) {
    output.err(
      'error: the preset bare has no cluster to apply manifests to. Build one with: kubelab shell --preset bare',
    );
    return 1;
  }
  const startUs = cluster.nowUs;
  const terminal = args.showsAll ? undefined : output.terminal;
  const screen = terminal && new RunScreen(terminal);
  const say = (line: string, tone?: Tone): void => (screen === undefined ? output.out(line) : screen.say(line, tone));
  say(startLine(cluster, args, project), 'faint');
  const options = {
    output: { ...output, out: say },
    maxListed: screen ? MAX_LISTED : Infinity,
    images: new ImageCatalogue(images),
  };
  const { ok: applied, objects, roots, missesParts } = await new Applier(cluster, args, options).applyAll(inputs);
  const reached = progress.during('running', (stepped) => runToEnd(cluster, until, stepped));
  if (reached && until === undefined)
    progress.during('watching the probes', (stepped) => {
      for (const seconds of untilProbesHaveRun(cluster, objects)) {
        cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
        stepped();
      }
    });
  const end = outcome(cluster, until, reached);
  const { fail } = args;
  const failure =
    reached && fail !== undefined
      ? progress.during(`without ${fail}`, (stepped) => failNode(cluster, fail, stepped))
      : [];
  const told = { files: args.files, roots, hasErrors: !applied, hasFailedNode: failure.length > 0 };
  const flows = (screen ?? sequence) === undefined ? [] : flowsOfRun(cluster, told);
  const spans = cluster.eachSpan(startUs, cluster.nowUs, false);
  say('');
  for (const line of droppedStepLines(cluster, startUs)) say(line, 'risky');
  if (screen !== undefined) for (const flow of flows) screen.flow(flow);
  else if (output.outAll !== undefined) output.outAll(spanLines(spans));
  else for (const line of spanLines(spans)) say(line);
  say('');
  for (const line of withoutControllerLines(objects)) say(line, 'risky');
  if (screen === undefined) for (const line of verdictLines(cluster, objects)) say(line);
  else showVerdicts(screen, cluster, objects);
  if (missesParts || lacksSomething(cluster, objects)) say(TRY_HINT, 'strong');
  for (const line of outsideLines(outsidePorts(cluster.parts))) say(line);
  say(end, reached ? 'plain' : 'bad');
  for (const line of failure) say(line);
  const drawn = (): string => loadOtherCommands().sequenceOfRun(flows);
  const written = [writeOutput(output, trace, () => traceText(cluster)), writeOutput(output, sequence, drawn)].every(
    Boolean,
  );
  say(`trace hash: ${cluster.traceHash}`, 'faint');
  screen?.say('--all prints every step and assumption', 'faint');
  return applied && reached && written ? 0 : 1;
}

function startLine(cluster: Cluster, { nodes, seed }: RunArguments, { definitions }: NamedProject): string {
  const { length } = cluster.parts.machines.controlPlanes;
  const controlPlane = `${length} control-plane ${length === 1 ? 'node' : 'nodes'}`;
  const version = releaseTitle(definitions.release);
  return `cluster ready at ${secondsText(cluster.nowUs)} virtual: ${controlPlane}, ${nodes} workers, seed ${seed}, ${version}`;
}

function runToEnd(cluster: Cluster, until: Until | undefined, stepped: () => void): boolean {
  const limitUs = cluster.nowUs + (until?.limitUs ?? RUN_LIMIT_US);
  if (until === undefined) return cluster.runToIdle(RUN_LIMIT_US, stepped);
  // A condition about an object can change only with a revision; a duration changes with time.
  let looked = -1;
  for (;;) {
    if (cluster.revision !== looked || until.object === undefined) {
      looked = cluster.revision;
      if (until.isMet(cluster)) return true;
    }
    const next = cluster.nextUs();
    if (next === undefined || next > limitUs) {
      cluster.runUntil(limitUs);
      return until.isMet(cluster);
    }
    cluster.step();
    stepped();
  }
}

/** The trace keeps only its newest spans. */
export function droppedStepLines(cluster: Cluster, startUs: number): readonly string[] {
  const [oldest] = cluster.spans(0, cluster.nowUs, 1, false);
  if (oldest === undefined || oldest.startUs < startUs) return [];
  return [`The trace is full, so the steps before ${secondsText(oldest.startUs)} are not shown or counted.`];
}

function outcome(cluster: Cluster, until: Until | undefined, reached: boolean): string {
  const at = `${secondsText(cluster.nowUs)} virtual, revision ${cluster.revision}`;
  if (until === undefined)
    return reached
      ? `${cluster.idle ? 'idle' : 'stopped watching the probes'} at ${at}`
      : `still busy after 10 virtual minutes, at ${at}`;
  if (reached) return `${until.text} reached at ${at}`;
  const missing =
    until.object !== undefined && cluster.objectAt(until.object) === undefined ? ` (there is no ${until.object})` : '';
  return `${until.text} not reached within 10 virtual minutes${missing}, at ${at}`;
}
