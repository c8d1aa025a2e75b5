// Records the names of all subcommands and flags of real programs from their --help, for testing/real-commands/.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root } from '../lib/paths.mjs';

const files = process.argv.slice(2);
if (files.length === 0 || files.includes('--help')) {
  console.log(
    'Usage: node scripts/record/record-commands.mjs FILE...\nEach FILE is a real kubectl, helm, kubeadm, etcdctl or docker.',
  );
  process.exit(0);
}

// With an empty home and PATH, the programs find no cluster and no plugin. Even for its help, docker would ask its
// daemon.
const home = mkdtempSync(path.join(tmpdir(), 'kubelab-help-'));
const env = { HOME: home, PATH: home, DOCKER_HOST: `unix://${home}/none.sock` };
try {
  for (const file of files) {
    const record = path.join(root, 'lab-cluster/testing/real-commands/testdata', `${path.basename(file)}.txt`);
    writeFileSync(record, `${linesOf(path.resolve(file), [], []).join('\n')}\n`);
  }
} finally {
  rmSync(home, { recursive: true });
}

/** A line has a command and its flags. A flag with a value ends with `=`. Only the first line has the global flags. */
function linesOf(file, words, globals) {
  const name = path.basename(file);
  const help = outputOf(file, [...words, '--help']);
  const isRoot = words.length === 0;
  const flags = flagsIn(isRoot && name === 'kubectl' ? outputOf(file, ['options']) : help).filter(
    (flag) => !globals.includes(flag),
  );
  const aliases = name === 'docker' ? [] : (/^Aliases:\n *(.*)/m.exec(help)?.[1].split(', ').slice(1) ?? []);
  const inherited = isRoot && name !== 'docker' ? flags : globals;
  return [
    [name, ...words, ...flags].join(' '),
    ...aliases.map((alias) => [name, ...words.slice(0, -1), alias].join(' ')),
    ...commandsIn(help).flatMap((word) => linesOf(file, [...words, word], inherited)),
  ];
}

function outputOf(file, words) {
  const { stdout, stderr, error } = spawnSync(file, words, { env, encoding: 'utf8' });
  if (error) throw error;
  return stdout + stderr;
}

function commandsIn(help) {
  const lists = [...help.matchAll(/^[\w -]*(?:Commands|COMMANDS)[\w ()]*:\n((?:[ \t]+\S.*\n)+)/gm)]
    .map(([, list]) => list)
    .join('');
  return [...new Set(lists.match(/(?<=^(?: {2}|\t))[a-z][\w-]*(?=\s)/gm))].filter((word) => word !== 'help');
}

function flagsIn(help) {
  const lists = help.slice(help.search(/^(?:[\w ]*(?:Flags|Options|OPTIONS):|The following options)/m));
  return [...lists.matchAll(/^ {2,6}(?:(-\w), )?(--[\w-]+)(=(?!true:|false:)| \S)?/gm)].flatMap(
    ([, short, long, value]) => [long, ...(short ? [short] : [])].map((flag) => (value ? `${flag}=` : flag)),
  );
}
