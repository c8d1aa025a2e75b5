// Words for the settings with which a container runs. They leave no span, so they come from the pod's spec.
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { listed } from '../../base/text/phrases.ts';

/** `with user 1000, in privileged mode`. Empty if no securityContext sets any of this. */
export function securityText({ spec }: Pod, { securityContext: own = {} }: Container): string {
  const { runAsUser, runAsGroup, fsGroup } = { ...spec.securityContext, ...own };
  const ids = Object.entries({ user: runAsUser, group: runAsGroup, fsGroup }).filter(([, id]) => id !== undefined);
  const { add = [], drop = [] } = (own.privileged ? undefined : own.capabilities) ?? {};
  return [
    ids.length > 0 && `with ${listed(ids.map((pair) => pair.join(' ')))}`,
    own.privileged && 'in privileged mode',
    own.readOnlyRootFilesystem && 'with a read-only root file system',
    drop.length > 0 && `without ${drop.includes('ALL') ? 'the default capabilities' : listed(drop, 2)}`,
    add.length > 0 && `with the added ${add.length > 1 ? 'capabilities' : 'capability'} ${listed(add, 2)}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** About the variables that come from no ConfigMap or Secret. Empty without any. */
export function variableSentences({ env = [] }: Container): Readonly<Record<'fields' | 'plain', string>> {
  const fields = env
    .filter(({ valueFrom }) => valueFrom?.fieldRef ?? valueFrom?.resourceFieldRef)
    .map(({ name }) => name);
  const plain = env.filter(({ valueFrom }) => valueFrom === undefined).map(({ name }) => name);
  return {
    fields: fields.length > 0 ? `The kubelet fills ${listed(fields, 3)} from the pod’s own fields (downward API).` : '',
    plain:
      plain.length > 0 ? `The spec sets the ${plain.length > 1 ? 'variables' : 'variable'} ${listed(plain, 3)}.` : '',
  };
}

/**
 * Sentences, the most unusual first. Nearly every workload has the later ones, so only a pod without an owner tells
 * them.
 */
export function settingSentences(pod: Pod, container: Container): readonly string[] {
  const { name, resources, livenessProbe } = container;
  const { serviceAccountName: account = 'default', automountServiceAccountToken } = pod.spec;
  const subject = pod.spec.containers.length > 1 ? `container ${name}` : 'it';
  const security = securityText(pod, container);
  const { fields, plain } = variableSentences(container);
  const { cpu, memory } = resources?.limits ?? {};
  const limits = [
    ...(cpu ? [`throttles ${subject} at ${cpu} CPU`] : []),
    ...(memory ? [`kills ${subject} above ${memory} of memory`] : []),
  ];
  const unusual = [
    fields,
    security && `The securityContext runs ${subject} ${security}.`,
    automountServiceAccountToken === false
      ? 'No ServiceAccount token is mounted automatically.'
      : account !== 'default' && `The pod’s identity is ServiceAccount ${account}.`,
  ];
  const usual = [
    limits.length > 0 && `The kernel ${listed(limits)}.`,
    livenessProbe && `A liveness probe checks ${subject} every ${livenessProbe.periodSeconds ?? 10} s.`,
    plain,
  ];
  return [...unusual, ...(pod.metadata.ownerReferences?.length ? [] : usual)].flatMap((each) => each || []);
}
