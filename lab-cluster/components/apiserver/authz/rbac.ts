// RBAC: users may do what the rules of their roles allow. RBAC never denies a request; it only has no opinion.
// Models plugin/pkg/auth/authorizer/rbac and pkg/registry/rbac/validation/rule.go.
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { clusterRoleBindings } from '../../../api/rbac/cluster-role-binding/kind.ts';
import { clusterRoles } from '../../../api/rbac/cluster-role/kind.ts';
import { roleBindings } from '../../../api/rbac/role-binding/kind.ts';
import { roles } from '../../../api/rbac/role/kind.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { PolicyRule, RoleRef, Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import type { Access } from './access.ts';
import { type Authorizer, NO_OPINION, noOpinion, type Opinion } from './authorizer.ts';
import { matchesExceptName, matchesName } from './rules.ts';
import { type Binding, SubjectIndex, subjectId } from './subject-index.ts';
import type { Permission } from './permission.ts';

/** A rule that applies to a user, and the decision that names its binding. */
interface Grant {
  readonly rule: PolicyRule;
  readonly binding: Binding;
  /** Made at its first use, because most grants are never used. */
  opinion: Opinion | undefined;
}

interface Granted {
  readonly grants: readonly Grant[];
  /** Errors about bindings whose role does not exist. */
  readonly missing: readonly string[];
}

/**
 * The number of users whose grants are cached. Tokens and certificates create a new object for the same user with each
 * request.
 */
const KNOWN_LIMIT = 4096;

export class RbacAuthorizer implements Authorizer {
  readonly name = 'RBAC';
  readonly #cache: WatchCache;
  readonly #everywhere = new SubjectIndex();
  readonly #byNamespace = new Map<string, SubjectIndex>();
  #known = new Map<string, UserGrants>();
  #byIdentity = new WeakMap<UserInfo, UserGrants>();
  /** The names of the roles from which the cached grants come, or that they miss. */
  readonly #usedRoles = new Set<string>();

  constructor(cache: WatchCache) {
    this.#cache = cache;
    cache.of(roles).observe(() => this.#forget());
    cache.of(clusterRoles).observe(({ previous, object }) => {
      if (this.#usedRoles.has((object ?? previous)?.metadata.name ?? '')) this.#forget();
    });
    cache.of(clusterRoleBindings).observe(({ previous, object }) => {
      this.#everywhere.replace(previous, object);
      this.#forget();
    });
    cache.of(roleBindings).observe(({ previous, object }) => {
      const namespace = (object ?? previous)?.metadata.namespace ?? '';
      const index = this.#byNamespace.get(namespace) ?? new SubjectIndex();
      this.#byNamespace.set(namespace, index);
      index.replace(previous, object);
      this.#forget();
    });
  }

  authorize(access: Access): Opinion {
    const grants = this.#grantsOf(access.user);
    for (const grant of grants.candidates('', access)) {
      if (!access.isResource || matchesName(grant.rule, access.name)) return opinionOf(grant, access.user);
    }
    if (access.namespace !== '') {
      for (const grant of grants.candidates(access.namespace, access))
        if (matchesName(grant.rule, access.name)) return opinionOf(grant, access.user);
    }
    const missing = grants.missing(access.namespace);
    return missing.length === 0 ? NO_OPINION : noOpinion(`RBAC: ${aggregate(missing)}`);
  }

  rulesFor(user: UserInfo, namespace: string): { readonly rules: readonly PolicyRule[]; readonly problem?: string } {
    const grants = this.#grantsOf(user);
    const everywhere = grants.in('').grants;
    const here = namespace === '' ? [] : grants.in(namespace).grants;
    const missing = grants.missing(namespace);
    const rules = [...everywhere, ...here].map(({ rule }) => rule);
    return missing.length === 0 ? { rules } : { rules, problem: aggregate(missing) };
  }

  /** The rules of the role that a binding names, or an error if there is no such role. Models GetRoleReferenceRules. */
  rulesOf({ kind, name }: RoleRef, namespace: string): readonly PolicyRule[] | string {
    if (kind !== 'Role' && kind !== 'ClusterRole') return `unsupported role reference kind: ${goQuote(kind)}`;
    const role =
      kind === 'Role'
        ? this.#cache.get(roles, registryKey(roles, namespace, name))
        : this.#cache.get(clusterRoles, registryKey(clusterRoles, undefined, name));
    if (role === undefined) return `${kind.toLowerCase()}.rbac.authorization.k8s.io ${goQuote(name)} not found`;
    return role.rules ?? [];
  }

  #forget(): void {
    if (this.#known.size === 0) return;
    this.#usedRoles.clear();
    this.#known = new Map();
    this.#byIdentity = new WeakMap();
  }

  #grantsOf(user: UserInfo): UserGrants {
    const same = this.#byIdentity.get(user);
    if (same !== undefined) return same;
    const id = [user.name, ...user.groups].join('\n');
    let grants = this.#known.get(id);
    if (grants === undefined) {
      if (this.#known.size >= KNOWN_LIMIT) this.#known.clear();
      this.#known.set(id, (grants = new UserGrants((namespace) => this.#collect(user, namespace))));
    }
    this.#byIdentity.set(user, grants);
    return grants;
  }

  #collect(user: UserInfo, namespace: string): Granted {
    const index = namespace === '' ? this.#everywhere : this.#byNamespace.get(namespace);
    const grants: Grant[] = [];
    const missing: string[] = [];
    for (const binding of index?.of(user) ?? []) {
      this.#usedRoles.add(binding.roleRef.name);
      const rules = this.rulesOf(binding.roleRef, namespace);
      if (typeof rules === 'string') {
        missing.push(rules);
        continue;
      }
      for (const rule of rules) grants.push({ rule, binding, opinion: undefined });
    }
    return { grants, missing };
  }
}

/** The grants of one user by namespace ('' for cluster-wide ones). Caches those that match a verb and resource. */
class UserGrants {
  readonly #collect: (namespace: string) => Granted;
  readonly #byNamespace = new Map<string, Granted>();
  readonly #candidates = new Map<string, readonly Grant[]>();

  constructor(collect: (namespace: string) => Granted) {
    this.#collect = collect;
  }

  in(namespace: string): Granted {
    let granted = this.#byNamespace.get(namespace);
    if (granted === undefined) this.#byNamespace.set(namespace, (granted = this.#collect(namespace)));
    return granted;
  }

  missing(namespace: string): readonly string[] {
    const { missing } = this.in('');
    return namespace === '' ? missing : [...missing, ...this.in(namespace).missing];
  }

  candidates(namespace: string, access: Access): readonly Grant[] {
    // The number of paths is unlimited, so their results are not cached. There are few resources and verbs.
    if (!access.isResource) return this.in(namespace).grants.filter(({ rule }) => matchesExceptName(rule, access));
    const { verb, group, resource, subresource } = access;
    const question = `${namespace} ${verb} ${group} ${resource}/${subresource}`;
    let found = this.#candidates.get(question);
    if (found === undefined) {
      found = this.in(namespace).grants.filter(({ rule }) => matchesExceptName(rule, access));
      if (this.#candidates.size >= KNOWN_LIMIT) this.#candidates.clear();
      this.#candidates.set(question, found);
    }
    return found;
  }
}

function opinionOf(grant: Grant, user: UserInfo): Opinion {
  return (grant.opinion ??= {
    decision: 'allow',
    reason: `RBAC: allowed by ${describe(grant.binding, user)}`,
    permission: permissionOf(grant.binding, user),
  });
}

function permissionOf({ kind, metadata, roleRef, subjects }: Binding, user: UserInfo): Permission {
  const { name, namespace, uid, resourceVersion } = metadata;
  const subject = subjects?.find((each) => matchesUser(each, namespace, user));
  const binding = { kind, name, uid, revision: Number(resourceVersion) };
  return { by: 'RBAC', binding, role: roleRef, group: subject?.kind === 'Group' ? subject.name : undefined };
}

/** Models describeSubject and the functions beside it. */
function describe({ kind, metadata, roleRef, subjects }: Binding, user: UserInfo): string {
  const { name, namespace } = metadata;
  const named = namespace === undefined ? name : `${name}/${namespace}`;
  const match = (subjects ?? []).find((subject) => matchesUser(subject, namespace, user));
  return `${kind} ${goQuote(named)} of ${roleRef.kind} ${goQuote(roleRef.name)} to ${subjectText(match, namespace)}`;
}

function matchesUser(subject: Subject, namespace: string | undefined, user: UserInfo): boolean {
  const id = subjectId(subject, namespace);
  return id === `User ${user.name}` || user.groups.some((group) => id === `Group ${group}`);
}

function subjectText(subject: Subject | undefined, bindingNamespace: string | undefined): string {
  if (subject === undefined) return '';
  if (subject.kind !== 'ServiceAccount') return `${subject.kind} ${goQuote(subject.name)}`;
  return `${subject.kind} ${goQuote(`${subject.name}/${subject.namespace || (bindingNamespace ?? '')}`)}`;
}
