// Runs a throwaway cluster, so that V8 has compiled the code of a start and of kubectl before the user's cluster needs
// it.
import { bootLimitUs, createBootCheck, createCluster, ScriptRunner } from '../index.ts';
import type { Platform } from './pace.ts';
import type { LabRequest } from './protocol.ts';
import { LabHost } from './lab-host.ts';

const COMMANDS = [
  'kubectl get nodes',
  'kubectl create deployment web --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml | kubectl apply -f -',
  'kubectl rollout status deployment/web',
  'kubectl delete pods -l app=web',
];
const LESSON = `title: Warm-up
cluster: { kubernetes: latest }
tasks:
  - { title: Run a pod, text: Run a pod., goals: [{ title: It exists, object: pods, where: has(object.spec) }] }
`;
const LESSON_START: readonly LabRequest[] = [
  { id: 1, method: 'startLesson', params: { folder: { 'lesson.yaml': LESSON } } },
  { id: 2, method: 'followVerdicts', params: { on: true } },
  { id: 3, method: 'openTerminal', params: { terminal: 1, columns: 80, rows: 24, history: [] } },
  { id: 4, method: 'follow', params: { on: true } },
  { id: 5, method: 'followApplication', params: { on: true } },
];
const BEFORE_A_CLICK: readonly (LabRequest['method'] | undefined)[] = [
  'readLesson',
  'prepareLesson',
  'prepareCheck',
  'referenceFigures',
];
const EVENTS_BETWEEN_PAUSES = 64;

/** Returns a function to call with each request. It ends the warm-up, except while the user only reads or types. */
export function startWarmUp(platform: Platform): (request?: Pick<LabRequest, 'method'>) => void {
  let isOver = false;
  const untilOver: Platform = { ...platform, after: (ms, act) => platform.after(ms, () => void (isOver || act())) };
  const step = (steps: ReturnType<typeof warmUp>): void => {
    if (steps.next().done !== true) untilOver.after(0, () => step(steps));
    else void warmUpLesson(untilOver).then(() => (isOver = true));
  };
  untilOver.after(0, () => step(warmUp()));
  return (request) => void (isOver ||= !BEFORE_A_CLICK.includes(request?.method));
}

/** Sends a throwaway host what the editor sends until a lesson has its prompt. Returns the errors. */
export async function warmUpLesson(platform: Platform): Promise<readonly string[]> {
  const errors: string[] = [];
  const host = new LabHost((message) => void ('error' in message && errors.push(String(message.error))), platform);
  for (const request of LESSON_START) {
    await host.lab.letOthersRun();
    await host.receive(request);
  }
  host.lab.end('the warm-up is over');
  return errors;
}

/** The caller may abandon it at any yield. Returns the exit codes of its commands. */
export function* warmUp(): Generator<void, readonly number[]> {
  const cluster = createCluster();
  const isBooted = createBootCheck(cluster);
  const limitUs = bootLimitUs(cluster);
  while (!isBooted() && cluster.nowUs < limitUs && cluster.step())
    if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
  const runner = new ScriptRunner(cluster);
  const exitCodes: number[] = [];
  for (const command of COMMANDS) {
    yield;
    exitCodes.push(runner.run(command).exitCode);
  }
  return exitCodes;
}
