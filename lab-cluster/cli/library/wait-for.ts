// The library's `waitFor`. It reads the store, so it also works while a fault has ended the API server.
import { types } from 'node:util';
import { parseDurationMs } from '../../base/text/duration.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { whyLines } from '../../features/cluster-commands/why-lines.ts';
import { check, flag, isText } from '../../host/methods/checks.ts';
import { type Cluster, findAmong, type KubeObject } from '../../index.ts';
import { conditionsOf, isReady } from '../condition.ts';
import { checkArgument, checkOptions, duration, namespaceName } from './arguments.ts';
import { type LibraryContext, publicCopy } from './context.ts';
import type { Condition, KubernetesObject, WaitOptions } from './public-types.ts';

const objectName = check(
  'KIND/NAME, such as "deployment/web"',
  (value) => isText(value) && /^[^/]+\/[^/]+$/.test(value),
);
const CONDITION = /^(?:exists|ready|deleted|condition=[^=\s]+(?:=(?:True|False|Unknown))?)$/i;
const knownCondition = check(
  '"exists", "ready", "deleted", "condition=TYPE", "condition=TYPE=False" or a function',
  (value) => typeof value === 'function' || (isText(value) && CONDITION.test(value)),
);
const REAL_TIME_HINT = 'If code outside the cluster must act first, use the option realTime.';

export async function waitFor(
  { lab: { cluster }, waits, warn }: LibraryContext,
  object: string,
  condition: Condition | 'deleted',
  options: WaitOptions = {},
): Promise<KubernetesObject | undefined> {
  checkArgument('waitFor: the object', object, objectName);
  checkArgument('waitFor: the condition', condition, knownCondition);
  checkOptions('waitFor', options, { namespace: namespaceName, timeout: duration, realTime: flag });
  const { namespace = 'default', realTime = false, timeout = realTime ? '10s' : '10m' } = options;
  const path = storedPath(cluster, object, namespace);
  const holds = typeof condition === 'function' ? userTest(condition) : namedTest(condition.toLowerCase());
  let found: KubeObject | undefined;
  const isMet = (): boolean => {
    const before = found;
    found = cluster.objectAt(path);
    return (found === undefined || found !== before) && holds(found);
  };
  if (!(await waits.until({ limitMs: Number(parseDurationMs(timeout)), skipsTime: !realTime, isMet }))) {
    const why = cluster.why(path);
    const head = `${object} did not meet ${typeof condition === 'function' ? 'the condition' : `"${condition}"`} within ${timeout}.`;
    const causes = why === undefined ? [`There is no ${path}.`] : whyLines(why);
    throw new Error([head, ...causes, ...(realTime ? [] : [REAL_TIME_HINT])].join('\n'));
  }
  if (found === undefined) return undefined;
  // The status of other objects may come from the user's own operator, which the simulation does not know.
  if (condition !== 'exists' && workloadOf(found) !== undefined)
    for (const text of cluster.why(path)?.assumed ?? []) warn(`${object} rests on an assumption: ${text}`);
  return publicCopy(found);
}

/** The kind may have its group, as in `certificate.cert-manager.io`. */
function storedPath(cluster: Cluster, object: string, namespace: string): string {
  const [word = '', name = ''] = object.split('/');
  const [short = '', ...group] = word.split('.');
  const { kinds } = cluster.parts.store.catalog;
  const kind = findAmong(
    kinds.filter((each) => group.length === 0 || each.group === group.join('.')),
    short,
  );
  if (kind === undefined) throw new Error(`waitFor: the server doesn't have a resource type "${word}"`);
  return [kind.collection, ...(kind.namespaced ? [namespace] : []), name].join('/');
}

type Test = (object: KubeObject | undefined) => boolean;

function userTest(condition: (object: KubernetesObject) => unknown): Test {
  return (object) => {
    const result = object !== undefined && condition(publicCopy(object));
    // A promise would always count as true.
    if (types.isPromise(result)) throw new TypeError('waitFor: the condition must return a boolean, not a promise');
    return Boolean(result);
  };
}

function namedTest(condition: string): Test {
  const [word = '', type = 'ready', status = 'true'] = condition.split('=');
  return (object) => {
    if (object === undefined || word === 'deleted') return object === undefined && word === 'deleted';
    if (word === 'exists') return true;
    const found = conditionsOf(object).find((each) => String(each.type).toLowerCase() === type);
    // As in `kubectl wait`, a status about an earlier spec does not count.
    const observed = valueAt(found, ['observedGeneration']) ?? valueAt(object, ['status', 'observedGeneration']);
    if (Number(observed) < (object.metadata.generation ?? 0)) return false;
    return word === 'ready' ? isReady(object) : String(found?.status).toLowerCase() === status;
  };
}
