// What each stage decided about a request, stored with its span. Every request creates one of these. To save memory, it
// holds references to shared values, and builds sentences only when they are read.
import type { Status } from '../../api/shared/errors/status.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { type AdmissionAct, actWords, type Objection } from './admission/decisions.ts';
import type { Access } from './authz/access.ts';
import { type Permission, permissionText } from './authz/permission.ts';

export const STEPS = [
  'route',
  'authenticate',
  'authorise',
  'mutating admission',
  'schema and validation',
  'validating admission',
  'storage',
  'watch cache',
] as const;

export type StepName = (typeof STEPS)[number];
type AdmissionStep = 'mutating admission' | 'validating admission';

export interface PipelineStep {
  readonly step: string;
  readonly text: string;
}

const READS = {
  found: 'found',
  absent: 'no such object',
  collection: 'the whole collection',
  page: 'a page of the collection',
  everything: 'present objects first, then changes',
  changes: 'changes from a revision on',
};

const STEP_OF_ACT: Readonly<Record<AdmissionAct['type'], AdmissionStep>> = {
  limits: 'mutating admission',
  class: 'mutating admission',
  priority: 'mutating admission',
  policyChange: 'mutating admission',
  policyIgnored: 'mutating admission',
  quota: 'validating admission',
  secure: 'validating admission',
  insecure: 'validating admission',
};
const MAX_ACTS = 20;

/** A stage has a name once the request has passed it. The name can be empty. */
export class ServeDetail {
  user = '';
  /** The pod whose token the request has. Empty for other requests. */
  pod = '';
  userAgent = '';
  /** The revision that the storage step wrote; 0 if it wrote nothing. */
  revision = 0;
  /** The resource or path. */
  route: string | undefined;
  /** The user before impersonation. */
  authenticate: string | undefined;
  /** Kubernetes' own reason, as the audit log has it. */
  authorise: string | undefined;
  permission: Permission | undefined;
  /** The plugins that ran. */
  'mutating admission': string | undefined;
  'schema and validation': string | undefined;
  'validating admission': string | undefined;
  /** The key in etcd. */
  storage: string | undefined;

  /** Annotations that admission plugins add for the audit log. Undefined if there are none. */
  auditAnnotations: Record<string, string> | undefined;

  // Most writes have none of the following, so these take no room until they are set.
  declare 'watch cache'?: string;
  declare read?: keyof typeof READS;
  declare acts?: readonly AdmissionAct[];
  declare webhooks?: Partial<Record<AdmissionStep, readonly string[]>>;
  declare refusal?: { readonly step: StepName; readonly status: Pick<Status, 'message'> } | undefined;
  /** What no authoriser allowed. */
  declare denied?: Access;
  declare objection?: Objection | undefined;
  /** What an access review asked. Without a permission, the answer is no. */
  declare question?: { readonly access: Access; readonly permission: Permission | undefined };

  annotate(key: string, value: string): void {
    (this.auditAnnotations ??= {})[key] = value;
  }

  /** A write that is tried again can pass the stage that refused it. */
  pass(step: StepName, name: string): void {
    this[step] = name;
    if (this.refusal?.step === step) this.refusal = this.objection = undefined;
  }

  noteRead(step: 'storage' | 'watch cache', read: keyof typeof READS): void {
    this.pass(step, '');
    this.read = read;
  }

  /** Plugins can run several times for one request. */
  noteAct(act: AdmissionAct): void {
    const { acts = [] } = this;
    if (acts.length < MAX_ACTS && !acts.some((known) => deepEqual(known, act))) this.acts = [...acts, act];
  }

  /** The stages that the request reached, in order, each with a short text. */
  get pipeline(): readonly PipelineStep[] {
    const passed = STEPS.flatMap((step) => {
      if (this.refusal?.step === step) return { step, text: `refused: ${this.refusal.status.message ?? ''}` };
      const name = this[step];
      return name === undefined ? [] : { step, text: stageText(this, step, name) };
    });
    const text = `revision ${this.revision} arrives through etcd's watch and is sent to watchers`;
    return this.revision > 0 ? [...passed, { step: 'watch cache', text }] : passed;
  }
}

function stageText(
  { user, permission, acts = [], webhooks, read = 'found', revision }: ServeDetail,
  step: StepName,
  name: string,
): string {
  switch (step) {
    case 'route':
      return name || 'no resource of this server';
    case 'authenticate':
      return name === user ? name : `${name}, acting as ${user}`;
    case 'authorise':
      return name === '' && permission ? permissionText(permission, user) : name;
    case 'mutating admission':
    case 'validating admission': {
      const facts = acts.filter(({ type }) => STEP_OF_ACT[type] === step).map((act) => actWords(act).fact);
      const calls = (webhooks?.[step] ?? []).map((webhook) => `webhook ${webhook}`);
      return [name, ...facts, ...calls].filter(Boolean).join(', ') || 'no plugin handles this request';
    }
    case 'schema and validation':
      return 'no rule is broken';
    case 'storage':
    case 'watch cache':
      return name === '' ? READS[read] : revision > 0 ? `${name}, revision ${revision}` : name;
  }
}
