// Finds the object that an argument such as `pod/web` names.
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import { findKind } from '../../api/registry.ts';
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import { collectionPath, objectPath, type Resource, resourceByPlural } from '../../clients/kubectl/resources.ts';
import { type Asking, messageIn, read } from './questions.ts';

export interface Target {
  readonly resource: Resource;
  readonly namespace: string | undefined;
  readonly name: string;
}

/** `object`: `pod/web` or `pod/shop/web`. `custom`: its resource, if that is not built in. */
export function targetOf(object: string, namespace: string, custom?: Resource): Target {
  const [word = '', ...names] = object.split('/');
  const name = names.at(-1) ?? '';
  if (name === '' || names.length > 2 || names[0] === '')
    throw new Error(`"${object}" is not an object: write KIND/NAME, for example pod/web`);
  const resource = custom ?? resourceByPlural(kindNamed(word)?.plural ?? '');
  if (resource === undefined) throw new Error(`the server doesn't have a resource type "${word}"`);
  return { resource, namespace: resource.namespaced ? (names.length === 2 ? names[0] : namespace) : undefined, name };
}

/** The custom resource that the kind in `object` names. Undefined if the kind is built in or unknown. */
export function* customResourceOf(object: string): Asking<Resource | undefined> {
  const [word = ''] = object.toLowerCase().split('/');
  if (!object.includes('/') || kindNamed(word) !== undefined) return undefined;
  const { code, text } = yield* read('/apis/apiextensions.k8s.io/v1/customresourcedefinitions');
  if (code !== 200) return undefined;
  for (const { spec } of (JSON.parse(text) as ObjectList<CustomResourceDefinition>).items) {
    const { group, scope, versions } = spec;
    const { kind, plural, singular = '', shortNames = [] } = spec.names;
    const isNamed = [kind.toLowerCase(), plural, singular, ...shortNames].some(
      (name) => word === name || word === `${name}.${group}`,
    );
    const version = versions.find(({ served }) => served)?.name;
    if (isNamed && version !== undefined) return { group, version, kind, plural, namespaced: scope === 'Namespaced' };
  }
  return undefined;
}

/** `namespace/name`, or the name alone. */
export function keyOf({ namespace, name }: Target): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Throws an error that suggests a similar name if the object does not exist. */
export function* mustExist({ resource, namespace, name }: Target): Asking<void> {
  const { code, text } = yield* read(objectPath(resource, namespace, name));
  if (code === 200) return;
  const message = messageIn(text, code);
  if (code !== 404) throw new Error(message);
  const list = yield* read(collectionPath(resource, namespace));
  const names =
    list.code === 200 ? (JSON.parse(list.text) as ObjectList).items.map(({ metadata }) => metadata.name) : [];
  const near = nearestName(name, names);
  throw new Error(`${message}${near === undefined ? '' : `. Did you mean ${near}?`}`);
}

/** Accepts names like `deployment.apps`, because kubectl prints them in `deployment.apps/web`. */
export function kindNamed(word: string): ReturnType<typeof findKind> {
  const [name = '', ...group] = word.split('.');
  const kind = findKind(name);
  return group.length === 0 || kind?.apiVersion.startsWith(`${group.join('.')}/`) ? kind : undefined;
}
