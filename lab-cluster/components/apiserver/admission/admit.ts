// Calls the admission plugins for a request, in their order. `plugin.ts` defines what a plugin is.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { noteSecret } from '../audit/audit.ts';
import type { ResourceCall } from '../call.ts';
import { noteStep, warn } from '../pipeline.ts';
import { META_VERSION, queryText, queryTexts } from '../rest/options.ts';
import type { Server } from '../server-state.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from './plugin.ts';
import { admissionPlugins } from './registry.ts';
import type { Kind } from '../../../api/kind.ts';

/** How long a request waits for an object that a plugin needs and a controller creates. */
const READY_ATTEMPTS = 10;
const READY_PAUSE_MS = 100;

type Phase = 'mutate' | 'validate';

/** The part of an admission request that depends on the operation. The call contains the rest. */
export type AdmissionSubject = Pick<AdmissionRequest, 'operation' | 'name' | 'requestName' | 'object' | 'oldObject' | 'dryRun'>;

export function admissionOf(call: ResourceCall, subject: AdmissionSubject, options?: AdmissionRequest['options']): AdmissionRequest {
  const { kind, subresource, namespace } = call.route;
  const { operation, name, requestName, object, oldObject, dryRun } = subject;
  return {
    operation,
    kind,
    namespace: kind.namespaced ? (object.metadata.namespace ?? namespace) : undefined,
    name,
    requestName,
    subresource,
    user: call.user,
    object,
    oldObject,
    dryRun,
    options: options ?? (() => writeOptions(operation, call.request.query)),
    warn: (text) => warn(call, text),
    annotate: (key, value) => call.detail.annotate(key, value),
  };
}

/**
 * A patch has the options of a create or an update, depending on what it does. Models patchToCreateOptions and
 * patchToUpdateOptions of apiserver/pkg/endpoints/handlers/patch.go.
 */
export function writeOptions(operation: AdmissionRequest['operation'], query: ApiRequest['query']): Readonly<Record<string, unknown>> {
  const dryRun = queryTexts(query, 'dryRun');
  const named = (field: string): object => (queryText(query, field) === '' ? {} : { [field]: queryText(query, field) });
  return {
    kind: operation === 'CREATE' ? 'CreateOptions' : 'UpdateOptions',
    apiVersion: META_VERSION,
    ...(dryRun.length === 0 ? {} : { dryRun }),
    ...named('fieldManager'),
    ...named('fieldValidation'),
  };
}

export function admissionEnv(server: Server, ctx: Context): AdmissionEnv {
  const { cache, authorizers, sim, ask, podSecurity } = server;
  return { cache, authorizers, rng: sim.rng, nowUs: sim.clock.nowUs, calendar: sim.clock.calendar, ctx, ask, podSecurity };
}

/** Waits a limited time for objects that plugins need and controllers create. Returns undefined if none is missing, which is usual. */
export function untilReady(request: AdmissionRequest, env: AdmissionEnv, server: Server): Task<undefined> | undefined {
  const isReady = pluginsOf(request.kind).ready.every((plugin) => !plugin.handles(request, env) || plugin.ready?.(request, env));
  return isReady ? undefined : waitForPlugins(request, env, server);
}

function* waitForPlugins(request: AdmissionRequest, env: AdmissionEnv, { sim }: Server): Task<undefined> {
  for (const plugin of pluginsOf(request.kind).ready) {
    if (!plugin.handles(request, env)) continue;
    for (let attempt = 1; attempt < READY_ATTEMPTS && plugin.ready?.(request, env) === false; attempt++) {
      yield* sleep(sim, READY_PAUSE_MS + sim.rng.below(READY_PAUSE_MS), env.ctx.background);
    }
  }
}

/** Calls all plugins that handle the request. Returns their names, or the error of the first plugin that rejects it. */
export function callPlugins(request: AdmissionRequest, env: AdmissionEnv, phase: Phase): string | Status {
  const { mutate, validate } = pluginsOf(request.kind);
  const plugins = phase === 'mutate' ? mutate : validate;
  let called = 0;
  for (let at = 0; at < plugins.length; at++) {
    const { handles, run, bit } = plugins[at] as PluginCall;
    if (!handles(request, env)) continue;
    const problem = run(request, env);
    if (problem !== undefined) return problem;
    called |= bit;
  }
  return namesOf(called);
}

/** A plugin in one phase. `bit` stands for it in sets of plugins. */
interface PluginCall {
  readonly handles: AdmissionPlugin['handles'];
  readonly run: NonNullable<AdmissionPlugin[Phase]>;
  readonly bit: number;
}

/** The plugins that see the requests for one kind, by what they do. */
type KindPlugins = Readonly<Record<Phase, readonly PluginCall[]> & Record<'ready' | 'reserve', readonly AdmissionPlugin[]>>;

const pluginsByKind = new WeakMap<Kind, KindPlugins>();

function pluginsOf(kind: Kind): KindPlugins {
  let plugins = pluginsByKind.get(kind);
  if (plugins === undefined) pluginsByKind.set(kind, (plugins = choosePlugins(kind)));
  return plugins;
}

function choosePlugins({ collection }: Kind): KindPlugins {
  const plugins = admissionPlugins.filter(({ plurals }) => plurals?.includes(collection) ?? true);
  const callsOf = (phase: Phase): readonly PluginCall[] =>
    plugins.flatMap((plugin) => {
      const { handles, [phase]: run } = plugin;
      return run === undefined ? [] : { handles, run, bit: 1 << admissionPlugins.indexOf(plugin) };
    });
  return {
    ready: plugins.filter(({ ready }) => ready !== undefined),
    mutate: callsOf('mutate'),
    validate: callsOf('validate'),
    reserve: plugins.filter(({ reserve }) => reserve !== undefined),
  };
}

/** Texts for sets of plugins. They are cached, because most requests have one of a few sets. */
const pluginTexts = new Map<number, string>([[0, 'no plugin handles this request']]);

function namesOf(called: number): string {
  let text = pluginTexts.get(called);
  if (text === undefined) {
    text = admissionPlugins
      .filter((_, index) => (called & (1 << index)) !== 0)
      .map((plugin) => plugin.name)
      .join(', ');
    pluginTexts.set(called, text);
  }
  return text;
}

/**
 * Reserves what the object needs of quotas, after all plugins have accepted it. Returns undefined if no quota applies, which is
 * usual.
 */
export function reservationFor(request: AdmissionRequest, env: AdmissionEnv): Task<Status | undefined> | undefined {
  // Only the quota plugin reserves something.
  const plugin = pluginsOf(request.kind).reserve[0];
  return plugin?.handles(request, env) === true ? plugin.reserve?.(request, env) : undefined;
}

/** Admission for the body of a subresource that is stored in its own way, for example a binding. */
export function admitSubresource(
  call: ResourceCall,
  server: Server,
  object: KubeObject,
  dryRun: boolean,
  phase: Phase,
): Status | undefined {
  const { name = object.metadata.name } = call.route;
  const request = admissionOf(call, { operation: 'CREATE', name, requestName: name, object, oldObject: undefined, dryRun });
  noteSecret(call, object);
  const outcome = callPlugins(request, admissionEnv(server, call.ctx), phase);
  return noteStep(call, phase === 'mutate' ? 'mutating admission' : 'validating admission', outcome);
}
