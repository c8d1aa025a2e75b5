// Makes the prompt of PS1: `\w` is the current folder, `\$` is # for root.
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';

export function formatPrompt(shell: Shell, format: Bytes): Bytes {
  const { process, variables } = shell;
  const folder = variables.get('PWD') ?? process.folder;
  const home = variables.get('HOME') ?? '';
  const isHome = home !== '' && home !== '/' && (folder === home || folder.startsWith(`${home}/`));
  const short = isHome ? `~${folder.slice(home.length)}` : folder;
  const values: Readonly<Record<string, Bytes>> = {
    w: short,
    W: short === '/' ? '/' : short.replace(/^.*\//, ''),
    u: userName(shell),
    h: process.system.hostname.replace(/\..*$/, ''),
    H: process.system.hostname,
    $: process.uid === 0 ? '#' : '$',
    s: shell.name.replace(/^.*\/|^-/, ''),
    v: '5.2',
    n: '\n',
    e: '\x1b',
    '\\': '\\',
    '[': '',
    ']': '',
  };
  const text = format.replace(/\\([^])/g, (all, letter: string) => values[letter] ?? all);
  return text.replace(
    /\$\{?(\w+)\}?/g,
    (all, name: string) => variables.get(name) ?? (all.startsWith('${') ? '' : all),
  );
}

function userName({ process }: Shell): Bytes {
  const users = process.files.readFile('/etc/passwd');
  const line = users.ok
    ? users.value.split('\n').find((entry) => entry.split(':')[2] === String(process.uid))
    : undefined;
  return line?.split(':')[0] ?? 'I have no name!';
}
