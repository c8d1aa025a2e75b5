// Writes the status that cluster-autoscaler shows in its ConfigMap. Models
// cluster-autoscaler/clusterstate/api/types.go.
import type { GroupLimits } from './scale-up.ts';

export interface GroupState extends GroupLimits {
  readonly name: string;
  /** The size that the provider aims at. */
  readonly target: number;
  readonly ready: number;
  readonly unready: number;
  /** Machines without a Node. */
  readonly unregistered: number;
  readonly isGrowing: boolean;
  /** How many nodes are not needed. */
  readonly candidates: number;
}

/** The times at which each part last changed its status. */
export type Transitions = Readonly<Record<'health' | 'scaleUp' | 'scaleDown', string>>;

/** Simplified: the cluster has one group, so both parts show the same numbers. */
export function statusText(state: GroupState, now: string, since: Transitions): string {
  const { name, target, minimum, maximum, ready, unready, unregistered, isGrowing, candidates } = state;
  const times = (part: keyof Transitions): readonly string[] => [
    `lastProbeTime: "${now}"`,
    `lastTransitionTime: "${since[part]}"`,
  ];
  const nodeCounts = [
    'nodeCounts:',
    '  registered:',
    `    total: ${ready + unready}`,
    `    ready: ${ready}`,
    '    notStarted: 0',
    ...(unready === 0 ? [] : ['    unready:', `      total: ${unready}`, '      resourceUnready: 0']),
    '  longUnregistered: 0',
    `  unregistered: ${unregistered}`,
  ];
  const section = (title: string, lines: readonly string[]): readonly string[] => [
    `${title}:`,
    ...lines.map((line) => `  ${line}`),
  ];
  const size = [`cloudProviderTarget: ${target}`, `minSize: ${minimum}`, `maxSize: ${maximum}`];
  const scaling = [
    ...section('scaleUp', [`status: ${isGrowing ? 'InProgress' : 'NoActivity'}`, ...times('scaleUp')]),
    ...section('scaleDown', [
      `status: ${candidates > 0 ? 'CandidatesPresent' : 'NoCandidates'}`,
      ...(candidates > 0 ? [`candidates: ${candidates}`] : []),
      ...times('scaleDown'),
    ]),
  ];
  const health = (more: readonly string[]): readonly string[] =>
    section('health', ['status: Healthy', ...nodeCounts, ...more, ...times('health')]);
  const group = [`name: ${name}`, ...health(size), ...scaling].map(
    (line, index) => `${index === 0 ? '- ' : '  '}${line}`,
  );
  return [
    `time: ${now.replace('T', ' ').replace('Z', '')} +0000 UTC`,
    'autoscalerStatus: Running',
    ...section('clusterWide', [...health([]), ...scaling]),
    'nodeGroups:',
    ...group,
    '',
  ].join('\n');
}
