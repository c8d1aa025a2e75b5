// Tests the tools that lay out text: column and tree.
import { expect, test } from 'vitest';
import { toText } from '../bytes.ts';
import { runCommand } from '../testing.ts';

test.each([
  ["printf 'a b c\\n\\nlonger x\\n' | column -t", 'a       b  c\nlonger  x  \n'],
  ["echo 'a b,,c' | column -t -s, -o '|' -N X,Y,Z", 'X  |Y|Z\na b| |c\n'],
  ['seq 5 | column -c 24', '1\t3\t5\n2\t4\n'],
  ['ln -s .. z; tree', '.\n├── base\n│   └── a\n├── top\n└── z -> ..\n\n3 directories, 2 files\n'],
  ['tree -a -L 1 --dirsfirst --noreport', '.\n├── base\n├── .hidden\n└── top\n'],
  ['tree none; echo $?', 'none  [error opening dir]\n\n0 directories, 0 files\n2\n'],
])('%s prints its layout', (script, output) => {
  const files = { '/app/base/a': '', '/app/top': '', '/app/.hidden': '' };
  expect(toText(runCommand(['sh', '-c', script], { toolkit: 'gnu', files, folder: '/app' }).stdout)).toBe(output);
});
