// Custom resources have no Go types, so they know neither protobuf nor strategic merge patches.
import { unsupportedMediaType } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { ResourceCall } from '../call.ts';
import { mediaTypeOf } from '../encoding/body-text.ts';
import { chooseForm, headerOf, notAcceptable, PROTOBUF } from '../encoding/negotiation.ts';

const PATCH_TYPES = ['application/json-patch+json', 'application/merge-patch+json', 'application/apply-patch+yaml'];

/**
 * Metadata can be sent as protobuf, and a Scale can be read from it. Upstream closes the connection at any other body
 * in protobuf.
 */
export function mediaTypeProblem({ request, route }: ResourceCall): Status | undefined {
  const { verb, subresource } = route;
  const sent = verb === 'get' ? '' : mediaTypeOf(headerOf(request, 'content-type'));
  if (verb === 'patch' && !PATCH_TYPES.includes(sent)) return unsupportedMediaType(PATCH_TYPES);
  if (sent === PROTOBUF && (verb === 'create' || verb === 'update') && subresource !== 'scale')
    return unsupportedMediaType(['application/json', 'application/yaml']);
  const accept = headerOf(request, 'accept');
  if (accept === 'application/json') return undefined;
  return chooseForm(accept, (type, convert) => type !== PROTOBUF || convert !== undefined) === undefined
    ? notAcceptable()
    : undefined;
}
