// Warnings that all kinds with a pod template share.
import { dns1123Label } from '../../../shared/names/names.ts';
import type { KubeObject } from '../../../shared/object/object.ts';
import type { PodTemplateSpec } from '../spec/pod-spec.ts';
import { warningsOfPod } from '../warnings/pod-warnings.ts';

/** For Deployments, ReplicaSets and ReplicationControllers. */
export function warningsOfReplicas(
  object: KubeObject & { readonly spec: { readonly template?: PodTemplateSpec } },
  previous?: KubeObject,
): readonly string[] {
  return [
    ...warningsOfNewName(object, previous),
    ...warningsOfTemplate('spec.template', object.spec.template, isSame(object, previous)),
  ];
}

export function warningsOfTemplate(
  at: string,
  template: PodTemplateSpec | undefined,
  same: boolean,
): readonly string[] {
  return same || template === undefined ? [] : warningsOfPod(`${at}.`, template);
}

export function isSame(object: KubeObject, previous: KubeObject | undefined): boolean {
  return previous !== undefined && object.metadata.generation === previous.metadata.generation;
}

export function warningsOfNewName(object: KubeObject, previous: KubeObject | undefined): readonly string[] {
  return previous === undefined ? warningsOfName(object, 'Pod names and hostnames') : [];
}

/** A pod's name starts with its owner's name, and is also the pod's host name. */
export function warningsOfName({ metadata }: KubeObject, where: string): readonly string[] {
  const problems = dns1123Label(metadata.name ?? '');
  if (problems.length === 0) return [];
  return [
    `metadata.name: this is used in ${where}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(' ')}]`,
  ];
}
