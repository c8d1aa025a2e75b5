// Writes the first version of a lesson from a recording: runs the teacher's commands, and turns what they changed into
// goals.
import { stringify } from 'yaml';
import type { Catalog } from '../../api/catalog.ts';
import { isServedGroup } from '../../api/registry.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { AuditEvent } from '../../components/apiserver/audit/audit-record.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { workloadCounts } from '../../explain/view-model/workload-counts.ts';
import type { Lesson } from './lesson.ts';
import { type LessonRun, startHeadless } from './lesson-run.ts';
import { containsPart } from './subset.ts';
import { type Typed, typedFields } from './typed-fields.ts';
import { choiceIn, type ReleaseChoice } from '../../api/shared/releases/choice.ts';

export interface Recording extends ReleaseChoice {
  readonly title: string;
  readonly steps: readonly { readonly title: string; readonly script: string }[];
  /** The files that the scripts read. */
  readonly files?: Readonly<Record<string, string>> | undefined;
}

type Draft = Readonly<Record<string, unknown>>;

const READS = new Set(['get', 'list', 'watch']);
const WORKLOADS = new Set(['Deployment', 'StatefulSet', 'ReplicaSet']);
const EMPTY: Lesson = {
  kind: 'lesson',
  title: '',
  revision: '',
  chapter: '',
  exams: [],
  summary: '',
  minutes: 10,
  cluster: {},
  start: '',
  tasks: [],
  review: [],
  files: {},
  setup: {},
  images: {},
};

/** Returns the text of a lesson.yaml. */
export function draftLesson({ title, steps, files = {}, ...choice }: Recording): string {
  const cluster = choiceIn(choice);
  const run = startHeadless({ ...EMPTY, cluster }, files);
  const tasks = steps.map((step) => ({
    title: step.title,
    text: 'Say here what the learner must do, and what to watch.',
    goals: goalsOf(run, step.script, files),
    solution: `${step.script.trimEnd()}\n`,
  }));
  const head = '# A recorded lesson. Edit the texts, remove fields that the goals need not ask for, and add hints.\n';
  return (
    head +
    stringify(
      {
        title,
        summary: 'Say in one sentence what the learner will do.',
        minutes: 5 * steps.length,
        ...(cluster.kubernetes && { cluster }),
        tasks,
      },
      { lineWidth: 0 },
    )
  );
}

function goalsOf(run: LessonRun, script: string, files: Readonly<Record<string, string>>): readonly Draft[] {
  const { cluster } = run.progress;
  const requests: AuditEvent[] = [];
  const { nowUs: beforeUs, inputs } = cluster;
  const knownInputs = inputs.length;
  const endAudit = cluster.onAudit((event) => {
    const isOwn = event.sourceIPs[0] === cluster.parts.machines.laptop.address && event.objectRef !== undefined;
    if (isOwn && (event.responseStatus?.code ?? 400) < 400) requests.push(event);
  });
  run.type(script);
  run.wait(1_000);
  endAudit();
  const writes = requests.filter(({ verb }) => !READS.has(verb));
  const { catalog } = cluster.parts.store;
  const namedFiles = /\s-(?:f|k|-filename|-patch-file|-from-(?:env-)?file)/.test(script) ? Object.values(files) : [];
  const byObject = new Map(writes.map((write) => [pathOf(write, catalog), write]));
  const goals = [...byObject.keys()].flatMap((path) => {
    const own = writes.filter((write) => pathOf(write, catalog) === path);
    const typed = { bodies: own.map(({ requestObject }) => requestObject), script, files: namedFiles };
    const goal = goalOf(own[0] as AuditEvent, [cluster.objectAt(path, beforeUs), cluster.objectAt(path)], typed);
    return goal === undefined ? [] : [goal];
  });
  const all = [...goals, ...processGoals(cluster, knownInputs)];
  const last = requests.at(-1);
  if (all.length > 0) return all;
  return last === undefined ? [{ title: 'You sent a request', sent: 'any' }] : [requestGoal(last)];
}

function pathOf(request: AuditEvent, catalog: Catalog): string {
  const { namespace = '', name } = request.objectRef ?? {};
  const collection = collectionOf(request);
  return catalog.kindOfCollection(collection)?.namespaced === true
    ? `${collection}/${namespace}/${name}`
    : `${collection}/${name}`;
}

/** The plural, or the name of a custom kind's CRD. */
function collectionOf({ objectRef }: AuditEvent): string {
  const { resource = '', apiGroup = '' } = objectRef ?? {};
  return isServedGroup(apiGroup) ? resource : `${resource}.${apiGroup}`;
}

function goalOf(
  request: AuditEvent,
  [before, after]: readonly (KubeObject | undefined)[],
  typed: Omit<Typed, 'name'>,
): Draft | undefined {
  const known = after ?? before;
  if (known === undefined) return undefined;
  // The learner's pods will have other names.
  if (controllerOf(known) !== undefined) return requestGoal(request);
  const { kind, metadata } = known;
  const place = {
    object: `${collectionOf(request).includes('.') ? collectionOf(request) : kind.toLowerCase()}/${metadata.name}`,
    ...((metadata.namespace ?? 'default') !== 'default' && { namespace: metadata.namespace }),
  };
  const name = `The ${kind} ${metadata.name}`;
  if (after === undefined) return { title: `${name} is gone`, ...place, count: 0 };
  const different =
    before === undefined
      ? changedPart(undefined, ownFields(request.requestObject))
      : changedPart(ownFields(before), ownFields(after));
  const changed = typedFields(different, { ...typed, name: metadata.name });
  const fields = isPlainObject(changed) && containsPart(after, changed) ? changed : undefined;
  if (before !== undefined && fields === undefined) return undefined;
  const ready = WORKLOADS.has(kind) ? workloadCounts(after as Parameters<typeof workloadCounts>[0]).ready : 0;
  const has = { ...fields, ...(ready > 0 && { status: { readyReplicas: ready } }) };
  return {
    title: `${name} ${before === undefined ? 'exists' : 'is changed'}`,
    ...place,
    ...(Object.keys(has).length > 0 && { has }),
  };
}

function requestGoal(request: AuditEvent): Draft {
  const { verb, objectRef } = request;
  const resource = [collectionOf(request), objectRef?.subresource].filter((part) => part !== undefined).join('/');
  return { title: `You sent a request to ${verb} ${resource}`, requested: verb, resource };
}

function processGoals(cluster: Cluster, knownInputs: number): readonly Draft[] {
  const processes = cluster.inputs.slice(knownInputs).flatMap(({ input }) => {
    if (input.type === 'kill' || input.type === 'restart') return [input.process];
    return input.type === 'machine' && input.change.startsWith('switch') ? [`kubelet/${input.machine}`] : [];
  });
  return [...new Set(processes)].map((running) =>
    cluster.parts.kernel.isRunning(running)
      ? { title: `${running} runs`, running }
      : { title: `${running} is stopped`, not: { running } },
  );
}

function ownFields(object: unknown): Draft {
  if (!isPlainObject(object)) return {};
  const { apiVersion: _version, kind: _kind, status: _status, metadata, ...rest } = object;
  return { metadata: { labels: isPlainObject(metadata) ? metadata['labels'] : undefined }, ...rest };
}

/** The part of `after` that differs from `before`, as `has` takes it. Undefined if there is none. */
function changedPart(before: unknown, after: unknown): unknown {
  if (deepEqual(before, after) || (before === undefined && after === null)) return undefined;
  if (after === undefined) return null;
  if (Array.isArray(after)) {
    const old: readonly unknown[] = Array.isArray(before) ? before : [];
    const items = after.flatMap((item: unknown) =>
      old.some((each) => deepEqual(each, item)) ? [] : [changedItem(old, item)],
    );
    return items.length === 0 ? undefined : items;
  }
  if (!isPlainObject(after)) return after;
  const old = isPlainObject(before) ? before : {};
  // An annotation of a pod template holds the time of a restart.
  const keys = [...new Set([...Object.keys(after), ...Object.keys(old)])].filter((key) => key !== 'annotations');
  const entries = keys
    .map((key) => [key, changedPart(old[key], after[key])] as const)
    .filter(([, part]) => part !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function changedItem(old: readonly unknown[], item: unknown): unknown {
  if (!isPlainObject(item)) return item;
  const { name } = item;
  const part = changedPart(
    old.find((each) => name !== undefined && isPlainObject(each) && each['name'] === name),
    item,
  );
  return { ...(name !== undefined && { name }), ...(isPlainObject(part) && part) };
}
