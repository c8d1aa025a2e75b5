// Chooses the objects that the screens ask "why?" about. A status only decides which come first, and never the verdict.
import { isPodReady, lastingStatuses } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Application } from '../../manifests/application/application.ts';
import { kindsWithPods } from '../../manifests/application/workload.ts';
import { standInAssumptions } from '../judge/records/stand-ins.ts';
import { podHealth } from './pod-health.ts';

/** An answer may read all objects. So about this many are asked, divided by the number of all, but 20 at least. */
const BUDGET = 200_000;
const MIN_ASKED = 20;
/** Objects whose status or pods report a failure get this many times as much. */
const FAILING_FACTOR = 10;
const WORKLOADS: ReadonlySet<string> = new Set(kindsWithPods);
/** Every cluster has many of these, and their status reports no failure. */
const INERT: ReadonlySet<string> = new Set(['FlowSchema', 'PriorityLevelConfiguration']);

/**
 * `skipped`: in a large cluster, the objects that would get a tick without an answer. The screens mark them as assumed,
 * and say why. The objects that `isWanted` accepts are asked about however many they are.
 */
export function askedObjects(
  written: readonly KubeObject[],
  application: Application,
  isWanted: (object: KubeObject) => boolean = () => false,
): Readonly<Record<'asked' | 'skipped', ReadonlySet<KubeObject>>> {
  const { around } = application;
  const [failing, waiting] = [new Set(written.filter(reportsFailure)), new Set<KubeObject>()];
  for (const pod of around.ofKind<Pod>('Pod')) {
    const hasRestarted = lastingStatuses(pod).some(({ restartCount }) => restartCount > 0);
    if (isPodReady(pod) && !hasRestarted) continue;
    (podHealth(pod).health === 'broken' ? failing : waiting).add(around.topOwner(pod));
  }
  const faulty = written.filter(
    (each) => application.mistakesOf(each).length > 0 || each.metadata.deletionTimestamp !== undefined,
  );
  const isSystem = ({ metadata }: KubeObject): boolean => metadata.namespace === 'kube-system';
  const running = written.filter((each) => !isSystem(each) && 'status' in each && !INERT.has(each.kind));
  const accounts = written.filter((each) => !isSystem(each) && each.kind === 'ServiceAccount');
  const addOns = written.filter((each) => isSystem(each) && 'status' in each);
  const assumed = written.filter(
    (each) => application.assumptionsOf(each).length + standInAssumptions(each, application).length > 0,
  );
  const others = new Set([
    ...faulty,
    ...waiting,
    ...running.filter(({ kind }) => WORKLOADS.has(kind)),
    ...running,
    ...assumed,
    ...addOns,
    ...accounts,
  ]);
  const most = Math.max(MIN_ASKED, BUDGET / around.objects.length);
  // The answer about a node reads little, so all of them are asked.
  const first = (objects: readonly KubeObject[], count: number): readonly KubeObject[] =>
    objects.filter(({ kind }) => kind !== 'Node').slice(0, count);
  const rest = [...others].filter((each) => !failing.has(each));
  const wanted = [...failing, ...rest].filter(isWanted);
  const asked = new Set([
    ...around.ofKind('Node'),
    ...first([...failing], most * FAILING_FACTOR),
    ...first(rest, most),
    ...wanted,
  ]);
  return {
    asked,
    skipped: new Set(
      [...failing, ...rest].filter((each) => !asked.has(each) && 'status' in each && each.kind !== 'Namespace'),
    ),
  };
}

/** A failed Job or a workload whose pods are rejected may have no failing pod. */
function reportsFailure(object: KubeObject): boolean {
  const conditions = object.kind === 'Pod' ? undefined : valueAt(object, ['status', 'conditions']);
  const isBad = (condition: unknown): boolean =>
    (valueAt(condition, ['status']) === 'True' ? /^(?:Failed|ReplicaFailure)$/ : /^Ready$/).test(
      String(valueAt(condition, ['type'])),
    );
  return Array.isArray(conditions) && conditions.some(isBad);
}
