// A repair that kubelab can carry out in the running cluster, as plain data. Its button and its commands come from the
// same steps.
import { jsonPointer } from './json-pointer.ts';
import { shellWord } from './shell-word.ts';

export interface Remedy {
  /** For a button: `Install Traefik`. */
  readonly label: string;
  readonly steps: readonly RemedyStep[];
  /** What the repair destroys. The user must agree first. */
  readonly warning?: string;
}

export interface RemedyTarget {
  readonly plural: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

export type RemedyStep =
  | InstallStep
  | { readonly do: 'create-namespace'; readonly name: string }
  | { readonly do: 'end-fault'; readonly id: number }
  | { readonly do: 'restart' | 'resume' | 'uncordon' | 'delete'; readonly target: RemedyTarget }
  | { readonly do: 'roll-back'; readonly target: RemedyTarget; readonly revision: number }
  | {
      readonly do: 'set-requests';
      readonly target: RemedyTarget;
      readonly container: string;
      readonly requests: Readonly<Record<string, string>>;
    }
  | { readonly do: 'patch'; readonly target: RemedyTarget; readonly patch: object }
  | { readonly do: 'undo'; readonly target: RemedyTarget; readonly values: readonly FieldValue[] };

export interface InstallStep {
  readonly do: 'install';
  readonly name: string;
  /** The simulated internet has the manifest. */
  readonly url: string;
  /** The same manifest among the sample files, for a real kubectl. */
  readonly sample?: string | undefined;
  /** The address of minikube's node. Its `addOn` then takes the place of the manifest. */
  readonly minikube?: string;
  readonly addOn?: string;
}

/** A field with the value that it must get. Without a value, the field is removed. */
export interface FieldValue {
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
}

/**
 * How clients reach an ingress controller: through a load balancer, a node port, or the ports 80 and 443 of one node.
 */
export interface IngressVariant {
  readonly provider: 'cloud' | 'baremetal' | 'kind' | 'minikube';
  /** The node on which it must run. */
  readonly node?: string | undefined;
  /** Of minikube's node. */
  readonly address?: string;
}

export function remedy(label: string, ...steps: readonly RemedyStep[]): Remedy {
  return { label, steps };
}

export function remedyTarget(plural: string, { namespace, name }: Omit<RemedyTarget, 'plural'>): RemedyTarget {
  return { plural, namespace, name };
}

/** The revision to which the remedy returns, if it is a rollback. */
export function rollbackGoal(offered: Remedy | undefined): number | undefined {
  const step = offered?.steps[0];
  return step?.do === 'roll-back' ? step.revision : undefined;
}

/** Undefined for a name that no namespace can have. */
export function namespaceRemedy(name: string): Remedy | undefined {
  return /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(name)
    ? remedy(`Create namespace ${name}`, { do: 'create-namespace', name })
    : undefined;
}

/** The JSON patch that writes the values. In a map, its operation `add` also replaces. */
export function jsonPatchOf(values: readonly FieldValue[]): readonly object[] {
  return values.flatMap(withAlias).map(({ path, value }) => {
    const pointer = jsonPointer(path);
    return value === undefined ? { op: 'remove', path: pointer } : { op: 'add', path: pointer, value };
  });
}

/**
 * The API server copies a pod's serviceAccountName to the older field serviceAccount, and would bring it back from
 * there.
 */
function withAlias(field: FieldValue): readonly FieldValue[] {
  const isRemoval = field.value === undefined && field.path.slice(-3).join('.') === 'template.spec.serviceAccountName';
  return isRemoval ? [field, { path: field.path.with(-1, 'serviceAccount') }] : [field];
}

/** The name of a custom resource has its group, and stays plural. */
function singularOf(plural: string): string {
  return plural.includes('.') ? plural : plural.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, '');
}

/** All names are DNS names, so none needs quotes. */
export function stepCommand(step: RemedyStep): string {
  if (step.do === 'install') return installCommand(step);
  if (step.do === 'create-namespace') return `kubectl create namespace ${step.name}`;
  if (step.do === 'end-fault') return `kubelab fault repair ${step.id}`;
  const { plural, namespace, name } = step.target;
  const object = `${singularOf(plural)} ${name}${namespace ? ` -n ${namespace}` : ''}`;
  switch (step.do) {
    case 'restart':
    case 'resume':
      return `kubectl rollout ${step.do} ${object}`;
    case 'roll-back':
      return `kubectl rollout undo ${object} --to-revision=${step.revision}`;
    case 'set-requests': {
      const requests = Object.entries(step.requests).map((pair) => pair.join('='));
      return `kubectl set resources ${object} -c ${step.container} --requests=${requests.join()}`;
    }
    case 'uncordon':
      return `kubectl uncordon ${name}`;
    case 'delete':
      return `kubectl delete ${object}`;
    case 'patch':
      return `kubectl patch ${object} -p '${JSON.stringify(step.patch)}'`;
    case 'undo':
      return `kubectl patch ${object} --type=json -p ${shellWord(JSON.stringify(jsonPatchOf(step.values)))}`;
  }
}

function installCommand({ url, minikube, addOn }: InstallStep): string {
  if (minikube !== undefined) return `minikube addons enable ${addOn}`;
  return `kubectl apply -f ${url.startsWith('https://') ? url : shellWord(url)}`;
}
