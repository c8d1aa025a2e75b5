// Words why one object, or a group of them, does not meet the check `object`.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { objectTexts } from '../../../explain/view-model/object-texts.ts';
import { type CountedWorkload, workloadCounts } from '../../../explain/view-model/workload-counts.ts';
import type { Miss, Words } from '../check.ts';
import { conditionIn, isTrue, type ObjectCheck } from '../object-match.ts';
import { pathOf } from '../selection.ts';
import { differenceOf } from '../subset.ts';
import { conditionsOf, fieldsRead, simpleWish } from './expression-words.ts';
import { contrast, shownValue } from './shown.ts';

export interface Flaw {
  readonly text: string;
  readonly miss: Miss;
}

const WORKLOADS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController']);

/** For an object that does not match. */
export function flawOf(
  candidate: KubeObject,
  { selection, has = {}, condition, where = '' }: ObjectCheck,
  words: Words,
): Flaw {
  const [about, suspect] = [`${selection.kind} ${candidate.metadata.name}`, pathOf(selection, candidate)];
  const difference = differenceOf(candidate, has);
  if (difference !== undefined) {
    const { path, wanted, actual } = difference;
    const miss = { about: `${path} of ${about}`, wanted, actual, ...(/^status|nodeName$/.test(path) && { suspect }) };
    const state = /^status\.(?:readyReplicas|numberReady)$/.test(path) ? stateText(candidate, about) : undefined;
    if (state === undefined) return { text: `${about} has ${difference.text}.`, miss };
    const [right = '', own = ''] = [wanted, actual].map((count) => counted(Number(count) || 0, 'ready pod'));
    const isAsked = workloadCounts(candidate as CountedWorkload).wanted === Number(wanted);
    return {
      text: isAsked ? state : `${state} The goal needs ${right}.`,
      miss: { about, wanted: right, actual: own, suspect },
    };
  }
  const [type = '', wanted = 'True'] = condition?.split('=') ?? [];
  const actual = type === '' ? wanted : conditionIn(candidate, type)?.status;
  if (actual === wanted) return expressionFlaw(candidate, where, words, { about, suspect });
  const text =
    actual === undefined ? `${about} has no condition ${type}.` : `${about} has ${type}=${actual}, not ${wanted}.`;
  const miss = { about: `the condition ${type} of ${about}`, wanted, actual: actual ?? 'not set', suspect };
  return { text: (type === 'Ready' ? stateText(candidate, about) : undefined) ?? text, miss };
}

/** For objects that each match, but fail `together`. */
export function groupFlaw(
  objects: readonly KubeObject[],
  { selection, together = '' }: ObjectCheck,
  words: Words,
): Flaw {
  const wanted = words.wanted ?? 'a different combination';
  const pods = selection.kind === 'Pod' ? (objects as readonly Pod[]) : [];
  const unready = pods.filter((pod) => conditionIn(pod, 'Ready')?.status !== 'True');
  const counts = new Map<string, number>();
  for (const each of objects) {
    const isAboutReadiness = pods.length > 0 && together.includes('Ready') && !together.includes('.image');
    const fields = isAboutReadiness ? '' : fieldsRead(together, each, { isOfList: true });
    const state = isAboutReadiness
      ? unready.includes(each as Pod)
        ? ' not ready'
        : ' ready'
      : fields && ` with ${fields}`;
    counts.set(state, (counts.get(state) ?? 0) + 1);
  }
  const actual = listed(
    [...counts].map(([state, count]) => `${count} ${count === 1 ? selection.kind : selection.plural}${state}`),
  );
  const miss = { wanted, actual, suspect: unready[0] && pathOf(selection, unready[0]) };
  return { text: contrast(`The cluster has ${actual}`, miss), miss };
}

function expressionFlaw(
  candidate: KubeObject,
  where: string,
  words: Words,
  { about, suspect }: { about: string; suspect: string },
): Flaw {
  const failed = conditionsOf(where).find((condition) => !isTrue(condition, candidate)) ?? where;
  const wanted = words.wanted ?? simpleWish(failed) ?? 'something else';
  if (candidate.kind === 'EndpointSlice' && failed.includes('object.endpoints')) {
    const { endpoints, metadata } = candidate as EndpointSlice;
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready === true);
    const pods = failed.includes('targetRef') ? ready.flatMap(({ targetRef }) => targetRef?.name ?? []) : [];
    const actual = `${counted(ready.length, 'ready endpoint')}${pods.length === 0 ? '' : ` (${listed(pods)})`}`;
    const miss = {
      about,
      wanted,
      actual,
      suspect: `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
    };
    return { text: contrast(`${about} has ${actual}`, miss), miss };
  }
  const miss = {
    about,
    wanted,
    actual:
      readyPodsRead(failed, candidate) ||
      routesRead(failed, candidate) ||
      fieldsRead(failed, candidate) ||
      'other settings',
    ...(/object\.\??status/.test(failed) && { suspect }),
  };
  return { text: contrast(`${about} has ${miss.actual}`, miss), miss };
}

/**
 * `2 ready pods`. Empty unless the expression reads only that number. Beginners meet such goals before they know any
 * field.
 */
function readyPodsRead(expression: string, candidate: KubeObject): string {
  if (
    !WORKLOADS.has(candidate.kind) ||
    !/^\s*object\.status\.(?:readyReplicas|numberReady) *[<=>]+ *\d+\s*$/.test(expression)
  )
    return '';
  return counted(workloadCounts(candidate as CountedWorkload).ready, 'ready pod');
}

/** `the route shop.example/ to shop:80`. Empty unless the expression reads only the rules of an Ingress. */
function routesRead(expression: string, candidate: KubeObject): string {
  if (candidate.kind !== 'Ingress' || /object\.(?!spec\.rules)/.test(expression)) return '';
  const routes = ((candidate as Ingress).spec.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).map(({ path = '', pathType, backend: { service } }) => {
      const target =
        service === undefined ? 'a resource' : `${service.name}:${service.port?.number ?? service.port?.name}`;
      return `${host}${path}${expression.includes('pathType') ? ` (${pathType})` : ''} to ${target}`;
    }),
  );
  return routes.length === 0 ? '' : `the ${routes.length === 1 ? 'route' : 'routes'} ${shownValue(routes)}`;
}

/**
 * Undefined for kinds whose state has no short description. It names no cause, because the learner must find that in a
 * drill.
 */
function stateText(candidate: KubeObject, name: string): string | undefined {
  if (candidate.kind === 'Pod' || candidate.kind === 'Job') return `${name}: ${objectTexts(candidate).state}`;
  if (!WORKLOADS.has(candidate.kind)) return undefined;
  const { wanted, ready, total, updated } = workloadCounts(candidate as CountedWorkload);
  const old = total > updated && updated < wanted ? ` Pods of an older version: ${total - updated}.` : '';
  return `${name} asks for ${wanted} ${wanted === 1 ? 'pod' : 'pods'}, and has ${ready} ready.${old}`;
}
