// What the daemons and drivers of a node decide, apart from their work on pods.
import { defineDecision } from '../../base/sim/decision.ts';
import { counted } from '../../base/text/phrases.ts';

const LOAD_TEXTS = { masked: 'masked', 'not-found': 'missing', 'bad-setting': 'invalid' } as const;

/** `error` has the words of the program or of Linux. */
export type StartProblem =
  | { readonly at: 'unit'; readonly unit: string; readonly load: keyof typeof LOAD_TEXTS }
  | { readonly at: 'command'; readonly command: string; readonly error: string }
  | { readonly at: 'environment' | 'folder' | 'program'; readonly error: string };

export const daemonFailed = defineDecision<StartProblem>({
  name: 'daemon.failed',
  outcome: () => 'failed',
  words: (problem) => ({ did: 'could not start', saw: startProblemText(problem), decided: 'end' }),
});

function startProblemText(problem: StartProblem): string {
  switch (problem.at) {
    case 'unit':
      return `its unit ${problem.unit}.service is ${LOAD_TEXTS[problem.load]}`;
    case 'command':
      return `systemd cannot run ${problem.command}: ${problem.error}`;
    case 'environment':
      return `systemd cannot load its environment files: ${problem.error}`;
    case 'folder':
      return `systemd cannot change to its working directory: ${problem.error}`;
    case 'program':
      return problem.error;
  }
}

export const devicesPublished = defineDecision<{ readonly node: string; readonly count: number }>({
  name: 'devices.published',
  outcome: () => 'acted',
  words: ({ node, count }) => ({
    saw: `${node} has ${counted(count, 'GPU')}`,
    decided: 'keep its ResourceSlice up to date',
  }),
});

/** `volume` is absent if the attempt failed. */
export const folderCreated = defineDecision<{
  readonly namespace: string;
  readonly claim: string;
  readonly volume?: string;
}>({
  name: 'folder.created',
  outcome: ({ volume }) => (volume ? 'acted' : 'waits'),
  words: ({ namespace, claim, volume }) => ({
    did: volume && `created a folder for claim ${claim}`,
    saw: `claim ${namespace}/${claim} asks for a volume`,
    decided: 'create a folder',
    wrote: volume && `persistentvolumes/${volume}`,
  }),
});

export const folderDeleted = defineDecision<{ readonly volume: string; readonly isDone: boolean }>({
  name: 'folder.deleted',
  outcome: ({ isDone }) => (isDone ? 'acted' : 'waits'),
  words: ({ volume, isDone }) => ({
    saw: `volume ${volume} is released`,
    decided: 'delete its folder',
    ...(isDone && {
      did: `deleted the folder of ${volume}`,
      because: 'its reclaim policy is Delete',
      wrote: `deleted persistentvolumes/${volume}`,
    }),
  }),
});
