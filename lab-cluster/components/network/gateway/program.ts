// The program of a gateway controller's image: waits for the CRDs and starts the controller, or creates the Secrets
// that its chart needs.
import { secrets } from '../../../api/core/secret/kind.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { encodeBase64 } from '../../../base/text/base64.ts';
import type { Transport } from '../../client/client.ts';
import { createClient } from '../../client/rest-client.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type ControllerOptions, GatewayController } from './controller.ts';
import { gatewayClasses, gateways, httpRoutes, referenceGrants } from './kinds.ts';
import { type Invocation, productOf } from './products.ts';

export interface GatewayContainer extends Invocation, Pick<ControllerOptions, 'network' | 'pod'> {
  readonly transport: Transport;
  /** The service account of its pod. */
  readonly user: UserInfo;
  print(line: string): void;
  ended(cause: Context, exitCode: number): void;
}

const CRD_POLL_MS = 5000;

export function* runGatewayController(sim: Sim, container: GatewayContainer): Task<void> {
  const { transport, user, network, pod } = container;
  const product = productOf(container);
  const client = createClient(sim, transport, { name: 'gateway-controller', user, userAgent: product.name });
  const log = (level: string, message: string): void => container.print(`${sim.clock.timestamp} ${level} ${message}`);
  const options: ControllerOptions = { client, product, log, network, pod, fail: (ctx) => container.ended(ctx, 2) };
  if (product.createsSecrets !== undefined)
    return container.ended(sim.startedBy, yield* createSecrets(sim, options, container));
  log('INFO', `${product.name} is simulated: it serves GatewayClasses, Gateways and HTTPRoutes`);
  let reported = '';
  for (let ctx = sim.startedBy; ; ctx = { span: ctx.span, background: true }) {
    const problem = yield* prepare(ctx, options);
    if (problem === undefined) break;
    if (problem !== reported) log('ERROR', problem);
    reported = problem;
    yield* sleep(sim, CRD_POLL_MS, true);
  }
  yield* new GatewayController(sim, options).run();
}

/** Returns why the controller cannot start yet. */
function* prepare(ctx: Context, { client, product }: ControllerOptions): Task<string | undefined> {
  for (const kind of [
    gatewayClasses,
    gateways,
    httpRoutes,
    referenceGrants,
    ...(product.parameters ? [product.parameters.kind] : []),
  ]) {
    const listed = yield* client.list(ctx, kind);
    if (listed.ok) continue;
    const { code, message } = listed.status;
    return code === 404
      ? `waiting for the CustomResourceDefinition ${kind.resource}, version ${kind.version}`
      : (message ?? `code ${code}`);
  }
  if (product.ownClass === undefined) return undefined;
  const { apiVersion, kind } = gatewayClasses;
  const spec = { controllerName: product.controllerName };
  const created = yield* client.create(ctx, gatewayClasses, {
    apiVersion,
    kind,
    metadata: { name: product.ownClass },
    spec,
  });
  return created.ok || created.status.reason === 'AlreadyExists'
    ? undefined
    : (created.status.message ?? 'cannot create the GatewayClass');
}

/**
 * Returns the exit code. Simplified: no program reads these Secrets, so they hold the certificate of the cluster's
 * authority, and no key.
 */
function* createSecrets(
  sim: Sim,
  { client, product, log }: ControllerOptions,
  container: GatewayContainer,
): Task<number> {
  const certificate = encodeBase64(container.readFile('/var/run/secrets/kubernetes.io/serviceaccount/ca.crt') ?? '');
  const data = { 'ca.crt': certificate, 'tls.crt': certificate, 'tls.key': encodeBase64('not a real key\n') };
  for (const name of product.createsSecrets ?? []) {
    const metadata = { name, namespace: container.namespace };
    const created = yield* client.create(sim.startedBy, secrets, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata,
      type: 'kubernetes.io/tls',
      data,
    });
    if (!created.ok && created.status.reason !== 'AlreadyExists') {
      log('ERROR', created.status.message ?? `cannot create the Secret ${name}`);
      return 1;
    }
    log('INFO', created.ok ? `created the Secret ${name}` : `the Secret ${name} exists already`);
  }
  return 0;
}
