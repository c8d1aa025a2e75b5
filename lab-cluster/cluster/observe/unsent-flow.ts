// The flow of a command that sent no change. It has no span, so its only step quotes the client.
import { cell, countCell, say, strong } from '../../explain/request-flow/wording.ts';
import type { Flow, FlowStep } from '../../pictures/flow-types.ts';
import type { UnsentAction } from '../inputs/episode-list.ts';
import { typedName } from './action-names.ts';
import type { Catalog } from '../../api/catalog.ts';
import { unknownKindText } from '../../explain/request-flow/unknown-kind.ts';

export function unsentFlow({ root, startUs, mark, error }: UnsentAction, catalog: Catalog): Flow {
  const explained = unknownKindText(error ?? '', catalog);
  const title = typedName(mark);
  const program = mark.command.startsWith('helm ') ? 'helm' : 'kubectl';
  const client = { part: 'kubectl', ...(program === 'helm' && { name: program }) } as const;
  const failure = error === undefined ? {} : ({ isFailed: true } as const);
  const step: FlowStep = {
    number: 1,
    span: root,
    spans: [],
    atUs: startUs,
    actors: [client],
    name: program,
    sentence:
      error === undefined
        ? say`${strong(program)} found nothing to change.`
        : say`${strong(program)} stopped, and changed nothing: ${explained ? `${explained}.` : error}`,
    ...(explained && error && { note: error }),
    evidence: { cells: [cell('Command', mark.command), countCell('Sent', 0, 'write')] },
    messages: [
      {
        span: root,
        timeUs: startUs,
        kind: 'request',
        from: { part: 'you' },
        to: client,
        labels: [title, 'command'],
        ...failure,
      },
    ],
    objects: [],
    ...failure,
  };
  return {
    kind: 'action',
    root,
    title,
    startUs,
    headline: { sentence: step.sentence, ...failure },
    steps: [step],
    isTruncated: false,
  };
}
