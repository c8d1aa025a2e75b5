// The patterns of file names in VS Code's API, as far as the extension uses them: `*`, `**` and `{a,b}`.

const GLOB_PARTS: Readonly<Record<string, string>> = {
  '**/': '(?:.*/)?',
  '**': '.*',
  '*': '[^/]*',
  '{': '(?:',
  ',': '|',
  '}': ')',
};

export function matchesGlob(glob: string, name: string): boolean {
  return new RegExp(`^${glob.replace(/\*\*\/?|[^\w/]/g, (part) => GLOB_PARTS[part] ?? `\\${part}`)}$`).test(name);
}
