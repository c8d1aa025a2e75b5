// Finds the Secrets that a link would reveal beyond its files. The author can read the files before sharing them, but
// easily forgets a Secret that they typed, changed or deleted.
import { encodeBase64 } from '../../base/text/base64.ts';
import { namesOf, objectsOf } from '../../clients/kubectl/manifest-names.ts';
import { isMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import type { Link } from './link-format.ts';

/** One version of a Secret, from etcd or from a request. */
export interface SecretVersion {
  readonly namespace: string;
  readonly name: string;
  /** The object, a patch, or bytes that only the API server can read. */
  readonly content: unknown;
}

const SECRET_PATH = /^\/api\/v1\/namespaces\/([^/]+)\/secrets(?:\/([^/]+))?\/?$/;
const LAST_APPLIED = ['metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration'];

/** Returns names such as `default/db`. A manifest covers a version only if it has the same name and all its values. */
export function secretsOutside(files: Link['files'], versions: readonly SecretVersion[]): readonly string[] {
  if (versions.length === 0) return [];
  const manifests = Object.values(files)
    .filter((text) => text.includes('Secret'))
    .flatMap((text) => objectsOf(documentsIn(text)))
    .map((manifest) => ({ ...namesOf(manifest), values: valuesOf(manifest) }))
    .filter(({ kind }) => kind === 'Secret');
  const isCovered = ({ namespace, name, content }: SecretVersion): boolean => {
    const own = manifests.filter((each) => each.name === name && [namespace, ''].includes(each.namespace));
    const isShared = (value: string): boolean => own.some(({ values }) => values.includes(value));
    return own.length > 0 && isMap(content) && valuesOf(content).every(isShared);
  };
  return [...new Set(versions.filter((each) => !isCovered(each)).map(({ namespace, name }) => `${namespace}/${name}`))];
}

/** The versions that the requests of a link's history have sent, even if the server rejected them. */
export function sentSecrets(inputs: readonly unknown[]): readonly SecretVersion[] {
  return inputs.flatMap((entry) => {
    const request = valueAt(entry, [2, 'request']);
    const [, namespace, named] = SECRET_PATH.exec(stringAt(request, 'path') ?? '') ?? [];
    if (namespace === undefined || !['POST', 'PUT', 'PATCH'].includes(stringAt(request, 'method') ?? '')) return [];
    const body = valueAt(request, ['body']);
    const content = typeof body === 'string' ? documentsIn(body)[0] : body;
    return [{ namespace, name: named ?? (namesOf(content).name || '(unnamed)'), content }];
  });
}

function documentsIn(text: string): readonly unknown[] {
  return splitDocuments(text)
    .map((segment) => readDocument(segment.text))
    .flatMap((read) => (read.ok ? [read.value] : []));
}

/** The values in base64. `kubectl apply` keeps a second copy of them in an annotation, which may be older. */
function valuesOf(secret: unknown): readonly string[] {
  const textsAt = (field: string): readonly string[] => {
    const map = valueAt(secret, [field]);
    const values = isMap(map) ? Object.values(map).filter((value) => value !== null) : [];
    return values.map((value) => (typeof value === 'string' ? value : JSON.stringify(value)));
  };
  const applied = valueAt(secret, LAST_APPLIED);
  return [
    ...textsAt('data').map((value) => value.replace(/\s/g, '')),
    ...textsAt('stringData').map(encodeBase64),
    ...(typeof applied === 'string' ? documentsIn(applied).flatMap(valuesOf) : []),
  ];
}
