// Plays random stories with and without five broken bystanders, and compares their flows. KUBELAB_STORIES sets the
// number of stories. Bystanders do change placement and timing. So in rare stories a crashing pod is ready in only one
// of the runs, and the test fails.
import { expect, test } from 'vitest';
import { latestAction } from '../../cluster/observe/observe-actions.ts';
import { flowSource } from '../../cluster/observe/flow-source.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { BYSTANDERS } from '../../testing/fixtures/flow-actions.ts';
import { flowText, headlineLines, phraseText } from '../../testing/fixtures/flow-text.ts';
import { sampleSeeds } from '../../testing/slice.ts';
import { type RandomStory, randomStory } from '../../testing/stories/past/random-story.ts';
import { actionFlow } from './action-flow.ts';
import type { FlowSource } from './flow-source.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';

const STORIES = Number(process.env['KUBELAB_STORIES'] ?? 8);
/**
 * A Service that selects nothing rightly lists the other values of its label, so the bystanders get a label of their
 * own.
 */
const UNRELATED = BYSTANDERS.replaceAll('app: ', 'stray: ');
/** A quota rightly counts the broken pods of its namespace. */
const ELSEWHERE = UNRELATED.replace('kubectl apply', 'kubectl -n other apply');
const NEIGHBOURS = 'kubectl create namespace other; sleep 5; kubectl run neighbour --image=redis';
const MAX_SEEDS = 20;

function flowsOf({ kubernetes, past, trouble, repair }: RandomStory, setup: string, seed = 1): readonly Flow[] {
  const cluster = bootedCluster({ kubernetes, seed, workers: 2 });
  const shell = new ScriptRunner(cluster);
  expect(shell.run(`set -e\n${NEIGHBOURS}\n${setup}\nsleep 20; set +e`).exitCode).toBe(0);
  return [...past, ...trouble, { command: repair, seconds: 60 }].map(({ command, seconds }) => {
    shell.run(`${command}\nsleep ${seconds}`);
    const root = latestAction(cluster.actions(5))?.root ?? 0;
    const tell = (source: FlowSource): Flow =>
      actionFlow(source, root, { action: cluster.userAction(root), hasEnded: true });
    const flow = tell(flowSource(cluster));
    if (setup !== '') expect(stepsOf(flow), flowText(flow)).toEqual(stepsOf(tell(withoutStrays(flowSource(cluster)))));
    return flow;
  });
}

/**
 * Bystanders use up random numbers, and chance decides how parallel steps fold. So steps are compared within one
 * history.
 */
function withoutStrays(source: FlowSource): FlowSource {
  const isStray = (name: string): boolean => name.includes('stray');
  return {
    ...source,
    spansFrom: (fromUs, ring) => [...source.spansFrom(fromUs, ring)].filter(({ object }) => !isStray(object)),
    objectAt: <T extends KubeObject>(object: string, timeUs: number) =>
      isStray(object) ? undefined : source.objectAt<T>(object, timeUs),
    listAt: <T extends KubeObject>(plural: string, timeUs: number) =>
      source.listAt<T>(plural, timeUs).filter(({ metadata }) => !isStray(metadata.name)),
  };
}

function stepsOf(flow: Flow): readonly unknown[] {
  return [
    ...headlineLines(flow),
    ...flow.steps.map(({ sentence, atUs, isFailed, objects }) => [phraseText(sentence), atUs, isFailed, objects]),
  ];
}

/**
 * Headline and ending, without generated names, nodes and times. Undefined while pods are starting, whose progress is a
 * matter of chance.
 */
function outcomeOf({ headline, changes = [], steps }: Flow): string | undefined {
  if (changes.some(({ type }) => type === 'waiting')) return undefined;
  return [headline, steps.at(-1)]
    .map((part) => `${part?.isFailed ? '✗ ' : ''}${phraseText(part?.sentence ?? [])}`)
    .join('\n')
    .replace(/[\w-]*…[\w-]*|\bweb-\w{5,10}\b/g, 'NAME')
    .replace(/node-\d(?:(?:, | and )node-\d)*/g, 'NODE')
    .replace(/[\d.]+ ?(?:m?s|min)\b|\d+(?:\.\d+){3}/g, '#');
}

test.each(sampleSeeds('bystanders', STORIES).map(randomStory))('bystanders change no flow of story $title', (story) => {
  const messy = flowsOf(story, story.fault?.command?.includes('quota') ? ELSEWHERE : UNRELATED).map(outcomeOf);
  // Chance decides some outcomes, such as how far a rollout gets before its pods fail. Each must occur without
  // bystanders, too.
  let tidy = messy.map((): string | undefined => undefined);
  for (let seed = 1; seed <= MAX_SEEDS && tidy.join() !== messy.join(); seed++) {
    const known = tidy;
    tidy = flowsOf(story, '', seed).map((flow, index) =>
      known[index] === messy[index] ? known[index] : outcomeOf(flow),
    );
  }
  expect(messy).toEqual(tidy);
});
