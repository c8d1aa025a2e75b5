// Allocates the addresses of a Service when it is written. Models pkg/registry/core/service/storage/alloc.go
// allocClusterIPs and updateClusterIPs. Addresses that it no longer needs become free when it is stored without them.
import { services } from '../../../api/core/service/kind.ts';
import { HEADLESS, needsAddress } from '../../../api/core/service/derived-properties.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import { internalError, invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import type { Allocation } from './allocator.ts';

/**
 * Writes the addresses into `next`, which must be a private copy with known IP families. Returns an error if it cannot
 * allocate them.
 */
export function takeClusterIps(next: Service, previous: Service | undefined, taken: Allocation): Status | undefined {
  if (!needsAddress(next.spec)) return undefined;
  // A Service keeps its addresses as long as its type needs them. The lab has only one IP family, so no address is
  // added later.
  const hasAddresses = previous !== undefined && needsAddress(previous.spec);
  if (hasAddresses || next.spec.clusterIPs?.[0] === HEADLESS) return undefined;
  const draft = writable(next.spec);
  const addresses = [...(draft.clusterIPs ?? [])];
  draft.clusterIPs = addresses;
  for (const index of (draft.ipFamilies ?? []).keys()) {
    const requested = addresses[index] ?? '';
    addresses[index] = requested;
    const why = requested === '' ? undefined : taken.takeIp(requested);
    const { name } = next.metadata;
    if (why !== undefined)
      return invalidStatus(services, name, [
        invalid('spec.clusterIPs', addresses, `failed to allocate IP ${requested}: ${why}`),
      ]);
    const address = requested === '' ? taken.allocateIp() : requested;
    if (address === undefined)
      return internalError(`failed to allocate a serviceIP for Service ${JSON.stringify(name)}: range is full`);
    addresses[index] = address;
  }
  const [first] = addresses;
  if (first !== undefined) draft.clusterIP = first;
  return undefined;
}
