// Finds the namespaces, service accounts, roles, PriorityClasses and RuntimeClasses that the files use and do not
// create.
import { hasMistypedNamespace } from '../../application/look-up.ts';
import type { Link } from '../../application/model-types.ts';
import { isClusterWide } from './definition-needs.ts';
import type { Need } from './need-types.ts';
import { replacedField, type Survey, textsAt } from './survey.ts';

const USUAL_NAMESPACES = /^(?:default|kube-(?:system|public|node-lease))$/;
const BUILT_IN = /^(?:default|system-(?:node|cluster)-critical|system:.*|extension-apiserver-authentication-reader)$/;
const BUILT_IN_ROLES = /^(?:admin|edit|view|cluster-admin)$/;
const RBAC = 'rbac.authorization.k8s.io/v1';
const WITHOUT_RIGHTS = { behaviour: 'without rights', isInvented: true };

const KINDS = [
  { kind: 'ServiceAccount', apiVersion: 'v1', fields: {}, standIn: WITHOUT_RIGHTS },
  { kind: 'Role', apiVersion: RBAC, fields: {}, standIn: WITHOUT_RIGHTS },
  { kind: 'ClusterRole', apiVersion: RBAC, fields: {}, standIn: WITHOUT_RIGHTS },
  { kind: 'PriorityClass', apiVersion: 'scheduling.k8s.io/v1', fields: { value: 0 }, standIn: {} },
  { kind: 'RuntimeClass', apiVersion: 'node.k8s.io/v1', fields: { handler: 'runc' }, standIn: {} },
];

export function identityNeeds(survey: Survey): readonly Need[] {
  // A binding may name an account that never comes.
  const isNeeded = ({ wants: { kind, name }, path }: Link): boolean =>
    !BUILT_IN.test(name) && !(kind === 'ClusterRole' && BUILT_IN_ROLES.test(name)) && path[0] !== 'subjects';
  const absent = KINDS.flatMap(({ kind, apiVersion, fields, standIn }) =>
    survey.absent(kind, isNeeded).map((each) => {
      const manifests = [{ apiVersion, kind, metadata: { name: each.name, namespace: each.namespace }, ...fields }];
      return { ...each, standIn: { ...standIn, manifests } };
    }),
  );
  const foreign = survey.around.ofKind('RuntimeClass').filter((each) => textsAt(each, 'handler')[0] !== 'runc');
  return [...absent, ...foreign.map((object) => replacedField('runtime handler', object, ['handler'], 'runc'))];
}

/** Also those of the other needs. */
export function namespaceNeeds(survey: Survey, others: readonly Need[]): readonly Need[] {
  const { around } = survey;
  const kind = 'Namespace';
  const isAbsent = (name: string): boolean =>
    !USUAL_NAMESPACES.test(name) &&
    around.named({ kind, name }).length === 0 &&
    !around.unreadable.some((each) => each.kind === kind && each.name === name);
  const own = around.objects
    .filter((object) => isAbsent(survey.namespaceOf(object)) && !isClusterWide(object, around))
    .map((object) => ({
      namespace: survey.namespaceOf(object),
      neededBy: [{ object, path: ['metadata', 'namespace'] }],
    }));
  return [...own, ...others].flatMap(({ namespace: name, neededBy }) => {
    if (name === undefined || !isAbsent(name) || neededBy.some(({ object }) => hasMistypedNamespace(object, around)))
      return [];
    const uses = neededBy.map(({ object, path }) => ({ object, path }));
    return [{ kind, name, neededBy: uses, standIn: { manifests: [{ apiVersion: 'v1', kind, metadata: { name } }] } }];
  });
}
