// Recognises the API server's error for a field that cannot change, and says what the user can do about it.
import { type Advice, lastResort, safe } from './repair-harm.ts';

/** Kubernetes has no reason code for this, only these wordings. */
const REFUSAL = /(?<![\w-])immutable(?![\w-])|updates .*are forbidden|may not (?:change|be changed)|cannot change/;
const QUOTED = /"(?:[^"\\]|\\.)*"/g;

/** The errors of these kinds name only `spec`. These are the fields that may change. */
export const MUTABLE: Readonly<Record<string, RegExp>> = {
  StatefulSet:
    /^spec\.(?:replicas|ordinals|template|updateStrategy|revisionHistoryLimit|persistentVolumeClaimRetentionPolicy|minReadySeconds)/,
  Pod: /^spec\.(?:\w+\.\d+\.image$|activeDeadlineSeconds|tolerations)/,
  PersistentVolumeClaim: /^spec\.(?:resources\.requests|volumeAttributesClassName)/,
};

const KEEP = 'Keep the old value';
const RECREATE = 'delete the object and create it again';

/** Each pattern matches kinds and their plurals. */
const WAYS_OUT: readonly (readonly [RegExp, Advice])[] = [
  [/^persistentvolumeclaims?$/i, lastResort(`${KEEP}, or copy the data to a new claim`, 'deletes-data', RECREATE)],
  [/^persistentvolumes?$/i, safe(`${KEEP}, or create a volume with a new name`)],
  [
    /^customresourcedefinitions?$/i,
    lastResort(KEEP, 'deletes-data', 'delete the definition with all its objects, and create it again'),
  ],
  [
    /^statefulsets?$/i,
    safe(
      `${KEEP}, or delete it with --cascade=orphan and create it again. That keeps its pods and leaves its claims as they are, so resize existing claims yourself. If you change the selector, relabel the pods`,
    ),
  ],
  [
    /^(?:deployment|daemonset|replicaset|pod)s?$/i,
    lastResort(KEEP, 'downtime', `${RECREATE}, which also empties emptyDir volumes`),
  ],
  [/^jobs?$/i, safe('Give the Job a new name, so that it runs again')],
  [/^(?:configmap|secret|resourceclaim(?:template)?)s?$/i, safe('Give it a new name, also in the pods that use it')],
  [
    /^(?:service|endpointslice|(?:cluster)?rolebinding|(?:ingress|gateway)class)(?:e?s)?$/i,
    lastResort(KEEP, 'downtime', RECREATE),
  ],
  [/^(?:(?:storage|priority|runtime)class|resourcequota|csidriver)(?:e?s)?$/i, safe(`${KEEP}, or ${RECREATE}`)],
];

/** Names and values that the message quotes do not count. */
export function isImmutable({ message = '' }: { readonly message?: string | undefined }): boolean {
  return REFUSAL.test(message.replace(QUOTED, ''));
}

/** Takes a kind or its plural. An unknown one may own data, as the database of an operator does. */
export function recreationAdvice(kind: string): Advice {
  return WAYS_OUT.find(([kinds]) => kinds.test(kind))?.[1] ?? lastResort(KEEP, 'deletes-data', RECREATE);
}
