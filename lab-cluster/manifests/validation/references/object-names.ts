// Finds where one object declares, refers to or mentions the name of a ConfigMap, Secret, Service or claim. The fields
// that refer are those of Go to Definition, and a few that hold a name among other text. Pure.
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { isBuiltInKind } from '../../../clients/kubectl/resources.ts';
import { type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, kindOf } from '../assist/known-objects.ts';
import { referenceAt } from '../assist/references.ts';
import type { FieldPath } from '../field-ranges.ts';
import { KUSTOMIZATION } from '../warnings/kustomizations.ts';
import { type HostContext, hostUseAt, variableOffsets } from './host-names.ts';
import { visitLeaves } from './places.ts';
import type { Owner, Site } from './reference-types.ts';
import { wordOffsets } from './words.ts';

export interface Named {
  readonly kind: string;
  readonly name: string;
}

export interface NameSite extends Site {
  /** `word`: free text has the name, and may mean something else. */
  readonly role: 'declaration' | 'reference' | 'word';
  /** Only if the reference names a namespace of its own. */
  readonly namespace?: string | undefined;
  /** The text is a host name only if the Service has this port. */
  readonly onlyWithPort?: number | undefined;
}

type Meaning = Pick<NameSite, 'role' | 'namespace' | 'onlyWithPort'>;

/** Kind → its resource, as the API server names it in an error and a Role. */
export const RENAMED_KINDS: ReadonlyMap<string, string> = new Map([
  ['ConfigMap', 'configmaps'],
  ['Secret', 'secrets'],
  ['Service', 'services'],
  ['PersistentVolumeClaim', 'persistentvolumeclaims'],
]);

/** Their values are `name` or `namespace/name`. */
const MORE_FIELDS: readonly (readonly [RegExp, string])[] = [
  [
    /ingress\.kubernetes\.io\/(?:auth|auth-tls|proxy-ssl)-secret$|\.annotations\.cert-manager\.io\/inject-ca-from-secret$/,
    'Secret',
  ],
  [/ingress\.kubernetes\.io\/(?:fastcgi-params-configmap|custom-headers|auth-proxy-set-headers)$/, 'ConfigMap'],
  [/ingress\.kubernetes\.io\/default-backend$|^metadata\.labels\.kubernetes\.io\/service-name$/, 'Service'],
  [/[bB]ackend\.serviceName$|spec\.subdomain$|\.requestMirror\.backendRef\.name$/, 'Service'],
];
const GENERATORS: Readonly<Record<string, string>> = {
  'configMapGenerator.name': 'ConfigMap',
  'secretGenerator.name': 'Secret',
};
/** The user chooses the keys below these fields. */
const OWN_KEYS = /^(?:data|stringData)\.|(?:^|\.)(?:labels|matchLabels|annotations)\./;
const FREE_TEXT = /^(?:data|stringData|parameters)\.|(?:^|\.)annotations\.|\.(?:env\.value|args|command|externalName)$/;
const NO_TEXT =
  /^(?:kind|apiVersion|resources|bases|components)$|^metadata\.(?!annotations)|\.(?:image|labels\..*|matchLabels\..*)$|last-applied/;

export function namesIn(owner: Owner, named: Named): readonly NameSite[] {
  const { object } = owner;
  const sites: NameSite[] = [];
  visitLeaves(object, (leaf, path) => {
    if (typeof leaf !== 'string') return;
    const isEncoded = path[0] === 'data' && kindOf(object) === 'Secret';
    if (isEncoded && named.kind !== 'Service') return;
    const text = isEncoded ? latinOfBase64(leaf) : leaf;
    for (const index of wordOffsets(text, named.name)) {
      const meaning = meaningOfField(owner, path, text, index, named) ?? meaningInText(owner, path, text, index, named);
      if (meaning !== undefined) sites.push({ owner, path, form: isEncoded ? 'base64' : 'value', index, ...meaning });
    }
    if (named.kind === 'Service' && !isEncoded)
      for (const index of variableOffsets(text, named.name))
        sites.push({ owner, path, form: 'variable', index, role: 'reference' });
  });
  return sites;
}

function meaningOfField(
  { file, object }: Owner,
  path: FieldPath,
  text: string,
  index: number,
  { kind, name }: Named,
): Meaning | undefined {
  const field = dotted(path);
  const isAfterNamespace = text.slice(index - 1) === `/${name}`;
  if (
    (text === name || isAfterNamespace) &&
    MORE_FIELDS.some(([pattern, named]) => named === kind && pattern.test(field))
  )
    return { role: 'reference', namespace: isAfterNamespace ? text.slice(0, index - 1) : undefined };
  if (text !== name || OWN_KEYS.test(field)) return undefined;
  const parent = valueAt(object, path.slice(0, -1));
  if (field === 'metadata.name') {
    if (object['apiVersion'] !== 'v1') return undefined;
    if (kindOf(object) === kind) return { role: 'declaration' };
    return kindOf(object) === 'Endpoints' && kind === 'Service' ? { role: 'reference' } : undefined;
  }
  const namespace = stringAt(parent, 'namespace');
  if (KUSTOMIZATION.test(file) && GENERATORS[field] === kind)
    return {
      role: /^(?:merge|replace)$/.test(stringAt(parent, 'behavior') ?? '') ? 'reference' : 'declaration',
      namespace,
    };
  if (field === 'rules.resourceNames') return meaningInRule(object, path, kind);
  const isTyped =
    path.at(-1) === 'name' && stringAt(parent, 'kind') === kind && !stringAt(parent, 'group')?.includes('.');
  const reference = referenceAt(object, path);
  // A field that names a key or port has the same kinds, and no target in this object.
  const isNamed = reference?.kinds[0] === kind && reference.targetsIn({ metadata: { name } }).length > 0;
  return isTyped || isNamed ? { role: 'reference', namespace } : undefined;
}

/** The names in a rule count for all its resources. Those of a ClusterRole count in any namespace. */
function meaningInRule(object: JsonMap, path: FieldPath, kind: string): Meaning | undefined {
  const resources = [valueAt(object, [...path.slice(0, 2), 'resources'])]
    .flat()
    .map((resource) => String(resource).split('/')[0]);
  const isOfKind = resources.map((resource) => resource === RENAMED_KINDS.get(kind));
  if (!isOfKind.includes(true)) return undefined;
  return { role: isOfKind.includes(false) || kindOf(object) === 'ClusterRole' ? 'word' : 'reference' };
}

function meaningInText(
  { object }: Owner,
  path: FieldPath,
  text: string,
  index: number,
  { kind, name }: Named,
): Meaning | undefined {
  const field = dotted(path);
  if (NO_TEXT.test(field) || (isBuiltInKind(kindOf(object)) && !FREE_TEXT.test(field))) return undefined;
  if (kind !== 'Service') return { role: 'word' };
  const use = hostUseAt(text, index, name, contextOf(object, path));
  if (use.is === 'service') return { role: 'reference', namespace: use.namespace, onlyWithPort: use.onlyWithPort };
  return use.is === 'word' ? { role: 'word' } : undefined;
}

function contextOf(object: JsonMap, path: FieldPath): HostContext {
  const [list, last] = [path.at(-2), path.at(-1)];
  if (typeof last === 'number' && (list === 'args' || list === 'command')) {
    const wordsIn = (field: string): readonly unknown[] =>
      [valueAt(object, [...path.slice(0, -2), field]) ?? []].flat();
    const words = [...wordsIn('command'), ...wordsIn('args')];
    const at = last + (list === 'args' ? wordsIn('command').length : 0);
    return { before: `${words.slice(0, at).join(' ')} `, after: ` ${words.slice(at + 1).join(' ')}` };
  }
  if (last === 'externalName') return { key: 'host' };
  // The hosts of an Ingress, a route or a certificate are names that clients use, and need not be those of Services.
  const isSetting = path.length === 2 || dotted(path).endsWith('.env.value');
  const key = last === 'value' ? stringAt(valueAt(object, path.slice(0, -1)), 'name') : String(last);
  return { key: isSetting ? key : undefined };
}
