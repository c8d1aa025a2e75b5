// Validates pods and pod templates.
// Models pkg/apis/core/validation ValidatePodCreate and ValidatePodTemplateSpec.
import { type FieldError, forbidden, invalid } from '../../../shared/errors/field-errors.ts';
import type { Release } from '../../../shared/releases/release.ts';
import { type Errors, validateAnnotations, validateLabels } from '../../../shared/validation/common-rules.ts';
import type { Container } from '../spec/container.ts';
import type { PodTemplateSpec } from '../spec/pod-spec.ts';
import type { Pod } from '../types.ts';
import { validatePodAnnotations, validateProfilesAgree } from './annotations.ts';
import { validatePodSpec } from './pod-spec.ts';

export function validatePod(pod: Pod, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  validatePodItself(errors, pod, release);
  const { ephemeralContainers, nodeName, schedulingGates = [] } = pod.spec;
  if (ephemeralContainers !== undefined && ephemeralContainers.length > 0) {
    errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (nodeName && schedulingGates.length > 0) {
    errors.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
  validateProfilesAgree(errors, 'spec', pod.metadata, pod.spec);
  return errors;
}

/** The rules for new and changed pods. Models validatePodMetadataAndSpec without the metadata rules of all kinds. */
export function validatePodItself(errors: Errors, { metadata, spec }: Pod, release: Release, stored?: Pod): void {
  validatePodAnnotations(errors, 'metadata.annotations', metadata.annotations, spec);
  validatePodSpec(errors, 'spec', spec, { isPod: true, podName: metadata.name, release, stored: stored?.spec });
  if (!spec.serviceAccountName) validateNoTokens(errors, spec.volumes ?? []);
  validateImageNames(errors, 'spec.containers', spec.containers);
  if (spec.initContainers !== undefined) validateImageNames(errors, 'spec.initContainers', spec.initContainers);
}

/** A token belongs to a service account, so a pod without one cannot mount a token. */
function validateNoTokens(errors: Errors, volumes: NonNullable<Pod['spec']['volumes']>): void {
  for (const [index, { projected }] of volumes.entries())
    for (const [place, source] of (projected?.sources ?? []).entries()) {
      if (source.serviceAccountToken === undefined) continue;
      const at = `spec.volumes[${index}].projected.sources[${place}].serviceAccountToken`;
      errors.push(forbidden(at, 'must not be specified when serviceAccountName is not set'));
    }
}

/** Upstream checks this only for pods, because existing templates have such spaces. */
function validateImageNames(errors: Errors, at: string, containers: readonly Container[]): void {
  for (const [index, { image = '' }] of containers.entries()) {
    if (image !== image.trim())
      errors.push(invalid(`${at}[${index}].image`, image, 'must not have leading or trailing whitespace'));
  }
}

/** Error paths name the template's labels without `metadata`, as upstream does. */
export function validatePodTemplate(
  errors: Errors,
  at: string,
  template: PodTemplateSpec,
  release: Release,
  stored?: PodTemplateSpec,
): void {
  const { metadata, spec } = template;
  validateTemplateMetadata(errors, at, template);
  validatePodSpec(errors, `${at}.spec`, spec, { isPod: false, podName: undefined, release, stored: stored?.spec });
  validateProfilesAgree(errors, `${at}.spec`, metadata ?? {}, spec);
  if ((spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbidden(`${at}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'));
  }
}

export function validateTemplateMetadata(errors: Errors, at: string, { metadata, spec }: PodTemplateSpec): void {
  validateLabels(errors, `${at}.labels`, metadata?.labels);
  validateAnnotations(errors, `${at}.annotations`, metadata?.annotations);
  validatePodAnnotations(errors, `${at}.annotations`, metadata?.annotations, spec);
}
