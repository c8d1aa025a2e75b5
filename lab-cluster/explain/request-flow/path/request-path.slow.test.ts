// Tests the paths and steps of requests in live clusters. With KUBELAB_PATHS=FOLDER, it also writes each flow there as
// JSON.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { flowProblems } from '../../../testing/fixtures/flow-problems.ts';
import { phraseText } from '../../../testing/fixtures/flow-text.ts';
import { pathText } from '../../../testing/fixtures/path-text.ts';
import { playRequests, REQUEST_SCENARIOS, type RequestScenario } from '../../../testing/fixtures/request-scenarios.ts';

test.each<[string, RequestScenario]>(Object.entries(REQUEST_SCENARIOS))(
  'follows the requests of the scenario %s',
  async (scenario, requests) => {
    const folder = process.env['KUBELAB_PATHS'];
    const problems: string[] = [];
    const texts = playRequests(requests).map(({ name, cluster, flow, output }) => {
      if (folder !== undefined) writeFileSync(`${folder}/${name}.json`, JSON.stringify(flow, undefined, 1));
      problems.push(...flowProblems(cluster, flow).map((problem) => `${name}: ${problem}`));
      if (flow.path === undefined) problems.push(`${name} has no path: ${output}`);
      const steps = flow.steps.map(({ name: step, place, isFailed, sentence, note, caveat }) =>
        [`[${step}, ${place?.call} ${place?.station ?? 'all'}]`, isFailed && '✗', phraseText(sentence), note, caveat]
          .filter(Boolean)
          .join(' '),
      );
      return `# ${name}: ${flow.title}\n${flow.path ? pathText(flow.path) : ''}${steps.join('\n')}\n`;
    });
    await expect(texts.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/testdata/${scenario}.txt`);
    expect(problems).toEqual([]);
  },
);
