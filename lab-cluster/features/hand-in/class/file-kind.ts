// Tells a hand-in from the other files of Kubelab, which a learner may send by mistake. Pure.

export const HAND_IN_EXTENSION = 'kubelab-hand-in';
const START_CHARACTERS = 1000;

/** The beginning of the file is enough. */
export function kindOfFile(text: string): 'hand-in' | 'session file' | 'shared link' | 'progress export' | undefined {
  const start = text.slice(0, START_CHARACTERS);
  if (/"kubelab":\s*"hand-in"/.test(start)) return 'hand-in';
  if (/^\s*\{\s*"kubelab":\s*"session"/.test(start)) return 'session file';
  if (/^\s*\{\s*"(?:format|kubelab)":\s*"(?:kubelab[- ])?progress/.test(start)) return 'progress export';
  return /^\s*(?:\S*[#&])?link=\d+\./.test(start) ? 'shared link' : undefined;
}
