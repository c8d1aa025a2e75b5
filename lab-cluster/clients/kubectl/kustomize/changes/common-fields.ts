// The changes that set one value in many objects: namespace, prefix and suffix, labels, annotations and replicas.
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import { fail } from '../failure.ts';
import { spotOf } from '../reading/decode.ts';
import type { FieldSpec, Replica } from '../reading/kustomization-types.ts';
import {
  allIdsOf,
  firstIdOf,
  hasType,
  idOf,
  idText,
  isClusterWide,
  rememberId,
  type Resources,
  typeText,
} from '../resources.ts';
import { isNull, itemsAt, type Node, nodeAt, scalar, type Spot, textAt } from '../tree/nodes.ts';
import { setText, visitFields, wrongForm } from './field-specs.ts';

export interface NamespaceChange {
  readonly namespace: string;
  readonly spot: Spot;
  readonly fieldSpecs: readonly FieldSpec[];
  readonly unsetOnly?: boolean;
  readonly setRoleBindingSubjects?: string;
}

const SUBJECT_TESTS: ReadonlyMap<string, (subject: Node) => boolean> = new Map([
  ['defaultOnly', (subject: Node) => textAt(subject, 'name') === 'default'],
  ['none', () => false],
  ['allServiceAccounts', (subject: Node) => textAt(subject, 'kind') === 'ServiceAccount'],
]);

export function setNamespace(resources: Resources, change: NamespaceChange): void {
  const { namespace, spot, unsetOnly, setRoleBindingSubjects: mode } = change;
  const isMoved =
    SUBJECT_TESTS.get(mode || 'defaultOnly') ??
    fail(
      `invalid value "${mode}" for setRoleBindingSubjects: must be one of "defaultOnly", "none" or "allServiceAccounts"`,
    );
  if (namespace === '') return;
  const set = (field: Node): void =>
    unsetOnly === true && textAt(field) !== '' ? undefined : setText(field, namespace, spot);
  const further = change.fieldSpecs.filter(
    ({ path, kind = '' }) =>
      path !== 'metadata/namespace' && !(path === 'subjects/namespace' && kind.endsWith('RoleBinding')),
  );
  const own = [{ path: 'metadata/namespace', create: true }];
  for (const resource of resources.all) {
    if (resource.isOfChart === true) continue;
    const id = idOf(resource);
    rememberId(resource);
    const specs = further.filter(({ path }) => path !== 'metadata/name' || (id.group === '' && id.version === 'v1'));
    if (id.kind === 'RoleBinding' || id.kind === 'ClusterRoleBinding')
      for (const subject of itemsAt(resource.node, 'subjects').filter(isMoved))
        if (subject.form === 'map')
          set(
            nodeAt(subject, 'namespace') ??
              (subject.fields.set('namespace', scalar('', spot)).get('namespace') as Node),
          );
    visitFields(resource, isClusterWide(id) ? specs : [...own, ...specs], set, { form: 'scalar', spot });
    resources.update(resource);
    if (resources.isRepeated(resource))
      fail(`namespace transformation produces ID conflict: ${idText(idOf(resource))} exists twice`);
  }
}

const KEEP_THEIR_NAMES = [
  { kind: 'CustomResourceDefinition' },
  { group: 'apiregistration.k8s.io', kind: 'APIService' },
  { kind: 'Namespace' },
];

export function addAffix(
  resources: Resources,
  side: 'prefixes' | 'suffixes',
  affix: string,
  spot: Spot,
  specs: readonly FieldSpec[],
): void {
  if (affix === '') return;
  const add = (field: Node): void =>
    setText(field, side === 'prefixes' ? affix + textAt(field) : textAt(field) + affix, spot);
  for (const resource of resources.all) {
    const id = firstIdOf(resource);
    if (KEEP_THEIR_NAMES.some((type) => hasType(id, type))) continue;
    for (const spec of specs.filter((one) => hasType(id, one))) {
      if (spec.path === 'metadata/name') {
        resource[side].push(affix);
        rememberId(resource);
      }
      visitFields(resource, [spec], add, { form: 'scalar', spot });
    }
    resources.update(resource);
  }
}

/** For labels and annotations. */
export function addPairs(resources: Resources, pairs: Labels | undefined, specs: readonly FieldSpec[]): void {
  if (pairs === undefined || Object.keys(pairs).length === 0) return;
  const add = (field: Node): void => {
    if (isNull(field)) return;
    if (field.form !== 'map') wrongForm('map', field);
    for (const [key, text] of Object.entries(pairs)) field.fields.set(key, scalar(text, spotOf(pairs, key)));
  };
  for (const resource of resources.all) visitFields(resource, specs, add, { form: 'map', spot: spotOf(pairs) });
}

export function setReplicas(resources: Resources, replica: Replica, specs: readonly FieldSpec[]): void {
  const { name = '', count = 0 } = replica;
  const spot = spotOf(replica, 'count');
  const scaled = resources
    .named(name)
    .filter((one) => allIdsOf(one).some((id) => id.name === name && specs.some((spec) => hasType(id, spec))));
  if (scaled.length === 0)
    fail(
      `resource with name ${name} does not match a config with the following GVK [${specs.map(typeText).join(' ')}]`,
      spotOf(replica, 'name'),
    );
  for (const resource of scaled)
    visitFields(resource, specs, (field) => setText(field, String(count), spot, 'int'), { form: 'scalar', spot });
}
