// Validates changes of a running pod's resources and of its containers for debugging.
// Models pkg/apis/core/validation ValidatePodResize and ValidatePodEphemeralContainersUpdate.
import { type FieldError, forbidden, invalid } from '../../../shared/errors/field-errors.ts';
import { internalForm } from '../../../shared/go/internal-form.ts';
import { diffOfValues } from '../../../shared/go/line-diff.ts';
import { deepEqual } from '../../../shared/object/equal-and-clone.ts';
import type { ResourceList } from '../../../shared/quantities/resource-list.ts';
import type { Release } from '../../../shared/releases/release.ts';
import type { Errors } from '../../../shared/validation/common-rules.ts';
import { qosClassOf, hasPodResources } from '../pod-resources.ts';
import type { Container } from '../spec/container.ts';
import type { PodSpec } from '../spec/pod-spec.ts';
import type { Pod } from '../types.ts';
import { MIRROR } from './annotations.ts';
import { validatePodItself } from './pod.ts';
import { validateAnnotationsAnew } from './update.ts';

const ONLY_THESE = 'only cpu and memory resources are mutable';
const GATE_IS_OFF =
  'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled';

export function validateEphemeralUpdate(next: Pod, previous: Pod, release: Release): readonly FieldError[] {
  if (previous.metadata.annotations?.[MIRROR] !== undefined)
    return [forbidden('', 'static pods do not support ephemeral containers')];
  const errors: Errors = [];
  validatePodItself(errors, next, release, previous);
  if (next.metadata.annotations !== previous.metadata.annotations) validateAnnotationsAnew(errors, next, previous);
  const at = 'spec.ephemeralContainers';
  const now = new Map((next.spec.ephemeralContainers ?? []).map((container) => [container.name, container]));
  for (const before of previous.spec.ephemeralContainers ?? []) {
    const after = now.get(before.name);
    const named = JSON.stringify(before.name);
    if (after === undefined) errors.push(forbidden(at, `existing ephemeral containers ${named} may not be removed\n`));
    else if (!deepEqual(after, before)) {
      const diff = diffOfValues(internalForm('EphemeralContainer', before), internalForm('EphemeralContainer', after));
      errors.push(forbidden(at, `existing ephemeral containers ${named} may not be changed\n${diff}`));
    }
  }
  return errors;
}

export function validateResize(next: Pod, previous: Pod, release: Release): readonly FieldError[] {
  const whole = hasPodResources(next.spec) || hasPodResources(previous.spec);
  if (whole && !release.has('ResizeChecksPodLevelResources'))
    return [forbidden('', 'pods with pod-level resources cannot be resized')];
  if (previous.metadata.annotations?.[MIRROR] !== undefined) return [forbidden('', 'static pods cannot be resized')];
  if (previous.spec.os?.name === 'windows') return [forbidden('', 'windows pods cannot be resized')];
  const errors: Errors = [];
  validatePodItself(errors, next, release, previous);
  const class_ = previous.status.qosClass ?? qosClassOf(previous.spec);
  if (class_ !== qosClassOf(next.spec, release))
    errors.push(invalid('spec', next.status.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing'));
  if (!canResize(previous)) errors.push(forbidden('spec', 'Pod running on node without support for resize'));
  if (whole && !release.has('InPlacePodLevelResourcesVerticalScaling')) return [...errors, forbidden('', GATE_IS_OFF)];
  if (whole) validateWholeResize(errors, next.spec, previous.spec, release);
  const order = [...orderProblems('containers', next, previous), ...orderProblems('initContainers', next, previous)];
  if (order.length > 0) return [...errors, ...order];
  const pairs = (field: 'initContainers' | 'containers') =>
    (previous.spec[field] ?? []).map((before, index) => ({
      before,
      after: next.spec[field]?.[index] ?? before,
      at: `spec.${field}[${index}]`,
    }));
  for (const { before, after, at } of pairs('initContainers'))
    if (isResizable(before, release)) validateNoneRemoved(errors, at, after, before);
  for (const { before, after, at } of pairs('containers')) validateNoneRemoved(errors, at, after, before);
  for (const { before, after } of pairs('containers'))
    if (!isOnlyResized(after, before, release)) errors.push(forbidden('spec', ONLY_THESE));
  for (const { before, after, at } of pairs('initContainers')) validateInitResize(errors, at, after, before, release);
  const rest = { ...othersOf(next.spec), ...(whole && { resources: previous.spec.resources }) };
  if (errors.length === 0 && !deepEqual(rest, othersOf(previous.spec))) errors.push(forbidden('spec', ONLY_THESE));
  return errors;
}

function validateWholeResize(errors: Errors, next: PodSpec, previous: PodSpec, release: Release): void {
  if (next.resources === undefined)
    return void errors.push(forbidden('spec.resources', 'pod-level resources cannot be removed'));
  validateNoneRemoved(errors, 'spec', next, previous, 'pod-level resource');
  if (next.resources.claims !== undefined || !hasSameOtherResources(next, previous, release))
    errors.push(forbidden('spec', `${ONLY_THESE} at pod-level`));
}

function validateInitResize(errors: Errors, at: string, next: Container, previous: Container, release: Release): void {
  const isChanged = !deepEqual(next, previous);
  if (!isResizable(next, release)) {
    if (isChanged) errors.push(forbidden('spec', 'resources for non-sidecar init containers are immutable'));
    return;
  }
  const [field, which] = release.has('InitContainerResizePolicyChecked')
    ? [at, 'init or sidecar']
    : ['spec', 'sidecar'];
  if (!isOnlyResized(next, previous, release))
    errors.push(forbidden(field, `only cpu and memory resources for ${which} containers are mutable`));
  if (
    isChanged &&
    next.restartPolicy !== 'Always' &&
    next.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer')
  )
    errors.push(
      forbidden(at, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'),
    );
}

/** A resize must keep the order of the containers. Models validatePodResizeContainerOrdering. */
function orderProblems(field: 'initContainers' | 'containers', next: Pod, previous: Pod): readonly FieldError[] {
  const before = previous.spec[field] ?? [];
  const after = next.spec[field] ?? [];
  if (before.length !== after.length)
    return [forbidden(`spec.${field}`, `${field} may not be added or removed on resize`)];
  return before.flatMap(({ name }, index) =>
    after[index]?.name === name
      ? []
      : [forbidden(`spec.${field}[${index}].name`, `${field} may not be renamed or reordered on resize`)],
  );
}

/** A node can resize containers only if it reports their resources. */
function canResize({ status }: Pod): boolean {
  const running = (status.containerStatuses ?? []).find(({ state }) => state?.running !== undefined);
  return running === undefined || running.resources !== undefined;
}

function isResizable(init: Container, release: Release): boolean {
  return init.restartPolicy === 'Always' || release.has('InPlacePodVerticalScalingInitContainers');
}

/** A container or a whole pod. */
type Sized = Pick<Container, 'resources'>;

const LISTS = ['requests', 'limits'] as const;

function validateNoneRemoved(errors: Errors, at: string, next: Sized, previous: Sized, what = 'resource'): void {
  for (const list of LISTS) {
    const after = next.resources?.[list] ?? {};
    const before = Object.keys(previous.resources?.[list] ?? {});
    if (before.some((resource) => after[resource] === undefined))
      errors.push(forbidden(`${at}.resources.${list}`, `${what} ${list} cannot be removed`));
  }
}

/** Upstream compares the new container without its claims, so a container that has claims never passes. */
function isOnlyResized(next: Container, previous: Container, release: Release): boolean {
  const { resources } = previous;
  return (
    resources?.claims === undefined &&
    hasSameOtherResources(next, previous, release) &&
    deepEqual({ ...next, resources }, previous)
  );
}

function hasSameOtherResources(next: Sized, previous: Sized, release: Release): boolean {
  const others = ({ cpu: _cpu, memory: _memory, ...rest }: ResourceList = {}): ResourceList => rest;
  return LISTS.every((list) => {
    const before = previous.resources?.[list];
    return (
      (before === undefined && !release.has('ResizeChecksPodLevelResources')) ||
      deepEqual(others(next.resources?.[list]), others(before))
    );
  });
}

function othersOf({ containers: _containers, initContainers: _inits, ...others }: PodSpec): object {
  return others;
}
