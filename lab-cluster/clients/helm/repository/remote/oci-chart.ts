// Pulls a chart from an OCI registry without a login. Models pkg/registry, and "Pull" and "Listing Tags" of OCI
// distribution 1.1.
// Simplified: it does not download the config, which repeats Chart.yaml, and does not look into an image index.
import { hexOf } from '../../../../base/text/byte-text.ts';
import { digestOf } from '../../../../base/text/digest.ts';
import { printable } from '../../../../base/text/printable.ts';
import type { Downloaded, Fetching } from '../../../../unix/download-types.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { stringAt, valueAt } from '../../../kubectl/values.ts';
import { sha512Hex } from '../../functions/encodings.ts';
import { parseVersion } from '../../functions/semver/version.ts';
import { chooseVersion, newestFirst } from '../choose-version.ts';
import { bodyAt, failWithStatus, jsonIn, responseTo } from './fetching.ts';

const MANIFESTS = 'application/vnd.oci.image.manifest.v1+json, application/vnd.oci.image.index.v1+json';
const CONFIG = 'application/vnd.cncf.helm.config.v1+json';
const LAYERS = ['application/vnd.cncf.helm.chart.content.v1.tar+gzip', 'application/tar+gzip'];
const DIGEST = /^sha(?:256:[\da-f]{64}|512:[\da-f]{128})$/;
const REFERENCE =
  /^oci:\/\/((?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?)\/([a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*)(?::(\w[\w.+-]{0,127}))?(?:@(.+))?$/;
const MAX_PAGES = 100;

export class OciChart {
  /** The host and the repository. */
  readonly #name: string;
  readonly #origin: string;
  readonly #repository: string;
  readonly #tag: string;
  readonly #digest: string;
  #token: string | undefined;

  constructor(reference: string) {
    const [, host = '', repository = '', tag = '', digest = ''] = REFERENCE.exec(reference) ?? [];
    if (host === '' || (digest !== '' && !DIGEST.test(digest)))
      fail(
        'invalid reference: it must be oci://HOST/NAME with a lower-case name, and may end in :TAG or @sha256:DIGEST',
      );
    this.#name = `${host}/${repository}`;
    this.#origin = `https://${host === 'docker.io' ? `registry-1.${host}` : host}`;
    this.#repository = repository;
    this.#tag = tag;
    this.#digest = digest;
  }

  /** An exact version needs no request. */
  *versionIn(range: string): Fetching<string | undefined> {
    if (typeof parseVersion(range) !== 'string') return range;
    const versions = (yield* this.#tags()).map((tag) => ({ version: tag.replaceAll('_', '+') }));
    return chooseVersion(newestFirst(versions.filter(({ version }) => /^\d+\.\d+\.\d/.test(version))), range)?.version;
  }

  /** `report` is what helm prints. */
  *pull(range: string): Fetching<{ readonly bytes: string; readonly report: string }> {
    const written = this.#tag.replaceAll('_', '+');
    if (range !== '' && written !== '' && range !== written)
      fail(`chart reference and version mismatch: ${range} is not ${written}`);
    const wanted = range || written;
    if (this.#digest !== '' && typeof parseVersion(wanted) !== 'string') yield* this.#checkTag(wanted);
    const version =
      this.#digest ||
      (yield* this.versionIn(wanted)) ||
      fail(`could not locate a version matching provided version string ${wanted}`);
    const name = `${this.#name}${this.#digest === '' ? ':' : '@'}${version.replaceAll('+', '_')}`;
    const { status, body, headers } = yield* this.#manifest(version);
    if (status === 404) fail(`failed to perform "FetchReference" on source: ${name}: not found`);
    // A browser may hide the header.
    const digest = this.#digest || headers['docker-content-digest'] || digestLike('sha256', body);
    verify(`the manifest of ${name}`, body, digest);
    const layer = chartLayerOf(jsonIn(body));
    const blob = yield* this.#get(this.#urlOf(`blobs/${layer}`));
    if (blob.status === 404) fail(`${layer}: not found`);
    verify(`the chart ${name}`, blob.body, layer);
    return { bytes: blob.body, report: `Pulled: ${name}\nDigest: ${digest}\n` };
  }

  /** Beside a digest, a tag need not exist, but it must not name another chart. */
  *#checkTag(version: string): Fetching<void> {
    const { status, body } = yield* this.#manifest(version);
    const found = digestLike(this.#digest, body);
    if (status === 200 && found !== this.#digest)
      fail(`chart reference digest mismatch: ${found} is not ${this.#digest}`);
  }

  /** A tag cannot contain a plus sign. */
  #manifest(version: string): Fetching<Downloaded> {
    return this.#get(this.#urlOf(`manifests/${version.replaceAll('+', '_')}`), MANIFESTS);
  }

  *#tags(): Fetching<readonly string[]> {
    const pages: unknown[] = [];
    const first = this.#urlOf('tags/list');
    for (let url = first; pages.length < MAX_PAGES;) {
      const { status, body, headers } = yield* this.#get(url);
      if (status === 404) failWithStatus(url, status);
      pages.push(valueAt(jsonIn(body), ['tags']));
      const next = /<([^<>]*)>[^<]*rel="?next/.exec(headers['link'] ?? '')?.[1];
      if (next === undefined) return pages.flat().filter((tag) => typeof tag === 'string');
      // Only the query counts, so that the token stays with this registry.
      url = first + next.replace(/^[^?]*/, '');
    }
    return fail(`the simulation limits the tags of ${this.#name} to ${MAX_PAGES} pages. Name an exact version`);
  }

  #urlOf(path: string): string {
    return `${this.#origin}/v2/${this.#repository}/${path}`;
  }

  /** The status is 200 or 404. */
  *#get(url: string, accept?: string): Fetching<Downloaded> {
    let response = yield* responseTo({ url, accept, token: this.#token });
    if (response.status === 401) {
      const challenge =
        response.headers['www-authenticate'] ??
        fail(
          `${this.#name} needs a token, and its source is missing or hidden by the browser. Download the chart with a real helm`,
        );
      this.#token = (yield* anonymousToken(challenge, this.#repository)) ?? failWithStatus(url, 401);
      response = yield* responseTo({ url, accept, token: this.#token });
    }
    return response.status === 200 || response.status === 404 ? response : failWithStatus(url, response.status);
  }
}

function* anonymousToken(challenge: string, repository: string): Fetching<string | undefined> {
  const field = (name: string): string | undefined =>
    new RegExp(`[ ,]${name}=(?:"([ !#-~]*)"|([!#-+--~]+))`, 'i').exec(challenge)?.slice(1).join('');
  const [realm, service, scope = `repository:${repository}:pull`] = ['realm', 'service', 'scope'].map(field);
  if (!/^bearer /i.test(challenge) || realm === undefined) return undefined;
  const query = `scope=${encodeURIComponent(scope)}${service === undefined ? '' : `&service=${encodeURIComponent(service)}`}`;
  const answer = jsonIn(yield* bodyAt(`${realm}${realm.includes('?') ? '&' : '?'}${query}`));
  return [stringAt(answer, 'access_token'), stringAt(answer, 'token')].find((token = '') => /^[!-~]+$/.test(token));
}

/** Returns its digest. */
function chartLayerOf(manifest: unknown): string {
  if (valueAt(manifest, ['manifests']) !== undefined)
    fail('this is an image index, and charts in an index are not simulated. Name the digest of the chart itself');
  if (valueAt(manifest, ['config', 'mediaType']) !== CONFIG) fail(`could not load config with mediatype ${CONFIG}`);
  const layer = [valueAt(manifest, ['layers'])]
    .flat()
    .findLast((each) => LAYERS.includes(stringAt(each, 'mediaType') ?? ''));
  const digest = stringAt(layer, 'digest') ?? fail(`manifest does not contain a layer with mediatype ${LAYERS[0]}`);
  return DIGEST.test(digest) ? digest : fail('the digest of the layer must be a SHA-256 or SHA-512');
}

function digestLike(other: string, bytes: string): string {
  return other.startsWith('sha512') ? `sha512:${sha512Hex(bytes)}` : `sha256:${hexOf(digestOf('sha256', bytes))}`;
}

function verify(what: string, bytes: string, digest: string): void {
  const found = digestLike(digest, bytes);
  if (found !== digest) fail(`mismatched digest: ${what} has ${found}, not ${printable(digest)}`);
}
