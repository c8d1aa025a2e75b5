// `kubelab flow`: prints the steps of the latest or an earlier action, or lists the actions.
import { evidenceLines, flowLines } from '../../pictures/flow-lines.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { sequenceFile } from '../../pictures/sequence/sequence-file.ts';
import { actorText, elapsedText, sentenceText } from '../../pictures/sequence/texts.ts';
import type { ActionRow } from '../../explain/view-model/picture-types.ts';
import type { FlowArguments } from './arguments.ts';
import { flowPicture } from './flow-picture.ts';
import { type Asking, call, jsonLines, type Printed } from './questions.ts';

const NO_ACTION = 'nothing has been done in this cluster yet. Try it with: kubectl create deployment web --image=nginx';
const PAUSED_READ = 'your latest read has no flow, because the cluster was paused';

export function* flow(
  { choice, format, sequence, picture, step, isUnfolded }: FlowArguments,
  columns: number | undefined,
): Asking<Printed> {
  const still = picture === undefined ? {} : { stillOf: step ?? 0 };
  const { actions, chosen, nowUs, isBusy, missesRead } = yield* call(
    'chooseFlow',
    choice === 'list' ? { isList: true } : { ...still, ...(choice !== 'latest' && { root: choice }) },
  );
  if (choice === 'list') {
    const listed = actions.toReversed();
    return {
      lines: format === 'json' ? jsonLines({ actions: listed.map(actionJson) }) : listLines(listed, nowUs),
      exitCode: 0,
    };
  }
  if (chosen === undefined)
    throw new Error(
      choice === 'latest'
        ? missesRead
          ? PAUSED_READ
          : NO_ACTION
        : `no action has the ID ${choice}, or it is too old. "kubelab flow list" shows the IDs`,
    );
  const file = sequence === undefined ? {} : { svg: { path: sequence, text: sequenceFile([chosen.flow]) } };
  const drawn = picture === undefined ? undefined : flowPicture(chosen, picture, step);
  const isEarlier = choice === 'latest' && missesRead;
  const notes = isEarlier ? [`This is an earlier action: ${PAUSED_READ}.`] : [];
  if (format === 'json')
    return {
      lines: jsonLines({
        ...actionJson(chosen.action),
        note: notes[0],
        ...summaryJson(chosen.flow),
        steps: stepsJson(chosen.flow),
        cause: causeJson(chosen.flow),
      }),
      exitCode: 0,
      ...file,
      ...(drawn && { svg: drawn.svg }),
    };
  const change =
    chosen.action.kind === 'read' && choice === 'latest' ? actions.find(({ kind }) => kind === 'change') : undefined;
  const lines = [
    ...notes,
    ...flowLines(chosen.flow, { columns, hasDetails: true, hasHeadline: true, isFolded: !isUnfolded }).map((line) =>
      line.map(({ text }) => text).join(''),
    ),
    ...(isBusy && chosen.action.kind === 'change' ? ['The cluster is still working, so more steps may follow.'] : []),
    ...(change === undefined ? [] : [`For your latest change (${change.title}): kubelab flow ${change.root}`]),
    ...(sequence === undefined ? [] : [`Wrote the sequence diagram to ${sequence}.`]),
  ];
  return drawn ? { lines: [...lines, drawn.line], exitCode: 0, svg: drawn.svg } : { lines, exitCode: 0, ...file };
}

function listLines(actions: readonly ActionRow[], nowUs: number): readonly string[] {
  if (actions.length === 0) return ['No actions yet.'];
  const width = Math.max(2, ...actions.map(({ root }) => String(root).length));
  const line = (id: string, age: string, kind: string, title: string): string =>
    `${id.padEnd(width)}   ${age.padEnd(9)}${kind.padEnd(10)}${title}`;
  return [
    line('ID', 'AGE', 'KIND', 'ACTION'),
    ...withJoinedSessions(actions).map(({ root, startUs, kind, title, times }) =>
      line(String(root), elapsedText(nowUs - startUs), kind, times ? `${title} (${times} times)` : title),
    ),
  ];
}

/** An exec or login that sent a single request shares its row. */
function withJoinedSessions(actions: readonly ActionRow[]): readonly ActionRow[] {
  const joined = actions.filter(({ root }) => actions.filter(({ session }) => session === root).length === 1);
  return actions.flatMap((row) => {
    const session = joined.find(({ root }) => root === row.session && root !== row.root);
    if (session !== undefined) return [{ ...row, title: `${session.title} (ID ${session.root}): ${row.title}` }];
    return joined.includes(row) && row.kind !== 'packet' ? [] : [row];
  });
}

function actionJson({ root, kind, title, startUs, times = 1 }: ActionRow): object {
  return { id: root, kind, title, atMs: Math.round(startUs / 1000), times };
}

function summaryJson({ headline, changes = [], opening }: Flow): object {
  return {
    headline: headline && sentenceText(headline.sentence),
    caveat: headline?.caveat,
    changes: changes.map(({ about, type, objects, before, after, sentence }) => ({
      about,
      type,
      objects,
      before,
      after,
      sentence: sentenceText(sentence),
    })),
    routineSteps: opening?.number ?? 0,
  };
}

function causeJson({ path }: Flow): object | undefined {
  if (path?.failure === undefined) return undefined;
  const { call: number, cause } = path.failure;
  return { type: cause.type, blames: cause.blames, tier: path.calls[number]?.name, object: cause.object };
}

/** Scripts rely on these fields, so each is named here. */
function stepsJson({ steps, startUs }: Flow): readonly object[] {
  const afterMs = (us: number): number => Math.round((us - startUs) / 1000);
  return steps.map(
    ({
      number,
      atUs,
      ownUs = atUs,
      actors,
      sentence,
      isFailed = false,
      evidence,
      note,
      caveat,
      objects,
      messages,
    }) => ({
      number,
      afterMs: afterMs(ownUs),
      actor: actorText(actors[0]),
      sentence: sentenceText(sentence),
      failed: isFailed,
      evidence: evidenceLines(evidence),
      note,
      caveat,
      objects,
      messages: messages.map(({ timeUs, kind, from, to, labels, revision }) => ({
        afterMs: afterMs(timeUs),
        kind,
        from: actorText(from),
        to: actorText(to),
        label: labels[0],
        revision,
      })),
    }),
  );
}
