// The rows of roles, bindings and ServiceAccounts.
import { listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, itemsOf, textsOf } from '../field.ts';
import { below, byValue, entryOf, evenIfEmpty, type PartialRow, row, rowsOf } from './define.ts';

const API_SERVER: readonly Actor[] = ['kube-apiserver'];

const VERBS = {
  get: 'reading one by name',
  list: 'listing them with their content',
  watch: 'watching them for changes',
  create: 'creating them',
  update: 'replacing them',
  patch: 'changing parts of them',
  delete: 'deleting them one by one',
  deletecollection: 'deleting many at once',
  '*': 'every action',
};

/** A list of a rule has a sentence as a whole, and one for each item. */
function listRows(name: string, note: (values: readonly string[], f: Field) => string): readonly PartialRow[] {
  const sentences = (f: Field, values: readonly string[], rule: string): Sentences | undefined => {
    const of = (list: string): readonly string[] => textsOf(f.at(`${rule}${list}`));
    const joined = [...of('apiGroups'), ...of('resources'), ...of('verbs')].find((each) => /[\s,]/.test(each));
    if (joined !== undefined) {
      const mistake = `“${joined}” counts as one name, and matches nothing. Write each name as an item of its own.`;
      return [values.includes(joined) ? mistake : note(values, f), `In this rule of ${f.owner}, ${mistake}`];
    }
    const named = of('resourceNames').length === 0 ? '' : ` called ${listed(of('resourceNames'))}`;
    const group = of('resources').length === 0 ? '' : ` in ${groups(of('apiGroups'))}`;
    const what = `${resources([...of('resources'), ...of('nonResourceURLs')])}${named}${group}`;
    const limit = named === '' ? '' : ' It only covers requests that name the object.';
    const verbs = of('verbs').includes('*') ? 'every action' : listed(of('verbs'), 8);
    const card = `This rule of ${f.owner} allows ${verbs} on ${what}.${limit}`;
    return values.length === 0 ? undefined : [note(values, f), `${card} Nobody gets that without a binding.`];
  };
  return [
    row(name, API_SERVER, 'none', (f) => sentences(f, textsOf(f.value), '')),
    evenIfEmpty(row(`${name}[]`, API_SERVER, 'none', (f) => sentences(f, [f.text], '../'))),
  ];
}

function resources(names: readonly string[]): string {
  return names.includes('*') ? 'every resource' : listed(names);
}

function groups(names: readonly string[]): string {
  if (names.includes('*')) return 'any API group';
  if (names.length === 1 && names[0] === '') return 'the core API group';
  return `the API ${names.length === 1 ? 'group' : 'groups'} ${listed(names.map((name) => name || 'core'))}`;
}

function groupsNote(names: readonly string[]): string {
  const isCore = names.length === 1 && names[0] === '';
  return `This rule is for resources in ${groups(names)}${isCore ? ', such as pods and Services' : ''}.`;
}

function verbs(names: readonly string[], f: Field): string {
  // A verb means something else for a URL or a subresource: create on pods/exec runs a command.
  const rule = f.key === 'verbs' ? '' : '../';
  const targets = textsOf(f.at(`${rule}resources`));
  const isPlain = targets.length > 0 && !targets.some((name) => name.includes('/'));
  const [only = ''] = names.includes('*') ? ['*'] : names;
  if (isPlain && names.length === 1 && itemsOf(f.at(`${rule}resourceNames`)).length > 0) {
    if (only === 'create' || only === 'deletecollection')
      return `With resourceNames, this doesn’t allow an ordinary ${only} request.`;
    if (only === 'list' || only === 'watch') return `Allow ${only}, but only if the request selects a listed name.`;
  }
  const meaning = only === '*' || (isPlain && names.length === 1) ? entryOf(VERBS, only) : undefined;
  return `Allow ${meaning ?? `the ${names.length === 1 ? 'action' : 'actions'} ${listed(names, 8)}`}.`;
}

const roleRows = below('rules[]', [
  ...listRows('apiGroups', groupsNote),
  ...listRows('resources', (names) =>
    names.includes('*') ? 'This rule covers every resource in its API groups.' : `This rule covers ${listed(names)}.`,
  ),
  ...listRows('verbs', verbs),
  ...listRows('resourceNames', (names) => `Limit this rule to objects with a listed name, such as ${names[0]}.`),
  ...listRows('nonResourceURLs', (names) => `This rule covers ${listed(names)} on the API server.`),
]);

function grant(f: Field): string {
  const subjects = itemsOf(f.at('/subjects')).map(
    (_, index) => `${f.textAt(`/subjects/${index}/kind`)} ${f.textAt(`/subjects/${index}/name`)}`,
  );
  const where = f.kind === 'RoleBinding' ? 'only in its own namespace' : 'in the whole cluster';
  return `${f.owner} gives ${listed(subjects, 3) || 'nobody'} the permissions of ${f.textAt('/roleRef/kind')} ${f.textAt('/roleRef/name')}, ${where}.`;
}

const bindingRows = [
  row('roleRef.apiGroup', [], 'none', (f) => ['Roles always belong to this API group.', grant(f)]),
  row('roleRef.kind', API_SERVER, 'none', (f) => {
    const here =
      f.text === 'Role' ? 'Use a Role from the same namespace.' : 'Use a ClusterRole, but only in this namespace.';
    return [f.kind === 'RoleBinding' ? here : 'Use a ClusterRole, in the whole cluster.', grant(f)];
  }),
  row('roleRef.name', API_SERVER, 'none', (f) => [
    `Grant the permissions of ${f.textAt('kind')} ${f.text}${f.see('name')}.`,
    grant(f),
  ]),
  row(
    'subjects[].kind',
    API_SERVER,
    'none',
    byValue((f) => ({
      ServiceAccount: ['The permissions go to a ServiceAccount, and so to its pods.', grant(f)],
      User: ['The permissions go to a user.', grant(f)],
      Group: ['The permissions go to everyone in a group.', grant(f)],
    })),
  ),
  row('subjects[].name', API_SERVER, 'none', (f) => [
    `Give them to ${f.textAt('kind')} ${f.text}${f.see('name')}.`,
    grant(f),
  ]),
  row('subjects[].namespace', API_SERVER, 'none', (f) =>
    f.at('kind') === 'ServiceAccount' ? [`That ServiceAccount is in the namespace ${f.text}.`, grant(f)] : undefined,
  ),
  row('subjects[].apiGroup', [], 'none', (f) => ['Users and groups always belong to this API group.', grant(f)]),
];

const accountRows = [
  row(
    'automountServiceAccountToken',
    API_SERVER,
    'none',
    byValue((f) => ({
      true: [
        'Its pods get a token for the Kubernetes API, unless they opt out.',
        `Pods that run as ${f.owner} get its token as a file, unless they opt out.`,
      ],
      false: [
        'Its pods get no token for the Kubernetes API, unless they opt in.',
        `Pods that run as ${f.owner} get its token only if they opt in.`,
      ],
    })),
  ),
  row('imagePullSecrets[].name', API_SERVER, 'none', (f) => [
    `Its pods pull images with the login in Secret ${f.text}, unless they name their own.`,
    `New pods that run as ${f.owner} pull images with Secret ${f.text}, unless they name pull secrets of their own.`,
  ]),
];

export const accessRows: readonly Row[] = [
  ...rowsOf(['Role', 'ClusterRole'], roleRows),
  ...rowsOf(['RoleBinding', 'ClusterRoleBinding'], bindingRows),
  ...rowsOf(['ServiceAccount'], accountRows),
];
