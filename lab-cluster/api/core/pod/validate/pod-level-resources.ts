// Validates the resources of a pod as a whole, against those of its containers.
// Models pkg/apis/core/validation validatePodResources and validatePodResourceConsistency.
import { invalid, forbidden } from '../../../shared/errors/field-errors.ts';
import { compareQuantities, milliValue, spellMilli } from '../../../shared/quantities/quantity.ts';
import type { Errors } from '../../../shared/validation/common-rules.ts';
import { containerRequests } from '../pod-resources.ts';
import type { PodSpec } from '../spec/pod-spec.ts';
import { validatePodLevelResources } from './container-resources.ts';

export function validatePodResources(errors: Errors, at: string, spec: PodSpec): void {
  const { resources = {} } = spec;
  if (spec.os?.name === 'windows') return void errors.push(forbidden(at, 'may not be set for a windows pod'));
  validatePodLevelResources(errors, at, resources);
  for (const [resource, milli] of Object.entries(containerRequests(spec))) {
    const asked = resources.requests?.[resource];
    if (asked === undefined || milli <= milliValue(asked)) continue;
    const rule = `must be greater than or equal to aggregate container requests of ${spellMilli(resource, milli)}`;
    errors.push(invalid(`${at}.requests[${resource}]`, asked, rule));
  }
  for (const [index, container] of spec.containers.entries()) {
    const { limits } = container.resources ?? {};
    for (const resource in limits) {
      const whole = resources.limits?.[resource];
      const limit = limits[resource] ?? '0';
      if (whole === undefined || compareQuantities(limit, whole) <= 0) continue;
      const here = `${at}.containers[${index}][${resource}].limits`;
      errors.push(invalid(here, limit, `must be less than or equal to pod limits of ${whole}`));
    }
  }
}
