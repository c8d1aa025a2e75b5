// Shows etcd's keys to the editor: as a tree whose folders end at each slash, and one key as YAML.
import { objectText } from '../../api/shared/go/json-text.ts';
import { base64Of } from '../../base/text/base64.ts';
import { yamlText } from '../../api/shared/yaml/yaml-text.ts';
import { toByteArray } from '../../base/text/byte-text.ts';
import { REGISTRY } from '../../components/apiserver/storage/registry-key.ts';
import { loadEtcdApi } from '../../components/etcd-api/load-etcd-api.ts';
import { holdsObject, isDeletion, type KeyValue, LAST_KEY } from '../../components/etcd/api.ts';
import { stateOf } from '../../components/etcd/data.ts';
import type { StateMachine } from '../../components/etcd/state-machine.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Machines } from '../wiring/machines.ts';
import { sealOf } from '../../components/etcd/seals.ts';

export interface KeyRow {
  /** The key, or the prefix of a folder. */
  readonly path: string;
  /** The part of the path after the parent's, fit to be shown. */
  readonly name: string;
  /** For a folder: the number of keys in it. */
  readonly count?: number;
  /** The newest revision of the key, or of all keys in the folder. */
  readonly revision: number;
}

export interface KeyListing {
  readonly rows: readonly KeyRow[];
  /** The number of further rows. */
  readonly more: number;
}

const MAX_NAME_LENGTH = 300;
const MAX_REVISIONS = 50;

/** The first `limit` rows in a folder. The root has the prefix ''. */
export function listKeys(machines: Machines, prefix: string, limit: number): KeyListing {
  const range = stateOf(machines.etcd)?.store.range(prefix, prefix + LAST_KEY);
  const rows = new Map<string, { count?: number; revision: number }>();
  for (const { key, modRevision } of range?.ok === true ? range.value.items : []) {
    // A slash at the start of a name belongs to it, so the root has the folder `/registry/`. A key that ends with one
    // is no folder.
    const end = key.indexOf('/', prefix.length + 1) + 1;
    const isFolder = end > 0 && end < key.length;
    const id = isFolder ? `folder ${key.slice(0, end)}` : `key ${key}`;
    const { count = 0, revision = 0 } = rows.get(id) ?? {};
    rows.set(id, { revision: Math.max(revision, modRevision), ...(isFolder && { count: count + 1 }) });
  }
  const shown = [...rows].slice(0, limit).map(([id, facts]): KeyRow => {
    const path = id.slice(id.indexOf(' ') + 1);
    return {
      ...facts,
      path,
      name: printable(loadEtcdApi().keyBytes(path).slice(loadEtcdApi().keyBytes(prefix).length) || '/'),
    };
  });
  return { rows: shown, more: rows.size - shown.length };
}

/** A YAML document with the key's facts and its value. */
export function describeKey(machines: Machines, key: string): string {
  const state = stateOf(machines.etcd);
  const { keyBytes, valueBytes } = loadEtcdApi();
  const name = yamlText({ key: printable(keyBytes(key)) });
  const version = state?.store.get(key);
  if (state === undefined || version === undefined) return `${name}# etcd does not have this key now.\n`;
  const bytes = valueBytes(version.value);
  const all = state.store
    .history(key)
    .filter((each) => !isDeletion(each) && each.createRevision === version.createRevision);
  const kept = `${all.length > MAX_REVISIONS ? `the newest ${MAX_REVISIONS}` : 'all'} that compaction has left`;
  return [
    name,
    `createRevision: ${version.createRevision}  # the revision of the whole store at which this key was created\n`,
    `modRevision: ${version.modRevision}  # its last change${holdsObject(version) ? '. The API server shows it as resourceVersion' : ''}\n`,
    `version: ${version.version}  # how many times it was written\n`,
    `revisions: [${all
      .slice(-MAX_REVISIONS)
      .map(({ modRevision }) => modRevision)
      .join(', ')}]  # ${kept}\n`,
    leaseLine(state, version),
    `bytes: ${bytes.length}\n`,
    valueLines(version, bytes),
  ].join('');
}

function leaseLine({ lessor }: StateMachine, { lease: id }: KeyValue): string {
  const lease = lessor.get(id);
  if (lease === undefined) return 'lease: null  # the key stays until a client deletes it\n';
  const hex = BigInt.asUintN(64, BigInt(id)).toString(16).padStart(16, '0');
  return `lease: { id: "${hex}", ttlSeconds: ${lease.ttlSeconds} }  # etcd deletes the key when this lease ends\n`;
}

function valueLines(version: KeyValue, bytes: string): string {
  if (holdsObject(version)) {
    const object = JSON.parse(objectText(version.value as object)) as { metadata: { resourceVersion?: string } };
    delete object.metadata.resourceVersion;
    const seal = sealOf(version.value);
    if (seal !== undefined)
      return `encoding: encrypted  # begins with ${printable(seal.prefix)} and is decrypted below. etcd itself cannot do that\n${yamlText({ value: object })}`;
    return `encoding: ${bytes.startsWith('k8s\0') ? 'protobuf' : 'json'}  # decoded below\n${yamlText({ value: object })}`;
  }
  const note = version.key.startsWith(REGISTRY)
    ? '# This is not a valid object for this key, so the API server ignores it.\n'
    : '';
  const isText = toBytes(toText(bytes)) === bytes && !/[\0-\x08\x0b-\x1f\x7f]/.test(bytes);
  return (
    note +
    yamlText(
      isText ? { encoding: 'text', value: toText(bytes) } : { encoding: 'base64', value: base64Of(toByteArray(bytes)) },
    )
  );
}

/** Bytes that are no text become `\xff`. */
function printable(bytes: string): string {
  const start = bytes.slice(0, MAX_NAME_LENGTH);
  const escape = (byte: string): string => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
  const text =
    toBytes(toText(start)) === start
      ? toText(start).replace(/[\0-\x1f\x7f]/g, escape)
      : start.replace(/[^ -~]/g, escape);
  return bytes.length > start.length ? `${text}…` : text;
}
