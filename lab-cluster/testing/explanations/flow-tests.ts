// Runs the written scenarios and actions of one tier. With KUBELAB_FLOWS=1, each action prints its flow.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { latestAction } from '../../cluster/observe/observe-actions.ts';
import { completeWalk } from '../../cluster/observe/observe-request.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { TaughtAction } from '../fixtures/flow-actions.ts';
import { flowProblems } from '../fixtures/flow-problems.ts';
import { FLOW_SCENARIOS, type FlowScenario, playLean } from '../fixtures/flow-scenarios.ts';
import { flowText, headlineLines, phraseText } from '../fixtures/flow-text.ts';
import { flowUntruths } from '../fixtures/flow-truth.ts';
import { ACTIONS_BY_TOPIC } from './actions/topics.ts';
import { readFlow } from './flow-outline.ts';

type Tier = 'quick' | 'slow';

const GOLDEN_FOLDER = path.join(import.meta.dirname, '../../explain/request-flow/testdata');

/** Each scenario has a golden file. */
export function testScenarios(tier: Tier): void {
  test.each(casesOf(FLOW_SCENARIOS, tier))('tells the scenario %s', async (name, scenario) => {
    const { cluster, root, walk } = playLean(scenario);
    const ofPacket = walk && completeWalk(cluster, walk).flow;
    const { flow, outline } = readFlow(cluster, ofPacket?.root ?? root, { hasRoutineDetails: true });
    if (ofPacket) expect(flow.steps).toEqual(ofPacket.steps);
    expect([...flowProblems(cluster, flow), ...flowUntruths(cluster, flow)]).toEqual([]);
    expect(flow.steps.at(-1)?.isVerdict).toBe(true);
    expect(flow.steps.length).toBeLessThanOrEqual(15);
    await expect(outline).toMatchFileSnapshot(path.join(GOLDEN_FOLDER, `${name}.txt`));
  });
}

/** Each action must make its teaching point. */
export function testActions(tier: Tier): void {
  const topics = Object.entries(ACTIONS_BY_TOPIC).filter(([, actions]) => casesOf(actions, tier).length > 0);
  describe.each(topics)('%s', (topic, actions) => {
    test.each(casesOf(actions, tier))('%s', async (name, action) => {
      const { cluster } = playLean(action);
      const listed = cluster.actions(100);
      const chosen = action.title ? listed.find(({ title }) => action.title?.test(title)) : latestAction(listed);
      expect(chosen, listed.map(({ title }) => title).join('\n')).toBeDefined();
      const { flow, outline } = readFlow(cluster, chosen?.root ?? 0);
      if (process.env['KUBELAB_FLOWS'] !== undefined) process.stdout.write(`\n# ${name}\n${flowText(flow)}`);
      expect(
        [...wrongWords(flow, action), ...flowProblems(cluster, flow), ...flowUntruths(cluster, flow)],
        outline,
      ).toEqual([]);
      if (action.hasGoldenFile ?? action.isQuick)
        await expect(outline).toMatchFileSnapshot(path.join(GOLDEN_FOLDER, topic, fileNameOf(name)));
    });
  });
}

function casesOf<Case extends FlowScenario>(cases: Readonly<Record<string, Case>>, tier: Tier): [string, Case][] {
  return Object.entries(cases).filter(([, { isQuick }]) => (isQuick ? 'quick' : 'slow') === tier);
}

function fileNameOf(testName: string): string {
  return `${testName.toLowerCase().replace(/\W+/g, '-')}.txt`;
}

function wrongWords(flow: Flow, { says = [], has = [], lacks = [] }: TaughtAction): readonly string[] {
  if (says.length + has.length === 0) return ['the case expects no words'];
  const text = flowText(flow);
  const sentences = [...headlineLines(flow), ...flow.steps.map(({ sentence }) => phraseText(sentence))].join('\n');
  return [
    ...says.filter((words) => !contains(sentences, words)).map((words) => `no sentence says ${words}`),
    ...has.filter((words) => !contains(text, words)).map((words) => `the flow lacks ${words}`),
    ...lacks.filter((words) => contains(text, words)).map((words) => `the flow has ${words}`),
  ];
}

function contains(text: string, words: string | RegExp): boolean {
  return typeof words === 'string' ? text.includes(words) : words.test(text);
}
