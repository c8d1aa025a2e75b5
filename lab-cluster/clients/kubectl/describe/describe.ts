// Describes an object as `kubectl describe` prints it, for our kubectl and for the editor.
// Models kubectl/pkg/describe.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { alignTabs, escapeTerminal } from '../print/tab-writer.ts';
import { resourceByKind } from '../resources.ts';
import { accessDescribers } from './access.ts';
import { type Lines, type Reading, readList } from './describer.ts';
import { Fields } from './fields.ts';
import { genericLines } from './generic.ts';
import { limitDescribers } from './limits.ts';
import { eventLines } from './lines.ts';
import { networkDescribers } from './network.ts';
import { nodeDescriber } from './node.ts';
import { podDescriber } from './pod.ts';
import { storageDescribers } from './storage.ts';
import { workloadDescribers } from './workloads.ts';

const describers = [
  podDescriber,
  nodeDescriber,
  ...workloadDescribers,
  ...networkDescribers,
  ...storageDescribers,
  ...accessDescribers,
  ...limitDescribers,
];

export interface DescribeOptions {
  readonly nowMs: number;
  /** That of kubectl. */
  readonly release: Release;
  readonly showsEvents: boolean;
  /** Lines to add at the end, aligned with the others. */
  readonly more?: Lines;
}

export function* describeObject(
  described: KubeObject,
  { nowMs, release, showsEvents, more = [] }: DescribeOptions,
): Reading<string> {
  const object = new Fields(described);
  // A custom kind can have the name of a built-in one.
  const isBuiltIn = resourceByKind(described.apiVersion, described.kind) !== undefined;
  const describer = isBuiltIn ? describers.find(({ kind }) => kind === described.kind) : undefined;
  const own = describer === undefined ? genericLines(object, release) : describer.lines(object, nowMs, release);
  const lines = 'next' in own ? yield* own : own;
  const events =
    showsEvents && describer?.omitsEvents !== true ? eventLines(yield* eventsOf(object), nowMs, release) : [];
  return alignTabs(escapeTerminal(`${[...lines, ...events, ...more].join('\n')}\n`), { padding: 2, minWidth: 0 });
}

function* eventsOf(object: Fields): Reading<readonly Fields[]> {
  const name = object.name.replace(/[\\,=]/g, '\\$&');
  const events = yield* readList('events', object.namespace, {
    fieldSelector: `involvedObject.name=${name},involvedObject.kind=${object.text('kind')}`,
  });
  // A kubelet knows neither the uid of its node nor that of a mirror pod.
  const uids = [
    object.entry('metadata.annotations', 'kubernetes.io/config.mirror') ?? object.text('metadata.uid'),
    ...(object.text('kind') === 'Node' ? [object.name] : []),
  ];
  return uids.flatMap((uid) => events.filter((event) => event.text('involvedObject.uid') === uid));
}
