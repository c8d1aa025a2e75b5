// The limits of hand-in files and of the names in them. The class page uses them before it reads a file.

export const HAND_IN_LIMITS = { bytes: 16 * 1024 * 1024, files: 1000, classBytes: 256 * 1024 * 1024, nameCharacters: 80 } as const;
export const TOO_LARGE = `The file is too large: a hand-in has at most ${HAND_IN_LIMITS.bytes >> 20} MiB.`;

/** One line, without control characters and those that change the direction of text. */
export function plainLine(text: string, maxCharacters: number): string {
  const line = text.slice(0, 4 * maxCharacters).replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_Control}\uFFFE\uFFFF\s]+/gu, ' ');
  return Array.from(line.trim()).slice(0, maxCharacters).join('');
}

export function plainName(text: string): string {
  return plainLine(text, HAND_IN_LIMITS.nameCharacters);
}
