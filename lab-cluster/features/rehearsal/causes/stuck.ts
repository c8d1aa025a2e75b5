// Explains why a workload does not get all its pods ready.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { exceededQuotaIn } from '../../../explain/judge/kubernetes-messages.ts';
import type { Why } from '../../../explain/judge/why-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { ruledOn } from '../../runner/answers.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { eventsOf, fromMistake, mistakesOf } from './evidence.ts';
import { barePod } from './missing-pods.ts';
import { impatientProbe, keepsRestarting } from './restarts.ts';

type Stuck = SymptomOf<'stuck'>;

const NOT_PULLED = ['ErrImageNeverPull', 'ErrImagePull', 'ImagePullBackOff'];
const DESCRIBE_IT = 'Describe the image in an image file';

const words = defineWording({
  mayExist: () => ({ advice: safe('If your cluster has that object, add a file with a stand-in for it') }),
  unpublished: ({ name, image }: Container) => ({
    because: `Docker Hub has no image ${image}, so container ${name} starts only on nodes that have it already`,
    advice: safe(`${DESCRIBE_IT}, or write its full name`),
  }),
  neverPulled: ({ container, isLocal }: { container: Container; isLocal: boolean }) => ({
    because: `container ${container.name} has imagePullPolicy Never, and the simulated nodes do not have its image ${container.image}`,
    advice: safe(`Rehearse with IfNotPresent${isLocal ? `. ${DESCRIBE_IT}` : ''}`),
  }),
  unserved: (why: Why) => ({ because: `the simulated cluster does not serve it: ${why.because}` }),
  uncertain: (why: Why) => ({ because: `it does not run here. ${why.text}` }),
  heldDisk: () => ({ because: 'the new pod waits for a disk that an old pod holds on another node' }),
  noRoom: ({ name, amounts }: { name: string | undefined; amounts: string | undefined }) => ({
    because: `ResourceQuota ${name} has no room for another pod (${amounts})`,
    advice: safe('Raise the quota'),
  }),
});

export function whyStuck(stuck: Stuck, run: RehearsalRun): Explanation | undefined {
  const { object } = stuck;
  return (
    barePod(object, run) ??
    outsideObject(stuck, run) ??
    localImage(object, run) ??
    impatientProbe(object, run) ??
    outsideSimulation(object, run) ??
    heldDisk(object, run) ??
    keepsRestarting(stuck, run) ??
    fullQuota(object, run)
  );
}

/** A real cluster may have what the pods lack here. */
export function outsideCause(stuck: Stuck, run: RehearsalRun): Explanation | undefined {
  return outsideObject(stuck, run) ?? localImage(stuck.object, run) ?? outsideSimulation(stuck.object, run);
}

function outsideObject({ object, isHook }: Stuck, run: RehearsalRun): Explanation | undefined {
  const { mistake, absent } = ruledOn(run.cluster, run.keyOf(object))?.ruling ?? {};
  if (mistake === undefined || absent !== 'dependency') return undefined;
  // A hook can run before helm creates the other objects of its chart.
  const wanted = run.application
    .linksOf(mistake.object)
    .flatMap((link) => (link.state === 'broken' ? [link.wants] : []));
  const { release } = run.setup;
  const isInFiles = wanted.some((name) => release.objects.some((each) => release.isManifestOf(each, name)));
  return isHook && isInFiles ? undefined : { cause: 'outside-object', ...fromMistake(mistake), ...words.mayExist() };
}

/** No registry provides the image. Real nodes may have it, for example after `kind load`. */
function localImage(object: KubeObject, run: RehearsalRun): Explanation | undefined {
  const workload = workloadOf(object);
  if (workload === undefined || mistakesOf(run, object).some(({ name }) => name === 'image-cannot-be-pulled'))
    return undefined;
  const waiting = run
    .podsOf(workload)
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .flatMap(({ name, state }) => (NOT_PULLED.includes(state?.waiting?.reason ?? '') ? [name] : []));
  const unpulled = workload.containers.filter(({ container }) => waiting.includes(container.name));
  const [first] = unpulled;
  if (first === undefined || !unpulled.every(({ container }) => mayBeOnNodes(run, container))) return undefined;
  const { container, path } = first;
  if (container.imagePullPolicy !== 'Never')
    return { cause: 'local-image', field: [...path, 'image'], ...words.unpublished(container) };
  const isLocal = isUnpublished(run, container);
  return { cause: 'local-image', field: [...path, 'imagePullPolicy'], ...words.neverPulled({ container, isLocal }) };
}

/** With `Always`, a node does not use its own copy. */
function mayBeOnNodes(run: RehearsalRun, container: Container): boolean {
  return (
    container.imagePullPolicy === 'Never' || (container.imagePullPolicy !== 'Always' && isUnpublished(run, container))
  );
}

/** A name such as `my-api:1`, which has no registry and is no official image. */
function isUnpublished({ cluster }: RehearsalRun, { image = '' }: Container): boolean {
  const found = cluster.parts.images.find(image);
  return found !== undefined && 'missing' in found && found.missing === 'repository';
}

/** The reason lies in the simulated cluster: its nodes, its storage or its programs. */
function outsideSimulation(object: KubeObject, run: RehearsalRun): Explanation | undefined {
  const why = run.disturbance === 'none' || run.setup.previous ? run.cluster.why(run.keyOf(object)) : undefined;
  if (why === undefined) return undefined;
  if (why.isUnserved) return { cause: 'outside-simulation', ...words.unserved(why) };
  const origin = why.cause?.origin;
  // A rehearsal sizes its cluster for the application, so any other lack of room is a finding.
  const isUncertain = why.isUncertain && origin !== 'cluster' && run.disturbance === 'none';
  return origin === 'gap' || isUncertain ? { cause: 'outside-simulation', ...words.uncertain(why) } : undefined;
}

function heldDisk(object: KubeObject, run: RehearsalRun): Explanation | undefined {
  const cause = 'disk-blocks-update';
  if (run.disturbance !== 'update' || valueAt(object, ['spec', 'strategy', 'type']) !== 'RollingUpdate')
    return undefined;
  const mistake = mistakesOf(run, object).find(({ name }) => name === cause);
  if (mistake !== undefined) return { cause, ...fromMistake(mistake) };
  const isWaiting = eventsOf(run, run.podsOf({ object }), 'FailedAttachVolume').length > 0;
  return isWaiting ? { cause, field: ['spec', 'strategy'], ...words.heldDisk() } : undefined;
}

function fullQuota(object: KubeObject, run: RehearsalRun): Explanation | undefined {
  const owners = [object, ...run.store.listAt('replicasets').filter((set) => run.ownerOf(set) === run.keyOf(object))];
  const { name, resource = '', amounts } = exceededQuotaIn(eventsOf(run, owners, 'FailedCreate').join('\n')) ?? {};
  const quota = run.store.objectAt(`resourcequotas/${object.metadata.namespace}/${name}`);
  return (
    quota && {
      cause: 'full-quota',
      object: quota,
      field: ['spec', 'hard', resource],
      ...words.noRoom({ name, amounts }),
    }
  );
}
