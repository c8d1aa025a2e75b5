// Collects what the boxes, the flows and the judge say during one simulation, as the text of a golden file.
import path from 'node:path';
import { expect } from 'vitest';
import { latestAction } from '../../cluster/observe/observe-actions.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { flowProblems } from '../fixtures/flow-problems.ts';
import { headlineLines, phraseText } from '../fixtures/flow-text.ts';
import { flowUntruths } from '../fixtures/flow-truth.ts';
import { boxOutline } from './box-outline.ts';
import { fieldTexts, secondsText } from './field-text.ts';
import { readFlow } from './flow-outline.ts';

type Fields = ReadonlyMap<string, string>;

interface BoxOptions {
  /** Default: now. */
  readonly atUs?: number;
  /** Chooses parts by their names. Default: all. */
  readonly only?: RegExp;
}

const NO_FIELDS: Fields = new Map();

export class Readings {
  readonly cluster: Cluster;
  readonly #lines: string[] = [];
  /** The parts of each box, as the text last showed them. */
  readonly #shown = new Map<string, Map<string, Fields>>();
  readonly #endedFlows: Flow[] = [];
  #shell: ScriptRunner | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  run(script: string): this {
    this.#shell ??= new ScriptRunner(this.cluster);
    const { exitCode, output } = this.#shell.run(`set -e\n${script}`);
    expect(exitCode, `${script}\n${output}`).toBe(0);
    this.#lines.push(`$ ${script.replace(/\n.*/s, ' …')}`, '');
    return this;
  }

  /** A later reading of the same box has only the fields that have changed. `-name` is now empty or false. */
  box(address: BoxAddress, { atUs, only = /^/ }: BoxOptions = {}): this {
    const title = `${address.kind} ${address.name}`.trim();
    const shown = this.#shown.get(title) ?? new Map<string, Fields>();
    const parts = new Map(boxOutline(this.cluster, address, atUs).map(([name, fields]) => [name, fieldTexts(fields)]));
    this.#lines.push(`# ${title} at ${secondsText(atUs ?? this.cluster.nowUs)} s${shown.size > 0 ? ', changes' : ''}`);
    const names = [...new Set([...parts.keys(), ...shown.keys()])].filter((name) => only.test(name));
    for (const name of names) {
      const fields = parts.get(name) ?? NO_FIELDS;
      const changes = changesOf(shown.get(name) ?? NO_FIELDS, fields);
      if (changes.length > 0) this.#lines.push(`${name}: ${fields.size > 0 ? changes.join(' ') : 'gone'}`);
      shown.set(name, fields);
    }
    this.#shown.set(title, shown);
    this.#lines.push('');
    return this;
  }

  /** That of the user's latest action. It ends with the judge's verdict. */
  flow(): this {
    const { cluster } = this;
    const { flow, outline } = readFlow(cluster, latestAction(cluster.actions(100))?.root ?? 0);
    expect([...flowProblems(cluster, flow), ...flowUntruths(cluster, flow)], outline).toEqual([]);
    if (flow.steps.at(-1)?.isVerdict) this.#endedFlows.push(flow);
    this.#lines.push(`# flow: ${outline}`);
    return this;
  }

  /** Later actions must not become a part of a flow that had ended. */
  expectSameFlows(): void {
    const sentences = (flow: Flow): readonly string[] => [
      ...headlineLines(flow),
      ...flow.steps.map(({ sentence }) => phraseText(sentence)),
    ];
    for (const flow of this.#endedFlows)
      expect.soft(sentences(flowOf(this.cluster, flow.root))).toEqual(sentences(flow));
  }

  /** Compares the readings with a file in the `testdata` of the folder. */
  async expectGolden(folder: string, name: string): Promise<void> {
    await expect(this.#lines.join('\n')).toMatchFileSnapshot(path.join(folder, 'testdata', `${name}.txt`));
  }
}

function changesOf(before: Fields, after: Fields): readonly string[] {
  const changed = [...after].filter(([name, text]) => before.get(name) !== text).map(([, text]) => text);
  const removed = [...before.keys()].filter((name) => !after.has(name)).map((name) => `-${name}`);
  return [...changed, ...removed];
}
