// Describes every request that a resource answers. Both OpenAPI versions are written from these descriptions.
// Models apiserver/pkg/endpoints/installer.go.
// Simplified: omits the deprecated watch paths and the paths below `proxy`, and describes parameters briefly.
import type { Kind } from '../../../api/kind.ts';
import { resourceFacts, type SubresourceFacts } from '../discovery/resources.ts';
import { structNameOfKind } from '../../../api/shared/schema/go-types.ts';
import type { ReadParameter } from '../subresources/subresource.ts';
import type { GroupVersionKind } from './schemas.ts';

export interface Parameter {
  readonly name: string;
  readonly in: 'path' | 'query';
  readonly type: 'string' | 'integer' | 'boolean';
  readonly description: string;
}

export interface Operation {
  readonly method: 'get' | 'put' | 'post' | 'delete' | 'patch';
  readonly action: string;
  readonly operationId: string;
  readonly description: string;
  readonly gvk: GroupVersionKind;
  readonly parameters: readonly Parameter[];
  /** A type of the generated schemas, `DeleteOptions` or `Patch`. */
  readonly body: string | undefined;
  /** The type of the answer, its list, a Status, plain text, or a session of byte streams. */
  readonly answers: { readonly type: string; readonly as: 'object' | 'list' | 'status' | 'text' | 'session' };
  readonly codes: readonly number[];
  /** The kind, if it is a custom one. Its `type` in `body` and `answers` is then `CUSTOM_TYPE`. */
  readonly custom?: Kind;
}

export interface PathItem {
  readonly path: string;
  readonly parameters: readonly Parameter[];
  readonly operations: readonly Operation[];
}

/** No generated schema has this name, while a custom kind may be named like any of them. */
export const CUSTOM_TYPE = '(custom)';

const query = (name: string, type: Parameter['type'], description: string): Parameter => ({
  name,
  in: 'query',
  type,
  description,
});
const inPath = (name: string, description: string): Parameter => ({ name, in: 'path', type: 'string', description });

const asQuery = ({ name, type, description }: ReadParameter): Parameter => query(name, type, description);

const PRETTY = query('pretty', 'string', 'Whether the answer is indented for people to read.');
const NAMESPACE = inPath('namespace', 'The namespace.');
const DRY_RUN = query('dryRun', 'string', 'With All, the request passes every stage, but nothing is stored.');
const WRITE = [
  DRY_RUN,
  query('fieldManager', 'string', 'The name of the manager that owns the changed fields.'),
  query('fieldValidation', 'string', 'What happens with unknown and duplicate fields: Ignore, Warn or Strict.'),
];
const FORCE = query('force', 'boolean', 'Whether an apply takes over fields of other managers.');
const SELECT = [
  query('continue', 'string', 'The token of the previous page, after which this page begins.'),
  query('fieldSelector', 'string', 'Only objects whose fields have these values.'),
  query('labelSelector', 'string', 'Only objects with these labels.'),
  query('limit', 'integer', 'The maximum number of objects in a page.'),
  query('resourceVersion', 'string', 'The resource version from which to read.'),
  query('resourceVersionMatch', 'string', 'Exact or NotOlderThan.'),
  query('sendInitialEvents', 'boolean', 'Whether a watch begins with the existing objects.'),
  query('timeoutSeconds', 'integer', 'The maximum duration of a list or watch.'),
];
const LIST = sorted([
  ...SELECT,
  query('allowWatchBookmarks', 'boolean', 'Whether a watch may send bookmarks, which contain only a resource version.'),
  query('watch', 'boolean', 'Whether to watch for changes.'),
]);
const DELETE = [
  DRY_RUN,
  query('gracePeriodSeconds', 'integer', 'How long the object may take to terminate.'),
  query(
    'ignoreStoreReadErrorWithClusterBreakingPotential',
    'boolean',
    'Whether to delete an object that cannot be read.',
  ),
  query('orphanDependents', 'boolean', 'The older form of propagationPolicy.'),
  query('propagationPolicy', 'string', 'What happens with dependents: Orphan, Background or Foreground.'),
];
const DELETE_COLLECTION = sorted([...SELECT, ...DELETE]);

const CONNECT_METHODS = [
  ['get', 'get'],
  ['update', 'put'],
  ['create', 'post'],
  ['delete', 'delete'],
  ['patch', 'patch'],
] as const;

/** The paths of one kind, unsorted. */
export function pathsOf(kind: Kind): readonly PathItem[] {
  const { basePath, plural, namespaced } = kind;
  const writer = new Describer(kind);
  const root = namespaced ? `${basePath}/namespaces/{namespace}/${plural}` : `${basePath}/${plural}`;
  const scope = namespaced ? [NAMESPACE] : [];
  const named = [inPath('name', `Name of the ${kind.kind}.`), ...scope, PRETTY];
  const { subresources } = resourceFacts(kind);
  const items: PathItem[] = [
    { path: root, parameters: [...scope, PRETTY], operations: writer.collection() },
    { path: `${root}/{name}`, parameters: named, operations: writer.item() },
    ...subresources.map((facts) => ({
      path: `${root}/{name}/${facts.name}`,
      parameters: facts.connects === undefined ? named : [...named.slice(0, -1), ...facts.connects.map(asQuery)],
      operations: writer.subresource(facts),
    })),
  ];
  if (namespaced) items.push({ path: `${basePath}/${plural}`, parameters: [PRETTY], operations: writer.everywhere() });
  return items.filter(({ operations }) => operations.length > 0).map(sharing);
}

/** Moves parameters that all operations of a path share to the path. */
export function sharing({ path, parameters, operations }: PathItem): PathItem {
  const [first, ...others] = operations;
  const shared = (first?.parameters ?? []).filter((one) =>
    others.every((operation) => operation.parameters.includes(one)),
  );
  const remaining = operations.map((operation) => ({
    ...operation,
    parameters: operation.parameters.filter((one) => !shared.includes(one)),
  }));
  return { path, parameters: sorted([...parameters, ...shared]), operations: remaining };
}

class Describer {
  readonly #kind: Kind;
  readonly #type: string;
  readonly #verbs: ReadonlySet<string>;

  constructor(kind: Kind) {
    this.#kind = kind;
    this.#type = kind.custom === undefined ? (structNameOfKind(kind) ?? kind.kind) : CUSTOM_TYPE;
    this.#verbs = new Set(resourceFacts(kind).verbs);
  }

  collection(): readonly Operation[] {
    const { kind } = this.#kind;
    const operations: Operation[] = [];
    if (this.#verbs.has('list')) operations.push(this.#list(this.#id('list'), LIST));
    if (this.#verbs.has('create')) {
      const about = {
        method: 'post',
        action: 'post',
        operationId: this.#id('create'),
        description: `create ${article(kind)}`,
      } as const;
      operations.push(this.#operation({ ...about, parameters: WRITE, body: this.#type, codes: [200, 201, 202] }));
    }
    if (this.#verbs.has('deletecollection')) {
      const about = {
        method: 'delete',
        action: 'deletecollection',
        description: `delete collection of ${kind}`,
      } as const;
      const answers = { type: 'Status', as: 'status' } as const;
      const operationId = this.#id('delete', 'Collection');
      operations.push(
        this.#operation({ ...about, operationId, parameters: DELETE_COLLECTION, body: 'DeleteOptions', answers }),
      );
    }
    return operations;
  }

  everywhere(): readonly Operation[] {
    return this.#verbs.has('list') ? [this.#list(`${this.#id('list', '', false)}ForAllNamespaces`, LIST)] : [];
  }

  item(): readonly Operation[] {
    const { kind, showsDeleted = false } = this.#kind;
    const operations: Operation[] = [];
    if (this.#verbs.has('get')) operations.push(this.#read('', kind, {}));
    if (this.#verbs.has('update')) operations.push(this.#replace('', kind, {}));
    if (this.#verbs.has('delete')) {
      const about = {
        method: 'delete',
        action: 'delete',
        operationId: this.#id('delete'),
        description: `delete ${article(kind)}`,
      } as const;
      const answers = showsDeleted
        ? ({ type: this.#type, as: 'object' } as const)
        : ({ type: 'Status', as: 'status' } as const);
      operations.push(
        this.#operation({ ...about, parameters: DELETE, body: 'DeleteOptions', answers, codes: [200, 202] }),
      );
    }
    if (this.#verbs.has('patch')) operations.push(this.#patch('', kind, {}));
    return operations;
  }

  subresource({ name, verbs, bodyKind, text, connects }: SubresourceFacts): readonly Operation[] {
    const { group, version, kind } = this.#kind;
    const suffix = capital(name);
    const gvk = { group: bodyKind.group ?? group, version: bodyKind.version ?? version, kind: bodyKind.kind };
    if (connects !== undefined)
      return CONNECT_METHODS.filter(([verb]) => verbs.includes(verb)).map(([, method]) =>
        this.#connect(method, name, gvk),
      );
    const type = bodyKind.kind === kind ? this.#type : bodyType(gvk);
    const parameters = text?.map(asQuery);
    const common: Partial<Operation> =
      parameters === undefined
        ? { gvk, answers: { type, as: 'object' } }
        : { gvk, answers: { type, as: 'text' }, parameters };
    const operations: Operation[] = [];
    if (verbs.includes('get')) operations.push(this.#read(suffix, `${name} of the specified ${kind}`, common));
    if (verbs.includes('update'))
      operations.push(this.#replace(suffix, `${name} of the specified ${kind}`, { ...common, body: type }));
    if (verbs.includes('create')) {
      const about = { method: 'post', action: 'post', operationId: this.#id('create', '', undefined, suffix) } as const;
      const description = `create ${name} of ${article(kind)}`;
      operations.push(
        this.#operation({ ...common, ...about, description, parameters: WRITE, body: type, codes: [200, 201, 202] }),
      );
    }
    if (verbs.includes('patch')) operations.push(this.#patch(suffix, `${name} of the specified ${kind}`, common));
    return operations;
  }

  #connect(method: Operation['method'], name: string, gvk: GroupVersionKind): Operation {
    const operationId = this.#id('connect', capital(method), undefined, capital(name));
    const description = `connect ${method.toUpperCase()} requests to ${name} of ${this.#kind.kind}`;
    return this.#operation({
      method,
      action: 'connect',
      operationId,
      description,
      gvk,
      answers: { type: '', as: 'session' },
    });
  }

  #list(operationId: string, parameters: readonly Parameter[]): Operation {
    const answers = { type: this.#type, as: 'list' } as const;
    const description = `list or watch objects of kind ${this.#kind.kind}`;
    return this.#operation({ method: 'get', action: 'list', operationId, description, parameters, answers });
  }

  #read(suffix: string, what: string, more: Partial<Operation>): Operation {
    const operationId = this.#id('read', '', undefined, suffix);
    return this.#operation({
      ...more,
      method: 'get',
      action: 'get',
      operationId,
      description: `read ${suffix === '' ? 'the specified ' : ''}${what}`,
    });
  }

  #replace(suffix: string, what: string, more: Partial<Operation>): Operation {
    const about = { method: 'put', action: 'put', operationId: this.#id('replace', '', undefined, suffix) } as const;
    const description = `replace ${suffix === '' ? 'the specified ' : ''}${what}`;
    return this.#operation({ body: this.#type, ...more, ...about, description, parameters: WRITE, codes: [200, 201] });
  }

  #patch(suffix: string, what: string, more: Partial<Operation>): Operation {
    const about = { method: 'patch', action: 'patch', operationId: this.#id('patch', '', undefined, suffix) } as const;
    const description = `partially update ${suffix === '' ? 'the specified ' : ''}${what}`;
    return this.#operation({
      ...more,
      ...about,
      description,
      parameters: [...WRITE, FORCE],
      body: 'Patch',
      codes: [200, 201],
    });
  }

  #operation(
    given: Partial<Operation> & Pick<Operation, 'method' | 'action' | 'operationId' | 'description'>,
  ): Operation {
    const { group, version, kind } = this.#kind;
    const answers = { type: this.#type, as: 'object' } as const;
    return { gvk: { group, version, kind }, parameters: [], body: undefined, answers, codes: [200], ...given };
  }

  /** For example `createAppsV1NamespacedDeploymentScale`. */
  #id(verb: string, before = '', namespaced = this.#kind.namespaced, after = ''): string {
    const { group, version, kind } = this.#kind;
    return `${verb}${groupWord(group)}${capital(version)}${before}${namespaced ? 'Namespaced' : ''}${kind}${after}`;
  }
}

/** The group without upstream's domain: `Core`, `Apps`, `RbacAuthorization`. */
function groupWord(group: string): string {
  return group === '' ? 'Core' : tagOf(group).split('_').map(capital).join('');
}

/** The tag of the group's operations, without the version: `core`, `apps`, `rbacAuthorization`. */
export function tagOf(group: string): string {
  if (group === '') return 'core';
  const [first = '', ...rest] = group.replace(/\.k8s\.io$/, '').split(/[.-]/);
  return first + rest.map(capital).join('');
}

function article(kind: string): string {
  return `${/^[AEIOU]/.test(kind) ? 'an' : 'a'} ${kind}`;
}

function bodyType({ group, version, kind }: GroupVersionKind): string {
  return structNameOfKind({ apiVersion: group === '' ? version : `${group}/${version}`, kind }) ?? kind;
}

function capital(word: string): string {
  return `${word.slice(0, 1).toUpperCase()}${word.slice(1)}`;
}

function sorted(parameters: readonly Parameter[]): readonly Parameter[] {
  return [...parameters].sort((left, right) => (left.name < right.name ? -1 : 1));
}
