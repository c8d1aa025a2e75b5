// Validates what a pod's status says about its devices: the claim for its extended resources, and their health.
// Models pkg/apis/core/validation validatePodExtendedResourceClaimStatus and
// validateContainerStatusAllocatedResourcesStatus.
import { duplicate, forbidden, invalid, notSupported, required, tooLong } from '../../../shared/errors/field-errors.ts';
import { dns1123Label, dns1123Subdomain } from '../../../shared/names/names.ts';
import { type Errors, follow } from '../../../shared/validation/common-rules.ts';
import type { Container } from '../spec/container.ts';
import { allContainers } from '../spec/used-features.ts';
import type { ContainerStatus, Pod } from '../types.ts';

const HEALTHS = ['Healthy', 'Unhealthy', 'Unknown'];
const MAX_MESSAGE = 1024;

export function validateExtendedClaimStatus(errors: Errors, { spec, status }: Pod): void {
  if (status.extendedResourceClaimStatus === undefined) return;
  const { resourceClaimName = '' } = status.extendedResourceClaimStatus;
  // The server fills in a missing list as null.
  const requestMappings = status.extendedResourceClaimStatus.requestMappings ?? [];
  const at = 'status.extendedResourceClaimStatus';
  const entryIn = (field: string): string => `of an entry in spec.initContainers.${field} or spec.containers.${field}`;
  if (requestMappings.length === 0)
    errors.push(required(`${at}.requestMappings`, 'at least one request mapping is required'));
  const seen = new Set<string>();
  for (const [index, { containerName = '', resourceName = '', requestName = '' }] of requestMappings.entries()) {
    const here = `${at}.requestMappings[${index}]`;
    const container = allContainers(spec).find(({ name }) => name === containerName);
    if (container === undefined)
      errors.push(invalid(`${here}.containerName`, containerName, `must match the name ${entryIn('name')}`));
    else if (container.resources?.requests?.[resourceName] === undefined)
      errors.push(
        invalid(
          `${here}.resourceName`,
          resourceName,
          `must match the extended resource name ${entryIn('resources.requests')}`,
        ),
      );
    follow(errors, `${at}.requestName`, requestName, dns1123Label);
    const fields = Object.entries({ containerName, resourceName, requestName });
    if (seen.has(fields.join())) for (const [field, value] of fields) errors.push(duplicate(`${here}.${field}`, value));
    seen.add(fields.join());
  }
  if (resourceClaimName === '') errors.push(required(`${at}.resourceClaimName`));
  else follow(errors, `${at}.resourceClaimName`, resourceClaimName, dns1123Subdomain);
}

export function validateResourceHealth(errors: Errors, { spec, status }: Pod): void {
  for (const list of ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const)
    status[list]?.forEach(({ name, allocatedResourcesStatus: reports }, index) => {
      if (reports === undefined) return;
      const at = `status.${list}[${index}].allocatedResourcesStatus`;
      const container = allContainers(spec).find((each) => each.name === name);
      if (list === 'ephemeralContainerStatuses')
        errors.push(forbidden(at, 'must not be specified in container status'));
      else
        for (const [place, report] of reports.entries()) validateReport(errors, `${at}[${place}]`, report, container);
    });
}

type Report = NonNullable<ContainerStatus['allocatedResourcesStatus']>[number];

function validateReport(
  errors: Errors,
  at: string,
  { name = '', resources = [] }: Report,
  container: Container | undefined,
): void {
  const { claims = [], requests = {} } = container?.resources ?? {};
  const names = [
    ...Object.keys(requests),
    ...claims.map((claim) => `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`),
  ];
  const what = name.startsWith('claim:')
    ? "claims in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"
    : 'requests';
  if (container !== undefined && !names.includes(name))
    errors.push(invalid(`${at}.name`, name, `must match one of the container's resource ${what}`));
  const seen = new Set<string>();
  for (const [index, { resourceID = '', health = '', message }] of resources.entries()) {
    const here = `${at}.resources[${index}]`;
    if (!HEALTHS.includes(health)) errors.push(notSupported(`${here}.health`, health, HEALTHS));
    if (message === '') errors.push(required(`${here}.message`, 'must be non-empty if specified'));
    else if ((message?.length ?? 0) > MAX_MESSAGE) errors.push(tooLong(`${here}.message`, MAX_MESSAGE));
    if (seen.has(resourceID)) errors.push(duplicate(`${here}.resourceID`, resourceID));
    seen.add(resourceID);
  }
}
