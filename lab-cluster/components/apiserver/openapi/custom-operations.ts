// Describes the requests that a custom kind answers. Upstream writes them with other code than those of built-in kinds.
// Models apiextensions-apiserver/pkg/controller/openapi/builder.
import type { Kind } from '../../../api/kind.ts';
import { type Operation, type Parameter, type PathItem, pathsOf, sharing } from './operations.ts';
import { prose } from './prose.ts';

/** The versions whose types upstream's builder knows. Its schema of DeleteOptions lists them all. */
const KNOWN_VERSIONS = `/v1
admissionregistration.k8s.io/v1 v1alpha1 v1beta1
apps/v1 v1beta1 v1beta2
authentication.k8s.io/v1 v1alpha1 v1beta1
authorization.k8s.io/v1 v1beta1
autoscaling/v1 v2 v2beta1 v2beta2
batch/v1 v1beta1
certificates.k8s.io/v1 v1alpha1 v1beta1
coordination.k8s.io/v1 v1alpha2 v1beta1
discovery.k8s.io/v1 v1beta1
events.k8s.io/v1 v1beta1
extensions/v1beta1
flowcontrol.apiserver.k8s.io/v1 v1beta1 v1beta2 v1beta3
internal.apiserver.k8s.io/v1alpha1
networking.k8s.io/v1 v1beta1
node.k8s.io/v1 v1alpha1 v1beta1
policy/v1 v1beta1
rbac.authorization.k8s.io/v1 v1alpha1 v1beta1
resource.k8s.io/v1 v1alpha3 v1beta1 v1beta2
scheduling.k8s.io/v1 v1alpha1 v1beta1
storage.k8s.io/v1 v1alpha1 v1beta1
storagemigration.k8s.io/v1alpha1`;

/** The type of options that describes the parameters of an action. */
const OPTIONS: Readonly<Record<string, string>> = { post: 'Create', put: 'Create', patch: 'Patch', delete: 'Delete' };

export function versionsKnownToBuilder(): readonly { readonly group: string; readonly version: string }[] {
  return KNOWN_VERSIONS.split('\n').flatMap((line) => {
    const [group = '', versions = ''] = line.split('/');
    return versions.split(' ').map((version) => ({ group, version }));
  });
}

export function customPathsOf(kind: Kind): readonly PathItem[] {
  const items = pathsOf(kind);
  const ofList = items[0]?.operations.find(({ action }) => action === 'list')?.parameters ?? [];
  const described = new Map<string, Parameter>();
  // `sharing` recognises a parameter by its identity.
  const describe = (action: string, parameter: Parameter): Parameter => {
    const description = descriptionOf(kind, action, parameter.name);
    const key = `${parameter.name} ${description}`;
    if (!described.has(key)) described.set(key, { ...parameter, description });
    return described.get(key) ?? parameter;
  };
  const adapt = (operation: Operation): Operation => {
    const { action, parameters } = operation;
    const ofRead = ofList.filter(({ name }) => name === 'resourceVersion');
    const own = action === 'deletecollection' ? ofList : action === 'get' ? ofRead : parameters;
    return {
      ...operation,
      custom: kind,
      gvk: { group: kind.group, version: kind.version, kind: kind.kind },
      parameters: own.map((parameter) => describe(action, parameter)),
      ...(action === 'list' ? { description: `list objects of kind ${kind.kind}` } : {}),
      ...(action === 'deletecollection' ? { body: undefined } : {}),
      ...(action === 'delete' ? { answers: { type: 'Status', as: 'status' } } : {}),
      ...(action === 'patch' ? { codes: [200] } : {}),
    };
  };
  return items.map(({ path, parameters, operations }) =>
    sharing({ path, parameters: parameters.map((each) => describe('list', each)), operations: operations.map(adapt) }),
  );
}

function descriptionOf({ kind }: Kind, action: string, name: string): string {
  return name === 'name' ? `name of the ${kind}` : prose(`${OPTIONS[action] ?? 'List'}Options.${name}`);
}
