// Fills the stations of a controller from the pass that is shown.
import { controllerOf } from '../../../api/shared/object/object.ts';
import { wordsOf } from '../../../base/sim/decision.ts';
import type { Look } from '../../../pictures/diagram-types.ts';
import type { StationRow, Stations } from '../../../pictures/inside/loop/loop-types.ts';
import { nameOf } from '../../request-flow/wording.ts';
import { comparedBy, type Numbers } from './compared.ts';
import type { Pass } from './pass.ts';
import type { Story } from './story.ts';
import { watchRows } from './watch-rows.ts';
import { writeWords } from './write-rows.ts';

export function controllerStations(story: Story): Stations {
  const { shown } = story;
  const decision = shown?.decision ?? {};
  const { read, tally, found, question } = comparedBy(decision) ?? {};
  const { saw, decided, did } = wordsOf(decision);
  const { rows, request, reply } = writeWords(story);
  const revision = shown?.turn.cached ? { revision: shown.turn.cached } : {};
  const cached = read ? numberRows(read) : saw ? [{ words: saw }] : numberRows(revision);
  const verdict = shown?.isOver === false ? 'the pass is under way' : (decided ?? did);
  return {
    watch: { job: ['hears of each change', 'hears of changes'], rows: watchRows(story) },
    cache: { job: 'keeps its own copy', rows: shown?.conflict ? staleRows(shown.conflict) : cached },
    compare: {
      job: question ?? ['is something missing?', 'anything missing?'],
      tally: tally && { ...tally, look: lookOf(story) },
      rows: found ? numberRows(found) : verdict ? [{ words: verdict }] : [],
    },
    write: { job: ['asks for the difference', 'asks for changes'], rows },
    request,
    reply,
  };
}

function numberRows(numbers: Numbers): readonly StationRow[] {
  return Object.entries(numbers).map(([words, value]) => ({ words, value: { words: String(value) } }));
}

function staleRows({ write, cached, stored }: NonNullable<Pass['conflict']>): readonly StationRow[] {
  const revision = (number: number): readonly string[] => [`rev. ${number}`];
  const onServer = stored > 0 ? [{ words: 'stored', value: { words: revision(stored) } }] : [];
  if (cached === undefined)
    return [{ words: nameOf(write.object), value: { words: 'stale', tone: 'warn' } }, ...onServer];
  return [
    { words: 'its copy', value: { words: revision(cached), tone: 'warn' } },
    ...onServer,
    { words: 'the copy is stale', tone: 'warn' },
  ];
}

function lookOf({ source, object = '' }: Story): Look | undefined {
  const found = source.object(object);
  const name = found && (controllerOf(found)?.name ?? found.metadata.name);
  return source.picture().loops.find((loop) => loop.name === name && loop.namespace === found?.metadata.namespace)
    ?.look;
}
