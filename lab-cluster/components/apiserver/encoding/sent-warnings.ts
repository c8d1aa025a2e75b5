// Chooses the warnings that are sent with an answer: each only once, and each truncated if all together are too long
// for headers.
// Models apiserver/pkg/endpoints/filters/warning.go.

const MAX_CHARACTERS = 4 * 1024;
const MAX_CHARACTERS_EACH = 256;

export function sentWarnings(texts: readonly string[]): readonly string[] {
  const sendable = [...new Set(texts)].filter((text) => text !== '' && !/\p{Cc}/u.test(text));
  const characters = sendable.reduce((sum, text) => sum + Array.from(text).length, 0);
  return characters <= MAX_CHARACTERS ? sendable : truncated(sendable);
}

/** Truncates all warnings, and omits those that begin beyond the limit. */
function truncated(texts: readonly string[]): readonly string[] {
  const sent: string[] = [];
  let characters = 0;
  for (const text of texts) {
    if (characters >= MAX_CHARACTERS) break;
    const short = Array.from(text).slice(0, MAX_CHARACTERS_EACH);
    characters += short.length;
    sent.push(short.join(''));
  }
  return sent;
}
