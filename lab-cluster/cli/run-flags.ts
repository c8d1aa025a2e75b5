// Carries out the flags that `kubelab run` and `kubelab try` share: the cluster, the failure of a node, and the output
// files.
import { expectedMessage } from '../base/text/internal-error.ts';
import type { Output } from '../host/node/terminal-output.ts';
import {
  type Cluster,
  type ClusterOptions,
  failureLines,
  historyLimits,
  type ImageDefinition,
  nodeSizeIn,
} from '../index.ts';
import type { RunArguments, TryArguments } from './arguments.ts';
import { readUserImages } from './image-folder.ts';
import { checkOutput, type OutputFile } from './output-file.ts';

type RunFlags = Omit<RunArguments, 'command'>;

export const RUN_LIMIT_US = 600_000_000;
const FAILOVER_US = 370_000_000;
/** A run reads only recent revisions, for its verdicts. */
const ARCHIVE_BYTES = 8 * 1024 * 1024;

export function clusterOptionsOf(args: RunFlags, images: Prepared['images']): ClusterOptions {
  return {
    seed: args.seed,
    workers: args.nodes,
    ...nodeSizeIn(args),
    preset: args.preset,
    runtime: args.runtime,
    images,
    ...historyLimits(),
    archiveBytes: ARCHIVE_BYTES,
    ...(args.maxNodes === undefined ? {} : { maxWorkers: args.maxNodes }),
    ...(args.podLimit === undefined ? {} : { podLimit: args.podLimit }),
    ...(args.etcdMembers === undefined ? {} : { etcdMembers: args.etcdMembers }),
  };
}

/** Without `workers`, a try gives the cluster the size that the application needs. */
export function tryOptionsOf(args: TryArguments, images: Prepared['images']): ClusterOptions {
  const { workers: _, ...unsized } = clusterOptionsOf(args, images);
  return args.hasOwnSize ? { ...unsized, workers: args.nodes } : unsized;
}

interface Prepared {
  readonly images: readonly ImageDefinition[];
  readonly trace: OutputFile | undefined;
  readonly sequence: OutputFile | undefined;
}

export function prepareRun(args: RunFlags): Prepared {
  const { images, tracePath, sequencePath, files, chart } = args;
  const inputs = [...files, ...(chart?.valueFiles ?? [])];
  return {
    trace: tracePath === undefined ? undefined : checkOutput(tracePath, 'trace', inputs),
    sequence: sequencePath === undefined ? undefined : checkOutput(sequencePath, 'svg', inputs),
    images: readUserImages(images, files),
  };
}

/** Prints an expected error, and then returns undefined. */
export function attempt<T>(output: Output, act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return undefined;
  }
}

/** Without heartbeats, a node is not ready after 50 s. Its pods are evicted 300 s later. */
export function failNode(cluster: Cluster, machine: string, stepped: () => void): readonly string[] {
  const offMs = cluster.dateMs;
  cluster.apply({ type: 'machine', machine, change: 'switchOff' });
  const endUs = cluster.nowUs + FAILOVER_US;
  while ((cluster.nextUs() ?? Number.POSITIVE_INFINITY) <= endUs && cluster.step()) stepped();
  cluster.runUntil(endUs);
  cluster.runToIdle(RUN_LIMIT_US, stepped);
  return [
    `${machine} switched off; idle again at ${secondsText(cluster.nowUs)} virtual`,
    ...failureLines(cluster, machine, offMs),
  ];
}

/** Returns false after an error. */
export function writeOutput(output: Output, file: OutputFile | undefined, content: () => string): boolean {
  const write = (): true => {
    file?.write(content());
    return true;
  };
  return attempt(output, write) === true;
}

export function traceText(cluster: Cluster): string {
  const spans = cluster.spans(0, cluster.nowUs, Number.POSITIVE_INFINITY, false);
  return `${JSON.stringify({ traceHash: cluster.traceHash, inputs: cluster.inputs, spans }, undefined, 1)}\n`;
}

export function secondsText(us: number): string {
  return `${(us / 1_000_000).toFixed(3)} s`;
}
