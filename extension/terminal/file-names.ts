// Decides which names the terminal and lessons may give to real files. Pure.

export const FALLBACK_TRASH = '.kubelab-trash';
/** The terminal neither reads nor writes these folders. Real programs run what some of their files say. */
const LEFT_OUT: ReadonlySet<string> = new Set(['.git', '.vscode', 'node_modules', FALLBACK_TRASH]);
/** Windows opens a device for these names, also with an extension. */
const WINDOWS_DEVICE = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³]) *(?:\.|$)/i;
/** HFS+ ignores these characters in names. */
const INVISIBLE = /[\u200c-\u200f\u202a-\u202e\u206a-\u206f\ufeff]/g;

/** Equal for two names that some disk takes for the same. */
export function folded(name: string): string {
  return name.replace(INVISIBLE, '').normalize('NFC').toUpperCase().toLowerCase();
}

/** Windows drops dots and spaces at the end, and `NAME:…` is a stream of NAME. Linux and macOS can mount its disks. */
export function isLeftOut(name: string): boolean {
  return LEFT_OUT.has(/^\.?[^.: ]*(?=[. ]*(?::|$))/.exec(folded(name))?.[0] ?? '');
}

/** Says why no real file may have this name. */
export function nameProblem(name: string, platform: string): string | undefined {
  if (/^[. ]*$|[\0-\x1f\\]/.test(name)) return 'a real file cannot have this name';
  if (isLeftOut(name)) return `Kubelab does not change ${name}`;
  if (platform === 'win32' && (/[<>:"|?*]|[. ]$/.test(name) || WINDOWS_DEVICE.test(name)))
    return `Windows does not allow the name ${name}`;
  return undefined;
}

/**
 * Says why no real file may have this content. Git takes a folder with such a HEAD for a repository, and runs what its
 * config names.
 */
export function contentProblem(path: string, content: string): string | undefined {
  const isHead = /(?:^|\/)head$/.test(folded(path)) && /^(?:ref:\s*refs\/|[\da-f]{40})/i.test(content);
  return isHead ? 'Git would treat its folder as a repository' : undefined;
}

/** A similar name that every system allows. */
export function portableName(name: string): string {
  const plain = name.replace(/[^\p{L}\p{N}._-]|\.$/gu, '_');
  return nameProblem(plain, 'win32') === undefined ? plain : `_${plain}`;
}

/**
 * The check says why a file cannot join those that it has seen, on a disk that ignores case. Windows has the strictest
 * names.
 */
export function createNameCheck(platform = 'win32'): (path: string, text: string) => string | undefined {
  /** The paths of folders end with a slash. */
  const spellings = new Map<string, string>();
  return (path, text) => {
    const names = path.split('/');
    for (const [index, name] of names.entries()) {
      const own = names.slice(0, index + 1).join('/');
      const spelling = own === path ? own : `${own}/`;
      const other = spellings.get(folded(own)) ?? spelling;
      const problem =
        other === spelling ? nameProblem(name, platform) : `some file systems treat ${spelling} as ${other}`;
      if (problem !== undefined) return problem;
      spellings.set(folded(own), spelling);
    }
    return contentProblem(path, text);
  };
}
