// What a What if was computed from, and whether the cluster and the files are still in that state.
import { hashText } from '../../lab-cluster/base/text/hash-text.ts';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { SpanId } from '../../lab-cluster/index.ts';
import type { EditorState, TrialQuestion, TriedFile } from '../protocol.ts';

export interface Basis {
  /** A rewind begins another timeline. */
  readonly timeline: number | undefined;
  /** The user's newest action. */
  readonly newest: SpanId;
}

export function basisOf(lab: LabState | null | undefined): Basis {
  return { timeline: lab?.past?.timeline, newest: lab?.newest ?? 0 };
}

export function isOutdated(basis: Basis, lab: LabState | null | undefined): boolean {
  const { timeline, newest } = basisOf(lab);
  return timeline !== basis.timeline || newest !== basis.newest;
}

/** The first file whose text is no longer the one that was tried. */
export function editedFile(question: TrialQuestion, present: EditorState['triedFiles']): TriedFile | undefined {
  if ('broken' in question) return undefined;
  return question.files.find(({ text, uri = '' }) => {
    const hash = present?.[uri];
    return text !== undefined && hash !== undefined && hash !== hashText(text);
  });
}

/** The same question about the files as they are now. Their texts are read again when it runs. */
export function withPresentTexts(question: TrialQuestion): TrialQuestion {
  if ('broken' in question) return question;
  const files = question.files.map((file) => (file.uri === undefined ? file : { name: file.name, uri: file.uri }));
  return { ...question, files };
}
