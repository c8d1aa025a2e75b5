// Decides which requests are allowed. The authorisers are asked in order until one decides; without a decision the
// request is rejected.
// Models apiserver/pkg/authorization/union and pkg/endpoints/filters/authorization.go.
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Access } from './access.ts';
import { type Authorizer, NO_OPINION, noOpinion, type Opinion } from './authorizer.ts';
import { NodeAuthorizer } from './node.ts';
import { NodeGraph } from './node-graph.ts';
import { RbacAuthorizer } from './rbac.ts';
import type { WatchCache } from '../storage/watch-cache.ts';

export const MASTERS = 'system:masters';

const AS_MASTER: Opinion = { decision: 'allow', reason: '', permission: { by: 'masters' } };
const masters: Authorizer = {
  name: MASTERS,
  authorize: ({ user }) => (user.groups.includes(MASTERS) ? AS_MASTER : NO_OPINION),
  // RBAC lists the rules of this group, because it is also bound to the role cluster-admin.
  rulesFor: () => ({ rules: [] }),
};

const EVERYTHING: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];
const ALWAYS: Opinion = { decision: 'allow', reason: '', permission: { by: 'AlwaysAllow' } };
const alwaysAllow: Authorizer = {
  name: 'AlwaysAllow',
  authorize: () => ALWAYS,
  rulesFor: () => ({ rules: EVERYTHING }),
};
const alwaysDeny: Authorizer = {
  name: 'AlwaysDeny',
  authorize: () => noOpinion('Everything is forbidden.'),
  rulesFor: () => ({ rules: [] }),
};

interface AllRules {
  readonly rules: readonly PolicyRule[];
  readonly problems: readonly string[];
  readonly isIncomplete: boolean;
}

/** All authorisers of a server, in the order of --authorization-mode. */
export class Authorizers {
  readonly rbac: RbacAuthorizer;
  readonly #all: readonly Authorizer[];

  constructor(cache: WatchCache, modes: readonly string[]) {
    this.rbac = new RbacAuthorizer(cache);
    const known = new Map<string, Authorizer>([
      ['Node', new NodeAuthorizer(cache, new NodeGraph(cache))],
      ['RBAC', this.rbac],
      ['AlwaysAllow', alwaysAllow],
      ['AlwaysDeny', alwaysDeny],
    ]);
    this.#all = [masters, ...modes.flatMap((mode) => known.get(mode) ?? [])];
  }

  authorize(access: Access): Opinion {
    let reasons = '';
    for (const authorizer of this.#all) {
      const opinion = authorizer.authorize(access);
      if (opinion.decision !== 'none') return opinion;
      if (opinion.reason !== '') reasons = reasons === '' ? opinion.reason : `${reasons}\n${opinion.reason}`;
    }
    return reasons === '' ? NO_OPINION : { decision: 'none', reason: reasons };
  }

  /** All known permissions of a user, for reviews that list them. Models union.RulesFor. */
  rulesFor(user: UserInfo, namespace: string): AllRules {
    const answers = this.#all.map((authorizer) => authorizer.rulesFor(user, namespace));
    const problems = answers.flatMap(({ problem }) => (problem === undefined ? [] : [problem]));
    return {
      rules: answers.flatMap(({ rules }) => rules),
      problems,
      isIncomplete: answers.some((answer) => answer.isIncomplete === true),
    };
  }
}

/** Models responsewriters.Forbidden. */
export function forbiddenFor(access: Access, reason: string): Status {
  const { user, verb, name, group, resource, subresource, namespace, path } = access;
  const because = reason === '' ? '' : `: ${reason}`;
  if (!access.isResource) {
    const message = `forbidden: ${escapeHtml(`User ${goQuote(user.name)} cannot ${verb} path ${goQuote(path)}`)}${because}`;
    return {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message,
      reason: 'Forbidden',
      details: {},
      code: 403,
    };
  }
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace ${goQuote(namespace)}`;
  const refusal = `User ${goQuote(user.name)} cannot ${verb} resource ${goQuote(what)} in API group ${goQuote(group)} ${scope}`;
  const why = `${escapeHtml(refusal)}${because}`;
  return forbiddenStatus(
    { group, kind: resource, plural: resource, resource: group === '' ? resource : `${resource}.${group}` },
    name,
    why,
  );
}

/** Escapes text from the request, so that browsers do not read it as HTML. */
function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
