// What admission decided about a request, beyond letting it pass.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';

/** The object whose rule applied. */
interface RuleSource {
  readonly name: string;
  readonly uid: string;
  readonly revision: number;
}

interface QuotaUse {
  readonly by: RuleSource;
  readonly resource: string;
  readonly used: string;
  readonly hard: string;
}

type Amounts = Readonly<Record<string, string>>;

export type AdmissionAct =
  | { readonly type: 'limits'; readonly by: RuleSource; readonly requests: Amounts; readonly limits: Amounts }
  | { readonly type: 'class'; readonly by: RuleSource; readonly kind: string }
  | { readonly type: 'priority'; readonly by: RuleSource; readonly value: number; readonly isDefault: boolean }
  | { readonly type: 'quota'; readonly by: RuleSource; readonly uses: readonly Omit<QuotaUse, 'by'>[] }
  | { readonly type: 'secure' | 'insecure'; readonly level: string }
  | { readonly type: 'policyChange'; readonly policy: string; readonly path: string }
  | { readonly type: 'policyIgnored'; readonly policy: string };

export type Objection =
  | { readonly type: 'limits'; readonly by: RuleSource }
  | ({ readonly type: 'quotaExceeded'; readonly asked: string } & QuotaUse)
  | { readonly type: 'quotaUncounted'; readonly by: RuleSource }
  | { readonly type: 'podSecurity'; readonly level: string; readonly namespace: string }
  | { readonly type: 'policy'; readonly policy: string; readonly phase: 'mutate' | 'validate' }
  | { readonly type: 'plugin'; readonly plugin: string };

export function ruleSource({ metadata: { name, uid, resourceVersion } }: KubeObject): RuleSource {
  return { name, uid, revision: Number(resourceVersion) };
}

interface AdmissionWords {
  /** A clause with its own subject. */
  readonly fact: string;
  /** For the gate. */
  readonly short: string;
  readonly note?: string;
}

export function actWords(act: AdmissionAct): AdmissionWords {
  switch (act.type) {
    case 'limits': {
      const added = (['requests', 'limits'] as const).flatMap((part) => {
        const amounts = Object.entries(act[part]).map(([name, amount]) => `${name}=${amount}`);
        return amounts.length === 0 ? [] : `${part} ${amounts.join(', ')}`;
      });
      const note = 'A LimitRange fills in what a new container leaves out. Existing pods do not change.';
      return { fact: `LimitRange ${act.by.name} added ${listed(added)}`, short: 'Defaults added', note };
    }
    case 'class':
      return {
        fact: `it names no class, so it got the default ${act.kind} ${act.by.name}`,
        short: 'Default class added',
      };
    case 'priority':
      return {
        fact: `${act.isDefault ? 'the default ' : ''}PriorityClass ${act.by.name} set the priority to ${act.value}`,
        short: 'Priority set',
      };
    case 'quota': {
      const uses = act.uses.map(({ used, hard, resource }) => `${used} of ${hard} ${resource}`);
      return { fact: `ResourceQuota ${act.by.name} now counts ${listed(uses, 3)}`, short: 'Within the quota' };
    }
    case 'secure':
      return { fact: `it meets the Pod Security level ${act.level}`, short: 'PodSecurity allows it' };
    case 'insecure': {
      const note = 'A warning blocks nothing. Only the mode enforce rejects, and it checks pods, not their workloads.';
      return { fact: `Pod Security warned that it violates the level ${act.level}`, short: 'PodSecurity warns', note };
    }
    case 'policyChange':
      return {
        fact: `policy ${act.policy} changed ${act.path}`,
        short: 'A policy changes it',
        note: 'A MutatingAdmissionPolicy changes an object before it is stored.',
      };
    case 'policyIgnored':
      return {
        fact: `policy ${act.policy} failed and was ignored`,
        short: 'A policy is skipped',
        note: 'Its failurePolicy is Ignore, so the request proceeds.',
      };
  }
}

export function objectionWords(objection: Objection): AdmissionWords {
  switch (objection.type) {
    case 'limits':
      return {
        fact: `its resources are outside the bounds of LimitRange ${objection.by.name}`,
        short: 'A LimitRange refuses it',
      };
    case 'quotaExceeded': {
      const { by, resource, asked, used, hard } = objection;
      return {
        fact: `ResourceQuota ${by.name} limits ${resource} to ${hard}, with ${used} in use and ${asked} more requested`,
        short: 'A quota refuses it',
      };
    }
    case 'quotaUncounted':
      return {
        fact: `each container must set the requests or limits that ResourceQuota ${objection.by.name} counts`,
        short: 'A quota refuses it',
      };
    case 'podSecurity':
      return {
        fact: `namespace ${objection.namespace} enforces the Pod Security level ${objection.level}`,
        short: 'PodSecurity refuses it',
      };
    case 'policy':
      return objection.phase === 'mutate'
        ? { fact: `MutatingAdmissionPolicy ${objection.policy} failed`, short: 'A policy failed' }
        : { fact: `ValidatingAdmissionPolicy ${objection.policy} denies it`, short: 'A policy refuses it' };
    case 'plugin':
      return { fact: `the admission plugin ${objection.plugin} rejects it`, short: `${objection.plugin} refuses it` };
  }
}
