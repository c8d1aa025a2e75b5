// Compares our helm with the recorded answers of helm 4.2. `npm run tool -- helm-answers` records them again.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { chartOfFiles } from '../../clients/helm/chart/load-chart.ts';
import { renderChart } from '../../clients/helm/render/render-chart.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import {
  CHART_FILE,
  type Exchange,
  probeAnswer,
  probeOf,
  readExchanges,
  scriptAnswers,
  scriptOf,
  WORK_FOLDER,
} from './answers.ts';

function recorded(name: string): readonly Exchange[] {
  return readExchanges(readFileSync(join(import.meta.dirname, 'testdata', name), 'utf8'));
}

function differences(exchanges: readonly Exchange[], answers: readonly string[]): readonly string[] {
  return exchanges.flatMap(({ question, answer }, at) =>
    answer === answers[at] ? [] : [`${question}\nhelm: ${answer}ours: ${answers[at]}`],
  );
}

function evaluate(pipeline: string): string {
  const texts = { 'Chart.yaml': CHART_FILE, 'templates/probe.yaml': probeOf(pipeline) };
  const loaded = chartOfFiles(
    Object.entries(texts).map(([name, text]) => ({ name, text, path: `/probe/${name}`, offset: 0 })),
  );
  if (!loaded.ok) return loaded.failure.message;
  const options = {
    release: { name: 'probe', namespace: 'default' },
    random: createRng(1, 'probe'),
    nowMs: Date.UTC(2026, 0, 1),
  };
  const { outputs, failures } = renderChart(loaded.chart, options);
  return probeAnswer(failures[0]?.message ?? outputs.get('probe/templates/probe.yaml') ?? '');
}

describe('helm, compared with helm 4.2', () => {
  it('gives the same values, types and errors for the functions of templates', () => {
    const exchanges = recorded('functions.txt');
    expect(exchanges.length).toBeGreaterThan(400);
    expect(
      differences(
        exchanges,
        exchanges.map(({ question }) => evaluate(question)),
      ),
    ).toEqual([]);
  });

  it.each(['values.txt', 'schemas.txt', 'lint.txt', 'repositories.txt'])(
    'prints the same for the commands in %s',
    (name) => {
      const exchanges = recorded(name);
      const { output } = new ScriptRunner(createCluster({ addons: false })).run(
        `export HOME=/workspace\n${scriptOf(exchanges)}`,
      );
      expect(exchanges.length).toBeGreaterThan(10);
      expect(differences(exchanges, scriptAnswers(output.replaceAll('/workspace', WORK_FOLDER)))).toEqual([]);
    },
  );
});
