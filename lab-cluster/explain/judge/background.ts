// Finds what may surprise the user of an object that works: what else controls it, and what has happened to it. No
// verdict depends on this.
import type { DaemonSet } from '../../api/apps/daemon-set/types.ts';
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import { trueCondition } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { mayRunOn, toleratesAny } from '../../api/core/pod/placement.ts';
import { isPodActive, podCondition } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { dataEntriesOf } from '../../api/core/pod/variables/variables.ts';
import type { RoleBinding } from '../../api/rbac/role-binding/kind.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import { MUTABLE } from '../../base/text/immutable-field.ts';
import { dataOf } from '../../manifests/application/object-data.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { hasTemporaryData } from '../view-model/deletion-harm.ts';
import { workloadCounts } from '../view-model/workload-counts.ts';
import type { Diagnosed } from './diagnosis.ts';
import { refusalOf } from './facts/forbidden.ts';
import { podRestarted } from './facts/pods/pod-restarted.ts';
import { autoscalerOf } from './facts/workloads/autoscaler-idle.ts';
import { skippedNodes } from './facts/workloads/workload-incomplete.ts';
import { bindingsOfRole } from './healthy/access.ts';
import { shownEventMessage } from './hidden-secrets.ts';
import { changeDateMs, eventDateMs, newestEvent, newestWarning } from './object-events.ts';
import { allPodsOf, formerPodsOf, oldestPod, ownedBy, restartsOf } from './owned-pods.ts';
import type { WhySource } from './question.ts';
import { strategyHold } from './revisions/pod-revision.ts';
import { changedMounts } from './stale-content.ts';
import type { Why } from './why-types.ts';
import { backgroundNotes } from './wording/background.ts';

type Note = Diagnosed | false | undefined;

/** A component repeats a frequent event only every five minutes. */
const RECENT_MS = 330_000;
/** As long as Kubernetes keeps events. */
const REMEMBERED_MS = 3_600_000;
/** Each one costs a search of the trace. */
const MAX_ACCOUNTS = 5;

export function backgroundOf(object: KubeObject, source: WhySource): readonly Diagnosed[] {
  const pod = oldestPod(object, source);
  const ofPod =
    pod === undefined
      ? []
      : [changedFiles(pod, source), defaultResources(pod), fileAsVariable(pod, source), emptySubPath(pod)];
  const ofWorkload =
    workloadOf(object) === undefined
      ? []
      : [autoscaled, disruptedPod, restartedPod].map((find) => find(object, source));
  const notes = [...ofWorkload, ...ofPod, ...ofKind(object, source), recentWarning(pod ?? object, source)];
  return notes.flatMap((note) => note || []);
}

function ofKind(object: KubeObject, source: WhySource): readonly Note[] {
  switch (object.kind) {
    case 'Pod':
      return [releasedPod(object), misplacedPod(object as Pod, source)];
    case 'Deployment':
      return [strategyHold(object) === 'paused' && backgroundNotes.paused(), sharedNode(object, source)];
    case 'ReplicaSet': {
      const owner = controllerOf(object);
      return [
        owner?.kind === 'Deployment' &&
          backgroundNotes.ownedSet({ ownerName: owner.name, isEmpty: workloadCounts(object).wanted === 0 }),
      ];
    }
    case 'DaemonSet': {
      const skipped = skippedNodes(object as DaemonSet, source);
      return [skipped.length > 0 && backgroundNotes.skipsNodes({ skipped })];
    }
    case 'Job':
      return jobNotes(object as Job);
    case 'CronJob':
      return scheduleNotes(object as CronJob, source);
    case 'Role':
    case 'ClusterRole':
    case 'RoleBinding':
    case 'ClusterRoleBinding':
      return [refusedSubject(object, source)];
    default:
      return [];
  }
}

/** A warning from before the object's last change is probably over. */
function recentWarning(subject: KubeObject, source: WhySource): Note {
  const event = newestWarning(source, subject);
  const isCurrent = eventDateMs(event) > changeDateMs(subject) && source.dateMs - eventDateMs(event) < RECENT_MS;
  if (event === undefined || !isCurrent) return undefined;
  const warning = { reason: event.reason, message: shownEventMessage(event, subject, source).trim() };
  return backgroundNotes.warned({ subject, warning });
}

function autoscaled(object: KubeObject, source: WhySource): Note {
  const autoscaler = autoscalerOf(object, source);
  return (
    autoscaler &&
    backgroundNotes.autoscaled({ autoscaler, last: newestEvent(source, autoscaler, ['SuccessfulRescale'])?.message })
  );
}

function changedFiles(pod: Pod, source: WhySource): Note {
  const changed = changedMounts(pod, source).find(({ mount }) => !mount.subPath && !mount.subPathExpr);
  return changed && backgroundNotes.changedFiles(changed);
}

/** `kubectl create configmap --from-file` stores a whole file under its name. */
function fileAsVariable({ metadata: { namespace }, spec }: Pod, source: WhySource): Note {
  const { around } = source.application();
  for (const { type, object: reference } of spec.containers.flatMap(dataEntriesOf)) {
    if (type !== 'all-keys') continue;
    const { kind, name } = reference;
    const entries = around.named({ kind, namespace, name }).flatMap((object) => [...dataOf(object)]);
    const file = entries.find(([key, text]) => key.includes('.') && /^\w+=[^=\n].*\n/m.test(text));
    if (file !== undefined) return backgroundNotes.fileAsVariable({ kind, name, key: file[0] });
  }
  return undefined;
}

/** With a second mount, another container may have created the file first. */
function emptySubPath({ spec: { initContainers = [], containers, volumes = [] } }: Pod): Note {
  const mounts = [...initContainers, ...containers].flatMap(({ volumeMounts = [] }) => volumeMounts);
  for (const volume of volumes.filter(({ emptyDir }) => emptyDir !== undefined)) {
    const [mount, ...others] = mounts.filter(({ name }) => name === volume.name);
    if (mount?.subPath && others.length === 0) return backgroundNotes.emptySubPath({ mountPath: mount.mountPath });
  }
  return undefined;
}

/**
 * A refused request of a ServiceAccount that has this role or binding. Those of the cluster's own components do not
 * count.
 */
function refusedSubject(object: KubeObject, source: WhySource): Note {
  const { around } = source.application();
  const bindings = object.kind.endsWith('Binding') ? [object as RoleBinding] : bindingsOfRole(object, source);
  const subjects = bindings.flatMap((binding) =>
    (binding.subjects ?? []).map(({ kind, name, namespace = binding.metadata.namespace }) => ({
      kind,
      name,
      namespace,
    })),
  );
  const accounts = subjects.filter(({ kind, namespace }) => kind === 'ServiceAccount' && namespace !== 'kube-system');
  const [found] = accounts
    .slice(0, MAX_ACCOUNTS)
    .flatMap((name) => around.named(name))
    .flatMap((account) => refusalOf(account, source) ?? []);
  return found && backgroundNotes.refusedSubject({ found });
}

function defaultResources({ metadata }: Pod): Note {
  const annotation = metadata.annotations?.['kubernetes.io/limit-ranger'];
  return annotation !== undefined && backgroundNotes.defaultResources({ annotation });
}

function disruptedPod(object: KubeObject, source: WhySource): Note {
  const owners = object.kind === 'Deployment' ? ownedBy(source, 'replicasets', object) : [object];
  const recent = owners
    .flatMap((owner) => formerPodsOf(source, owner))
    .filter(({ dateMs }) => source.dateMs - dateMs < REMEMBERED_MS);
  const evicted = allPodsOf(source, object).find(
    ({ status }) => status.reason === 'Evicted' || status.reason === 'NodeAffinity',
  );
  const pod = evicted ?? recent.findLast((each) => podCondition(each.pod, 'DisruptionTarget')?.status === 'True')?.pod;
  return pod && backgroundNotes.disrupted({ pod });
}

function restartedPod(object: KubeObject, source: WhySource): Note {
  const pod = allPodsOf(source, object).find((each) => isPodActive(each) && restartsOf(each) > 0);
  const found = pod && podRestarted.answer(pod, source, () => undefined);
  return pod && found && backgroundNotes.restarted({ podName: pod.metadata.name, found });
}

function releasedPod(pod: KubeObject): Note {
  const { labels = {}, generateName } = pod.metadata;
  const hadController =
    generateName !== undefined && ('pod-template-hash' in labels || 'controller-revision-hash' in labels);
  return hadController && controllerOf(pod) === undefined && backgroundNotes.released();
}

function misplacedPod(pod: Pod, source: WhySource): Note {
  const { nodeName: name = '', tolerations = [] } = pod.spec;
  const [node] = source.application().around.named({ kind: 'Node', name }) as readonly KubeNode[];
  if (node === undefined || !isPodActive(pod) || controllerOf(pod)?.kind === 'Node') return undefined;
  const taints = (node.spec.taints ?? []).filter(
    (taint) => taint.effect === 'NoSchedule' && !toleratesAny(tolerations, taint),
  );
  if (!mayRunOn(pod.spec, node.metadata)) return backgroundNotes.relabelled({ name });
  return taints.length > 0 && backgroundNotes.tainted({ name, taints });
}

function sharedNode(workload: KubeObject, source: WhySource): Note {
  const [first, ...others] = allPodsOf(source, workload).filter(isPodActive);
  if (first === undefined || others.length === 0 || others.some(({ spec }) => spec.nodeName !== first.spec.nodeName))
    return undefined;
  const isAlternative = ({ metadata: { name, labels = {} }, spec }: KubeNode): boolean =>
    name !== first.spec.nodeName && !spec.taints?.length && mayRunOn(first.spec, { name, labels });
  return (
    source.list<KubeNode>('nodes').some(isAlternative) && backgroundNotes.sharedNode({ name: first.spec.nodeName })
  );
}

function jobNotes(job: Job): readonly Note[] {
  const { failed = 0 } = job.status;
  const hasRun = trueCondition(job, 'Complete') !== undefined && controllerOf(job) === undefined;
  return [
    missingPods(job),
    failed > 0 && backgroundNotes.retried({ failed }),
    hasRun && backgroundNotes.ranOnce({ ttl: job.spec.ttlSecondsAfterFinished }),
  ];
}

/** An ignored failure is in no count of the Job, so nothing else shows what it waits for. */
function missingPods({ spec, status: { active = 0, succeeded = 0 } }: Job): Note {
  const ignores = spec.podFailurePolicy?.rules?.some(({ action }) => action === 'Ignore');
  const wanted = Math.min(spec.parallelism ?? 1, (spec.completions ?? 0) - succeeded);
  return ignores && active > 0 && active < wanted && backgroundNotes.ignoredFailuresDelay({ active, wanted });
}

function scheduleNotes(cronJob: CronJob, source: WhySource): readonly Note[] {
  const { spec, status } = cronJob;
  const active = status.active?.length ?? 0;
  const [, hour = '*'] = (spec.schedule ?? '').split(/\s+/);
  return [
    newestEvent(source, cronJob, ['JobAlreadyActive']) && backgroundNotes.runHeldBack(),
    spec.startingDeadlineSeconds !== undefined &&
      backgroundNotes.startingDeadline({ seconds: spec.startingDeadlineSeconds }),
    active > 1 && backgroundNotes.overlapping({ active }),
    spec.timeZone === undefined && !hour.startsWith('*') && backgroundNotes.noTimeZone(),
    newestEvent(source, cronJob, ['SuccessfulDelete']) && backgroundNotes.deletesJobs({ cronJob }),
  ];
}

/** These lie in the spec, even if no single field is known. */
const OF_SPEC: readonly ObservedName[] = ['unschedulable', 'no-node'];

/** Says that a pod without a controller must be created again, if its repair may be a change of its spec. */
export function recreationNote(
  object: KubeObject,
  { cause, place }: Pick<Why, 'cause' | 'place'>,
): Diagnosed | undefined {
  if (object.kind !== 'Pod' || controllerOf(object) !== undefined) return undefined;
  if (cause === undefined || place?.object.kind !== 'Pod' || place.object.uid !== object.metadata.uid) return undefined;
  const pod = object as Pod;
  // Before a pod has a node, a missing claim or device is repaired outside it.
  const isUnfit = OF_SPEC.includes(cause.name) && cause.evidence.length > 0;
  const isInSpec = pod.spec.nodeName ? place.path[0] === 'spec' : isUnfit;
  const canChange = MUTABLE['Pod']?.test(place.path.join('.'));
  return isInSpec && !canChange ? backgroundNotes.needsNewPod({ losesData: hasTemporaryData(pod) }) : undefined;
}
