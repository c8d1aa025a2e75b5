// Reads how Git converts line ends and encodings between a commit and the working tree.
import { gitLines, runGit } from './run-git.node.ts';

export interface Conversion {
  /** Git stores LF in place of CRLF. */
  readonly storesLf: boolean;
  /** A checkout writes CRLF. */
  readonly writesCrlf: boolean;
  /** Git stores UTF-8 in place of the file's own encoding. */
  readonly storesUtf8: boolean;
}

/** For these absolute paths, from `core.autocrlf`, `core.eol` and the attributes. */
export function conversionsOf(top: string, paths: readonly string[]): (path: string) => Conversion {
  const setting = (name: string): string | undefined => gitLines(top, ['config', '--get', name])?.[0]?.toLowerCase();
  const [autocrlf = 'false', usualEol = 'native'] = [setting('core.autocrlf'), setting('core.eol')];
  const isAutomatic = ['true', 'yes', 'on', '1'].includes(autocrlf);
  const prefersCrlf = usualEol === 'crlf' || (usualEol === 'native' && process.platform === 'win32');
  const input = paths.map((path) => `${path.slice(top.length + 1)}\0`).join('');
  const records = runGit(top, ['check-attr', '-z', '--all', '--stdin'], input)
    .output.toString()
    .matchAll(/([^\0]*)\0([^\0]*)\0([^\0]*)\0/g);
  const attributes = new Map([...records].map(([, path, name, value]) => [`${name} ${top}/${path}`, value]));
  return (path) => {
    const [text, eol, encoding = 'unset'] = ['text', 'eol', 'working-tree-encoding'].map((name) =>
      attributes.get(`${name} ${path}`),
    );
    const storesLf = text !== 'unset' && ((text ?? eol) !== undefined || isAutomatic || autocrlf === 'input');
    const wantsCrlf = eol === undefined ? isAutomatic || (autocrlf !== 'input' && prefersCrlf) : eol === 'crlf';
    return { storesLf, writesCrlf: storesLf && wantsCrlf, storesUtf8: encoding !== 'unset' };
  };
}
