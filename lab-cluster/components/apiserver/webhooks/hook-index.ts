// The admission webhooks of a cluster in their order, and those whose rules name a request.
// Models apiserver/pkg/admission/configuration, and the rules in ShouldCallHook of admission/plugin/webhook/generic.
import { mutatingWebhookConfigurations } from '../../../api/admissionregistration/mutating-webhook-configuration/kind.ts';
import { validatingWebhookConfigurations } from '../../../api/admissionregistration/validating-webhook-configuration/kind.ts';
import type { Configuration, Webhook } from '../../../api/admissionregistration/webhooks.ts';
import type { Kind } from '../../../api/kind.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import { matchesRule, otherVersionsOf } from '../admission/policy/match.ts';
import { everything } from '../storage/matcher.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { isReview } from '../admission/policy/bound-policies.ts';

export type HookType = 'mutating' | 'validating';

/** A webhook whose rules name a request. Its selectors and conditions may still exclude the request. */
export interface Hook {
  readonly type: HookType;
  readonly webhook: Webhook;
  readonly configuration: string;
  /** Its place among all webhooks of its type. */
  readonly index: number;
  /** The version in which it gets the object. */
  readonly seenAs: Kind;
}

export type Asked = Pick<AdmissionRequest, 'kind' | 'subresource' | 'operation'>;

const CONFIGURATIONS: Readonly<Record<HookType, Kind>> = {
  mutating: mutatingWebhookConfigurations,
  validating: validatingWebhookConfigurations,
};
const NONE: readonly Hook[] = [];

export class HookIndex {
  /** True in most clusters. Their requests ask nothing else. */
  isEmpty = true;
  readonly #cache: WatchCache;
  readonly #enabled: readonly HookType[];
  #found = new WeakMap<Kind, Map<string, readonly Hook[]>>();

  constructor(cache: WatchCache, enabled: readonly HookType[]) {
    this.#cache = cache;
    this.#enabled = enabled;
    const kinds = Object.values(CONFIGURATIONS);
    const forget = (): void => {
      this.#found = new WeakMap();
      this.isEmpty = kinds.every((kind) => cache.of(kind).size === 0);
    };
    for (const kind of kinds) cache.of(kind).observe(forget);
  }

  /** Whether the rules of any webhook name the request. */
  names(request: Asked): boolean {
    return !this.isEmpty && this.of('mutating', request).length + this.of('validating', request).length > 0;
  }

  of(type: HookType, request: Asked): readonly Hook[] {
    // Webhooks are not asked about webhooks and policies. Otherwise a faulty one could block its own repair.
    if (this.isEmpty || !this.#enabled.includes(type) || request.kind.group === 'admissionregistration.k8s.io')
      return NONE;
    const ofKind = this.#found.get(request.kind) ?? new Map<string, readonly Hook[]>();
    this.#found.set(request.kind, ofKind);
    const key = `${type} ${request.operation} ${request.subresource ?? ''}`;
    const hooks = ofKind.get(key) ?? this.#find(type, request);
    ofKind.set(key, hooks);
    return hooks;
  }

  #find(type: HookType, { kind, subresource, operation }: Asked): readonly Hook[] {
    if (isReview(kind) && this.#cache.release.has('ExcludeAdmissionWebhookVirtualResources')) return NONE;
    const asked = { subresource, operation, requestName: '' };
    const others = otherVersionsOf(kind, { cache: this.#cache }).filter(
      (other) => subresource === undefined || other.subresources.includes(subresource),
    );
    const versionFor = ({ rules = [], matchPolicy }: Webhook): Kind | undefined => {
      if (rules.some((rule) => matchesRule(rule, kind, asked))) return kind;
      if (matchPolicy === 'Exact') return undefined;
      return rules.flatMap((rule) => others.filter((other) => matchesRule(rule, other, asked)))[0];
    };
    // The cache lists objects in the order of their names.
    return this.#cache
      .of(CONFIGURATIONS[type])
      .list(undefined, everything)
      .flatMap((one) =>
        ((one as Configuration).webhooks ?? []).map((webhook) => ({ type, webhook, configuration: one.metadata.name })),
      )
      .flatMap((hook, index) => {
        const seenAs = versionFor(hook.webhook);
        return seenAs === undefined ? [] : { ...hook, index, seenAs };
      });
  }
}
