// Selects the mistakes of the model that concern an object: its own, its owner's, and those of the objects that it
// depends on.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { activityOf } from '../../manifests/application/activity.ts';
import type { Application } from '../../manifests/application/application.ts';
import { causeKey } from '../../manifests/application/cause-key.ts';
import type { Link, Mistake } from '../../manifests/application/model-types.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { isShownAs } from './causes/confirmed-mistakes.ts';
import { cachedByObject } from './list-index.ts';
import { podsBehind } from './owned-pods.ts';
import { type Finding, isHarmless, type WhySource } from './question.ts';
import { outdatedPod } from './revisions/pod-revision.ts';
import { isSameField, specFieldAt } from './revisions/spec-changes.ts';
import type { StartGap } from '../../components/node/runtime/gap-types.ts';
import { startAssumptionsOf } from './records/start-assumptions.ts';

/** Probes and memory limits end a container only after a while, so it must have run this long to contradict them. */
const PROVEN_MS = 300_000;
/** These limit or govern pods, and name them by labels or by their namespace. */
const GOVERNORS = ['NetworkPolicy', 'ResourceQuota', 'LimitRange', 'PodDisruptionBudget'];

/**
 * The object's own mistakes, and for a pod those of its workload, without those that the cluster has shown to be
 * harmless.
 */
export function ownMistakes(object: KubeObject, source: WhySource): readonly Mistake[] {
  const application = source.application();
  const owner = application.around.topOwner(object);
  const written = owner === object ? [] : application.mistakesOf(owner);
  const inherited = written.filter(
    (mistake) => !isOfOtherTemplate(mistake, object) && !isNewerThan(mistake, object, source),
  );
  const all = [...inherited, ...application.mistakesOf(object)];
  // One cause can have several effects, and a certain one counts most.
  const distinct = [...grouped(all, (mistake) => [causeKey(mistake)]).values()].flatMap(
    (same) => same.find(({ outcome }) => outcome === 'fails') ?? same.slice(0, 1),
  );
  return distinct.filter((mistake) => !isContradicted(mistake, object, source));
}

/** During a rollout, the old pods serve without the faulty value. */
function isOfOtherTemplate({ object, path }: Mistake, part: KubeObject): boolean {
  const at = path.indexOf('template');
  const isSet = part.kind === 'ReplicaSet';
  if (at < 0 || !(isSet || (part.kind === 'Pod' && isPodReady(part as Pod)))) return false;
  const [written, own] = [valueAt(object, path), valueAt(part, isSet ? path : path.slice(at + 1))];
  // Admission adds to the lists and maps of a pod.
  return typeof written === 'object' ? own === undefined : written !== own;
}

/** The faulty field has changed since the pod was made, and the pod does not have the same mistake. */
function isNewerThan(mistake: Mistake, pod: KubeObject, source: WhySource): boolean {
  const field = pod.kind === 'Pod' ? specFieldAt(mistake) : undefined;
  if (field === undefined || !outdatedPod(pod as Pod, source)?.changes.some((change) => isSameField(change, field)))
    return false;
  const own = source.application().mistakesOf(pod);
  return !own.some((each) => isCopyOf(each, mistake));
}

/** The mistake as the user has written it: in the workload, and not in its pod. */
export function writtenMistake(mistake: Mistake, object: KubeObject, source: WhySource): Mistake {
  const application = source.application();
  const written = application.mistakesOf(application.around.topOwner(object));
  return written.includes(mistake) ? mistake : (written.find((each) => isCopyOf(mistake, each)) ?? mistake);
}

/** The mistake that predicts a cause which a rule has found without the model. */
export function confirmedMistake(
  { cause, container, symptom, isAssumed, type }: Finding,
  object: KubeObject,
  source: WhySource,
): Mistake | undefined {
  if (symptom !== undefined || isAssumed || isHarmless({ type }) || cause === 'starting') return undefined;
  const ofClaims =
    cause === 'device-claim-invalid'
      ? nearbyMistakes(object, source).filter((each) => each.object.kind.startsWith('ResourceClaim'))
      : [];
  return [...ownMistakes(object, source), ...ofClaims].find(
    (mistake) =>
      isShownAs(mistake, cause) && mistake.outcome !== 'can-hang' && (containerOf(mistake) ?? container) === container,
  );
}

/** A pod repeats the mistakes of its template. */
function isCopyOf(copy: Mistake, written: Mistake): boolean {
  if (
    copy.object === written.object ||
    workloadOf(copy.object) === undefined ||
    workloadOf(written.object) === undefined
  )
    return false;
  const isSamePlace = copy.path.at(-1) === written.path.at(-1) && containerOf(copy) === containerOf(written);
  const [left, right] = [copy, written].map(({ object, path }) => valueAt(object, path));
  // Admission adds to the lists and maps of a pod.
  return copy.name === written.name && isSamePlace && (typeof left === 'object' || left === right);
}

/**
 * The mistakes in the ConfigMaps, Secrets, claims and bindings of a workload, and in the policies that govern it or a
 * Service's pods.
 */
export function nearbyMistakes(object: KubeObject, source: WhySource): readonly Mistake[] {
  const application = source.application();
  const owner = application.around.topOwner(object);
  if (object.kind === 'Service') return policyMistakesBehind(object, application);
  if (workloadOf(owner) === undefined) return [];
  const needed = application.linksOf(owner).flatMap(({ role, targets, part }) => {
    const mistakes = role === 'needs' ? targets.flatMap((target) => application.mistakesOf(target)) : [];
    const ofBindings = role === 'needs' ? targets.flatMap((target) => bindingMistakes(target, application)) : [];
    return [...mistakes.filter(({ path }) => part === undefined || path.includes(part)), ...ofBindings];
  });
  const governing = governorsOf(owner, application).flatMap((governor) => application.mistakesOf(governor));
  // A policy without effect cannot make a pod fail.
  return [...new Set([...needed, ...governing.filter(({ name }) => name !== 'policy-not-enforced')])];
}

/** A binding that was meant for the account, and misses it. */
function bindingMistakes(account: KubeObject, application: Application): readonly Mistake[] {
  if (account.kind !== 'ServiceAccount') return [];
  const bindings = application
    .linksOf(account)
    .flatMap(({ role, state, targets }) => (role === 'grants' && state === 'unknown' ? targets : []));
  return bindings
    .flatMap((binding) => application.mistakesOf(binding))
    .filter(({ name, other }) => name === 'missing-subject' && other === account);
}

function policyMistakesBehind(service: KubeObject, application: Application): readonly Mistake[] {
  const workloads = linkedObjects(service, 'selects', application);
  const policies = new Set(
    workloads.flatMap((each) => governorsOf(each, application)).filter(({ kind }) => kind === 'NetworkPolicy'),
  );
  return [...policies]
    .flatMap((policy) => application.mistakesOf(policy))
    .filter(({ path }) => path.includes('ingress'));
}

const governorsByUid = cachedByObject((application: Application) => {
  const governors = GOVERNORS.flatMap((kind) => application.around.ofKind(kind));
  return grouped(governors, (governor) =>
    linkedObjects(governor, 'governs', application).map(({ metadata }) => metadata.uid),
  );
});

function governorsOf({ metadata }: KubeObject, application: Application): readonly KubeObject[] {
  return [...new Set(governorsByUid(application).get(metadata.uid))];
}

/** A placeholder runs whatever the manifest says, so only a simulated program can contradict a prediction. */
function isContradicted(mistake: Mistake, object: KubeObject, source: WhySource): boolean {
  if (object.kind === 'Service') return isPortOpen(mistake, object, source);
  if (mistake.outcome === 'can-hang' || workloadOf(object) === undefined || mistake.stopsPod === undefined)
    return false;
  const activity = activityOf(object);
  if (activity === 'starting' && object.kind !== 'Pod') return false;
  const [pod] = podsBehind(object, source);
  if (pod === undefined || !hasRunWell(pod) || (pod !== object && isNewerThan(mistake, pod, source))) return false;
  const isYoung = pod.status.phase === 'Running' && source.dateMs - parseDateMs(pod.status.startTime ?? '') < PROVEN_MS;
  if (isYoung && mistake.stopsPod === 'later') return false;
  const container = containerOf(mistake);
  const assumptions = startAssumptionsOf(pod, source);
  const isAssumed = assumptions.some((each) => container === undefined || containerOf(each) === container);
  const hasGaps =
    source.evidence?.(pod).some(({ name, gaps }) => gaps.some(isOfProgram) && name === (container ?? name)) === true;
  if (isAssumed || hasGaps) return false;
  return !source.containers(pod).some(({ name, isPlaceholder }) => isPlaceholder && name === (container ?? name));
}

/** The other gaps of a start have become assumptions, as far as they matter. */
function isOfProgram({ type }: StartGap): boolean {
  return type === 'placeholder' || type === 'feature' || type === 'options' || type === 'undescribed-tag';
}

/** The model predicts a closed port, and a pod listens there. */
function isPortOpen({ name, path }: Mistake, service: KubeObject, source: WhySource): boolean {
  if (name !== 'port-not-listening' && name !== 'loopback-only') return false;
  const port = valueAt(service, path);
  const [pod] = podsBehind(service, source);
  if (
    pod === undefined ||
    typeof port !== 'number' ||
    source.containers(pod).some(({ isPlaceholder }) => isPlaceholder)
  )
    return false;
  return source.listening(pod)?.open.includes(port) === true;
}

/** Without a readiness probe, a container is ready for the moment between its start and its crash. */
function hasRunWell(pod: Pod): boolean {
  return (
    pod.status.phase === 'Succeeded' ||
    (isPodReady(pod) && (pod.status.containerStatuses ?? []).every(({ restartCount }) => restartCount === 0))
  );
}

/** The name of the container that has the field. */
export function containerOf({ object, path }: Pick<Mistake, 'object' | 'path'>): string | undefined {
  const at = path.findIndex((step) => step === 'containers' || step === 'initContainers');
  const name = at < 0 ? undefined : valueAt(object, [...path.slice(0, at + 2), 'name']);
  return typeof name === 'string' ? name : undefined;
}

/** The objects to which an object links in this role. */
export function linkedObjects(object: KubeObject, role: Link['role'], application: Application): readonly KubeObject[] {
  return application.linksOf(object).flatMap((link) => (link.role === role ? link.targets : []));
}
