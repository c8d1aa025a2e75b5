// What the annotations of one object tell its tool.
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { DeliveryOptions } from './delivery-types.ts';
import type { ToolRules } from './tool-rules.ts';

type HookPolicy = 'before' | 'succeeded' | 'failed';

export interface ObjectOptions extends Pick<DeliveryOptions, 'write' | 'forces'> {
  readonly isPrunedLast?: boolean;
  readonly hook?: { readonly events: readonly string[]; readonly deletes: readonly HookPolicy[] };
  /** Also the weight of a Helm hook. */
  readonly wave?: number;
  readonly skips?: 'always' | 'if present';
  readonly mayLackKind?: boolean;
  /** The beginnings of the names of the managers whose fields a server-side apply takes over. */
  readonly inherits?: readonly string[];
  /** Each of these is the option as written. */
  readonly stopsPruning?: string | undefined;
  readonly stopsCascade?: string | undefined;
  readonly asksBeforePruning?: string | undefined;
  readonly asksBeforeCascade?: string | undefined;
  readonly unmodelled?: string | undefined;
}

const POLICIES = new Map<string, HookPolicy>([
  ['before-hook-creation', 'before'],
  ['hook-succeeded', 'succeeded'],
  ['hook-failed', 'failed'],
  ['BeforeHookCreation', 'before'],
  ['HookSucceeded', 'succeeded'],
  ['HookFailed', 'failed'],
]);

const ARGO_EVENTS = new Map([
  ['pre-install', 'PreSync'],
  ['pre-upgrade', 'PreSync'],
  ['post-install', 'PostSync'],
  ['post-upgrade', 'PostSync'],
  ['pre-delete', 'PreDelete'],
  ['post-delete', 'PostDelete'],
]);

/** Tools read some options from the live object, too. */
export function optionsOf(object: unknown, rules: ToolRules, live?: unknown): ObjectOptions {
  return { kubectl: () => ({ inherits: ['kubectl'] }), helm, argocd, flux }[rules.family](object, rules, live);
}

export function withCommonMetadata<T>(object: T, { commonMetadata }: ToolRules): T {
  const own = valueAt(object, ['metadata']);
  if (!isMap(own)) return object;
  const maps = Object.entries(commonMetadata).flatMap(([field, added]) =>
    isMap(added) ? [[field, { ...(own[field] as object | undefined), ...added }] as const] : [],
  );
  return maps.length === 0 ? object : { ...object, metadata: { ...own, ...Object.fromEntries(maps) } };
}

function listAt(object: unknown, key: string): readonly string[] {
  const text = stringAt(valueAt(object, ['metadata', 'annotations']), key);
  return text?.split(',').flatMap((word) => word.trim() || []) ?? [];
}

function numberAt(object: unknown, key: string): number | undefined {
  const text = listAt(object, key).join();
  return /^[-+]?\d+$/.test(text) ? Number(text) : undefined;
}

function policiesOf(object: unknown, ...domains: readonly string[]): readonly HookPolicy[] {
  const found = domains
    .flatMap((domain) => listAt(object, `${domain}/hook-delete-policy`))
    .flatMap((word) => POLICIES.get(word) ?? []);
  return found.length > 0 ? found : ['before'];
}

function helm(object: unknown): ObjectOptions {
  const events = listAt(object, 'helm.sh/hook').map((event) => event.toLowerCase());
  const keep = listAt(object, 'helm.sh/resource-policy').includes('keep') ? 'helm.sh/resource-policy: keep' : undefined;
  const deletes = stringAt(object, 'kind') === 'CustomResourceDefinition' ? [] : policiesOf(object, 'helm.sh');
  return {
    ...(events.length > 0 && { hook: { events, deletes } }),
    wave: numberAt(object, 'helm.sh/hook-weight') ?? 0,
    inherits: ['helm'],
    stopsPruning: keep,
    stopsCascade: keep,
  };
}

function argocd(object: unknown, rules: ToolRules, live: unknown): ObjectOptions {
  const key = 'argocd.argoproj.io/sync-options';
  const own = listAt(object, key);
  const all = [...own, ...rules.syncOptions];
  // The object's own value wins over that of its Application.
  const chosen = (name: string, value: string): string | undefined =>
    all.find((option) => option.startsWith(`${name}=`)) === `${name}=${value}` ? `${name}=${value}` : undefined;
  const forces = [...own, ...listAt(live, key)].includes('Force=true');
  const replaces = [...all, ...listAt(live, key)].includes('Replace=true');
  const holdsOthers = /^(?:Namespace|CustomResourceDefinition)$/.test(stringAt(object, 'kind') ?? '');
  const applying = chosen('ServerSideApply', 'true') ? 'server' : 'client';
  const write = replaces ? (forces && !holdsOthers ? 'recreate' : 'replace') : applying;
  const ofHelm = helm(object);
  const written = listAt(object, 'argocd.argoproj.io/hook');
  const helmEvents = ofHelm.hook?.events.join() === 'crd-install' ? undefined : ofHelm.hook?.events;
  const events = written.length > 0 ? written : helmEvents?.flatMap((event) => ARGO_EVENTS.get(event) ?? []);
  const deletes = policiesOf(object, 'argocd.argoproj.io', 'helm.sh');
  return {
    write,
    forces: forces && write === 'client',
    ...(written.join() === 'Skip' ? { skips: 'always' } : events && { hook: { events, deletes } }),
    isPrunedLast: all.includes('PruneLast=true'),
    wave: numberAt(object, 'argocd.argoproj.io/sync-wave') ?? ofHelm.wave ?? 0,
    mayLackKind: all.includes('SkipDryRunOnMissingResource=true'),
    inherits: [rules.manager, ...(all.includes('ClientSideApplyMigration=false') ? [] : ['kubectl-client-side-apply'])],
    stopsPruning: chosen('Prune', 'false'),
    stopsCascade: chosen('Delete', 'false') ?? ofHelm.stopsCascade,
    asksBeforePruning: chosen('Prune', 'confirm'),
    asksBeforeCascade: chosen('Delete', 'confirm'),
    unmodelled: forces && write === 'server' ? 'Force=true with ServerSideApply=true' : undefined,
  };
}

function flux(object: unknown, _rules: ToolRules, live: unknown): ObjectOptions {
  const find = (name: string, value: RegExp, objects = [object, live]): string | undefined => {
    const key = `kustomize.toolkit.fluxcd.io/${name}`;
    const maps = objects.flatMap((each) =>
      ['annotations', 'labels'].map((field) => valueAt(each, ['metadata', field])),
    );
    const found = maps.flatMap((map) => stringAt(map, key) ?? []).find((text) => value.test(text.toLowerCase()));
    return found && `${key}: ${found}`;
  };
  const ignored = find('reconcile', /^disabled$/) ?? find('ssa', /^ignore$/);
  const protection = find('prune', /^disabled$/) ?? ignored;
  return {
    ...(find('ssa', /^ifnotpresent$/, [object]) && { skips: 'if present' }),
    ...(ignored && { skips: 'always' }),
    ...(find('force', /^enabled$/) && { forces: true }),
    inherits: find('ssa', /^merge$/) ? [] : ['kubectl'],
    stopsPruning: protection,
    stopsCascade: protection,
    unmodelled: find('ssa', /^(?!(?:override|merge|ifnotpresent|ignore)$)/, [object]),
  };
}
