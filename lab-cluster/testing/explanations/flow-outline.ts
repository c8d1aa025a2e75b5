// Prints a request flow for a golden file: its text, and the typed fields that only the pictures use.
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import type { Cluster } from '../../index.ts';
import type { Actor, Evidence, Flow, FlowStep } from '../../pictures/flow-types.ts';
import { actorText, headlineLines, phraseText, stepLines } from '../fixtures/flow-text.ts';
import { fieldsText } from './field-text.ts';

interface Options {
  /** Routine steps are alike in most flows, so by default they have only their sentence and what was sent or stored. */
  readonly hasRoutineDetails?: boolean;
}

export function readFlow(
  cluster: Cluster,
  root: number,
  { hasRoutineDetails = false }: Options = {},
): { flow: Flow; outline: string } {
  const flow = flowOf(cluster, root, { everyMessage: true });
  const lines = flow.steps.flatMap((step) => {
    const told = stepLines(step, flow.startUs);
    return step.isRoutine && !hasRoutineDetails
      ? told.slice(0, step.gates ? 1 : 2)
      : [...told, `    · ${pictureFields(step)}`];
  });
  return { flow, outline: [flow.title, ...headlineLines(flow), ...lines, ...unfoldedLines(flow), ''].join('\n') };
}

function pictureFields({
  actors,
  objects,
  spans,
  summary,
  evidence,
  messages,
  address,
  gates,
  stored,
  scores,
  isVerdict,
}: FlowStep): string {
  return fieldsText({
    by: actors.map(actorName),
    on: objects[0]?.replace('/default/', '/'),
    objects: objects.length > 1 && objects.length,
    spans: spans.length > 1 && spans.length,
    short: messages.flatMap(({ labels }) => labels.slice(1)).join(' | '),
    summary: summary && phraseText(summary),
    ...tableFields(evidence),
    address,
    gates: gates?.map(({ result }) => result),
    stored: stored?.titles[0],
    scores: scores?.map(({ node, score, isChosen }) => `${isChosen ? '*' : ''}${node}:${score ?? '–'}`),
    isVerdict,
  });
}

function actorName(actor: Actor): string {
  const name = actor.name ?? actor.pod?.split('/').at(-1);
  return name === undefined ? actorText(actor) : `${actorText(actor)}:${name}`;
}

function tableFields(evidence: Evidence): object {
  if ('cells' in evidence) return {};
  const cells = evidence.rows.flatMap((row) => row.cells);
  return { columns: evidence.columns, bars: cells.flatMap(({ share }) => share?.toFixed(2) ?? []) };
}

/** The unfolded messages are too many to read, so they are only counted. */
function unfoldedLines({ everyMessage, isTruncated }: Flow): readonly string[] {
  if (everyMessage === undefined) return [];
  const counts = fieldsText({
    byStep: tally(everyMessage.map(({ step }) => String(step))),
    byKind: tally(everyMessage.map(({ kind }) => kind)),
    to: tally(everyMessage.map(({ to }) => to.part)),
    stored: everyMessage.filter(({ revision }) => revision !== undefined).length,
    failed: everyMessage.filter(({ isFailed }) => isFailed).length,
    isTruncated,
  });
  return [`All messages: ${counts}`];
}

function tally(values: readonly string[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const value of values) counts[value] = (counts[value] ?? 0) + 1;
  return counts;
}
