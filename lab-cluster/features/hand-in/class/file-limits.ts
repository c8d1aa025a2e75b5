// The limits of hand-in files and of the names in them. The class page uses them before it reads a file.

export const HAND_IN_LIMITS = {
  bytes: 16 * 1024 * 1024,
  files: 1000,
  classBytes: 256 * 1024 * 1024,
  nameCharacters: 80,
} as const;
export const TOO_LARGE = `The file is too large: a hand-in has at most ${HAND_IN_LIMITS.bytes >> 20} MiB.`;
/** With folders and hidden files. */
export const MAX_ENTRIES = 10_000;
const LIMITS = `${HAND_IN_LIMITS.files} files, with ${HAND_IN_LIMITS.classBytes >> 20} MiB unpacked`;
export const ARCHIVE_TOO_LARGE = `The archive is too large: the archives of a class may have ${LIMITS}.`;

/** By its name, because documents of office programs are zip archives too. */
export function isArchive(file: string): boolean {
  return /\.zip$/i.test(file);
}

/** What operating systems and tools add to a folder. */
export function isHidden(path: string): boolean {
  return /(?:^|[/\\])(?:\.[^./\\]|(?:__MACOSX|node_modules|Thumbs\.db|desktop\.ini)(?:$|[/\\]))/.test(path);
}

/** Why a file of this size is not read. */
export function sizeProblem(file: string, bytes: number): string | undefined {
  if (isArchive(file)) return bytes > HAND_IN_LIMITS.classBytes ? ARCHIVE_TOO_LARGE : undefined;
  return bytes > HAND_IN_LIMITS.bytes ? TOO_LARGE : undefined;
}

/** One line, without control characters and those that change the direction of text. */
export function plainLine(text: string, maxCharacters: number): string {
  const line = text.slice(0, 4 * maxCharacters).replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_Control}\uFFFE\uFFFF\s]+/gu, ' ');
  return Array.from(line.trim()).slice(0, maxCharacters).join('');
}

export function plainName(text: string): string {
  return plainLine(text, HAND_IN_LIMITS.nameCharacters);
}
