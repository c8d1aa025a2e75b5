// The messages of the GNU tools, where they say the same as busybox in other words.
import type { Bytes } from '../program.ts';

type Rule = readonly [RegExp, string];

const cannotOpenForReading: Rule = [
  /^(?:can't open '(.*)'|(.*)): ((?!Is a)[A-Z].*)$/,
  "cannot open '$1$2' for reading: $3",
];
const plainlyOpen: Rule = [/^can't open '(.*)': /, '$1: '];
const plainlyReadable: Rule = [/^can't (?:open|read) '(.*)': /, '$1: '];
const oneFailed: Rule = [
  /^WARNING: 1 of \d+ computed checksums did NOT match$/,
  'WARNING: 1 computed checksum did NOT match',
];
const someFailed: Rule = [/^WARNING: (\d+) of \d+ computed/, 'WARNING: $1 computed'];
const cannot: Rule = [/^can't /, 'cannot '];

/** By tool: what busybox says, and how the GNU tool says it. */
const MESSAGES: Readonly<Record<string, readonly Rule[]>> = {
  awk: [[/^(.*): (No such file.*|Permission.*)$/, 'cannot open $1 ($2)']],
  base64: [[/^(?:invalid|truncated) (?:input|base64).*$/, 'invalid input']],
  cat: [plainlyOpen, [/^read error: /, '']],
  chgrp: [
    [/^unknown group (.*)$/, "invalid group: '$1'"],
    [/^(.*): (No such file.*|Not a dir.*)$/, "cannot access '$1': $2"],
    [/^(.*): ([A-Z].*)$/, "changing group of '$1': $2"],
  ],
  chmod: [
    [/^invalid mode '(.*)'$/, "invalid mode: '$1'"],
    [/^(.*): (No such file.*|Not a dir.*)$/, "cannot access '$1': $2"],
    [/^(.*): ([A-Z].*)$/, "changing permissions of '$1': $2"],
  ],
  chown: [
    [/^unknown user (.*)$/, "invalid user: '$1'"],
    [/^unknown group (.*)$/, "invalid group: '$1'"],
    [/^(.*): (No such file.*|Not a dir.*)$/, "cannot access '$1': $2"],
    [/^(.*): ([A-Z].*)$/, "changing ownership of '$1': $2"],
  ],
  chroot: [[/^can't execute '(.*)': /, "failed to run command '$1': "], cannot],
  cmp: [plainlyOpen, [/^EOF on (.*)$/, 'EOF on $1']],
  comm: [plainlyOpen],
  cp: [
    [/^omitting directory/, '-r not specified; omitting directory'],
    [/^can't create '/, "cannot create regular file '"],
    [/^can't create symlink/, 'cannot create symbolic link'],
    [/^can't open '(.*)': /, "cannot open '$1' for reading: "],
    cannot,
  ],
  cut: [
    [/^expected a list.*$/, 'you must specify a list of bytes, characters, or fields'],
    [/^a delimiter may be.*$/, 'an input delimiter may be specified only when operating on fields'],
    [/^suppressing non-delimited.*$/, 'suppressing non-delimited lines makes sense\n\tonly when operating on fields'],
  ],
  diff: [[/^can't stat '(.*)': /, '$1: ']],
  du: [
    [/^(.*): (No such file.*|Not a dir.*)$/, "cannot access '$1': $2"],
    [/^(.*): ([A-Z].*)$/, "cannot read directory '$1': $2"],
  ],
  env: [[/^can't execute '(.*)': /, "'$1': "]],
  expr: [
    [/^too few arguments$/, 'missing operand'],
    [/^non-numeric argument$/, 'non-integer argument'],
  ],
  find: [
    [/^(.*): ((?:No such|Permission|Not a dir).*)$/, "'$1': $2"],
    [/^unrecognized: (.*)$/, "unknown predicate `$1'"],
    [/^(-\S+) requires an argument$/, "missing argument to `$1'"],
    [/^invalid argument '(.*)' to '-type'$/, 'Unknown argument to -type: $1'],
  ],
  fold: [[/^invalid number '(.*)'$/, "invalid number of columns: '$1'"]],
  grep: [
    [/^bad regex '.*': Unmatched \[.*$/, 'Invalid regular expression'],
    [/^bad regex '.*'(?:: (.*))?$/, '$1'],
  ],
  head: [
    [/^(.*): Input\/output error$/, "error reading '$1': Is a directory"],
    [/^invalid number '(.*)'$/, "invalid number of lines: '$1'"],
    cannotOpenForReading,
  ],
  id: [[/^unknown user (.*)$/, "'$1': no such user"]],
  kill: [
    [/^can't kill pid (-?\d+): /, '($1): '],
    [/^invalid number '(.*)'$/, "failed to parse argument: '$1'"],
  ],
  mkdir: [cannot, [/^invalid mode '(.*)'$/, "invalid mode '$1'"]],
  nice: [[/^can't execute '(.*)': /, "'$1': "]],
  nohup: [[/^can't execute '(.*)': /, "failed to run command '$1': "]],
  rm: [[/^'(.*)' is a directory$/, "cannot remove '$1': Is a directory"], cannot],
  rmdir: [[/^'(.*)': /, "failed to remove '$1': "]],
  sed: [[/^(.*): (No such file.*|Permission.*)$/, "can't read $1: $2"]],
  shuf: [[/^bad range '(.*)'$/, "invalid input range: '$1'"], plainlyOpen],
  sleep: [[/^invalid number '(.*)'$/, "invalid time interval '$1'"]],
  sort: [[/^(?:can't open '(.*)'|(.*)): ((?:No such|Permission|Is a).*)$/, 'cannot read: $1$2: $3']],
  split: [cannotOpenForReading],
  stat: [[/^can't stat /, 'cannot statx ']],
  tac: [[/^(?:can't open '(.*)'|(.*)): ([A-Z].*)$/, "failed to open '$1$2' for reading: $3"]],
  tar: [
    [
      /^can't (?:open|change directory to) '(.*)': (.*)$/,
      '$1: Cannot open: $2\ntar: Error is not recoverable: exiting now',
    ],
    [
      /^(?:short read|invalid tar magic)$/,
      'This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
    ],
    [
      /^empty archive$/,
      "Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information.",
    ],
    [/^error exit delayed from previous errors$/, 'Exiting with failure status due to previous errors'],
    [
      /^(.*): not found in archive$/,
      '$1: Not found in archive\ntar: Exiting with failure status due to previous errors',
    ],
    [/^removing leading '(.*)' from member names$/, "Removing leading `$1' from member names"],
    [/^(.*): (No such file.*)$/, '$1: Cannot stat: $2'],
    [/^(.*): (Permission denied)$/, '$1: Cannot open: $2'],
  ],
  tail: [[/^invalid number '(.*)'$/, "invalid number of lines: '$1'"], cannotOpenForReading],
  timeout: [
    [/^can't execute '(.*)': /, "failed to run command '$1': "],
    [/^invalid number '(.*)'$/, "invalid time interval '$1'"],
    [/^unknown signal '(.*)'$/, "'$1': invalid signal"],
  ],
  sha1sum: [plainlyReadable, oneFailed, someFailed],
  sha256sum: [plainlyReadable, oneFailed, someFailed],
  md5sum: [plainlyReadable, oneFailed, someFailed],
  touch: [
    [/^invalid date '(.*)'$/, "invalid date format '$1'"],
    [/^(.*): ([A-Z].*)$/, "cannot touch '$1': $2"],
  ],
  truncate: [
    [/^invalid number '(.*)'$/, "Invalid number: '$1'"],
    [/^(.*): ([A-Z].*)$/, "cannot open '$1' for writing: $2"],
  ],
  uniq: [plainlyOpen],
  wc: [plainlyOpen],
};

export function sayLikeGnu(tool: Bytes, message: Bytes): Bytes {
  const found = MESSAGES[tool]?.find(([pattern]) => pattern.test(message));
  return found === undefined ? message : message.replace(found[0], found[1]);
}

const WITH_FILES = ['cp', 'install', 'ln', 'mv', 'touch'];
/** These say only where to find help. */
const SILENT = ['timeout', 'watch'];

/** What a GNU tool says when it is called with too few arguments. */
export function missingOperand(tool: Bytes, args: readonly Bytes[]): Bytes {
  const last = args.findLast((word) => !word.startsWith('-'));
  if (SILENT.includes(tool)) return '';
  if (tool === 'tar') return "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options";
  if (tool === 'truncate') return "you must specify either '--size' or '--reference'";
  if (last === undefined) return WITH_FILES.includes(tool) ? 'missing file operand' : 'missing operand';
  return `missing ${['cp', 'install', 'mv'].includes(tool) ? 'destination file ' : ''}operand after '${last}'`;
}

/** Where a GNU tool finds help, after an error in its arguments. */
export function helpHint(tool: Bytes): Bytes {
  if (/^[ef]?grep$/.test(tool))
    return `Usage: grep [OPTION]... PATTERNS [FILE]...\nTry '${tool} --help' for more information.\n`;
  if (tool === 'tar') return "Try 'tar --help' or 'tar --usage' for more information.\n";
  return `${tool === 'diff' ? 'diff: ' : ''}Try '${tool} --help' for more information.\n`;
}

/** The packages of tools that are not from coreutils, with the versions of Debian 12. */
const PACKAGES: Readonly<Record<string, string>> = {
  cmp: '(GNU diffutils) 3.8',
  diff: '(GNU diffutils) 3.8',
  egrep: '(GNU grep) 3.8',
  fgrep: '(GNU grep) 3.8',
  find: '(GNU findutils) 4.9.0',
  free: 'from procps-ng 4.0.2',
  grep: '(GNU grep) 3.8',
  gzip: '1.12',
  pgrep: 'from procps-ng 4.0.2',
  ps: 'from procps-ng 4.0.2',
  sed: '(GNU sed) 4.9',
  tar: '(GNU tar) 1.34',
  top: 'from procps-ng 4.0.2',
  uptime: 'from procps-ng 4.0.2',
  watch: 'from procps-ng 4.0.2',
  xargs: '(GNU findutils) 4.9.0',
};

/** Simplified: without the lines about authors and licences. */
export function versionText(tool: Bytes): Bytes {
  if (tool === 'jq') return 'jq-1.6\n';
  return `${tool} ${Object.hasOwn(PACKAGES, tool) ? PACKAGES[tool] : '(GNU coreutils) 9.1'}\n`;
}
