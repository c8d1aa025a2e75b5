// Encodes an answer in the format that the client prefers, if that is not plain JSON: YAML, protobuf, or indented JSON.
// Models apiserver/pkg/endpoints/handlers/responsewriters.
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { chooseServedForm, headerOf } from './negotiation.ts';
import { queryText } from '../rest/options.ts';
import { encodeProtobuf } from '../protobuf/encode-protobuf.ts';
import { indentedText, objectText } from '../../../api/shared/go/json-text.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';

/**
 * Only chooses the encoding, because the resource has already negotiated the rest. If no accepted format is possible,
 * the answer is JSON, like errors.
 */
export function encodeAnswer(request: ApiRequest, response: ApiResponse): ApiResponse {
  const { body, raw } = response;
  if (body === undefined || raw !== undefined || response.headers?.['content-type'] !== undefined) return response;
  const accept = headerOf(request, 'accept');
  const failed = response.code < 200 || response.code >= 400;
  const form = accept === '' ? undefined : chooseServedForm(accept, (convert) => !failed || convert === undefined);
  if (form?.mediaType === 'application/yaml')
    return { ...response, raw: { contentType: form.mediaType, text: yamlText(JSON.parse(objectText(body))) } };
  if (form?.mediaType === 'application/vnd.kubernetes.protobuf') {
    const bytes = encodeProtobuf(body);
    return bytes === undefined ? response : { ...response, raw: { contentType: form.mediaType, text: '', bytes } };
  }
  // If the client accepts none of the formats, the error is indented, so that people can read it.
  const acceptsNone = accept !== '' && form === undefined;
  if (!acceptsNone && form?.pretty !== true && !isForPeople(request)) return response;
  return { ...response, raw: { contentType: 'application/json', text: indentedText(body) } };
}

/**
 * Models negotiation.isPrettyPrint: the query parameter decides, otherwise whether the client is a browser, curl or
 * Wget.
 */
function isForPeople(request: ApiRequest): boolean {
  const pretty = queryText(request.query, 'pretty');
  if (pretty !== '') return ['1', 't', 'T', 'true', 'TRUE', 'True'].includes(pretty);
  const agent = headerOf(request, 'user-agent');
  return agent.startsWith('curl') || agent.startsWith('Wget') || agent.startsWith('Mozilla/5.0');
}
