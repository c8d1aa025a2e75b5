// The sentences and repairs for the causes that remarks.ts, call-remarks.ts and database-remarks.ts find.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Remedy } from '../../../base/text/remedy.ts';
import { type Advice, type Harm, harmful, inCluster, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import type { DuplicateManifests } from '../../../components/node/kubelet/duplicate-manifests.ts';
import type { Mistake, Outcome } from '../../../manifests/application/model-types.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { ActiveFault, Finding } from '../question.ts';
import type { ChangedMount } from '../stale-content.ts';
import { becauseOf } from './shared.ts';

export const remarkedCauses = defineCauses({
  mistake: ({ outcome, mistake, object }: { outcome: Outcome; mistake: Mistake; object: KubeObject }) => ({
    state: { fails: mistake.state, 'can-hang': 'can hang', 'may-fail': 'may fail' }[outcome],
    because: becauseOf(mistake, object),
    next: mistake.repair,
  }),
  calledServiceFails: ({ serviceName, found }: { serviceName: string; found: Finding }) => ({
    state: `calls Service ${serviceName}, which ${wordsOf(found).state}`,
    because: wordsOf(found).because,
    next: wordsOf(found).next ?? NO_ADVICE,
  }),
  failedRequest: ({ found }: { found: Finding }) => ({ next: NO_ADVICE, ...wordsOf(found) }),
  absentService: ({ clause, isOfBackend }: { clause: string; isOfBackend: boolean }) => ({
    state: isOfBackend ? 'leads to pods that may fail' : 'may fail',
    because: clause,
    next: safe('Create that Service, or correct the address'),
  }),
  portNotOpenYet: ({ port }: { port: number }) => ({
    state: 'may fail',
    because: `none of its ready pods listens on port ${port} yet`,
    next: NO_ADVICE,
  }),
  activeFault: ({ fault }: { fault: ActiveFault }) => ({
    state: 'may fail',
    because: fault.title,
    next: inCluster(fault.repair),
  }),
  duplicateManifests: ({ used, ignored }: DuplicateManifests) => ({
    state: `ignores ${listed(ignored)}`,
    because: `${used} defines a pod with the same name, and the kubelet runs only that one`,
    next: inCluster(
      'Keep one of these files, and move backups out of the folder. The kubelet reads files with any ending',
    ),
  }),
  staleVariables: ({
    origin,
    names,
    container,
    ...cure
  }: Cure & { origin: string; names: readonly string[]; container: string }) => ({
    state: 'runs with old values',
    because: `${listed(names)} changed in ${origin} after container ${container} started, and a container reads its variables only then`,
    next: replacePods(cure),
  }),
  frozenFile: ({ frozen: { origin, container, mount }, ...cure }: Cure & { frozen: ChangedMount }) => ({
    state: 'may run with an old file',
    because: `${origin.kind} ${origin.metadata.name} changed after container ${container} started, and ${mount.mountPath} is mounted with subPath, which gets no updates`,
    next: replacePods(cure),
  }),
  oldImage({ container: { name, image, imagePullPolicy }, ...cure }: Cure & { container: Container }) {
    const pullsAtStart = imagePullPolicy === 'Always';
    const rule = pullsAtStart
      ? 'a new image under the same tag restarts nothing'
      : `with imagePullPolicy ${imagePullPolicy}, a node that has the tag does not pull it again`;
    return {
      state: 'runs an old image',
      because: `${image} now names another image than container ${name} runs, and ${rule}`,
      next: pullsAtStart
        ? replacePods(cure)
        : safe('Give each build a tag of its own, and set that tag in the manifest'),
    };
  },
});

export interface Cure {
  readonly harm: Harm;
  /** Undefined if a restart of the rollout would not replace all pods. */
  readonly restart: Remedy | undefined;
}

function replacePods({ harm, restart }: Cure): Advice {
  const text =
    restart === undefined
      ? 'Replace each pod with a new one'
      : 'Replace the pods, for example with kubectl rollout restart';
  return { ...harmful(harm, text), remedy: restart };
}

export const databaseCauses = defineCauses({
  temporaryData: ({ name, mountName }: { name: string; mountName: string }) => ({
    state: 'loses its data with its pod',
    because: `the data folder of ${name} is on volume ${mountName}, an emptyDir, which is deleted with the pod`,
    next: harmful('deletes-data', 'To keep the data, replace the emptyDir with a PersistentVolumeClaim'),
  }),
  separateData: ({ pods, firstName }: { pods: Pod[]; firstName: string }) => ({
    state: 'sends its clients to separate databases',
    because: `it selects ${pods.length} pods of ${firstName}, and their manifests set up no replication`,
    next: harmful('hides-data', 'Let the Service select one pod, or set up replication'),
  }),
});
