// What the readers of error messages get and return. A reader knows one family of messages, and finds their cause in
// the manifest.
import type { Container, VolumeMount } from '../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import type { Diagnosed } from '../diagnosis.ts';
import type { Ask, ExplainedCause, Facts, WhySource } from '../question.ts';

export interface Failure {
  readonly pod: Pod;
  readonly container: Container;
  readonly source: WhySource;
  readonly ask: Ask;
}

export interface Reading
  extends Pick<ExplainedCause, 'diagnosis' | 'cause' | 'field' | 'mistake' | 'disagreement' | 'behind' | 'isAssumed'> {
  /** The message that was read. */
  readonly line?: string;
  /** The last output of the program names a limit of the simulation. */
  readonly endsAtLimit?: boolean;
}

/** Undefined if the line is no message of its family, or the manifest does not explain it. */
export type Reader = (line: string, failure: Failure) => Reading | undefined;

/** The cause of a symptom. */
export interface Explanation {
  /** These replace the facts of the observation. */
  readonly facts: Facts;
  readonly reason: Diagnosed;
}

export interface Mounted {
  readonly mount: VolumeMount;
  readonly volume: Volume;
}

/** The absolute paths in a message, in order. */
export function pathsIn(line: string): readonly string[] {
  return [...line.matchAll(/(?<=^|[\s"'\u2018(=])\/[\w.+@/-]*[\w+@-]/g)].map(([path]) => path);
}

/** The innermost volume that holds a path. */
export function mountedAt(path: string, { pod, container }: Failure): Mounted | undefined {
  const mount = innermostMount(path, container);
  const volume = pod.spec.volumes?.find(({ name }) => name === mount?.name);
  return mount && volume && { mount, volume };
}

/** The field of the mount that holds one of the paths. Empty if they are all in the image. */
export function mountFieldOf(paths: readonly string[], container: Container): Path {
  const [mount] = paths.flatMap((path) => innermostMount(path, container) ?? []);
  return mount === undefined ? [] : ['volumeMounts', (container.volumeMounts ?? []).indexOf(mount), 'mountPath'];
}

function innermostMount(path: string, { volumeMounts = [] }: Container): VolumeMount | undefined {
  const holders = volumeMounts.filter(({ mountPath }) => `${path}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`));
  return holders.toSorted((left, right) => right.mountPath.length - left.mountPath.length)[0];
}

/** Whether the simulation knows all programs and files of the container's image. */
export function hasKnownFiles({ container, source }: Failure): boolean {
  const image = definitionOf(container, source.application().around);
  return image !== undefined && image.contents !== 'any' && image.project === undefined;
}

/** The ConfigMap or Secret whose keys are the files of a volume. */
export function contentOf({ configMap, secret }: Volume): { readonly kind: string; readonly name: string } | undefined {
  if (configMap !== undefined) return { kind: 'ConfigMap', name: configMap.name ?? '' };
  return secret && { kind: 'Secret', name: secret.secretName ?? '' };
}
