// Reads the inside of a container of docker or podman, for the cluster view.
import { toText } from '../unix/bytes.ts';
import type { BoxAddress, Point } from '../pictures/inside/box-types.ts';
import type { ContainerBox, ShownContainer } from '../pictures/inside/container-types.ts';
import type { Lane, LaneMoment, Lanes } from '../pictures/inside/lane-types.ts';
import type { ContainerRun } from '../clients/docker/engine.ts';

const LOG_LINES = 6;
const MAX_LANES = 4;

/** Without a name in the address, it is the container that has started or ended last. `all` is oldest first. */
export function containerBox(
  all: readonly ContainerRun[],
  address: BoxAddress,
  nowUs: number,
  timeUs?: number,
): ContainerBox {
  const atUs = timeUs ?? nowUs;
  // A rewind of the cluster leaves the computer as it is.
  const runs = all.map((run) => ({
    ...run,
    fromUs: Math.min(run.fromUs, nowUs),
    end: run.end && { ...run.end, atUs: Math.min(run.end.atUs, nowUs) },
  }));
  const changedUs = ({ fromUs, end }: ContainerRun): number => end?.atUs ?? fromUs;
  const run = runs
    .filter(({ name, fromUs }) => fromUs <= atUs && (address.name === '' || name === address.name))
    .map((each) => (each.end !== undefined && each.end.atUs > atUs ? { ...each, end: undefined } : each))
    .sort((a, b) => changedUs(a) - changedUs(b))
    .at(-1);
  const container = run && {
    name: run.name,
    image: run.image,
    command: run.command,
    ports: run.ports,
    state: stateOf(run),
    ip: run.end === undefined ? run.ip : undefined,
    log: timeUs !== undefined && run.end === undefined ? ('past' as const) : logOf(run),
  };
  const title = run === undefined ? 'Your computer' : `Container ${run.name}`;
  const lanes = lanesOfRuns(runs.slice(-MAX_LANES), atUs, nowUs);
  return {
    kind: 'container',
    address,
    atUs,
    title,
    subject: { component: 'kubectl' },
    point: pointOf(run),
    container,
    lanes,
  };
}

function stateOf({ end, isAssumed }: ContainerRun): ShownContainer['state'] {
  if (end === undefined) return isAssumed ? { words: 'assumed', tone: 'assumed' } : { words: 'running', tone: 'good' };
  if (end.code === undefined) return { words: 'not started', tone: 'bad' };
  return { words: `exit code ${end.code}`, tone: isAssumed ? 'assumed' : end.code === 0 ? 'idle' : 'bad' };
}

function logOf(run: ContainerRun): ShownContainer['log'] {
  const bytes = run.readLog();
  if (bytes === undefined) return 'removed';
  const lines = bytes.split('\n').filter((line) => line.trim() !== '');
  const first = lines.slice(0, LOG_LINES).map((line) => toText(line.slice(0, 400)).replace(/\p{Cc}/gu, ' '));
  return { lines: first, more: lines.length - first.length };
}

function pointOf(run: ContainerRun | undefined): Point {
  const point = (tone: Point['tone'], before: string, strong: string, note: string): Point => ({
    tone,
    badge: 'runtime',
    sentence: [before, { strong }, '.'],
    note,
    cardActions: [],
  });
  if (run === undefined)
    return point(
      'plain',
      'A container is ',
      'a running program, started from an image',
      'It appears here when you run one in the terminal.',
    );
  const { name, end } = run;
  if (end !== undefined && end.code === undefined)
    return point('bad', `${name} `, 'could not start', 'The terminal shows why.');
  if (run.isAssumed)
    return point('assumed', `The program of ${name} is `, 'not simulated', 'kubelab assumes that it works.');
  if (end === undefined)
    return point(
      'plain',
      `${name} is `,
      'one program with its own files and network',
      'It runs on your computer, outside the cluster.',
    );
  return end.code === 0
    ? point('plain', 'The program has ended, and ', 'so has its container', 'The exit code 0 means that all went well.')
    : point(
        'bad',
        `The program of ${name} has ended with `,
        `exit code ${end.code}`,
        'Any code but 0 reports a failure, or a signal.',
      );
}

function lanesOfRuns(runs: readonly ContainerRun[], atUs: number, nowUs: number): Lanes {
  const firstUs = Math.min(atUs, runs[0]?.fromUs ?? 0);
  const spanUs = Math.max(10_000_000, nowUs - firstUs);
  const lanes = runs.map((run, index): Lane => {
    const { name, image, fromUs, end, isAssumed } = run;
    return {
      id: String(index),
      name,
      summary: stateOf(run),
      bars: [{ fromUs, toUs: end?.atUs, tone: isAssumed ? 'assumed' : 'run', words: image }],
      marks: end && [{ atUs: end.atUs, kind: end.code === 0 ? 'event' : 'kill', label: stateOf(run).words }],
    };
  });
  const moments = runs.map(
    ({ fromUs, image }): LaneMoment => ({ atUs: fromUs, words: [`run ${image}`, 'run'], tone: 'store' }),
  );
  return { fromUs: Math.max(0, firstUs - spanUs * 0.03), toUs: firstUs + spanUs * 1.08, atUs, nowUs, lanes, moments };
}
