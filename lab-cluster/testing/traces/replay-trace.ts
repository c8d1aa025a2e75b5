// Types a recorded kubectl session again in a simulated cluster, and compares what happened.
import type { Pod } from '../../api/core/pod/types.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import type { Cluster, ImageDefinition } from '../../index.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { readImage } from '../../components/node/images/image-file.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { type Comparison, compareWrites } from '../oracle/compare-writes.ts';
import { readCommandLine } from './command-line.ts';
import { findCommand } from './commands/registry.ts';
import { kindNamed } from './define-command.ts';
import { compareFinals } from './finals.ts';
import { Names } from './names.ts';
import { inputsOf, isStandbyNote } from './notes.ts';
import type { RecordedStep, Recording } from './recording.ts';
import { Terminal } from './terminal.ts';
import { recordedWrites, simulatedWrites, withoutChanceRepeats } from './writes.ts';

export interface ReplayedTrace {
  readonly cluster: Cluster;
  readonly comparison: Comparison;
  /** The commands and notes that could not be repeated, and why. */
  readonly notRepeated: readonly string[];
}

/** A cluster starts and pulls its images in less time. */
const PREPARATION_MS = 300_000;
/** The size of the nodes in recordings that describe their nodes. */
const RECORDED_CPUS = 2;

export async function replayTrace(recording: Recording): Promise<ReplayedTrace> {
  const images = pulledImages(recording);
  const startMs = Date.parse(recording.startedAt);
  // Schedules and time stamps depend on the date, so the session begins at the recorded one.
  // The recording starts the second instances later, but until the first ones end, they only wait.
  const standby = recording.steps.some(({ note }) => isStandbyNote(note ?? ''));
  const size = recording.nodes === undefined ? {} : { nodeCpus: RECORDED_CPUS };
  const cluster = bootedCluster({
    seed: 1,
    calendarMs: startMs - PREPARATION_MS,
    images: images.flatMap(unlisted),
    standby,
    ...size,
  });
  const terminal = new Terminal(cluster, recording.namespace);
  // The recorded clusters had no provider, so claims without a class found none.
  cluster.apply({
    type: 'api',
    request: { method: 'DELETE', path: '/apis/storage.k8s.io/v1/storageclasses/standard' },
  });
  pullImages(terminal, images);
  // The recorded clusters had no metrics server.
  terminal.send({ method: 'DELETE', path: '/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io' });
  terminal.create(kindNamed('namespace'), {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: recording.namespace },
  });
  terminal.waitMs(startMs - cluster.dateMs);
  const { nowUs: startUs, revision } = cluster;
  const notRepeated = await repeatSteps(terminal, recording);
  terminal.waitMs(restMs(recording));
  const expected = recordedWrites(recording);
  const found = simulatedWrites(cluster, recording, startUs);
  const writes = compareWrites(withoutChanceRepeats(expected, found), withoutChanceRepeats(found, expected));
  const finals = compareFinals(recording, terminal, revision);
  const comparison = {
    matched: writes.matched + finals.matched,
    total: writes.total + finals.total,
    differences: [...writes.differences, ...finals.differences],
  };
  return { cluster, comparison, notRepeated };
}

/** How long the recording went on after the last command. */
function restMs({ steps, writes, watch }: Recording): number {
  const last = steps.at(-1);
  const endMs = (last?.atMs ?? 0) + (last?.ms ?? (last?.waitSeconds ?? 0) * 1000);
  return Math.max(0, (writes.at(-1)?.t ?? 0) - endMs, (watch.at(-1)?.t ?? 0) - endMs);
}

async function repeatSteps(terminal: Terminal, recording: Recording): Promise<readonly string[]> {
  const names = new Names(recording, terminal);
  const notRepeated: string[] = [];
  for (const step of recording.steps) {
    const { atMs, cmd, note, waitSeconds } = step;
    try {
      terminal.user = userOf(recording, step);
      if (cmd !== undefined)
        await type(terminal, names.translate(cmd, atMs), names.translate(step.stdin ?? '', atMs), step);
      else if (waitSeconds !== undefined) terminal.waitMs(waitSeconds * 1000);
      else if (note) for (const input of inputsOf(note)) terminal.cluster.apply(input);
    } catch (error) {
      notRepeated.push(`${cmd ?? note ?? ''}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return notRepeated;
}

/** Most of a command's time passes before its first request: kubectl starts, and reads what the server offers. */
const START_SHARE = 0.7;

async function type(terminal: Terminal, text: string, stdin: string, { ms = 0 }: RecordedStep): Promise<void> {
  const line = readCommandLine(text, stdin);
  const found = findCommand(line.words);
  if (found === undefined) throw new Error('this command is not known');
  const startMs = Math.min(ms, 100) * START_SHARE;
  terminal.waitMs(startMs);
  const beganUs = terminal.cluster.nowUs;
  await found.command.run(terminal, { ...line, words: line.words.slice(found.length) });
  // A command that waited for the cluster takes as long as it needs here. Others take the recorded time.
  const tookMs = (terminal.cluster.nowUs - beganUs) / 1000;
  if (tookMs < 30) terminal.waitMs(Math.max(0, Math.min(ms, 500) - startMs - tookMs));
}

/**
 * A recording names the user of a command only in the writes that it caused. The description of `rbac` names the group.
 */
function userOf({ writes }: Recording, { atMs, ms = 0 }: RecordedStep): UserInfo | undefined {
  const write = writes.find(({ t, userAgent }) => t >= atMs && t <= atMs + ms && userAgent.split('/')[0] === 'kubectl');
  if (write === undefined || write.actor === 'kubectl') return undefined;
  return { name: write.actor, groups: ['developers', 'system:authenticated'] };
}

/** The images that the recorded nodes had, or could pull. */
function pulledImages({ watch }: Recording): readonly string[] {
  const messages = watch
    .filter(({ fields }) => fields['event'] === 'Pulled')
    .map(({ fields }) => String(fields['message']));
  return [...new Set(messages.flatMap((message) => /image "([^"]+)"/.exec(message)?.[1] ?? []))];
}

/** Recorded nodes had images of their own, which no registry has. They run until they are stopped. */
function unlisted(name: string): readonly ImageDefinition[] {
  const found = new ImageCatalogue().find(name);
  if (found === undefined || !('missing' in found)) return [];
  const read = readImage({ image: name.replace(/:[^/]*$/, '') });
  return read.ok ? [read.image] : [];
}

/** Runs a pod with all images on every node, so that later pods find them there. */
function pullImages(terminal: Terminal, images: readonly string[]): void {
  if (images.length === 0) return;
  const pods = kindNamed('pods');
  const containers = images.map((image, index) => ({ name: `c${index}`, image, command: ['true'] }));
  const other = new Terminal(terminal.cluster, 'kube-public');
  const names = terminal.list(kindNamed('nodes')).map(({ metadata }) => metadata.name);
  for (const node of names) {
    const spec = { nodeName: node, restartPolicy: 'Never', containers };
    other.create(pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name: node }, spec });
  }
  const isDone = (pod: Pod): boolean => pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed';
  other.waitUntil(() => (other.list(pods) as readonly Pod[]).every(isDone), 120);
  for (const name of names) other.send({ method: 'DELETE', path: other.pathOf(pods, name) });
}
