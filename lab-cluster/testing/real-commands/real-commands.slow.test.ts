// Tries every subcommand and flag of the real programs with `--help`: each is accepted, or its message says that it is
// not simulated. `scripts/record/record-commands.mjs` has recorded the names of kubectl and kubeadm 1.34, Helm 4.2 and
// Docker 29.5. Those of etcdctl and etcdutl 3.6 and of crictl 1.34 come from their sources.
// The test doesn't cover hidden flags, or the flags of later versions.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { bootWithAddons, createCluster, ScriptRunner } from '../../index.ts';

const runner = new ScriptRunner(bootWithAddons(createCluster({ preset: 'kubeadm' })));
// kubectl reads the file of `--kuberc=0` even for its help.
runner.run("echo '{apiVersion: kubectl.config.k8s.io/v1beta1, kind: Preference}' > 0");

test.each([
  ['kubectl', ''],
  ['helm', ''],
  ['docker', ''],
  ['etcdctl', ''],
  ['etcdutl', ''],
  ['kubeadm', 'ssh node-1 '],
  ['crictl', 'ssh node-1 '],
])('%s calls no real subcommand or flag unknown', (program, prefix) => {
  const lines = readFileSync(path.join(import.meta.dirname, 'testdata', `${program}.txt`), 'utf8')
    .trim()
    .split(/\r?\n/);
  expect(lines.flatMap((line) => forgottenIn(line, prefix))).toEqual([]);
});

// The help lists no deprecated flags. kubectl's source marks only these, so its error about a flag needs no note.
test('kubectl and helm know the flags that their help hides', () => {
  const recording =
    'annotate,apply,autoscale,create,edit,expose,label,patch,run,scale,set image,set resources,set selector,set serviceaccount';
  const lines = [
    ...recording.split(',').map((command) => `kubectl ${command} --record`),
    'kubectl autoscale --cpu-percent=',
    'kubectl run --filename= -f=',
    'helm install --atomic --force',
    'helm rollback --force',
    'helm template --atomic --force --validate --hide-notes',
    'helm upgrade --atomic --force',
  ];
  expect(lines.flatMap((line) => forgottenIn(line, ''))).toEqual([]);
});

function forgottenIn(line: string, prefix: string): readonly string[] {
  const [command = '', ...all] = line.split(/ (?=-)/);
  const forgotten: string[] = [];
  for (let flags = all; ;) {
    // 0 is a valid text, number and duration.
    const { output, exitCode } = runner.run(`${prefix}${command} ${flags.join(' ').replaceAll('=', '=0')} --help`);
    // A program that lacks a subcommand may print the help of the command above it.
    if (exitCode === 0) return isHelpOf(command, output) ? forgotten : [`${command}: other help`];
    const [message = ''] = output.split('\n');
    if (!/not simulate/.test(message) || /unknown|unrecognized/.test(message)) forgotten.push(`${command}: ${message}`);
    const refused = flags.findIndex((flag) => flag.replace('=', '') === /(?<=[ '"])--?\w[\w-]*/.exec(message)?.[0]);
    if (refused < 0) return forgotten;
    flags = flags.slice(refused + 1);
  }
}

function isHelpOf(command: string, output: string): boolean {
  const aliases = /^Aliases:\n *(.*)/m.exec(output)?.[1]?.split(', ') ?? [];
  return output.toLowerCase().includes(command) || aliases.some((alias) => command.endsWith(` ${alias}`));
}
