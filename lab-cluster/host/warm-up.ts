// Runs a throwaway cluster, so that V8 has compiled the code of a start and of kubectl before the user's cluster needs it.
import { bootLimitUs, createBootCheck, createCluster, ScriptRunner } from '../index.ts';
import type { Platform } from './pace.ts';
import type { LabRequest } from './protocol.ts';

const COMMANDS = [
  'kubectl get nodes',
  'kubectl create deployment web --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml | kubectl apply -f -',
  'kubectl rollout status deployment/web',
  'kubectl delete pods -l app=web',
];
const EVENTS_BETWEEN_PAUSES = 64;

/** Returns a function to call with each request. It ends the warm-up, except while the user only reads a lesson. */
export function startWarmUp(platform: Platform): (request?: Pick<LabRequest, 'method'>) => void {
  let steps: ReturnType<typeof warmUp> | undefined = warmUp();
  const step = (): void => {
    if (steps?.next().done === false) cancel = platform.after(0, step);
  };
  let cancel = platform.after(0, step);
  return (request) => {
    if (steps === undefined || request?.method === 'readLesson') return;
    cancel();
    steps = undefined;
  };
}

/** The caller may abandon it at any yield. Returns the exit codes of its commands. */
export function* warmUp(): Generator<void, readonly number[]> {
  const cluster = createCluster();
  const isBooted = createBootCheck(cluster);
  const limitUs = bootLimitUs(cluster);
  while (!isBooted() && cluster.nowUs < limitUs && cluster.step()) if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
  const runner = new ScriptRunner(cluster);
  const exitCodes: number[] = [];
  for (const command of COMMANDS) {
    yield;
    exitCodes.push(runner.run(command).exitCode);
  }
  return exitCodes;
}
