// Tests the rows of the picture, and the sentences about an object, for small sets of objects. The cases are in
// testdata/.
import path from 'node:path';
import { test } from 'vitest';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { downComponentOf } from './down-component.ts';
import { objectTexts } from './object-texts.ts';
import { buildPicture } from './picture.ts';
import type { ClusterPicture, SpanRow } from './picture-types.ts';
import type { WhySource } from '../judge/question.ts';

function pictureOf({ list }: WhySource): ClusterPicture {
  return buildPicture({
    ...{
      revision: 1,
      timeUs: 0,
      components: [],
      etcd: [],
      etcdStatus: { voters: 1, quorum: 1, available: 1, alarms: [] },
    },
    namespaces: [],
    nodes: list('nodes'),
    pods: list('pods'),
    workloads: ['deployments', 'statefulsets', 'daemonsets'].flatMap((plural) => list<never>(plural)),
    replicaSets: list('replicasets'),
    jobs: list('jobs'),
    cronJobs: list('cronjobs'),
    services: list('services'),
    endpointSlices: list('endpointslices'),
    events: () => list('events'),
  });
}

/** Leaves out the fields that only repeat the name, and those that are empty. */
function rowText(row: object): string {
  const fields = Object.entries(row).filter(
    ([name, value]) => value !== '' && value !== false && !/^(?:uid|key|namespace)$/.test(name),
  );
  return JSON.stringify(Object.fromEntries(fields))
    .replaceAll('"', '')
    .replaceAll(/,(?! )/g, ', ')
    .slice(1, -1);
}

const fileOf = (name: string): string => path.join(import.meta.dirname, 'testdata', `${name}.txt`);

test('the picture has a row for each pod, workload, node and Service', () =>
  expectCaseFile(fileOf('rows'), (line) => {
    const { loops, nodes, services, pods } = pictureOf(readObjectLine(line).source);
    return [...loops, ...nodes, ...services, ...pods].map(rowText);
  }));

test('an object has a state, a problem, and a component that must act next', () =>
  expectCaseFile(fileOf('states'), (line) => {
    const { first } = readObjectLine(line);
    const { state, trouble } = objectTexts(first);
    const [down] = downComponentOf(first, () => ({ id: 2, kind: 'life', verb: 'kill' }) as SpanRow) ?? [];
    return [state, ...(trouble === '' ? [] : [`! ${trouble}`]), ...(down === undefined ? [] : [`if ${down.text}`])];
  }));
