// Saves the newest lines of the logs that `kubectl logs` can show, and loads them again. A state is complete without
// them.
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { loggedBetween, type PrintingPod } from '../../components/node/runtime/container-output.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import { lastLinesOf, type LogChunk, type LogLine } from '../../components/node/runtime/log-chunks.ts';
import { bareId, restoredLog, restoreLog } from '../../components/node/runtime/restored-logs.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import type { Machines } from '../wiring/machines.ts';

/** Among the saved files, the node's name and the container's id follow it. */
const LOG = 'container log/';
const MAX_LINES = 200;
const MAX_LOG_CHARACTERS = 16 * 1024;
/** In a large cluster, each log gets a smaller share of this, but at least its last few lines. */
const MAX_TOTAL_CHARACTERS = 1024 * 1024;
const MIN_LOG_CHARACTERS = 512;
const FIRST_WINDOW_US = 10_000_000;

interface LogSources {
  readonly machines: Machines;
  readonly store: StoreObserver;
  readonly kernel: Kernel;
}

type Texts = Readonly<Record<string, string>>;
/** The third item marks a line without an end. */
type SavedLine = readonly [atUs: Micros, text: string, isPartial?: true];

/**
 * One text for each log that has lines, so that a bookmark stores only the logs that differ from those of the present.
 */
export function saveLogs({ machines, store, kernel }: LogSources): Texts {
  const nodes = new Map(machines.nodes.map((node) => [node.name, node]));
  const logs = store.listAt<Pod>('pods').flatMap((pod) => {
    const node = nodes.get(pod.spec.nodeName ?? '');
    return node === undefined ? [] : readableIds(pod).map((id) => ({ node, id, name: pod.metadata.name }));
  });
  const share = Math.max(MIN_LOG_CHARACTERS, Math.min(MAX_LOG_CHARACTERS, MAX_TOTAL_CHARACTERS / logs.length));
  const files: Record<string, string> = {};
  for (const { node, id, name } of logs) {
    const lines = tailOf(newestLines(node, id, { name, calendar: kernel.calendar }, kernel.nowUs), share);
    if (lines.length > 0) files[`${LOG}${node.name}/${id}`] = JSON.stringify(lines);
  }
  return files;
}

export function isSavedLog(name: string): boolean {
  return name.startsWith(LOG);
}

export function withoutLogs(files: Texts): Texts {
  return Object.fromEntries(Object.entries(files).filter(([name]) => !isSavedLog(name)));
}

/** Leaves out what it cannot read, because a damaged log must not keep a cluster from opening. */
export function loadLogs({ nodes }: Machines, files: Texts): void {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const [name, text] of Object.entries(files)) {
    const [nodeName = '', id = ''] = isSavedLog(name) ? name.slice(LOG.length).split('/') : [];
    const node = byName.get(nodeName);
    if (node !== undefined) restoreLog(node, id, linesIn(text));
  }
}

/** Those of each container's present run, and of the one that `--previous` shows. */
function readableIds({ status: { initContainerStatuses = [], containerStatuses = [] } }: Pod): readonly string[] {
  const idsOf = ({ containerID, lastState }: ContainerStatus): readonly string[] =>
    [containerID, lastState?.terminated?.containerID].flatMap((id) => (id ? [bareId(id)] : []));
  return [...new Set([...initContainerStatuses, ...containerStatuses].flatMap(idsOf))];
}

/** It looks further back only while it has too few lines, so that a long log costs no more than a short one. */
function newestLines(node: Machine, id: string, pod: PrintingPod, nowUs: Micros): readonly LogLine[] {
  const table = containerTable(node);
  const record = table.containers.get(id);
  const restored = restoredLog(node, id) ?? [];
  if (record === undefined) return lastLinesOf(restored, MAX_LINES);
  const endUs = record.state === 'exited' ? record.finishedAtUs : nowUs;
  for (let windowUs = FIRST_WINDOW_US; ; windowUs *= 8) {
    const logged = loggedBetween(table, record, pod, endUs - windowUs, nowUs);
    const isWhole = endUs - windowUs < record.startedAtUs;
    const lines = lastLinesOf(isWhole ? [...restored, ...logged] : logged, MAX_LINES);
    if (isWhole || lines.length === MAX_LINES) return lines;
  }
}

/** A last line that is too long by itself is cut. */
function tailOf(lines: readonly LogLine[], maxCharacters: number): readonly SavedLine[] {
  const tail: SavedLine[] = [];
  let left = maxCharacters;
  for (const { atUs, text, isPartial } of lines.toReversed()) {
    if (text.length > left && tail.length > 0) break;
    const kept = text.slice(0, left);
    tail.push(isPartial ? [atUs, kept, true] : [atUs, kept]);
    left -= kept.length;
  }
  return tail.reverse();
}

function linesIn(text: string): readonly LogChunk[] {
  const isLine = (line: unknown): line is SavedLine =>
    Array.isArray(line) && Number.isSafeInteger(line[0]) && typeof line[1] === 'string';
  try {
    const saved = (JSON.parse(text) as unknown[]).filter(isLine);
    return saved.map(([atUs, line, isPartial]) => ({ atUs, text: isPartial === true ? line : `${line}\n` }));
  } catch {
    return [];
  }
}
