// Answers requests for the API's schemas: the index of version 3, its documents, or the whole API as version 2.
// Models kube-openapi's handlers. Documents are built at the first request.
import { builtInCatalog, type Catalog } from '../../../api/catalog.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { headerOf, parseAccept } from '../encoding/negotiation.ts';
import { queryText } from '../rest/options.ts';
import { documentV2 } from './document-v2.ts';
import { customDocumentV3, documentV3 } from './document-v3.ts';
import { encodeDocumentV2 } from './protobuf-v2.ts';
import { type Revision, revisionOfV2, revisionsOfV3 } from './revisions.ts';

type Asked = Pick<ApiRequest, 'headers' | 'query'>;
type Headers = Readonly<Record<string, string>>;

const V3 = 'openapi/v3/';
/** Upstream's handler writes no body here, and so no type. */
const NO_DOCUMENT: ApiResponse = { code: 404, body: undefined, raw: { contentType: '', text: '' } };

/**
 * `path` begins with `openapi` and has no slashes at its ends. Undefined if there is no such document. `remote` has the
 * addresses of the documents of aggregated servers, by path.
 */
export function openApiAnswer(
  path: string,
  request: Asked,
  catalog = builtInCatalog,
  remote: Headers = {},
): ApiResponse | undefined {
  if (path === 'openapi/v2') return answerV2(request, catalog);
  if (path === 'openapi/v3') return answerIndex(catalog, remote);
  return path.startsWith(V3) ? answerV3(path.slice(V3.length), request, catalog) : undefined;
}

function answerIndex(catalog: Catalog, remote: Headers): ApiResponse {
  const own = [...revisionsOfV3(catalog)].map(([path, revision]) => [path, addressOf(path, revision)] as const);
  const addresses = Object.entries({ ...Object.fromEntries(own), ...remote }).sort(([left], [right]) =>
    left < right ? -1 : 1,
  );
  const paths = Object.fromEntries(addresses.map(([path, serverRelativeURL]) => [path, { serverRelativeURL }]));
  // Upstream lets Go guess the type.
  return json({ paths }, { ...fileHeaders(revisionOfV2(catalog)), 'content-type': 'text/plain; charset=utf-8' });
}

/** Clients cache a document by the hash in its address. So a request with an outdated hash is redirected. */
function answerV3(path: string, request: Asked, catalog: Catalog): ApiResponse {
  const revision = revisionsOfV3(catalog).get(path);
  if (revision === undefined) return NO_DOCUMENT;
  const hash = queryText(request.query, 'hash');
  if (hash !== '' && hash !== revision.hash)
    return { ...NO_DOCUMENT, code: 301, headers: { location: addressOf(path, revision) } };
  const caching = hash === '' ? {} : { 'cache-control': 'public, immutable' };
  return answerUnlessCached(request, revision, 'Accept', (headers) =>
    json(revision.kinds.length > 0 ? customDocumentV3(revision.kinds) : (documentV3(path, catalog.release) ?? {}), {
      ...headers,
      ...caching,
    }),
  );
}

function addressOf(path: string, { hash }: Revision): string {
  return `/${V3}${path}?hash=${hash}`;
}

const V2_PROTOBUF = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
/** Clients write this type with `@`, which is not allowed in media types. */
const V2_PROTOBUF_REQUESTED = V2_PROTOBUF.replace('v2.v1', 'v2@v1');

const encoded = new WeakMap<Catalog, Uint8Array>();

function answerV2(request: Asked, catalog: Catalog): ApiResponse {
  const accept = headerOf(request, 'accept');
  const first = parseAccept(accept === '' ? '*/*' : accept).find(
    (clause) => formOf(`${clause.type}/${clause.subtype}`) !== undefined,
  );
  const form = first === undefined ? undefined : formOf(`${first.type}/${first.subtype}`);
  if (form === undefined)
    return { code: 406, body: undefined, raw: { contentType: 'text/plain; charset=utf-8', text: '' } };
  return answerUnlessCached(request, revisionOfV2(catalog), 'Accept-Encoding, Accept', (headers) => {
    if (form === 'json') return json(documentV2(catalog), headers);
    const bytes = encoded.get(catalog) ?? encodeDocumentV2(documentV2(catalog));
    encoded.set(catalog, bytes);
    return { code: 200, body: undefined, raw: { contentType: V2_PROTOBUF, text: '', bytes }, headers };
  });
}

function formOf(type: string): 'json' | 'protobuf' | undefined {
  if (type === V2_PROTOBUF || type === V2_PROTOBUF_REQUESTED) return 'protobuf';
  return type === 'application/json' || type === 'application/*' || type === '*/*' ? 'json' : undefined;
}

function json(document: object, headers: Headers): ApiResponse {
  return {
    code: 200,
    body: document as ApiResponse['body'],
    headers: { 'content-type': 'application/json', ...headers },
  };
}

/** Simplified: the documents are served like files, but a request for a range gets the whole document. */
function fileHeaders({ modified }: Revision): Headers {
  return { 'accept-ranges': 'bytes', 'last-modified': new Date(modified).toUTCString() };
}

function answerUnlessCached(
  request: Asked,
  revision: Revision,
  vary: string,
  answer: (headers: Headers) => ApiResponse,
): ApiResponse {
  const headers = { etag: `"${revision.hash}"`, vary };
  if (headerOf(request, 'if-none-match') === headers.etag) return { code: 304, body: undefined, headers };
  return answer({ ...headers, ...fileHeaders(revision) });
}
