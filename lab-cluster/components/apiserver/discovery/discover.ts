// Answers requests for discovery and other documents, whose paths name no resource.
import { builtInCatalog, builtInCatalogOf, type Catalog } from '../../../api/catalog.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { aggregatedDocument, isAggregated } from './aggregated.ts';
import { type Issuer, openIdDocument } from './openid.ts';
import { plainDocument } from './plain.ts';
import { rootPaths } from './root-paths.ts';
import { versionInfo } from './version.ts';
import { chooseForm, chooseServedForm, headerOf, notAcceptable, unroutable } from '../encoding/negotiation.ts';
import { indentedText, objectText } from '../../../api/shared/go/json-text.ts';
import { openApiAnswer } from '../openapi/openapi.ts';

/** Returns the answer to a GET. `path` has no slashes at its ends. Undefined if there is no such document. */
export function discover(
  path: string,
  request: Pick<ApiRequest, 'headers' | 'query'> = {},
  catalog: Catalog = builtInCatalog,
  tokens?: Issuer,
): ApiResponse | undefined {
  if (path === '') return indented({ paths: rootPaths(catalog) });
  if (path === 'version') return versionAnswer(catalog.release);
  if (path.startsWith('openapi/')) return openApiAnswer(path, request, catalog);
  if (path === 'api' || path === 'apis') {
    const form = chooseForm(headerOf(request, 'accept'), (_, convert) => isAggregated(convert));
    if (isAggregated(form?.convert)) return aggregated(path, form.convert.version, request, catalog);
  }
  const openId = tokens === undefined ? undefined : openIdDocument(path, tokens);
  if (openId !== undefined) {
    const raw = { contentType: openId.contentType, text: objectText(openId.body) };
    return { ...answer(openId.body), raw, headers: { 'cache-control': 'public, max-age=3600' } };
  }
  const document = plainDocument(path, catalog);
  if (document === undefined) return undefined;
  const accept = headerOf(request, 'accept');
  const refused = isRouted(path, catalog.release) ? unroutable(accept, false) : undefined;
  if (refused !== undefined) return { code: 406, body: refused };
  const form = chooseServedForm(accept, (convert) => convert === undefined);
  return form === undefined ? { code: 406, body: notAcceptable() } : answer(document);
}

/**
 * Whether upstream's router of resources serves the document. The others accept every method, and choose the format
 * themselves.
 */
export function isRouted(path: string, release: Release): boolean {
  return (
    path === 'version' ||
    path === 'api' ||
    path.startsWith('api/') ||
    (/^apis\/[^/]+\/[^/]+$/.test(path) && builtInCatalogOf(release).isServed(path.slice('apis/'.length)))
  );
}

function answer(document: object): ApiResponse {
  return { code: 200, body: document as ApiResponse['body'] };
}

/** These documents are always indented JSON, whatever the client accepts. Models responsewriters.WriteRawJSON. */
function indented(document: object): ApiResponse {
  return { ...answer(document), raw: { contentType: 'application/json', text: indentedText(document) } };
}

function aggregated(
  root: 'api' | 'apis',
  version: string,
  request: Pick<ApiRequest, 'headers'>,
  catalog: Catalog,
): ApiResponse {
  const { etag, parameters, body } = aggregatedDocument(root, version, catalog);
  const headers = { etag, vary: 'Accept', 'cache-control': 'public' };
  if (headerOf(request, 'if-none-match') === etag) return { code: 304, body: undefined, headers };
  return { ...answer(body), headers: { ...headers, 'content-type': `application/json;${parameters}` } };
}

export function versionAnswer(release: Release, imageTag?: string): ApiResponse {
  return indented(versionInfo(release, imageTag));
}
