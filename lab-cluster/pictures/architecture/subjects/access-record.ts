// A request that RBAC denied, as plain data: the caller, the binding and role that came nearest, and the gap between
// them.

/** A caller, a binding or a role. */
export interface AccessObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

export interface ShownRule {
  readonly verbs: readonly string[];
  readonly apiGroups: readonly string[];
  /** With their subresources. For a rule about paths, those paths. */
  readonly resources: readonly string[];
  readonly resourceNames: readonly string[];
}

/**
 * - `binding`: no binding gives the caller a role where the request needs one.
 * - `subject`: the binding would allow the request, but names somebody else.
 * - `namespace`: the binding would allow it, but in another namespace.
 * - `role`: the binding's role does not exist.
 * - `rule`: the role has no rule that comes near.
 * - `verbs`, `apiGroups`, `resources`, `resourceNames`: this field of the role's first rule lacks a value.
 */
export type AccessGap = 'binding' | 'subject' | 'namespace' | 'role' | 'rule' | keyof ShownRule;

export interface AccessGrant {
  readonly binding: AccessObject;
  /** Whom the binding names: the caller, one of its groups, or somebody else. */
  readonly subject: AccessObject;
  readonly role: AccessObject;
  /** The nearest first. Empty if the role does not exist. */
  readonly rules: readonly ShownRule[];
  /** The place of the nearest rule in the role's own list. */
  readonly nearestRule?: number | undefined;
}

export interface AccessSubject {
  readonly kind: 'access';
  readonly key: string;
  readonly caller: AccessObject;
  /** `list pods in namespace default` */
  readonly wish: string;
  readonly request: {
    readonly verb: string;
    readonly apiGroup: string;
    /** `pods/log`, or a path such as `/metrics`. */
    readonly resource: string;
    /** Empty for a collection. */
    readonly name: string;
    /** Empty at the cluster scope. */
    readonly namespace: string;
  };
  /** The caller only asked, as with `kubectl auth can-i`, so the answer is no 403. */
  readonly isQuestion: boolean;
  readonly gap: AccessGap;
  /** Absent if the gap is the binding. */
  readonly grant?: AccessGrant;
}

/** `ServiceAccount robot in namespace default` */
export function accessTitle({ kind, name, namespace }: AccessObject): string {
  return `${kind} ${name}${namespace === undefined ? '' : ` in namespace ${namespace}`}`;
}

export function isRuleGap(gap: AccessGap): gap is keyof ShownRule {
  return gap === 'verbs' || gap === 'apiGroups' || gap === 'resources' || gap === 'resourceNames';
}

/** The value that a field of a rule must have for the request. A collection has no name, so that one can be empty. */
export function neededValue({ request }: AccessSubject, field: keyof ShownRule): string {
  return { verbs: request.verb, apiGroups: request.apiGroup, resources: request.resource, resourceNames: request.name }[
    field
  ];
}

/** The core API group has an empty name, which a manifest writes in quotes. */
export function valueText(value: string): string {
  return value === '' ? '""' : value;
}
