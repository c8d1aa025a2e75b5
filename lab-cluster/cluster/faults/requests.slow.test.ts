// Tests the whole texts of forecasts, reports and errors. Each file in testdata/ is a script for one cluster, with its
// answers.
import path from 'node:path';
import { test } from 'vitest';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { FaultLab } from '../../testing/fixtures/fault-lab.ts';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import type { ClusterOptions, Input } from '../cluster-types.ts';
import { failureLines } from '../observe/observe-failure.ts';
import { disclosureOf } from '../observe/secrecy.ts';
import { checkMachineName, setComponent } from './components.ts';
import { lastingFaults } from './lasting-faults.ts';
import { answerFaults, type FaultRequest } from './requests.ts';

/** `action FAULT TARGET name=value`, as for the command. */
function requestLines({ cluster }: FaultLab, [action, ...words]: readonly string[]): readonly string[] {
  const [fault, target] = words.filter((word) => !word.includes('='));
  const parameters = Object.fromEntries(
    words.filter((word) => word.includes('=')).map((word) => word.split('=') as [string, string]),
  );
  const request = {
    action,
    parameters,
    ...(action === 'backup' ? { target: fault } : { fault, target }),
  } as FaultRequest;
  const { kinds, faults, note, staying, backup } = answerFaults(cluster.faults, request, (input) =>
    cluster.apply(input),
  );
  return [
    ...(fault === undefined ? [] : kinds).flatMap(({ targets, parameters: all }) => [
      `targets: ${targets.join(' ')}`,
      ...all.map(({ name, default: usual, choices, rule }) => `${name}=${usual} [${choices.join(' ')}] ${rule}`.trim()),
    ]),
    ...faults.flatMap(({ id, title, state, seconds, repair, forecast, report }) => [
      `${id === 0 ? '' : `${id}, ${state}, ${seconds} s: `}${title} > ${repair}`,
      ...(action === 'forecast' ? forecast : report).map((line) => `  ${line}`),
    ]),
    ...[note, staying, backup?.name].filter((line) => line !== undefined),
  ];
}

function answer(lab: FaultLab, line: string): readonly string[] {
  const { cluster } = lab;
  const words = line.split(' ');
  const [action, first = '', second = ''] = words;
  const rest = words.slice(1).join(' ');
  switch (action) {
    case 'run':
      lab.run(Number(first));
      return [];
    case 'create':
      lab.post(first, fromYaml(words.slice(2).join(' ')));
      return [];
    case 'hide':
      cluster.faults.hiddenUpTo = Number(first);
      return [];
    case 'input': {
      const outputs: string[] = [];
      cluster.apply(fromYaml<Input>(rest), (output) =>
        outputs.push(output.type === 'process' && output.changed ? 'changed' : 'unchanged'),
      );
      return outputs;
    }
    case 'component': {
      const apply = (input: Input): boolean => (cluster.apply(input), true);
      return [JSON.stringify(setComponent(cluster.parts, { process: first, isRunning: second === 'start' }, apply))];
    }
    case 'machine':
      checkMachineName(cluster.parts, first);
      return ['exists'];
    case 'why': {
      const why = disclosureOf(cluster).why(cluster, first);
      const steps = (why?.steps ?? [])
        .filter((step) => !step.startsWith('{'))
        .map((step) => `- ${step.replace(/entry \d+/, 'entry N')}`);
      return why === undefined
        ? ['unknown']
        : [why.text.replace(/entry \d+/, 'entry N'), ...steps, ...(why.next ? [`> ${why.next}`] : [])];
    }
    case 'marks':
      return cluster.faults
        .marks(undefined)
        .map(({ id, badge, machines, processes }) => [id, `${badge}:`, ...machines, ...processes].join(' '));
    case 'failure':
      return failureLines(cluster, first, cluster.dateMs - Number(second) * 1000);
    case 'lasting':
      return lastingFaults(cluster).map((fault) => JSON.stringify(fault).replaceAll('"', ''));
    default:
      return requestLines(lab, words);
  }
}

test.each<[string, ClusterOptions]>([
  ['managed', { addons: true }],
  ['orders', { workers: 2 }],
  ['members', { workers: 1, etcdMembers: 3, standby: true }],
  ['stacked', { workers: 1, preset: 'stacked' }],
])('gives the answers of the script %s', (name, options) => {
  const lab = new FaultLab(options);
  return expectCaseFile(path.join(import.meta.dirname, 'testdata', `${name}.txt`), (line) => {
    try {
      // The random parts of the names of pods say nothing about faults.
      return answer(lab, line).map((text) =>
        text.replace(/(?:-[b-df-hj-np-tv-z\d]{8,10})?-[b-df-hj-np-tv-z2-9]{5}\b/g, '-*'),
      );
    } catch (error) {
      return [`error: ${(error as Error).message}`];
    }
  });
});
