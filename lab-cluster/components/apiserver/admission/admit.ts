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
import type { AdmissionEnv, AdmissionRequest, Phase, PluginCall } from './plugin.ts';

/** How long a request waits for an object that a plugin needs and a controller creates. */
const READY_ATTEMPTS = 10;
const READY_PAUSE_MS = 100;

/** The part of an admission request that depends on the operation. The call contains the rest. */
export type AdmissionSubject = Pick<
  AdmissionRequest,
  'operation' | 'name' | 'requestName' | 'object' | 'oldObject' | 'dryRun'
>;

export function admissionOf(
  call: ResourceCall,
  subject: AdmissionSubject,
  options?: AdmissionRequest['options'],
): AdmissionRequest {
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
    detail: call.detail,
  };
}

/**
 * A patch has the options of a create or an update, depending on what it does. Models patchToCreateOptions and
 * patchToUpdateOptions of apiserver/pkg/endpoints/handlers/patch.go.
 */
export function writeOptions(
  operation: AdmissionRequest['operation'],
  query: ApiRequest['query'],
): Readonly<Record<string, unknown>> {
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
  const { cache, release, authorizers, sim, ask, plugins } = server;
  const { podSecurity, staticPolicies } = server.settings;
  return {
    cache,
    release,
    authorizers,
    rng: sim.rng,
    nowUs: sim.clock.nowUs,
    calendar: sim.clock.calendar,
    ctx,
    ask,
    podSecurity,
    staticPolicies,
    plugins,
  };
}

/**
 * Waits a limited time for objects that plugins need and controllers create. Returns undefined if none is missing,
 * which is usual.
 */
export function untilReady(request: AdmissionRequest, env: AdmissionEnv, server: Server): Task<undefined> | undefined {
  const isReady = env.plugins
    .of(request.kind)
    .ready.every((plugin) => !plugin.handles(request, env) || plugin.ready?.(request, env));
  return isReady ? undefined : waitForPlugins(request, env, server);
}

function* waitForPlugins(request: AdmissionRequest, env: AdmissionEnv, { sim }: Server): Task<undefined> {
  for (const plugin of env.plugins.of(request.kind).ready) {
    if (!plugin.handles(request, env)) continue;
    if (plugin.prepare !== undefined && plugin.ready?.(request, env) === false) yield* plugin.prepare(request, env);
    for (let attempt = 1; attempt < READY_ATTEMPTS && plugin.ready?.(request, env) === false; attempt++) {
      yield* sleep(sim, READY_PAUSE_MS + sim.rng.below(READY_PAUSE_MS), env.ctx.background);
    }
  }
}

/** Calls all plugins that handle the request. Returns their names, or the error of the first plugin that rejects it. */
export function callPlugins(request: AdmissionRequest, env: AdmissionEnv, phase: Phase): string | Status {
  const { mutate, validate } = env.plugins.of(request.kind);
  const plugins = phase === 'mutate' ? mutate : validate;
  let called = 0;
  for (let at = 0; at < plugins.length; at++) {
    const { handles, run, bit } = plugins[at] as PluginCall;
    if (!handles(request, env)) continue;
    const problem = run(request, env);
    if (problem !== undefined) {
      request.detail.objection ??= { type: 'plugin', plugin: env.plugins.namesOf(bit) };
      return problem;
    }
    called |= bit;
  }
  return env.plugins.namesOf(called);
}

/**
 * Reserves what the object needs of quotas, after all plugins have accepted it. Returns undefined if no quota applies,
 * which is usual.
 */
export function reservationFor(request: AdmissionRequest, env: AdmissionEnv): Task<Status | undefined> | undefined {
  // Only the quota plugin reserves something.
  const plugin = env.plugins.of(request.kind).reserve[0];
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
  const request = admissionOf(call, {
    operation: 'CREATE',
    name,
    requestName: name,
    object,
    oldObject: undefined,
    dryRun,
  });
  noteSecret(call, object);
  const outcome = callPlugins(request, admissionEnv(server, call.ctx), phase);
  return noteStep(call, phase === 'mutate' ? 'mutating admission' : 'validating admission', outcome);
}
