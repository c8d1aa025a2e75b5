// Converts between a release and the Secret that holds it: JSON, compressed by gzip, and in base64 once more than any
// Secret.
// Models pkg/storage/driver.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { compress, decompress, GZIP_START } from '../../../unix/compress/gzip-format.ts';
import { DamagedData } from '../../../unix/compress/inflate.ts';
import { LAST_BLOCK, tightBlocks } from '../../../unix/compress/deflate.ts';
import { isMap, stringAt, valueAt } from '../../kubectl/values.ts';
import type { Release, StoredChart } from './release-types.ts';

export const SYSTEM_LABELS: readonly string[] = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

/** A Secret has at most 1 MB, and real releases shrink to a tenth or so. */
const MAX_RELEASE_BYTES = 64_000_000;
/** base64 adds a third. */
const SMALL_RELEASE_BYTES = 750_000;

export function secretName(name: string, revision: number): string {
  return `sh.helm.release.v1.${name}.v${revision}`;
}

export function userLabels(labels: Release['labels']): Release['labels'] {
  return Object.fromEntries(Object.entries(labels).filter(([key]) => !SYSTEM_LABELS.includes(key)));
}

/** `stamp` has the label `createdAt` or `modifiedAt`. */
export function secretOf({ labels, ...release }: Release, stamp: Release['labels']): object {
  const { name, version, info } = release;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: secretName(name, version),
      labels: { ...userLabels(labels), ...stamp, name, owner: 'helm', status: info.status, version: String(version) },
    },
    type: 'helm.sh/release.v1',
    data: { release: base64OfLatin(base64OfLatin(packed(release))) },
  };
}

/** Whether the release fits into a Secret even without compression, which takes long. */
export function surelyFits(release: Release): boolean {
  return toBytes(JSON.stringify(release)).length < SMALL_RELEASE_BYTES;
}

/** A command stores a revision several times, and only its small parts change in between. */
const packedCharts = new WeakMap<StoredChart, { readonly text: string; readonly blocks: string }>();

/**
 * The large charts that fit into a Secret with the real helm must fit here, too. So this needs more than the gzip of
 * containers.
 */
function packed({ name, info, chart, config, manifest, ...rest }: Omit<Release, 'labels'>): string {
  const fieldsOf = (part: object): string => toBytes(JSON.stringify(part).slice(1, -1));
  const [head, text, tail] = [
    `{${fieldsOf({ name, info })},`,
    fieldsOf({ chart, config, manifest }),
    `,${fieldsOf(rest)}}`,
  ];
  const known = packedCharts.get(chart);
  const blocks = known?.text === text ? known.blocks : tightBlocks(text);
  packedCharts.set(chart, { text, blocks });
  return [...compress(head + text + tail, [tightBlocks(head), blocks, tightBlocks(tail), LAST_BLOCK])].join('');
}

/** Undefined if the Secret holds no release. Helm skips such a Secret, too. */
export function releaseOf(secret: KubeObject): Release | undefined {
  const data = jsonIn(latinOfBase64(latinOfBase64(stringAt(valueAt(secret, ['data']), 'release'))));
  if (!isRelease(data)) return undefined;
  // Helm 3 writes an empty text for a time that is not set.
  const hooks = data.hooks?.map((hook) => {
    const { started_at, completed_at, phase = '' } = hook.last_run ?? {};
    return {
      ...hook,
      last_run: { started_at: started_at || undefined, completed_at: completed_at || undefined, phase },
    };
  });
  const { first_deployed, last_deployed, deleted, description, status, notes } = data.info;
  const info = { first_deployed, last_deployed, deleted: deleted || undefined, description, status, notes };
  return { ...data, info, ...(hooks && { hooks }), labels: secret.metadata.labels ?? {} };
}

function jsonIn(bytes: string): unknown {
  try {
    let content = '';
    for (const part of bytes.startsWith(GZIP_START) ? decompress(bytes) : [bytes]) {
      content += part;
      if (content.length > MAX_RELEASE_BYTES) return undefined;
    }
    return JSON.parse(toText(content));
  } catch (error) {
    if (error instanceof DamagedData || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function isRelease(data: unknown): data is Release {
  const has = (value: unknown, ...keys: readonly string[]): boolean =>
    keys.every((key) => stringAt(value, key) !== undefined);
  const mayHave = (value: unknown, type: string, ...keys: readonly string[]): boolean =>
    keys
      .map((key) => valueAt(value, [key]))
      .every((one) => one === undefined || (Array.isArray(one) ? 'list' : typeof one) === type);
  const isHook = (hook: unknown): boolean =>
    has(hook, 'path', 'manifest') && mayHave(hook, 'list', 'events', 'delete_policies', 'output_log_policies');
  if (!isMap(data) || !has(data, 'name', 'namespace') || !Number.isInteger(data['version'])) return false;
  const { info, hooks = [] } = data;
  const metadata = valueAt(data, ['chart', 'metadata']);
  return (
    has(info, 'status') &&
    mayHave(info, 'string', 'last_deployed', 'description', 'notes') &&
    has(metadata, 'name', 'version') &&
    mayHave(metadata, 'string', 'appVersion') &&
    mayHave(metadata, 'list', 'dependencies') &&
    mayHave(data, 'string', 'manifest') &&
    Array.isArray(hooks) &&
    hooks.every(isHook)
  );
}
