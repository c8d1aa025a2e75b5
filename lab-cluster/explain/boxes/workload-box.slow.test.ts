// What the box of a workload shows in typical, stuck and odd states.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { paintLanes } from '../../pictures/inside/lanes/paint-lanes.ts';
import { paintBox } from '../../pictures/inside/paint-box.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { paintingFaults, WorkloadLab, type WorkloadStep } from '../../testing/fixtures/workload-boxes.ts';

type States = Readonly<Record<string, { readonly open: string; readonly steps: readonly WorkloadStep[] }>>;

const states = parse(readFileSync(new URL('testdata/workload-states.yaml', import.meta.url), 'utf8'), {
  merge: true,
  maxAliasCount: -1,
}) as States;

test.each(Object.entries(states))(
  'the smallest picture explains the state %s, and no text is clipped',
  async (name, { open, steps }) => {
    const needsMetrics = steps.some((step) => typeof step === 'string' && step.includes('autoscale'));
    const box = new WorkloadLab(open, { addons: needsMetrics }).play(steps).box();
    const { tone, sentence, note, cardActions } = box.point;
    const room = { width: 500, height: 190, measure: tableMeasure };
    const { texts, lines } = paintBox(box, room);
    const outline = [
      `card (${tone}): ${sentenceText(sentence)} ${note} [${cardActions.map(({ label }) => label).join(', ')}]`,
      `drawn: ${texts.map(({ text }) => text).join(' | ')}`,
      ...lines,
      ...paintLanes(box.lanes, room).lines,
    ];
    await expect(`${outline.join('\n')}\n`).toMatchFileSnapshot(
      `${import.meta.dirname}/testdata/workloads/${name}.txt`,
    );
    expect(paintingFaults(box)).toEqual([]);
  },
);
