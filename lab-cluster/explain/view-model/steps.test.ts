// Tests what the view makes of steps of the trace: commands, reasons, episodes and the lines of a run. The cases are in
// testdata/.
import path from 'node:path';
import { test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import { spanCommand } from './commands.ts';
import { dataFlows } from './data-flow.ts';
import { collectEpisode, episodeAround } from './episode.ts';
import { collectFileEpisode } from './file-episode.ts';
import type { Episode, SpanRow } from './picture-types.ts';
import { causesOf } from './reasons.ts';
import { spanLines } from './run-output.ts';
import { actorTitle } from './titles.ts';

/**
 * `KIND COMPONENT VERB OBJECT fields | …`. The steps have the numbers 1, 2, 3 and so on, and each is caused by the one
 * before it.
 */
function stepsOf(text: string): readonly SpanRow[] {
  return text.split(' | ').map((part, index) => {
    const [kind, component = '', verb = '', object = '-', ...fields] = part.split(' ');
    const usual = {
      id: index + 1,
      cause: index,
      startUs: index * 1000,
      endUs: 0,
      revision: 0,
      code: 0,
      background: false,
    };
    const texts = { host: component.split('/')[1] ?? '', did: '', saw: '', decided: '', wrote: '' };
    return {
      ...usual,
      ...texts,
      kind,
      component,
      verb,
      object: object === '-' ? '' : object,
      ...fromYaml<object>(fields.join(' ')),
    } as SpanRow;
  });
}

function episodeLines({ title, spans, truncated }: Episode): readonly string[] {
  return [`${title}${truncated ? ' (truncated)' : ''}`, ...spans.map(({ id, did }) => `${id} ${did}`.trim())];
}

function answer(line: string): readonly string[] {
  const [, question, number = '100', text = ''] = /^([a-z]+)(?: (\d+))?: (.*)$/.exec(line) ?? [];
  const steps = stepsOf(text);
  const [first, last] = [steps[0] as SpanRow, steps.at(-1) as SpanRow];
  const find = (id: number): SpanRow | undefined => steps[id - 1];
  switch (question) {
    case 'commands':
      return steps.map((step) => spanCommand(step, step.saw, builtInCatalog) || '(none)');
    case 'titles':
      return text.split(' ').map(actorTitle);
    case 'reasons':
      return causesOf(last, find, builtInCatalog).map(({ span, text: reason }) => `${span} ${reason}`);
    case 'episode':
      return episodeLines(collectEpisode(first, steps, Number(number), builtInCatalog));
    case 'around':
      return episodeLines(
        episodeAround(find(Number(number)) as SpanRow, find, steps.slice(Number(number)), 100, builtInCatalog),
      );
    case 'file': {
      const roots = steps.flatMap(({ kind, id }) => (kind === 'input' ? [id] : []));
      const file = { name: 'apply shop.yaml', roots, objects: [], file: { name: 'shop.yaml', objects: roots.length } };
      return episodeLines(collectFileEpisode(file, first, steps, Number(number), builtInCatalog));
    }
    case 'flows': {
      const newestFirst = (background: boolean): readonly SpanRecord[] =>
        steps
          .flatMap((step) => (step.background === background ? [{ ...step, end: { code: step.code } }] : []))
          .reverse();
      return dataFlows({ get: () => undefined, newestFirst }).map(
        ({ component, resource, verbs }) => `${component}: ${resource} (${verbs.join(' ')})`,
      );
    }
    default:
      return spanLines(steps);
  }
}

test('steps give their commands, reasons, episodes and lines', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', 'steps.txt'), answer));
