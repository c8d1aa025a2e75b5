// The steps of a write that the user sends straight to etcd: the copies of its log entry, and its commit.
import { listed } from '../../base/text/phrases.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { actorOf } from './actors.ts';
import type { StepDraft } from './step-rule.ts';
import { decisionCells } from './step-rules/observed.ts';
import { messageOf } from './messages.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, code, distinct, say, strong } from './wording.ts';

/** The default of etcdctl's --command-timeout. */
const TIMEOUT_US = 5_000_000;

/** `asked` is the step of the input. It stays alone if the input is not a write to etcd. */
export function withDirectWrite(tree: SpanTree, input: SpanRow, asked: StepDraft): readonly StepDraft[] {
  if (!/^etcd(?:-|$)/.test(input.object)) return [asked];
  const [commit] = tree.children(input, 'commit');
  if (commit === undefined) {
    const isLost = /\bkeys? in$/.test(input.verb) && tree.source.nowUs - input.startUs >= TIMEOUT_US;
    const sentence = say`${strong('Your write')} was not stored: ${input.object} was unreachable or refused it.`;
    return [isLost ? { ...asked, sentence, isFailed: true } : asked];
  }
  const { isFailed: _isFailed, ...request } = messageOf(
    tree,
    commit,
    brief(`${commit.verb} ${commit.object}`, 40),
    commit.verb,
  );
  return [
    {
      ...asked,
      note: 'The request goes straight to etcd, without the API server.',
      messages: [{ ...request, span: input.id }],
    },
    ...copyStep(tree, commit),
    ...(commit.endUs < 0 ? [] : [commitStep(tree, commit)]),
  ];
}

function copyStep(tree: SpanTree, commit: SpanRow): readonly StepDraft[] {
  const copies = tree.children(commit, 'replicate');
  const [first] = copies;
  if (first === undefined) return [];
  const leader = messageOf(tree, first).from;
  const followers = distinct(copies.map(({ component }) => component)).sort();
  return [
    {
      span: first.id,
      spans: copies.map(({ id }) => id),
      atUs: first.endUs,
      actors: [leader, ...copies.map((copy) => actorOf(tree, copy))],
      name: 'Replicate',
      sentence: say`The leader ${strong(leader.name ?? 'of etcd')} copied the log entry to ${listed(followers)}.`,
      evidence: { cells: followers.slice(0, 4).map((name) => cell(name, 'has it on disk', 'passed')) },
      note:
        leader.name === commit.component
          ? undefined
          : `${commit.component} is a follower, so it passed the write to the leader.`,
      messages: copies.map((copy) => messageOf(tree, copy)),
      objects: [],
    },
  ];
}

function commitStep(tree: SpanTree, commit: SpanRow): StepDraft {
  const { id, revision, endUs, verb, object } = commit;
  // etcd can commit an entry and then refuse to apply it, for example if its lease is unknown.
  const isFailed = commit.code >= 400 || tree.outcome(commit) === 'failed';
  const isStored = !isFailed && verb === 'put';
  const request = messageOf(tree, commit, isFailed ? 'error' : isStored ? 'OK' : 'answer');
  const did = isFailed
    ? 'answered with an error'
    : isStored
      ? say`stored the key ${code(brief(object, 40))}`
      : 'committed the log entry';
  return {
    span: id,
    spans: [id],
    atUs: endUs,
    actors: [request.to],
    name: 'Commit',
    sentence: say`${strong('etcd')} ${did}.`,
    evidence: { cells: decisionCells(tree, commit, isStored ? `revision ${revision}` : '') },
    note: isStored ? undefined : tree.words(commit).wrote,
    messages: [
      { ...request, kind: 'reply', timeUs: endUs, from: request.to, to: request.from, ...(isFailed && { isFailed }) },
    ],
    objects: [],
    ...(isStored && { stored: { revision, titles: [brief(object, 24), 'a key'] } }),
    ...(isFailed && { isFailed }),
  };
}
