// The interface of authorisers, and their decisions.
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Access } from './access.ts';
import type { Permission } from './permission.ts';

export interface Opinion {
  readonly decision: 'allow' | 'deny' | 'none';
  /** Upstream's wording, for audit annotations and for error messages. Often empty. */
  readonly reason: string;
  /** What allows the request. */
  readonly permission?: Permission;
}

export interface Authorizer {
  readonly name: string;
  authorize(access: Access): Opinion;
  rulesFor(user: UserInfo, namespace: string): KnownRules;
}

/** All permissions of a user in a namespace that an authoriser can list. */
export interface KnownRules {
  readonly rules: readonly PolicyRule[];
  /** An error that occurred while the permissions were collected. */
  readonly problem?: string;
  /**
   * True if the authoriser also allows things that are not in the list. A missing role does not count, because it
   * allows nothing.
   */
  readonly isIncomplete?: boolean;
}

export const NO_OPINION: Opinion = { decision: 'none', reason: '' };
export const ALLOWED: Opinion = { decision: 'allow', reason: '', permission: { by: 'Node' } };

export function noOpinion(reason: string): Opinion {
  return { decision: 'none', reason };
}
