// Derives from a kubectl command line the permissions that it needs. It knows the common commands, and says nothing
// about others.
import { findKind } from '../../../../api/registry.ts';
import { scanFlags } from '../../../../base/text/flags.ts';

export interface Permission {
  readonly verb: string;
  readonly group: string;
  /** With its subresource: `pods/log`. */
  readonly resource: string;
  /**
   * `cluster`: a cluster-wide object, or all namespaces. `own`: the namespace of the pod. `unknown`: a variable names
   * it.
   */
  readonly scope: 'cluster' | 'own' | 'unknown' | { readonly namespace: string };
}

const WITH_VALUE =
  /^(?:-[nolcfpL]|--(?:namespace|output|selector|container|field-selector|timeout|for|replicas|type|patch|from|image|tail|since|sort-by|grace-period|template))$/;
/** With these, kubectl has other credentials or sends nothing. */
const OTHER_IDENTITY = /^(?:-s|--(?:kubeconfig|context|token|server|as|user|dry-run|local|help))$/;

/** The verbs on the object that the command names. */
const VERBS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    delete: ['delete'],
    patch: ['get', 'patch'],
    label: ['get', 'patch'],
    annotate: ['get', 'patch'],
    wait: ['list'],
    'rollout restart': ['get', 'patch'],
    'rollout status': ['list'],
    'set image': ['get', 'patch'],
    'set env': ['get', 'patch'],
  }),
);

/** `words` are those after `kubectl`. */
export function permissionsFor(words: readonly string[]): readonly Permission[] {
  const operands: string[] = [];
  const flags = new Map<string, string | undefined>();
  const syntax = {
    style: 'pflag',
    find: (flag: string) => flag,
    valueKind: (flag: string) => (WITH_VALUE.test(flag) ? 'required' : 'none'),
  } as const;
  for (const token of scanFlags(words, syntax)) {
    if (token.type === 'dashes') break;
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') flags.set(token.flag, token.value);
  }
  if ([...flags.keys()].some((flag) => OTHER_IDENTITY.test(flag))) return [];
  const length = /^(?:rollout|set)$/.test(operands[0] ?? '') ? 2 : 1;
  const command = operands.slice(0, length).join(' ');
  const [target = '', second] = operands.slice(length);
  const namespace = flags.get('-n') ?? flags.get('--namespace');
  const isEverywhere = flags.has('-A') || flags.has('--all-namespaces');
  const need = (verb: string, type: string, subresource?: string): readonly Permission[] => {
    const kind = findKind(type);
    if (kind === undefined) return [];
    const inNamespace = namespace === undefined ? 'own' : /^[\w-]+$/.test(namespace) ? { namespace } : 'unknown';
    const scope =
      kind.plural === 'namespaces' && verb === 'get'
        ? 'unknown'
        : !kind.namespaced || isEverywhere
          ? 'cluster'
          : inNamespace;
    return [
      {
        verb,
        group: kind.group,
        resource: subresource === undefined ? kind.plural : `${kind.plural}/${subresource}`,
        scope,
      },
    ];
  };
  const [type = ''] = target.split('/');
  const isNamed = target.includes('/') || second !== undefined;
  if (command === 'get' || command === 'describe')
    return type.split(',').flatMap((one) => need(isNamed ? 'get' : 'list', one));
  if (command === 'logs') return need('get', 'pods', 'log');
  if (command === 'exec' || command === 'cp') return need('create', 'pods', 'exec');
  if (command === 'scale') return need('patch', type, 'scale');
  if (command === 'create') return need('create', type);
  if (command === 'run') return need('create', 'pods');
  if (command === 'cordon' || command === 'uncordon' || command === 'drain') return need('patch', 'nodes');
  const verbs = VERBS.get(command) ?? [];
  return verbs
    .flatMap((verb) => need(verb === 'get' && !isNamed ? 'list' : verb, type))
    .concat(command === 'delete' && !isNamed ? need('list', type) : []);
}
