// `object`: objects exist, and have certain fields.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { compileExpression } from '../../../api/cel/environment.ts';
import { fromJson } from '../../../api/cel/values.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { objectTexts } from '../../../cluster/view/object-texts.ts';
import { type CountedWorkload, workloadCounts } from '../../../cluster/view/workload-counts.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import { defineCheck, type Verdict } from '../check.ts';
import { inCluster, noneText, readSelection, type Selection, selected } from '../selection.ts';
import { differenceOf } from '../subset.ts';

interface ObjectCheck {
  readonly selection: Selection;
  readonly has: unknown;
  readonly condition: string | undefined;
  readonly where: string | undefined;
  readonly together: string | undefined;
  readonly least: number;
  readonly most: number;
  readonly countsDeleted: boolean;
}

const SCOPE = { params: false, authorizer: false };
const COST_LIMIT = 1_000_000;
const WORKLOADS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController']);

/** Makes the text only for the one object that the verdict names. */
type Flaw = () => string;

export const object = defineCheck<ObjectCheck>({
  key: 'object',
  read(reader) {
    const selection = readSelection(reader, 'object');
    const has = reader.value('has');
    if (has !== undefined && !isPlainObject(has))
      reader.addProblem('has', 'must be a map: a part of the object, such as {spec: {replicas: 3}}');
    const condition = reader.text('condition');
    if (condition !== undefined && !/^[\w./-]+(?:=(?:True|False|Unknown))?$/.test(condition))
      reader.addProblem('condition', 'must be a type such as Ready, or Ready=False');
    const where = readExpression(reader, 'where', (text) => text);
    // Expressions know only the variable `object`, so a macro gives the list its name.
    const together = readExpression(reader, 'together', (text) => `[object].all(objects, ${text})`);
    const countsDeleted = JSON.stringify([has, where]).includes('deletionTimestamp');
    return { selection, has, condition, where, together, countsDeleted, ...readCount(reader) };
  },
  test(written, { cluster }): Verdict {
    const check = { ...written, selection: inCluster(cluster, written.selection) };
    const { selection, least, most, together } = check;
    const all = selected(cluster, selection).filter(({ metadata }) => check.countsDeleted || metadata.deletionTimestamp === undefined);
    const flaws = all.map((each) => flawOf(each, check));
    const matching = all.filter((_, index) => flaws[index] === undefined);
    const isCounted = matching.length >= least && matching.length <= most;
    const holds = isCounted && (together === undefined || isTrue(together, matching));
    if (all.length === 0) return { holds, text: labelText(cluster, selection) ?? noneText(selection) };
    if (most === 0 && matching.length > 0) return { holds, text: `${selection.kind} ${matching[0]?.metadata.name} exists.` };
    if (isCounted && !holds) return { holds, text: groupText(matching, selection, together ?? '') };
    // Without a name or labels, `where` picks the objects that the goal is about. Naming another one would mislead the learner.
    const picks = selection.name === '' && selection.labels === '' ? check.where : undefined;
    const flawed = all.filter((each, index) => flaws[index] !== undefined && (picks === undefined || isTrue(picks, each)));
    // During a rollout, the newest pod shows what the learner has just changed.
    const [newest] = flawed.toSorted((a, b) => dateOf(b.metadata.creationTimestamp) - dateOf(a.metadata.creationTimestamp));
    const flaw = newest === undefined ? undefined : flaws[all.indexOf(newest)]?.();
    if (flaw === undefined && matching.length === 0) return { holds, text: `No ${selection.kind} meets this goal.` };
    if (all.length === 1 && least <= 1) return { holds, text: flaw ?? `${selection.kind} ${all[0]?.metadata.name} exists.` };
    const count = `${matching.length} of ${all.length} ${selection.plural} ${matching.length === 1 ? 'matches' : 'match'}.`;
    return {
      holds,
      text:
        matching.length === all.length
          ? `There ${all.length === 1 ? `is 1 such ${selection.kind}` : `are ${all.length} such ${selection.plural}`}.`
          : `${count} ${flaw ?? ''}`.trimEnd(),
    };
  },
});

/** For a named object that exists, but with other labels. */
function labelText(cluster: Cluster, selection: Selection): string | undefined {
  const { kind, name, labels } = selection;
  const [found] = name === '' || labels === '' ? [] : selected(cluster, { ...selection, labels: '' });
  if (found === undefined || found.metadata.deletionTimestamp !== undefined) return undefined;
  const keys = new Set(labels.split(/[\s,=!()]+/));
  const own = Object.entries(found.metadata.labels ?? {}).flatMap(([key, value]) => (keys.has(key) ? [`${key}=${value}`] : []));
  return own.length === 0 ? `${kind} ${name} does not have ${labels}.` : `${kind} ${name} has ${own.join(',')}, not ${labels}.`;
}

function flawOf(candidate: KubeObject, { selection, has, condition, where }: ObjectCheck): Flaw | undefined {
  const name = `${selection.kind} ${candidate.metadata.name}`;
  const difference = has === undefined ? undefined : differenceOf(candidate, has);
  if (difference !== undefined)
    return () => (difference.startsWith('status.readyReplicas') ? stateText(candidate, name) : undefined) ?? `${name} has ${difference}.`;
  if (condition !== undefined) {
    const [type, wanted = 'True'] = condition.split('=');
    const { status } = candidate as { readonly status?: { readonly conditions?: readonly Condition[] } };
    const actual = status?.conditions?.find((each) => each.type === type)?.status;
    const text = actual === undefined ? `${name} has no condition ${type}.` : `${name} has ${type}=${actual}.`;
    if (actual !== wanted) return () => (type === 'Ready' ? stateText(candidate, name) : undefined) ?? text;
  }
  if (where === undefined || isTrue(where, candidate)) return undefined;
  const readsStatus = where.includes('object.status');
  const readsSettings = /object\.(?!status|spec\.replicas|metadata\.generation)/.test(where);
  if (candidate.kind === 'EndpointSlice' && where.includes('object.endpoints'))
    return () => `${name} has ${endpointsText(candidate as EndpointSlice)}.`;
  if (!readsStatus) return () => `${name} ${fieldText(candidate, where) ?? 'exists, but with different settings'}.`;
  return () => {
    const state = stateText(candidate, name);
    if (state === undefined) return `${name} ${fieldText(candidate, where) ?? 'exists, but has not reached this state'}.`;
    return readsSettings ? `${state} The goal also checks its settings.` : state;
  };
}

/** `has spec.replicas 3`, if the expression reads only one field, and that field has a short value. */
function fieldText(candidate: KubeObject, expression: string): string | undefined {
  const [path, ...others] = new Set(expression.match(/(?<=\bobject\.)\w+(?:\.\w+\b(?!\()|\[\d+\])*/g));
  if (path === undefined || others.length > 0) return undefined;
  let value: unknown = candidate;
  for (const key of path.match(/\w+/g) ?? [])
    value = Array.isArray(value) ? value[Number(key)] : isPlainObject(value) ? value[key] : undefined;
  const isShort = typeof value === 'number' || typeof value === 'boolean' || (typeof value === 'string' && /^.{1,60}$/.test(value));
  return isShort ? `has ${path} ${String(value)}` : undefined;
}

/** For pods, what a learner compares: how many are ready, and which images they run. */
function groupText(objects: readonly KubeObject[], { kind, plural }: Selection, together: string): string {
  const general = `The ${plural} exist, but together they do not meet this goal.`;
  if (kind !== 'Pod') return general;
  const pods = objects as readonly Pod[];
  if (together.includes('.image')) {
    const images = new Set(pods.flatMap(({ spec }) => spec.containers.map(({ image }) => image)));
    return `Pods: ${pods.length}, with ${[...images].join(' and ')}.`;
  }
  const ready = pods.filter(({ status }) => status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True'));
  return together.includes('Ready') ? `${ready.length} of ${pods.length} pods are ready.` : general;
}

function endpointsText({ endpoints }: EndpointSlice): string {
  const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready === true).length;
  return `${ready} ready ${ready === 1 ? 'endpoint' : 'endpoints'}`;
}

/** Undefined for kinds whose state has no short description. It names no cause, because the learner must find that in a drill. */
function stateText(candidate: KubeObject, name: string): string | undefined {
  if (candidate.kind === 'Pod' || candidate.kind === 'Job') return `${name}: ${objectTexts(candidate).state}`;
  if (!WORKLOADS.has(candidate.kind)) return undefined;
  const { wanted, ready, total, updated } = workloadCounts(candidate as CountedWorkload);
  const old = total > updated && updated < wanted ? ` Pods of an older version: ${total - updated}.` : '';
  return `${name} asks for ${wanted} ${wanted === 1 ? 'pod' : 'pods'}, and has ${ready} ready.${old}`;
}

function isTrue(expression: string, value: unknown): boolean {
  const compiled = compileExpression(expression, SCOPE);
  return 'program' in compiled && compiled.program((name) => (name === 'object' ? fromJson(value) : undefined), COST_LIMIT).value === true;
}

function readExpression(reader: FieldReader, field: string, wrap: (text: string) => string): string | undefined {
  const text = reader.text(field);
  if (text === undefined) return undefined;
  const compiled = compileExpression(wrap(text), SCOPE);
  if ('problem' in compiled) reader.addProblem(field, `is not valid CEL: ${compiled.problem.split('\n')[0]}`);
  return wrap(text);
}

function readCount(reader: FieldReader): { readonly least: number; readonly most: number } {
  const written = reader.value('count') ?? '>=1';
  const [, sign = '', digits] = /^(>=|<=|>|<)? ?(\d{1,6})$/.exec(typeof written === 'string' ? written : JSON.stringify(written)) ?? [];
  if (digits === undefined) reader.addProblem('count', "must be a whole number, or a string such as '>=2' or '<5'");
  const count = Number(digits ?? 1);
  const margin = sign.length === 1 ? 1 : 0;
  if (sign.startsWith('>')) return { least: count + margin, most: Number.POSITIVE_INFINITY };
  return { least: sign === '' ? count : 0, most: count - margin };
}
