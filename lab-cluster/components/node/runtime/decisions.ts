// What the container runtime reports about sandboxes, images, containers and sessions.
import { type Decision, defineDecision } from '../../../base/sim/decision.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { ExitRecord } from '../pod-records.ts';

/** `message` is the runtime's answer to the kubelet. `isOfPlugin`: the CNI plugin failed. */
export const callFailed = defineDecision<{ readonly message: string; readonly isOfPlugin?: true }>({
  name: 'runtime.failed',
  outcome: () => 'failed',
  words: ({ message }) => ({ decided: message }),
});

/** A pod with `hostNetwork` gets no address. */
export const sandboxMade = defineDecision<{ readonly id: string; readonly address: string | undefined }>({
  name: 'runtime.sandbox',
  outcome: () => 'acted',
  words: ({ id, address }) => ({
    decided:
      address === undefined
        ? 'The pod uses the network of its node'
        : `The network plugin gave it the address ${address}`,
    wrote: `pod sandbox ${id.slice(0, 12)}`,
  }),
});

export const imagePulled = defineDecision<{ readonly image: string; readonly downloadedBytes: number | undefined }>({
  name: 'runtime.pulled',
  outcome: ({ downloadedBytes }) => (downloadedBytes === undefined ? 'unchanged' : 'acted'),
  words: ({ image, downloadedBytes }) =>
    downloadedBytes === undefined
      ? { saw: 'The image on disk is the same as in the registry' }
      : {
          saw: `The registry has the image: ${(downloadedBytes / 1e6).toFixed(1)} MB`,
          wrote: `${image} to the node's disk`,
        },
});

const REGISTRY_ANSWERS = {
  missing: 'has no such image',
  denied: 'gives no such image without credentials',
  unreachable: 'cannot be reached',
};

export const pullFailed = defineDecision<{ readonly cause: keyof typeof REGISTRY_ANSWERS; readonly message: string }>({
  name: 'runtime.pull-failed',
  outcome: () => 'failed',
  words: ({ cause, message }) => ({
    because: `the registry ${REGISTRY_ANSWERS[cause]}`,
    saw: `The registry ${REGISTRY_ANSWERS[cause]}`,
    decided: message,
  }),
});

export const containerCreated = defineDecision<{ readonly name: string; readonly id: string; readonly image: string }>({
  name: 'runtime.created',
  outcome: () => 'acted',
  words: ({ name, id, image }) => ({ wrote: `container ${name} (${id.slice(0, 12)}) from ${image}` }),
});

export const containerStarted = defineDecision<{
  readonly name: string;
  /** Undefined if the image's definition says what the container does. */
  readonly program: string | undefined;
  readonly durationUs: Micros | undefined;
}>({
  name: 'runtime.started',
  outcome: () => 'acted',
  words: ({ name, program, durationUs }) => ({
    wrote: `process of container ${name}: it runs ${program ?? (durationUs === undefined ? 'until it is stopped' : `for ${durationUs / 1e6} s`)}`,
  }),
});

export const containerStopped = defineDecision<{
  readonly wasKilled: boolean;
  readonly graceMs: number;
  readonly exitCode: number;
}>({
  name: 'runtime.stopped',
  outcome: () => 'acted',
  words: ({ wasKilled, graceMs, exitCode }) => ({
    decided: wasKilled ? `It did not end on SIGTERM, so SIGKILL came after ${graceMs / 1000} s` : 'It ended on SIGTERM',
    wrote: `exit code ${exitCode}`,
  }),
});

export const containerExited = defineDecision<ExitRecord>({
  name: 'runtime.exited',
  outcome: ({ exitCode, wasStopped }) => (exitCode === 0 || wasStopped ? 'acted' : 'failed'),
  words: ({ name, exitCode, message }) => ({
    saw: `The process of container ${name} ended with exit code ${exitCode}${message === undefined ? '' : `: ${message}`}`,
  }),
});

interface SessionEnd {
  readonly exitCode: number;
  /** The user has left the session, so its exit code is no failure. */
  readonly isLeft?: true;
}

function outcomeOfSession({ exitCode, isLeft }: SessionEnd): 'acted' | 'failed' {
  return exitCode === 0 || isLeft === true ? 'acted' : 'failed';
}

/** The command of `attach` is empty. */
export const commandEnded = defineDecision<
  { readonly command: readonly string[] } & (SessionEnd | { readonly startError: string })
>({
  name: 'runtime.command',
  outcome: (end) => ('exitCode' in end ? outcomeOfSession(end) : 'failed'),
  words: (end) => ({
    saw:
      'exitCode' in end
        ? `${end.command.join(' ') || 'The process'} ended with exit code ${end.exitCode}`
        : end.startError,
  }),
});

export const loginEnded = defineDecision<{ readonly command: string } & SessionEnd>({
  name: 'sshd.login',
  outcome: outcomeOfSession,
  words: ({ command, exitCode }) => ({ saw: `${command || 'The shell'} ended with exit code ${exitCode}` }),
});

/** The span keeps its exit code all the same, because that is part of the hash by which a replay is checked. */
export function isLeftSession(decision: Partial<Decision>): boolean {
  const end = commandEnded.factsOf(decision) ?? loginEnded.factsOf(decision);
  return end !== undefined && 'exitCode' in end && end.isLeft === true;
}

export const connectionEnded = defineDecision<{ readonly port: number; readonly wasOpen: boolean }>({
  name: 'runtime.connection',
  outcome: ({ wasOpen }) => (wasOpen ? 'acted' : 'failed'),
  words: ({ port, wasOpen }) => ({
    saw: wasOpen ? `The connection to port ${port} has ended` : `Nothing listens on port ${port}`,
  }),
});
