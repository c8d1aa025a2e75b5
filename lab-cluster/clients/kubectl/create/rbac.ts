// `kubectl create role`, `clusterrole`, `rolebinding` and `clusterrolebinding`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Context } from '../cli/context.ts';
import { findResource } from '../cli/discovery.ts';
import { fail, KubectlError } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import type { JsonMap } from '../values.ts';
import { cut, labelsOf } from '../write/flag-values.ts';
import { defineGenerator } from './generator.ts';

const GROUP = 'rbac.authorization.k8s.io';
const VERBS = '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
  ' ',
);
const URL_VERBS = '* get post put delete patch head options'.split(' ');
/** These verbs have a meaning only for some resources. Not all of those are in discovery. */
const SPECIAL_VERBS: ReadonlyMap<string, readonly string[]> = new Map([
  ['use', ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions']],
  ['bind', [`roles.${GROUP}`, `clusterroles.${GROUP}`]],
  ['escalate', [`roles.${GROUP}`, `clusterroles.${GROUP}`]],
  ['impersonate', ['users.', 'groups.', 'serviceaccounts.', 'userextras.authentication.k8s.io']],
]);

const ruleFlags = {
  verb: { type: 'strings', values: VERBS, help: 'The verbs that the rule allows.' },
  resource: { type: 'strings', help: 'The resources of the rule, as resource.group/subresource.' },
  'resource-name': { type: 'array', help: 'The name of an object to which the rule is limited.' },
} as const;

export const subjectFlags = {
  user: { type: 'array', help: 'A user to bind.' },
  group: { type: 'array', help: 'A group to bind.' },
  serviceaccount: { type: 'array', help: 'A service account to bind, as NAMESPACE:NAME.' },
} as const;

const clusterrole = { type: 'string', help: 'The ClusterRole to grant.' } as const;

export const role = defineGenerator({
  name: 'role',
  plural: 'roles',
  summary: 'Create a role with single rule',
  usage: 'NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename]',
  example: 'kubectl create role reader --verb=get,list,watch --resource=pods',
  errorPrefix: '',
  flags: ruleFlags,
  *build({ flags }, ctx) {
    verbsOf(flags);
    if (flags.resource.length === 0) fail('at least one resource must be specified');
    return { rules: yield* resourceRules(ctx, flags) };
  },
});

export const clusterRole = defineGenerator({
  name: 'clusterrole',
  plural: 'clusterroles',
  summary: 'Create a cluster role',
  usage: 'NAME --verb=verb --resource=resource.group [--resource-name=resourcename]',
  errorPrefix: '',
  flags: {
    ...ruleFlags,
    'non-resource-url': { type: 'strings', help: 'A path of the server, such as /healthz.' },
    'aggregation-rule': { type: 'string', help: 'The labels of the ClusterRoles whose rules this one collects.' },
  },
  *build({ flags }, ctx) {
    const urls = [...new Set(flags['non-resource-url'])];
    if (flags['aggregation-rule'] !== '') {
      if ([urls, flags.verb, flags.resource, flags['resource-name']].some((list) => list.length > 0))
        fail('aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames');
      return { aggregationRule: { clusterRoleSelectors: [{ matchLabels: labelsOf(flags['aggregation-rule']) }] } };
    }
    const verbs = verbsOf(flags);
    if (flags.resource.length + urls.length === 0) fail('one of resource or nonResourceURL must be specified');
    const rules = flags.resource.length > 0 ? yield* resourceRules(ctx, flags) : [];
    if (urls.length === 0) return { rules };
    for (const verb of verbs) if (!URL_VERBS.includes(verb)) fail(`invalid verb: '${verb}' for nonResourceURL`);
    if (urls.some((url) => url !== '*' && !url.startsWith('/'))) fail('nonResourceURL should start with /');
    if (urls.some((url) => url.slice(0, -1).includes('*')))
      fail("nonResourceURL only supports wildcard matches when '*' is at the end");
    return { rules: [...rules, { verbs, nonResourceURLs: urls }] };
  },
});

function verbsOf({ verb }: FlagValues<typeof ruleFlags>): readonly string[] {
  if (verb.length === 0) fail('at least one verb must be specified');
  return verb.includes('*') ? ['*'] : [...new Set(verb)];
}

/** One rule for each API group. */
function* resourceRules(ctx: Context, flags: FlagValues<typeof ruleFlags>): Task<readonly JsonMap[]> {
  const verbs = verbsOf(flags);
  for (const verb of verbs) if (!VERBS.includes(verb)) yield* ctx.warn(`'${verb}' is not a standard resource verb`);
  const groups = new Map<string, Set<string>>();
  for (const text of flags.resource.includes('*') ? ['*'] : flags.resource) {
    const [type, subresource] = cut(text, '/');
    const [name, written = ''] = cut(type, '.');
    if (name === '') fail('resource must be specified if apiGroup/subresource specified');
    const found = yield* findResource(ctx, type);
    const { plural, group } = found ?? { plural: name, group: written };
    const special = name === '*' ? [] : verbs.filter((verb) => SPECIAL_VERBS.has(verb));
    for (const verb of special)
      if (!SPECIAL_VERBS.get(verb)?.includes(`${plural}.${group}`))
        fail(`can not perform '${verb}' on '${plural}' in group '${group}'`);
    if (found === undefined && name !== '*' && special.length === 0) {
      const printed = `the server doesn't have a resource type "${name}"${written === '' ? '' : ` in group "${written}"`}`;
      throw new KubectlError(printed, { printed });
    }
    groups.set(group, (groups.get(group) ?? new Set<string>()).add(subresource ? `${plural}/${subresource}` : plural));
  }
  const resourceNames = [...new Set(flags['resource-name'])];
  return [...groups.keys()]
    .sort()
    .map((group) => ({ verbs, apiGroups: [group], resources: [...(groups.get(group) ?? [])], resourceNames }));
}

export const roleBinding = defineGenerator({
  name: 'rolebinding',
  plural: 'rolebindings',
  summary: 'Create a role binding for a particular role or cluster role',
  usage:
    'NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname]',
  example: 'kubectl create rolebinding reader --role=reader --serviceaccount=default:robot',
  flags: { ...subjectFlags, clusterrole, role: { type: 'string', help: 'The Role to grant.' } },
  build({ flags }) {
    if ((flags.role === '') === (flags.clusterrole === ''))
      fail('exactly one of clusterrole or role must be specified');
    const kind = flags.role === '' ? 'ClusterRole' : 'Role';
    return { roleRef: { apiGroup: GROUP, kind, name: flags.role || flags.clusterrole }, subjects: subjectsOf(flags) };
  },
});

export const clusterRoleBinding = defineGenerator({
  name: 'clusterrolebinding',
  plural: 'clusterrolebindings',
  summary: 'Create a cluster role binding for a particular cluster role',
  usage:
    'NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname]',
  required: ['clusterrole'],
  flags: { ...subjectFlags, clusterrole },
  build: ({ flags }) => ({
    roleRef: { apiGroup: GROUP, kind: 'ClusterRole', name: flags.clusterrole },
    subjects: subjectsOf(flags),
  }),
});

export function subjectsOf(flags: FlagValues<typeof subjectFlags>): readonly JsonMap[] {
  return [
    ...flags.user.map((name) => ({ kind: 'User', apiGroup: GROUP, name })),
    ...flags.group.map((name) => ({ kind: 'Group', apiGroup: GROUP, name })),
    ...flags.serviceaccount.map((text) => {
      const [, namespace, name] = /^([^:]+):([^:]+)$/.exec(text) ?? fail('serviceaccount must be <namespace>:<name>');
      return { kind: 'ServiceAccount', name, namespace };
    }),
  ];
}
