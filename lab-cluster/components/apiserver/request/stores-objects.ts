// Distinguishes requests that change stored objects from those that only read or compute.
import { builtInCatalogOf } from '../../../api/catalog.ts';
import { isServedGroup } from '../../../api/registry.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { isSet } from '../rest/options.ts';
import { route } from './route.ts';

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch']);

/** Whether the API server stores something when it accepts the request. */
export function storesObjects(request: ApiRequest): boolean {
  const target = route(request, builtInCatalogOf(NEWEST_RELEASE));
  // This needs no catalog: every unknown resource of another group counts as a custom one.
  if (
    target.type === 'refused' &&
    target.requested?.group.includes('.') === true &&
    !isServedGroup(target.requested.group)
  )
    return request.method !== 'GET' && !isSet(request.query, 'dryRun');
  if (target.type !== 'resource' || READS.has(target.verb)) return false;
  return target.kind.computed !== true && target.subresource !== 'token' && !isSet(request.query, 'dryRun');
}
