// What MetalLB's controller and speakers have in common: their start, their client and the format of their logs.
import type { Service } from '../../../api/core/service/types.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Client, Transport } from '../../client/client.ts';
import { createEventRecorder, type EventRecorder } from '../../client/event-recorder.ts';
import { createInformerFactory, type InformerFactory } from '../../client/informer-factory.ts';
import { createClient } from '../../client/rest-client.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { scanFlags } from '../../../base/text/flags.ts';
import { type ApiServiceCaller, apiCertificateProblem, dialApiService, isApiServiceSilent } from '../api-service.ts';

/** What a program knows of its container. */
export interface MetalLbOptions {
  readonly transport: Transport;
  /** The service account of its pod. */
  readonly user: UserInfo;
  readonly namespace: string;
  readonly argv: readonly string[];
  /** The value of an environment variable of the container, or an empty text. */
  readonly variable: (name: string) => string;
  /** Writes a line to the container's log. */
  readonly print: (line: string) => void;
  /** `check` returns the reason why the container's webhook denies an object. */
  readonly checkReviews: (check: (path: string, object: object) => string | undefined) => void;
}

export interface MetalLbTools {
  readonly sim: Sim;
  readonly argv: readonly string[];
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly informers: InformerFactory;
  /** Writes an entry to the log. */
  readonly log: (level: 'info' | 'warn' | 'error', fields: Readonly<Record<string, unknown>>) => void;
}

interface Container extends ApiServiceCaller {
  readonly sandbox: { readonly ip: string };
  readonly print: (line: string) => void;
  /** `fail` gives the output of a failed probe, or undefined. */
  readonly failProbes: (fail: (probe: { readonly port: number }) => string | undefined) => void;
  readonly ended: (cause: Context, exitCode: number) => void;
}

/**
 * Both programs ask the API server for its kinds before they open a port, and exit if it does not answer.
 * Models New of internal/k8s/k8s.go in MetalLB 0.15. Simplified: older releases do the same, and the log has only the
 * end of the error.
 */
export function startWithApiService(sim: Sim, container: Container, start: () => void): void {
  if (!isApiServiceSilent(container) && apiCertificateProblem(sim, container) === undefined) return start();
  container.failProbes(({ port }) => `dial tcp ${container.sandbox.ip}:${port}: connect: connection refused`);
  const dial = function* (): Task<void> {
    const problem = yield* dialApiService(sim, container, '/api');
    if (problem === undefined) {
      container.failProbes(() => undefined);
      return start();
    }
    const error = `failed to get server groups: Get ${problem}`;
    container.print(
      JSON.stringify({
        level: 'error',
        ts: sim.clock.timestamp,
        logger: 'setup',
        msg: 'unable to start manager',
        error,
      }),
    );
    container.ended(sim.startedBy, 1);
  };
  sim.spawn(dial());
}

/** Without --lb-class, MetalLB serves only the Services that have no class. */
export function isOfOwnClass({ spec }: Service, { argv }: Pick<MetalLbOptions, 'argv'>): boolean {
  const find = (written: string): string | undefined => (/^--?lb-class$/.test(written) ? written : undefined);
  const tokens = [...scanFlags(argv, { style: 'go', find, valueKind: () => 'required' })];
  const ownClass = tokens.findLast((token) => token.type === 'flag')?.value ?? '';
  return (spec.loadBalancerClass ?? '') === ownClass;
}

export function createTools(
  sim: Sim,
  component: string,
  { transport, user, argv, print }: MetalLbOptions,
): MetalLbTools {
  const client = createClient(sim, transport, { name: component, user, userAgent: `${component}/v0.12.1` });
  return {
    sim,
    argv,
    client,
    recorder: createEventRecorder(sim, client, { component }),
    informers: createInformerFactory(sim, client),
    log: (level, fields) => print(JSON.stringify({ ...fields, level, ts: sim.clock.timestamp })),
  };
}
